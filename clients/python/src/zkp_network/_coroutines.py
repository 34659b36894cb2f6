"""Turns the package's blocking calls into coroutines of asyncio."""

import collections
import contextvars
import os
import threading
from collections.abc import Callable, Mapping
from typing import Any
lazy import asyncio  # It imports ssl, which must come after gevent's patches.

from . import _threads
from ._forks import PerProcess
from ._stop import Stop, timed_out
from ._values import Progress, encode_inputs


class _Workers:
    """Runs tasks in their order, on a limited number of threads. Python's exit would wait for those of a ThreadPoolExecutor."""

    def __init__(self, limit: int) -> None:
        self._free, self._lock = limit, _threads.new_lock()
        self._waiting: collections.OrderedDict[Callable[[], None], bool] = collections.OrderedDict()

    def add(self, task: Callable[[], None]) -> None:
        with self._lock:
            if self._free == 0:
                self._waiting[task] = True
                return
            self._free -= 1
        try:
            _threads.start(lambda: self._serve(task))
        except RuntimeError:
            with self._lock:
                self._free += 1
            raise

    def withdraw(self, task: Callable[[], None]) -> bool:
        """Returns whether the task had not begun."""
        with self._lock:
            return self._waiting.pop(task, False)

    def _serve(self, task: Callable[[], None]) -> None:
        while True:
            task()
            with self._lock:
                if not self._waiting:
                    self._free += 1
                    return
                task, _ = self._waiting.popitem(last=False)


# Nothing else limits how many coroutines a server starts. Each proof needs memory, and each call of a network a connection.
PROVERS = PerProcess(lambda: _Workers(max(4, os.process_cpu_count() or 1)))
CALLERS = PerProcess(lambda: _Workers(256))


def _frozen(argument: object) -> object:
    """Takes a snapshot of inputs, which the caller may change for the next call while this one waits."""
    if isinstance(argument, Mapping):
        return encode_inputs(argument)
    return bytes(argument) if isinstance(argument, (bytearray, memoryview)) else argument


async def in_thread[T](
    pool: PerProcess[_Workers], call: Callable[..., T], *arguments: object, on_progress: Progress | None, timeout: float | None
) -> T:
    """Runs a call that takes `on_progress`, `cancel` and `timeout`. Progress is reported in the awaiting task.

    If that task is cancelled, this waits until the call has stopped. So no proof goes on, and a network hears of it before Python exits.
    """
    loop, cancel, context = asyncio.get_running_loop(), threading.Event(), contextvars.copy_context()
    workers, stop, arguments = pool.get(), Stop(cancel, timeout), tuple(map(_frozen, arguments))
    events: asyncio.Queue[tuple[str, Any]] = asyncio.Queue()

    def post(kind: str, value: object) -> None:
        try:
            loop.call_soon_threadsafe(events.put_nowait, (kind, value))
        except RuntimeError:  # The loop is closed.
            cancel.set()

    def run() -> None:
        report = on_progress and (lambda *step: post("progress", step))
        try:
            post("result", context.run(call, *arguments, on_progress=report, cancel=cancel, timeout=stop.seconds_left()))
        except BaseException as failure:
            post("failure", failure)

    def end_wait_for_turn() -> None:
        if workers.withdraw(run):
            events.put_nowait(("failure", timed_out()))

    workers.add(run)
    kind, timer = "progress", None if timeout is None else loop.call_later(timeout, end_wait_for_turn)
    try:
        while kind == "progress":
            kind, value = await events.get()
            if kind == "progress" and on_progress:
                on_progress(*value)
    except Exception, asyncio.CancelledError:
        cancel.set()
        while kind == "progress" and not workers.withdraw(run):
            kind, _ = await events.get()
        raise
    finally:
        cancel.set()
        if timer:
            timer.cancel()
    if kind == "failure":
        raise value
    result: T = value
    return result
