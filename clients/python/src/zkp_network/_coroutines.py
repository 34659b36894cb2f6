"""Turns the package's blocking calls into coroutines of asyncio."""

from __future__ import annotations

import contextvars
import threading
from typing import Any, Callable, TypeVar

from . import _threads
from ._values import Progress

T = TypeVar("T")


async def in_thread(call: Callable[..., T], *arguments: object, on_progress: Progress | None, **options: object) -> T:
    """Runs a call that takes `cancel` and `on_progress`. Progress is reported in the awaiting task.

    If that task is cancelled, this waits until the call has stopped. So no proof goes on, and a network hears of it before Python exits.
    """
    import asyncio  # It imports ssl, which must come after gevent's patches.

    loop, cancel, context = asyncio.get_running_loop(), threading.Event(), contextvars.copy_context()
    events: asyncio.Queue[tuple[str, Any]] = asyncio.Queue()

    def post(kind: str, value: object) -> None:
        try:
            loop.call_soon_threadsafe(events.put_nowait, (kind, value))
        except RuntimeError:  # The loop is closed.
            cancel.set()

    def run() -> None:
        report = on_progress and (lambda *step: post("progress", step))
        try:
            post("result", context.run(call, *arguments, on_progress=report, cancel=cancel, **options))
        except BaseException as failure:
            post("failure", failure)

    kind = "progress"
    try:
        _threads.start(run)
        while kind == "progress":
            kind, value = await events.get()
            if kind == "progress" and on_progress:
                on_progress(*value)
    except (Exception, asyncio.CancelledError):
        cancel.set()
        while kind == "progress":
            kind, _ = await events.get()
        raise
    finally:
        cancel.set()
    if kind == "failure":
        raise value
    result: T = value
    return result
