"""A proxy in front of a gateway, which records requests and answers some of them itself."""

import contextlib
import http.client
import http.server
import re
import ssl
import threading

LOSE_ANSWER = object()


class FaultyProxy(http.server.ThreadingHTTPServer):
    """Each fault is a pattern for "METHOD PATH" and what happens once: LOSE_ANSWER, a status with headers and a body, or a function
    that runs when the request has arrived, and may return one of these."""

    def __init__(self, gateway_url, certificate_and_key=None):
        super().__init__(("127.0.0.1", 0), Handler)
        self.gateway = gateway_url.removeprefix("http://")
        if certificate_and_key:
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(*certificate_and_key)
            self.socket = context.wrap_socket(self.socket, server_side=True)
        self.url = f"{'https' if certificate_and_key else 'http'}://127.0.0.1:{self.server_port}"
        self.faults, self.requests, self.answers = [], [], []
        threading.Thread(target=self.serve_forever, args=[0.01], daemon=True).start()

    def headers_of(self, pattern):
        return [headers for line, headers in self.requests if re.fullmatch(pattern, line)]

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()


class Handler(http.server.BaseHTTPRequestHandler):
    def pass_on(self):
        line, body = f"{self.command} {self.path}", self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.server.requests.append((line, self.headers))
        is_due = self.server.faults and re.fullmatch(self.server.faults[0][0], line)
        answer = self.server.faults.pop(0)[1] if is_due else None
        if callable(answer):
            answer = answer()
        if answer in (None, LOSE_ANSWER):
            with contextlib.closing(http.client.HTTPConnection(self.server.gateway)) as gateway:
                gateway.request(self.command, self.path, body, dict(self.headers))
                response = gateway.getresponse()
                headers = {name: value for name, value in response.getheaders() if name in ("Content-Type", "Idempotency-Key")}
                real = (response.status, headers, response.read())
            self.server.answers.append(real)
            if answer is LOSE_ANSWER:
                return
            answer = real
        status, headers, content = answer
        with contextlib.suppress(ConnectionError):  # A cancelled call does not wait for its answer.
            self.send_response(status)
            for name, value in {**headers, "Content-Length": len(content), "Connection": "close"}.items():
                self.send_header(name, value)
            self.end_headers()
            self.wfile.write(content)

    do_GET = do_POST = do_PUT = do_DELETE = pass_on

    def log_message(self, *_):
        pass
