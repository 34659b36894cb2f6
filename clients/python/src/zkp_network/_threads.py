"""Threads of the operating system, also where gevent or eventlet has turned those of the module `threading` into greenlets."""

import _thread
import contextlib
import io
import os
import sys
import time
from collections.abc import Callable
from typing import Any

from ._forks import PerProcess


class _Mailbox:
    """Passes tasks to one thread, which waits at a pipe.

    Python notes a thread that waits at a lock or a queue in a list that points into the thread's stack. After a fork without
    Python's hooks, new threads would reuse that stack and break the list. Neither gevent nor eventlet patches FileIO.
    """

    def __init__(self) -> None:
        reading, writing = os.pipe()
        self._reader, self._writer = io.FileIO(reading, "r"), io.FileIO(writing, "w")
        self._tasks: list[Callable[[], None]] = []

    def put(self, task: Callable[[], None]) -> None:
        self._tasks.append(task)
        self._writer.write(b".")

    def get(self) -> Callable[[], None]:
        self._reader.read(1)
        return self._tasks.pop()

    def close(self) -> None:
        self._reader.close()
        self._writer.close()


_MAX_IDLE_THREADS = 16
# Threads are used again, because a short proof takes a tenth longer in a new one.
_idle: PerProcess[list[_Mailbox]] = PerProcess(list)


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
        mailbox = _idle.get().pop()
    except IndexError:
        try:
            _unpatched("start_new_thread")(_serve, ([task],))
        except PythonFinalizationError:
            task()
    else:
        mailbox.put(task)


def _serve(first: list[Callable[[], None]]) -> None:
    first.pop()()  # A thread keeps its arguments, which must not keep a circuit alive.
    with contextlib.suppress(OSError), contextlib.closing(_Mailbox()) as mailbox:  # Without descriptors, the thread ends.
        while len(_idle.get()) < _MAX_IDLE_THREADS:
            _idle.get().append(mailbox)
            mailbox.get()()
