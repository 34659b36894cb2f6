"""A proxy in front of a gateway, which records requests and answers some of them itself."""

import contextlib
import re

from harness.server import Handler, Server

LOSE_ANSWER = object()


class FaultyProxy(Server):
    """Each fault is a pattern for "METHOD PATH" and what happens once: LOSE_ANSWER, a status with headers and a body, or a function
    that runs when the request has arrived, and may return one of these."""

    def __init__(self, gateway_url, certificate_and_key=None):
        super().__init__(Exchange, certificate_and_key)
        self.gateway = gateway_url.removeprefix("http://")
        self.faults, self.requests, self.answers = [], [], []

    def headers_of(self, pattern):
        return [headers for line, headers in self.requests if re.fullmatch(pattern, line)]


class Exchange(Handler):
    def pass_on(self):
        line, body = f"{self.command} {self.path}", self.read_body()
        self.server.requests.append((line, self.headers))
        is_due = self.server.faults and re.fullmatch(self.server.faults[0][0], line)
        answer = self.server.faults.pop(0)[1] if is_due else None
        if callable(answer):
            answer = answer()
        if answer in (None, LOSE_ANSWER):
            status, headers, content = self.forward(self.server.gateway, self.path, body, self.headers)
            real = (status, {name: headers[name] for name in ("Content-Type", "Idempotency-Key") if name in headers}, content)
            self.server.answers.append(real)
            if answer is LOSE_ANSWER:
                return
            answer = real
        status, headers, content = answer
        with contextlib.suppress(ConnectionError):  # A cancelled call does not wait for its answer.
            self.answer(status, {**headers, "Connection": "close"}, content)

    do_GET = do_POST = do_PUT = do_DELETE = pass_on
