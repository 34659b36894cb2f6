"""HTTP servers that run in a thread of the test."""

import contextlib
import http.client
import ssl
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


class Handler(BaseHTTPRequestHandler):
    def read_body(self):
        return self.rfile.read(int(self.headers.get("Content-Length", 0)))

    def answer(self, status, headers=None, body=b""):
        self.send_response_only(status)
        for name, value in {"Content-Length": str(len(body)), **(headers or {})}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)

    def forward(self, address, target, body, headers):
        """Sends a request with this one's method to HOST:PORT, and returns the arguments of answer()."""
        with contextlib.closing(http.client.HTTPConnection(address)) as connection:
            connection.request(self.command, target, body, dict(headers))
            response = connection.getresponse()
            return response.status, {name: value for name, value in response.getheaders() if name != "Transfer-Encoding"}, response.read()

    def log_message(self, *_):
        """The clients report what fails."""


class Server(ThreadingHTTPServer):
    """It serves on a free port during a `with`. With the files of a certificate and its key, it speaks HTTPS."""

    request_queue_size = 64

    def __init__(self, handler, certificate=None, host="127.0.0.1"):
        super().__init__((host, 0), handler)
        self.url = f"{'https' if certificate else 'http'}://{host}:{self.server_port}"
        if certificate:
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(*certificate)
            self.socket = context.wrap_socket(self.socket, server_side=True)

    def __enter__(self):
        threading.Thread(target=self.serve_forever, args=[0.01], daemon=True).start()
        return self

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()
