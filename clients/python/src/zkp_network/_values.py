"""The arguments and results that proofs in this process and on a network share."""

import array
import contextlib
import itertools
import json
import numbers
import operator
import os
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from typing import Any, SupportsFloat, SupportsInt

from ._errors import ZkpError, make_error

File = str | os.PathLike[str] | bytes | bytearray | memoryview
"""The path of a file, or its content."""

Inputs = Mapping[str, Any] | str | bytes | os.PathLike[str]
"""A circuit's inputs: values by name, the JSON of an input.json, or a Path to that file."""

Document = str | bytes | bytearray | memoryview | os.PathLike[str]
"""The JSON of a proof or a verification key, or a Path to its file."""

Progress = Callable[[str, float], object]
"""Gets a stage ("witness", "proof" or, on a network, "upload") and its finished fraction, from 0 to 1."""

_MAX_EXACT_FLOAT = 2**53
_MAX_DEPTH = 64  # The library's own limit is lower.
_MAX_DOCUMENT_MIB = 256  # A verification key of this size has over a million public signals.


@dataclass(frozen=True)
class Result:
    """The contents of snarkjs' proof.json and public.json."""

    proof: dict[str, Any]
    public_signals: list[str]


def unreadable(error: OSError, subject: str) -> ZkpError:
    code, reason = ("not_found", "missing_file") if isinstance(error, FileNotFoundError) else ("io_error", "io_error")
    return make_error(code, f"{error.filename or subject}: {error.strerror}", reason, subject)


def path_of(file: str | os.PathLike[str], subject: str) -> str:
    """Errors name a path, so this refuses secret inputs that were given in its place."""
    path = os.fspath(file)
    if _looks_like_json(path) and not os.path.exists(path):
        raise make_error("invalid_argument", f"{subject}: want a path or bytes, got JSON", "wrong_arguments", subject)
    return path


def read(file: File, subject: str, max_mib: int | None = None) -> bytes:
    if not isinstance(file, (str, os.PathLike)):
        return file if isinstance(file, bytes) else memoryview(file).tobytes()
    try:
        with open(path_of(file, subject), "rb") as opened:
            if max_mib is None:
                return opened.read()
            return b"".join(itertools.islice(iter(lambda: opened.read(1 << 20), b""), max_mib))
    except OSError as error:
        raise unreadable(error, subject) from error


def encode_inputs(inputs: Inputs) -> bytes:
    if isinstance(inputs, Mapping):
        return json.dumps(_plain(inputs, "inputs")).encode()
    if isinstance(inputs, (bytes, bytearray, os.PathLike)):
        return read(inputs, "inputs")
    if isinstance(inputs, str) and _looks_like_json(inputs):
        return inputs.encode()
    raise wrong_input("inputs: want a dictionary, the text of a JSON object, or a pathlib.Path")


def encode_document(value: object, subject: str, *, opens_files: bool = True) -> bytes:
    """Returns the JSON of a proof, of public signals or of a verification key, which may be values, JSON or a Path.

    A string never names a file, because a stranger may have sent it.
    """
    if isinstance(value, str):
        if not _looks_like_json(value, "{["):
            raise malformed(subject, "a string must be JSON; to read a file, pass a pathlib.Path")
        return value.encode(errors="replace")
    if isinstance(value, (bytes, bytearray, memoryview)) or (opens_files and isinstance(value, os.PathLike)):
        content = read(value, subject, _MAX_DOCUMENT_MIB + 1)
        if len(content) > _MAX_DOCUMENT_MIB << 20:
            raise malformed(subject, f"want at most {_MAX_DOCUMENT_MIB} MiB")
        return content
    try:
        return json.dumps(value, default=lambda other: dict(other) if isinstance(other, Mapping) else _plain(other, subject)).encode()
    except ZkpError as error:
        raise make_error("invalid_argument", str(error), "malformed", subject) from None
    except TypeError, ValueError, RecursionError:
        raise malformed(subject, "JSON cannot hold these values") from None


def malformed(subject: str, message: str) -> ZkpError:
    return make_error("invalid_argument", f"{subject}: {message}", "malformed", subject)


def wrong_input(message: str) -> ZkpError:
    return make_error("invalid_argument", message, "wrong_input", "inputs")


def _looks_like_json(text: str, brackets: str = "{") -> bool:
    return text.lstrip("\ufeff \t\r\n").startswith(tuple(brackets))


def _integer_of(value: Any) -> int | None:
    """Takes integers of any library, and field elements that equal their int(), such as those of py_ecc. No fraction is cut off."""
    with contextlib.suppress(TypeError):
        return operator.index(value)
    if isinstance(value, SupportsInt) and not isinstance(value, (SupportsFloat, numbers.Number, Iterable)):
        with contextlib.suppress(TypeError, ValueError):
            if value == (number := int(value)):
                return number
    return None


def _plain(value: Any, place: str, depth: int = 0) -> Any:
    """Converts a value to what JSON holds without losing digits. Anything like an integer or a list counts."""
    if hasattr(value, "columns") and hasattr(value, "to_numpy"):  # A table of pandas would iterate over the names of its columns.
        if any(isinstance(name, str) for name in value.columns):
            raise wrong_input(f"{place}: a {type(value).__name__} could mean buses or numbers; use to_dict('records') or to_numpy()")
        value = value.to_numpy()
    elif hasattr(value, "dtype") and hasattr(value, "to_numpy") and getattr(value.dtype, "kind", "") == "f":
        value = value.to_numpy()  # Iterating over a Series would hide that its floats are short.
    if isinstance(value, array.array) and value.typecode == "f":
        raise wrong_input(f"{place}: floats of 32 bits may have lost digits; use integers")
    if hasattr(value, "dtype") and getattr(value.dtype, "kind", "f") != "f":  # NumPy's own floats may be short.
        value = value.tolist()
    if isinstance(value, (str, bool)):
        return value
    # Integers come before lists, because one can iterate over the bits of some, such as an IntFlag or gmpy2's xmpz.
    if (number := _integer_of(value)) is not None:
        return str(number) if abs(number) >= _MAX_EXACT_FLOAT else number
    if depth > _MAX_DEPTH:
        raise wrong_input(f"{place}: the lists are nested too deeply, or contain themselves")
    if isinstance(value, Mapping):
        return {str(name): _plain(member, f"{place}/{name}", depth + 1) for name, member in value.items()}
    if isinstance(value, (bytes, bytearray, memoryview)):
        raise wrong_input(f"{place}: bytes could mean a number, a text or a list; use int.from_bytes(), decode() or list()")
    if isinstance(value, Iterable) and not isinstance(value, (set, frozenset)) and getattr(value, "ndim", 1) != 0:
        return [_plain(element, f"{place}/{index}", depth + 1) for index, element in enumerate(value)]
    if not isinstance(value, float):
        raise wrong_input(f"{place}: want an integer, a text or a list, got the type {type(value).__name__}")
    if not value.is_integer() or abs(value) >= _MAX_EXACT_FLOAT:
        raise wrong_input(f"{place}: a float must be a whole number below 2^53, or it may have lost digits")
    return int(value)
