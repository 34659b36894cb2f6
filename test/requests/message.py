"""An HTTP request that can be damaged in ways that no client library allows, and its way to the server."""

import copy
import dataclasses
import http.client
import json
import random
import socket
from typing import Any
from urllib.parse import quote

import requests
import schemathesis
from harness import TIMEOUT_S

# What no schema of the API allows, or only some.
ODD_VALUES = [
    None, True, -1, 0, 1.5, 1e308, 2**31, 2**64, -(2**63) - 1, 10**400, "", " ", "\0", "\ud800", "../..", "%",
    "é" * 40, "A" * 70_000, "99999999999999999999s", [], {}, [[[[]]]], ["1"] * 5_000, {"": {"/~": None}},
]  # fmt: skip
ODD_METHODS = ["PATCH", "TRACE", "OPTIONS", "CONNECT", "get", "PRI"]
ODD_HEADERS = [
    ("Host", "evil.example"), ("Origin", "https://evil.example"), ("Content-Length", "1"), ("X", "y" * 20_000),
    ("Transfer-Encoding", "chunked"), ("Transfer-Encoding", "gzip"), ("Expect", "100-continue"), ("Cookie", "\xff"),
    ("Accept", "text/html"), ("Idempotency-Key", "é"), ("Idempotency-Key", "k" * 300), ("Authorization", "Bearer ?"),
]  # fmt: skip
ODD_TYPES = [
    "", "text/plain", "application/json; charset=utf-16", "application/json", "multipart/form-data",
    "multipart/form-data; boundary=other",
]  # fmt: skip
ODD_QUERIES = ["%", "%ff", "&&==&", "wait=1&wait=2", "a=" + "b" * 9_000, "wait=0ms", "wait=99999999999999999999s", "limit=0", "cursor=%00"]
ODD_BYTES = [
    b"", b"\0", b"\xff\xfe", b"\r\n", b"[" * 100_000, b'{"inputs":' * 50_000, b"9" * 50_000,
]  # fmt: skip


@dataclasses.dataclass
class Message:
    method: str
    target: str
    headers: list[tuple[str, str]]
    body: bytes
    is_damaged: bool = False
    sent_share: float = 1  # of the body

    @staticmethod
    def of(request: requests.PreparedRequest) -> Message:
        body = request.body.encode() if isinstance(request.body, str) else request.body or b""
        headers = [header for header in request.headers.items() if header[0] != "Content-Length"]
        return Message(request.method, request.path_url, headers, body)

    def to_bytes(self, host: str) -> bytes:
        own = {name for name, _ in self.headers}
        headers = [] if "Host" in own else [("Host", host)]
        if not own & {"Content-Length", "Transfer-Encoding"}:
            headers.append(("Content-Length", str(len(self.body))))
        lines = [f"{self.method} {self.target} HTTP/1.1", *(f"{name}: {value}" for name, value in headers + self.headers)]
        head = "\r\n".join([*lines, "", ""]).encode("latin-1", errors="replace")
        return head + self.body[: int(len(self.body) * self.sent_share)]

    def send(self, host: str, request: requests.PreparedRequest) -> schemathesis.Response | None:
        """The answer, or None if the server closes the connection without one. A stream of events has no content."""
        address, _, port = host.rpartition(":")
        with socket.create_connection((address, int(port)), timeout=TIMEOUT_S) as connection:
            try:
                connection.sendall(self.to_bytes(host))
                if self.is_damaged:
                    connection.shutdown(socket.SHUT_WR)  # Otherwise the server could wait for more.
            except BrokenPipeError, ConnectionResetError:
                pass  # The server has answered early.
            try:
                answer = http.client.HTTPResponse(connection, method=self.method)
                answer.begin()
                content = b"" if answer.headers.get_content_type() == "text/event-stream" else answer.read()
            except http.client.BadStatusLine, ConnectionResetError:
                return None
        headers = {name: answer.headers.get_all(name) for name in answer.headers}
        return schemathesis.Response(answer.status, headers, content, request, elapsed=0, verify=False)


def change_value(value: Any, draw: random.Random) -> Any:
    """A copy of the JSON value in which one place was replaced, removed, added or renamed."""
    value = copy.copy(value)
    if not isinstance(value, dict | list) or not value or draw.random() < 0.1:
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


def change_bytes(body: bytes, draw: random.Random) -> bytes:
    """The body with some of its bytes removed, repeated or replaced."""
    begin = draw.randrange(len(body) + 1)
    end = min(len(body), begin + draw.choice([0, 1, 10, 1000]))
    return body[:begin] + draw.choice([body[begin:end] * 2, *ODD_BYTES]) + body[end:]


def damaged(valid: Message, draw: random.Random) -> Message:
    """A copy that is changed in one way. It can be valid by chance."""
    message = dataclasses.replace(valid, headers=list(valid.headers), is_damaged=True)
    path, mark, query = valid.target.partition("?")
    odd_text = quote(str(draw.choice(ODD_VALUES)), safe="", errors="replace")
    kinds = ["method", "header", "query", "path"]
    kinds += ["parameter"] if query else []
    kinds += ["type", "bytes", "bytes", "sent"] if valid.body else []
    kinds += ["value"] * 6 if valid.body and ("Content-Type", "application/json") in valid.headers else []
    match draw.choice(kinds):
        case "method":
            message.method = draw.choice(ODD_METHODS)
        case "header":
            message.headers.append(draw.choice(ODD_HEADERS))
        case "query":
            message.target = f"{path}?{draw.choice(ODD_QUERIES)}"
        case "parameter":
            message.target = f"{valid.target.rpartition('=')[0]}={odd_text}"
        case "path":
            segments = path.split("/")
            segments[draw.randrange(1, len(segments))] = odd_text + "x"
            message.target = "/".join(segments) + mark + query
        case "type":
            message.headers = [header for header in valid.headers if header[0] != "Content-Type"]
            message.headers.append(("Content-Type", draw.choice(ODD_TYPES)))
        case "bytes":
            message.body = change_bytes(valid.body, draw)
        case "value":
            message.body = json.dumps(change_value(json.loads(valid.body), draw)).encode()
        case "sent":
            message.sent_share = draw.random()
    return message
