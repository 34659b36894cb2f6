"""Calls libzkp through ctypes, which releases the GIL during each call. include/zkp.h describes the functions."""

from __future__ import annotations

import ctypes
import functools
import operator
import threading
import warnings
import weakref
from ctypes import CFUNCTYPE, POINTER, c_char_p, c_double, c_int, c_size_t, c_uint, c_void_p
from pathlib import Path
from typing import Any, Callable, TypeVar

from . import _exit, _threads
from ._errors import CancelledError, ZkpWarning, make_error
from ._values import Progress

T = TypeVar("T")

_CODES = (
    "ok", "invalid_argument", "not_found", "io_error", "unsatisfied", "invalid_proof", "cancelled", "limit_exceeded",
    "out_of_memory", "internal", "unsafe_key", "development_key",
)  # fmt: skip
_STAGES = ("witness", "proof", "preparation")
_POLL_SECONDS = 0.02

_ProgressCallback = CFUNCTYPE(None, c_void_p, c_int, c_double)
_LineCallback = CFUNCTYPE(None, c_void_p, c_char_p, c_size_t)
_HANDLE, _OUTPUT, _BYTES = c_void_p, POINTER(c_void_p), (c_char_p, c_size_t)
# Each function has the type of its result, and then those of its parameters.
_SIGNATURES: dict[str, tuple[Any, ...]] = {
    "error_code": (c_int, _HANDLE),
    **{f"error_{part}": (c_char_p, _HANDLE) for part in ("message", "reason", "subject")},
    **{f"{kind}_free": (None, _HANDLE) for kind in ("error", "buffer", "job", "key", "program", "verifier")},
    "buffer_data": (c_void_p, _HANDLE),
    "buffer_size": (c_size_t, _HANDLE),
    "job_new": (_HANDLE, _OUTPUT),
    "job_set_threads": (None, _HANDLE, c_uint),
    "job_set_progress": (None, _HANDLE, _ProgressCallback, c_void_p),
    "job_set_warning": (None, _HANDLE, _LineCallback, c_void_p),
    "job_cancel": (None, _HANDLE),
    **{f"{kind}_open": (_HANDLE, c_char_p, _HANDLE, _OUTPUT) for kind in ("key", "program")},
    **{f"{kind}_from_memory": (_HANDLE, *_BYTES, _HANDLE, _OUTPUT) for kind in ("key", "program")},
    **{name: (_HANDLE, _HANDLE) for name in ("key_check_safety", "key_check_cache", "verifier_check_safety")},
    "key_export_verification_key": (_HANDLE, _HANDLE, _OUTPUT),
    "calculate_witness": (_HANDLE, _HANDLE, *_BYTES, _HANDLE, _OUTPUT),
    "prove": (_HANDLE, _HANDLE, *_BYTES, _HANDLE, _OUTPUT, _OUTPUT),
    "full_prove": (_HANDLE, _HANDLE, _HANDLE, *_BYTES, _HANDLE, _OUTPUT, _OUTPUT),
    "verifier_from_memory": (_HANDLE, *_BYTES, _OUTPUT),
    "verify": (_HANDLE, _HANDLE, *_BYTES, *_BYTES),
}


@functools.cache
def _functions() -> dict[str, Any]:
    library = ctypes.CDLL(str(Path(__file__).with_name("libzkp.so")))
    return {name: CFUNCTYPE(*types)((f"zkp_{name}", library)) for name, types in _SIGNATURES.items()}


class Handle:
    """Owns an object of the library, and frees it when the last reference is gone. A running call has such a reference."""

    def __init__(self, kind: str, pointer: c_void_p) -> None:
        self._as_parameter_ = pointer
        # At exit, other threads may still use the object.
        weakref.finalize(self, _functions()[f"{kind}_free"], pointer).atexit = False


def call(name: str, *arguments: object, outputs: tuple[str, ...] = ()) -> list[Handle]:
    """Calls a function that can fail. `outputs` has the kind of each handle that it returns."""
    zkp, pointers = _functions(), [c_void_p() for _ in outputs]
    error = zkp[name](*arguments, *map(ctypes.byref, pointers))
    if not error:
        return [Handle(kind, pointer) for kind, pointer in zip(outputs, pointers)]
    code = _CODES[zkp["error_code"](error)]
    message, reason, subject = (zkp[f"error_{part}"](error).decode(errors="replace") for part in ("message", "reason", "subject"))
    zkp["error_free"](error)
    raise make_error(code, message, reason, subject)


def bytes_of(buffer: Handle) -> bytes:
    return ctypes.string_at(_functions()["buffer_data"](buffer), _functions()["buffer_size"](buffer))


def run_job(
    work: Callable[[Handle], T], threads: int, on_progress: Progress | None, cancel: threading.Event | None, *, warns: bool = False
) -> T:
    """Runs `work` with a new job in another thread, because Python handles signals such as Ctrl-C only between calls of C.

    `warns` passes on the library's warnings about inputs. Python's exit stops a job that has warnings or progress to report, and
    the work then starts again without them.
    """
    threads = operator.index(threads)
    if threads < 0:
        raise ValueError(f"threads is {threads}, expected 0 for all cores, or more")
    zkp, (job,) = _functions(), call("job_new", outputs=("job",))
    results: list[T] = []
    failures: list[BaseException] = []
    lines: list[str] = []
    done, stopped, abandoned = threading.Event(), threading.Event(), threading.Event()
    in_main_thread = threading.current_thread() is threading.main_thread()

    def stop() -> None:
        stopped.set()
        zkp["job_cancel"](job)
        done.wait()

    def report(_context: object, stage: int, fraction: float) -> None:
        try:
            if on_progress and not failures and not abandoned.is_set():
                on_progress(_STAGES[stage], fraction)
        except BaseException as failure:
            failures.append(failure)
        if failures or (cancel and cancel.is_set()):
            zkp["job_cancel"](job)

    def run() -> None:
        callback = _ProgressCallback(report)
        keep_line = _LineCallback(lambda _context, line, _size: lines.append(line.decode(errors="replace")))
        try:
            zkp["job_set_threads"](job, threads)
            if warns or on_progress:
                _exit.stoppers.add(stop)
            may_call_back = in_main_thread or not _exit.has_begun.is_set()  # The exit waits for the main thread.
            if warns and may_call_back:
                zkp["job_set_warning"](job, keep_line, None)
            if on_progress and may_call_back:
                zkp["job_set_progress"](job, callback, None)
            results.append(work(job))
        except BaseException as failure:
            failures.append(failure)
        _exit.stoppers.discard(stop)
        done.set()
        if abandoned.is_set():
            failures.clear()

    try:
        if cancel and cancel.is_set():
            zkp["job_cancel"](job)
        _threads.start(run)
        while not done.wait(_POLL_SECONDS):
            if cancel and cancel.is_set():
                zkp["job_cancel"](job)
        for line in lines:
            warnings.warn(line, ZkpWarning, stacklevel=3)
        if failures and stopped.is_set() and isinstance(failures[0], CancelledError):
            return run_job(work, threads, on_progress, cancel)
        if failures:
            raise failures[0]
        return results.pop()
    except BaseException:
        # The thread ends soon by itself, and does not report progress any more.
        abandoned.set()
        zkp["job_cancel"](job)
        raise
    finally:
        # A traceback refers to this frame, so the list would keep the key alive until the next collection of cycles.
        if done.is_set():
            failures.clear()
