"""Threads of the operating system, also where gevent or eventlet has turned those of the module `threading` into greenlets."""

import _thread
import sys
import time
from _queue import SimpleQueue  # gevent replaces the class of this name in the module `queue`.
from collections.abc import Callable
from typing import Any

from ._forks import PerProcess

_MAX_IDLE_THREADS = 16
# Each idle thread waits at one of these queues. Threads are used again, because a short proof takes a tenth longer in a new one.
_idle: PerProcess[list[SimpleQueue[Callable[[], None]]]] = PerProcess(list)


def _unpatched(name: str) -> Any:
    """Returns a function of the module `_thread`. A server may patch that before or after it imports this package."""
    if (gevent := sys.modules.get("gevent.monkey")) and gevent.is_module_patched("_thread"):
        return gevent.get_original("_thread", name)
    if (eventlet := sys.modules.get("eventlet.patcher")) and eventlet.is_monkey_patched("thread"):
        return getattr(eventlet.original("_thread"), name)
    return getattr(_thread, name)


def scheduler_of_greenlets() -> Any:
    """Returns the module gevent or eventlet if the caller shares its thread with other greenlets, and otherwise None."""
    if gevent := sys.modules.get("gevent"):
        monkey = sys.modules.get("gevent.monkey")
        if isinstance(gevent.getcurrent(), gevent.Greenlet) or (monkey and monkey.is_module_patched("socket")):
            return gevent
    patcher = sys.modules.get("eventlet.patcher")
    return sys.modules["eventlet"] if patcher and patcher.is_monkey_patched("socket") else None


def sleep(seconds: float) -> None:
    (scheduler_of_greenlets() or time).sleep(seconds)


def new_lock() -> Any:
    return _unpatched("allocate_lock")()


class Signal:
    """An event that one real thread sets once. Other greenlets run while one waits for it."""

    def __init__(self) -> None:
        self.is_set = False
        self._made_at, self._lock = time.monotonic(), new_lock()
        self._lock.acquire()

    def set(self) -> None:
        self.is_set = True
        self._lock.release()

    def wait(self, max_seconds: float) -> bool:
        """Returns whether the signal is set. It may return False before the time is over."""
        if self.is_set:
            return True
        if scheduler_of_greenlets():
            # A greenlet polls, and learns of the end after at most 2 % more time.
            sleep(min(max((time.monotonic() - self._made_at) / 50, 0.001), max_seconds))
        elif self._lock.acquire(timeout=max_seconds):
            self._lock.release()
        return self.is_set


def start(task: Callable[[], None]) -> None:
    """Runs a task, which must not raise, at once in a daemon thread. If Python starts none during its exit, the caller runs it."""
    try:
        tasks = _idle.get().pop()
    except IndexError:
        tasks = SimpleQueue()
        try:
            _unpatched("start_new_thread")(_serve, (tasks,))
        except PythonFinalizationError:
            task()
            return
    tasks.put(task)


def _serve(tasks: SimpleQueue[Callable[[], None]]) -> None:
    while True:
        tasks.get()()
        if len(_idle.get()) >= _MAX_IDLE_THREADS:
            return
        _idle.get().append(tasks)
