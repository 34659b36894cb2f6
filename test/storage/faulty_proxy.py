"""An HTTP proxy in front of SeaweedFS, which fails as a test tells it."""

import contextlib
import threading
from collections.abc import Callable
from pathlib import Path
from typing import Any

from harness.server import Handler, Server


class Exchange(Handler):
    protocol_version = "HTTP/1.1"
    server: FaultyProxy

    def serve(self) -> None:
        self.body = self.read_body()
        self.server.requests.append((self.command, self.path, self.headers.get("Range", "")))
        with contextlib.suppress(OSError):
            self.server.fault(self)

    do_GET = do_PUT = do_POST = do_HEAD = do_DELETE = serve

    def reads_object(self) -> bool:
        return self.command == "GET" and "/zkp-" in self.path

    def ask(self) -> tuple[int, dict[str, str], bytes]:
        return self.forward(self.server.storage, self.path, self.body, self.headers)


Fault = Callable[[Exchange], None]


def works(exchange: Exchange) -> None:
    exchange.answer(*exchange.ask())


def down(exchange: Exchange) -> None:
    exchange.close_connection = True


def silent(exchange: Exchange) -> None:
    """Until the client gives up."""
    exchange.rfile.read(1)
    exchange.close_connection = True


def trickles(exchange: Exchange) -> None:
    status, headers, body = exchange.ask()
    exchange.answer(status, {"Content-Length": str(len(body)), **headers}, b"")
    for byte in body:
        exchange.wfile.write(bytes([byte]))
        threading.Event().wait(0.05)


def lies(exchange: Exchange) -> None:
    status, headers, body = exchange.ask()
    exchange.answer(status, headers, body[:-1] + bytes([body[-1] ^ 1]) if exchange.reads_object() else body)


def loses_the_answer(exchange: Exchange) -> None:
    exchange.ask()
    exchange.close_connection = True


def cuts_after(size: int) -> Fault:
    def fault(exchange: Exchange) -> None:
        status, headers, body = exchange.ask()
        exchange.answer(status, headers, body[:size])
        exchange.close_connection = True

    return fault


def refuses(status: int, code: str) -> Fault:
    return lambda exchange: exchange.answer(status, {}, f"<Error><Code>{code}</Code></Error>".encode())


def in_turn(*steps: tuple[Callable[[Exchange], bool], Fault]) -> Fault:
    """Each fault once, at the first request for which its condition holds after the step before it."""
    left, lock = list(steps), threading.Lock()

    def fault(exchange: Exchange) -> None:
        with lock:
            chosen = left.pop(0)[1] if left and left[0][0](exchange) else works
        chosen(exchange)

    return fault


class FaultyProxy(Server):
    """`storage` is HOST:PORT of SeaweedFS. With a certificate for localhost, it speaks HTTPS."""

    def __init__(self, storage: str, certificate: tuple[Path, Path] | None = None) -> None:
        super().__init__(Exchange, certificate)
        self.storage = storage
        self.fault: Fault = works
        self.requests: list[tuple[str, str, str]] = []
        self.url = f"https://localhost:{self.server_port}/zkp" if certificate else f"{self.url}/zkp"

    def handle_error(self, *_: Any) -> None:
        """Clients give up, and refuse certificates."""
