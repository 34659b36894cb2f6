"""The two reasons to end a call early: its cancellation and its time-out."""

import math
import threading
import time

from . import _threads
from ._errors import ZkpError, make_error

POLL_SECONDS = 0.02


def timed_out() -> ZkpError:
    return make_error("timeout", "the call has reached its time-out")


class Stop:
    """Belongs to one call, whose time begins with this object."""

    def __init__(self, cancel: threading.Event | None = None, timeout: float | None = None) -> None:
        if timeout is not None and math.isnan(timeout):
            raise ValueError("timeout is NaN, expected seconds or None")
        self._cancel = cancel
        self._deadline = math.inf if timeout is None else time.monotonic() + timeout

    def seconds_left(self) -> float:
        return self._deadline - time.monotonic()

    def timeout(self) -> float | None:
        return None if self._deadline == math.inf else self.seconds_left()

    def is_due(self) -> bool:
        return self._is_cancelled() or self.seconds_left() <= 0

    def check(self) -> None:
        if self._is_cancelled():
            raise make_error("cancelled", "the call was cancelled")
        if self.seconds_left() <= 0:
            raise timed_out()

    def sleep(self, seconds: float) -> None:
        end = time.monotonic() + seconds
        while (left := end - time.monotonic()) > 0:
            self.check()
            _threads.sleep(min(left, POLL_SECONDS))

    def _is_cancelled(self) -> bool:
        return self._cancel is not None and self._cancel.is_set()
