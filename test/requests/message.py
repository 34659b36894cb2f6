"""An HTTP request, valid or damaged, and its way to the server."""

import copy
import http.client
import json
import shlex
import socket
from dataclasses import dataclass, field
from urllib.parse import quote, urlencode

BOUNDARY = "limit-of-parts"

# What no schema of the API allows, or only some.
ODD_VALUES = [
    None, True, -1, 0, 1.5, 1e308, 2**31, 2**64, -(2**63) - 1, 10**400, "", " ", "\0", "\ud800", "../..", "%",
    "é" * 40, "A" * 70_000, "99999999999999999999s", [], {}, [[[[]]]], ["1"] * 5_000, {"": {"/~": None}},
]
ODD_METHODS = ["PATCH", "TRACE", "OPTIONS", "CONNECT", "get", "PRI"]
ODD_HEADERS = [
    ("Host", "evil.example"), ("Origin", "https://evil.example"), ("Content-Length", "1"), ("X", "y" * 20_000),
    ("Transfer-Encoding", "chunked"), ("Transfer-Encoding", "gzip"), ("Expect", "100-continue"), ("Cookie", "\xff"),
    ("Accept", "text/html"), ("Idempotency-Key", "é"), ("Idempotency-Key", "k" * 300), ("Authorization", "Bearer ?"),
]
ODD_TYPES = [
    "", "text/plain", "application/json; charset=utf-16", "application/json", "multipart/form-data",
    "multipart/form-data; boundary=other", f"multipart/form-data; boundary={BOUNDARY}",
]
ODD_QUERIES = ["%", "%ff", "&&==&", "wait=1&wait=2", "a=" + "b" * 9_000, "wait=0ms", "limit=0", "cursor=%00"]
ODD_BYTES = [
    b"", b"\0", b"\xff\xfe", b"\r\n", f"--{BOUNDARY}--".encode(), b"[" * 100_000, b'{"inputs":' * 50_000, b"9" * 50_000,
]


def as_text(value):
    """A value in a path, a query, a header or a part."""
    return value if isinstance(value, str) else json.dumps(value)


def encode_multipart(members):
    """Members with bytes are files."""
    pieces = []
    for name, value in (members if isinstance(members, dict) else {"": members}).items():
        pieces.append(f'--{BOUNDARY}\r\nContent-Disposition: form-data; name="{name}"\r\n\r\n'.encode())
        pieces.append(value if isinstance(value, bytes) else as_text(value).encode(errors="replace"))
        pieces.append(b"\r\n")
    return b"".join(pieces) + f"--{BOUNDARY}--\r\n".encode()


@dataclass
class Request:
    """A request in parts, so that each can be damaged."""

    method: str
    path: str
    path_values: dict = field(default_factory=dict)
    query: dict = field(default_factory=dict)  # or a string, sent as it is
    headers: list = field(default_factory=list)
    content_type: str = ""
    value: object = None  # what the body says
    body: bytes = b""
    damaged: bool = False
    sent_share: float = 1  # of the body

    @property
    def target(self):
        """The path and the query."""
        path = self.path
        for name, value in self.path_values.items():
            path = path.replace("{" + name + "}", quote(as_text(value), safe="", errors="replace") or "%20")
        query = self.query if isinstance(self.query, str) else urlencode(
            {name: as_text(value) for name, value in self.query.items()}, errors="replace")
        return path + ("?" + query if query else "")

    def set_value(self, content_type, value):
        """Sets the body and its type."""
        self.value = value
        if content_type.startswith("multipart/"):
            self.content_type = f"multipart/form-data; boundary={BOUNDARY}"
            self.body = encode_multipart(value)
        else:
            self.content_type = content_type
            self.body = value if isinstance(value, bytes) else json.dumps(value).encode()

    def all_headers(self, host):
        """With those that each request needs."""
        own = {name for name, _ in self.headers}
        headers = [("Host", host)] if "Host" not in own else []
        if self.content_type:
            headers.append(("Content-Type", self.content_type))
        if self.body and not own & {"Content-Length", "Transfer-Encoding"}:
            headers.append(("Content-Length", str(len(self.body))))
        return headers + self.headers

    def as_curl(self, url, body_file):
        """The command that repeats the request. Writes the body to a file."""
        with open(body_file, "wb") as file:
            file.write(self.body[: int(len(self.body) * self.sent_share)])
        words = ["curl", "-i", "--path-as-is", "-X", self.method]
        for name, value in self.all_headers(url.split("//")[1]):
            words += ["-H", f"{name}: {value}"]
        if self.body:
            words += ["--data-binary", f"@{body_file}"]
        return shlex.join([*words, url + self.target])


@dataclass
class Answer:
    """A response."""

    status: int
    content_type: str
    body: bytes


def send(url, request, timeout):
    """Returns the answer, or None if the server closes the connection without one."""
    host = url.split("//")[1]
    address, _, port = host.rpartition(":")
    head = [f"{request.method} {request.target} HTTP/1.1"]
    head += [f"{name}: {value}" for name, value in request.all_headers(host)]
    with socket.create_connection((address, int(port)), timeout=timeout) as connection:
        try:
            connection.sendall("\r\n".join([*head, "", ""]).encode("latin-1", errors="replace"))
            connection.sendall(request.body[: int(len(request.body) * request.sent_share)])
            if request.damaged:
                connection.shutdown(socket.SHUT_WR)  # or the server could wait for more
        except (BrokenPipeError, ConnectionResetError):
            pass  # the server has answered early
        try:
            response = http.client.HTTPResponse(connection, method=request.method)
            response.begin()
            is_endless = response.status == 200 and request.path == "/api/v1/results/events"
            return Answer(response.status, response.headers.get_content_type(), response.readline() if is_endless else response.read())
        except (http.client.BadStatusLine, ConnectionResetError):
            return None


# --- damage ----------------------------------------------------------------------------------------


def change_value(value, draw):
    """A copy of the JSON value in which one place was replaced, removed, added or renamed."""
    value = copy.copy(value)
    if not isinstance(value, (dict, list)) or not value or draw.random() < 0.1:
        return draw.choice(ODD_VALUES)
    key = draw.choice(list(value) if isinstance(value, dict) else range(len(value)))
    kind = draw.randrange(6)
    if kind == 0:
        del value[key]
    elif kind == 1 and isinstance(value, dict):
        value[draw.choice(["unknown", "", "\0", key + " "])] = value[key]
    else:
        value[key] = change_value(value[key], draw)
    return value


def change_bytes(body, draw):
    """The body with some of its bytes removed, repeated or replaced."""
    begin = draw.randrange(len(body) + 1)
    end = min(len(body), begin + draw.choice([0, 1, 10, 1000]))
    return body[:begin] + draw.choice([body[begin:end] * 2, *ODD_BYTES]) + body[end:]


def damage(request, draw):
    """Changes a request in one way. The result can be valid by chance."""
    request.damaged = True
    kinds = ["method", "header", "query"]
    kinds += ["path"] * 2 if request.path_values else []
    kinds += ["value"] * 6 + ["type", "bytes", "bytes", "sent"] if request.body else []
    kind = draw.choice(kinds)
    if kind == "method":
        request.method = draw.choice(ODD_METHODS)
    elif kind == "header":
        request.headers.append(draw.choice(ODD_HEADERS))
    elif kind == "query" and request.query:
        request.query[draw.choice(list(request.query))] = draw.choice(ODD_VALUES)
    elif kind == "query":
        request.query = draw.choice(ODD_QUERIES)
    elif kind == "path":
        request.path_values[draw.choice(list(request.path_values))] = draw.choice(ODD_VALUES)
    elif kind == "value":
        request.set_value(request.content_type, change_value(request.value, draw))
    elif kind == "type":
        request.content_type = draw.choice(ODD_TYPES)
    elif kind == "bytes":
        request.body = change_bytes(request.body, draw)
    else:
        request.sent_share = draw.random()
