"""Runs the long calls of libzkp in another thread, because Python handles signals such as Ctrl-C only between calls of C."""

import collections
import operator
import threading
import warnings
from collections.abc import Callable

from . import _exit, _threads
from ._errors import CancelledError, ZkpWarning
from ._library import Handle, LineCallback, ProgressCallback, call, functions
from ._stop import POLL_SECONDS, Stop
from ._values import Progress

_STAGES = ("witness", "proof", "preparation")


class _Job[T]:
    """The state of one call, which its thread and the waiting caller share."""

    def __init__(self, threads: int, on_progress: Progress | None, stop: Stop, warns: bool) -> None:
        (self._handle,) = call("job_new", outputs=("job",))
        functions()["job_set_threads"](self._handle, threads)
        self._on_progress, self._stop, self._warns = on_progress, stop, warns
        self._is_of_main_thread = threading.current_thread() is threading.main_thread()
        self.results: list[T] = []
        self.failures: list[BaseException] = []
        self.warnings: list[bytes] = []
        self.done = _threads.Signal()
        self.is_stopped_by_exit = self.is_abandoned = False

    def cancel(self) -> None:
        functions()["job_cancel"](self._handle)

    def run(self, work: Callable[[Handle], T]) -> None:
        report, keep_line = ProgressCallback(self._report), LineCallback(lambda _context, line, _size: self.warnings.append(line))
        try:
            if self._warns or self._on_progress:
                _exit.stoppers.get().add(self._stop_for_exit)
            may_call_back = self._is_of_main_thread or not _exit.has_begun.is_set()  # The exit waits for the main thread.
            if self._warns and may_call_back:
                functions()["job_set_warning"](self._handle, keep_line, None)
            if self._on_progress and may_call_back:
                functions()["job_set_progress"](self._handle, report, None)
            self.results.append(work(self._handle))
        except BaseException as failure:
            self.failures.append(failure)
        _exit.stoppers.get().discard(self._stop_for_exit)
        self.done.set()
        if self.is_abandoned:
            self.failures.clear()

    def _stop_for_exit(self) -> None:
        self.is_stopped_by_exit = True
        self.cancel()
        while not self.done.wait(POLL_SECONDS):
            pass

    def _report(self, _context: object, stage: int, fraction: float) -> None:
        try:
            if self._on_progress and not self.failures and not self.is_abandoned:
                self._on_progress(_STAGES[stage], fraction)
        except BaseException as failure:
            self.failures.append(failure)
        if self.failures or self._stop.is_due():
            self.cancel()


def run_job[T](work: Callable[[Handle], T], threads: int, on_progress: Progress | None, stop: Stop, *, warns: bool = False) -> T:
    """Runs `work` with a new job, and waits for it.

    `warns` passes on the library's warnings. Python's exit stops a job that has warnings or progress to report, and
    the work then starts again without them.
    """
    threads = operator.index(threads)
    if threads < 0:
        raise ValueError(f"threads is {threads}, expected 0 for all cores, or more")
    stop.check()
    # A greenlet reports its progress itself, because its sockets and locks work only in its own thread.
    steps: collections.deque[tuple[str, float]] = collections.deque()
    is_relayed = on_progress and _threads.scheduler_of_greenlets()
    job: _Job[T] = _Job(threads, (lambda stage, done: steps.append((stage, done))) if is_relayed else on_progress, stop, warns)
    try:
        _threads.start(lambda: job.run(work))
        while not job.done.wait(POLL_SECONDS) or steps:
            while steps and on_progress:
                on_progress(*steps.popleft())
            if stop.is_due():
                job.cancel()
        for line in job.warnings:
            warnings.warn(line.decode(errors="replace"), ZkpWarning, stacklevel=3)
        if job.failures and isinstance(job.failures[0], CancelledError):
            stop.check()
            if job.is_stopped_by_exit:
                return run_job(work, threads, on_progress, stop)
        if job.failures:
            raise job.failures[0]
        return job.results.pop()
    except BaseException:
        # The thread ends soon by itself, and does not report progress any more.
        job.is_abandoned = True
        job.cancel()
        raise
    finally:
        # A traceback refers to this frame, so the list would keep the key alive until the next collection of cycles.
        if job.done.is_set:
            job.failures.clear()
