"""Keeps libzkp from calling back while Python exits. Python would kill the daemon thread that does, which aborts the process."""

import atexit
import threading
from collections.abc import Callable

from ._forks import PerProcess

has_begun = threading.Event()
# Each job that may call back has a function here, which cancels the job and waits for it. A job adds its function before it
# reads `has_begun`, so either the exit stops the job, or the job sees the exit and installs no callbacks.
stoppers: PerProcess[set[Callable[[], None]]] = PerProcess(set)


@atexit.register
def _stop_jobs() -> None:
    has_begun.set()
    for stop in stoppers.get().copy():
        stop()
