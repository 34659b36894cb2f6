"""Daemon threads that are used again. In a new thread, a short proof takes a tenth longer, because it leaves a core idle for a while."""

from __future__ import annotations

import os
import threading
from queue import SimpleQueue
from typing import Callable

# Each idle thread waits at one of these queues.
_idle: list[SimpleQueue[Callable[[], None]]] = []
os.register_at_fork(after_in_child=_idle.clear)


def start(task: Callable[[], None]) -> None:
    """Runs a task, which must not raise, at once. If no thread is idle, it starts another one."""
    try:
        tasks = _idle.pop()
    except IndexError:
        tasks = SimpleQueue()
        threading.Thread(target=_serve, args=(tasks,), name="zkp-network", daemon=True).start()
    tasks.put(task)


def _serve(tasks: SimpleQueue[Callable[[], None]]) -> None:
    while True:
        tasks.get()()
        _idle.append(tasks)
