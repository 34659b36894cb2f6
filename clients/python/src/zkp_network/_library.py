"""Calls libzkp through ctypes, which releases the GIL during each call. include/zkp.h describes the functions."""

import ctypes
import functools
import sys
import weakref
from ctypes import CFUNCTYPE, POINTER, c_char_p, c_double, c_int, c_size_t, c_uint, c_void_p
from pathlib import Path
from typing import Any

from ._errors import make_error

LIBRARY = Path(__file__).with_name({"win32": "zkp.dll", "darwin": "libzkp.dylib"}.get(sys.platform, "libzkp.so"))

_CODES = (
    "ok", "invalid_argument", "not_found", "io_error", "unsatisfied", "invalid_proof", "cancelled", "limit_exceeded",
    "out_of_memory", "internal", "unsafe_key", "development_key", "variable_time",
)  # fmt: skip

ProgressCallback = CFUNCTYPE(None, c_void_p, c_int, c_double)
LineCallback = CFUNCTYPE(None, c_void_p, c_char_p, c_size_t)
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
    "job_set_progress": (None, _HANDLE, ProgressCallback, c_void_p),
    "job_set_warning": (None, _HANDLE, LineCallback, c_void_p),
    "job_set_timing": (_HANDLE, _HANDLE, c_char_p),
    "job_set_reduce_inputs": (None, _HANDLE, c_int),
    "job_cancel": (None, _HANDLE),
    **{f"{kind}_open": (_HANDLE, c_char_p, _HANDLE, _OUTPUT) for kind in ("key", "program")},
    **{f"{kind}_from_memory": (_HANDLE, *_BYTES, _HANDLE, _OUTPUT) for kind in ("key", "program")},
    **{name: (_HANDLE, _HANDLE) for name in ("key_check_safety", "key_check_cache", "verifier_check_safety")},
    "key_export_verification_key": (_HANDLE, _HANDLE, _OUTPUT),
    "key_timing": (c_char_p, _HANDLE),
    "program_make_uniform": (_HANDLE, _HANDLE, _HANDLE),
    "calculate_witness": (_HANDLE, _HANDLE, *_BYTES, _HANDLE, _OUTPUT),
    "prove": (_HANDLE, _HANDLE, *_BYTES, _HANDLE, _OUTPUT, _OUTPUT),
    "full_prove": (_HANDLE, _HANDLE, _HANDLE, *_BYTES, _HANDLE, _OUTPUT, _OUTPUT),
    "verifier_from_memory": (_HANDLE, *_BYTES, _OUTPUT),
    **{name: (_HANDLE, _HANDLE, *_BYTES, *_BYTES) for name in ("verify", "verify_strict", "verify_lenient")},
    "verifier_allow_insecure_setup": (None, _HANDLE),
    "export_calldata": (_HANDLE, *_BYTES, *_BYTES, _OUTPUT),
    "export_for_insecure_setup": (_HANDLE, c_char_p, *_BYTES, *_BYTES, *_BYTES, _OUTPUT),
}


@functools.cache
def functions() -> dict[str, Any]:
    library = ctypes.CDLL(str(LIBRARY))
    return {name: CFUNCTYPE(*types)((f"zkp_{name}", library)) for name, types in _SIGNATURES.items()}


class Handle:
    """Owns an object of the library, and frees it when the last reference is gone. A running call has such a reference."""

    def __init__(self, kind: str, pointer: c_void_p) -> None:
        self._as_parameter_ = pointer
        # At exit, other threads may still use the object.
        weakref.finalize(self, functions()[f"{kind}_free"], pointer).atexit = False


def call(name: str, *arguments: object, outputs: tuple[str, ...] = ()) -> list[Handle]:
    """Calls a function that can fail. `outputs` has the kind of each handle that it returns."""
    zkp, pointers = functions(), [c_void_p() for _ in outputs]
    error = zkp[name](*arguments, *map(ctypes.byref, pointers))
    if not error:
        return [Handle(kind, pointer) for kind, pointer in zip(outputs, pointers, strict=True)]
    code = _CODES[zkp["error_code"](error)]
    message, reason, subject = (zkp[f"error_{part}"](error).decode(errors="replace") for part in ("message", "reason", "subject"))
    zkp["error_free"](error)
    raise make_error(code, message, reason, subject)


def bytes_of(buffer: Handle) -> bytes:
    return ctypes.string_at(functions()["buffer_data"](buffer), functions()["buffer_size"](buffer))
