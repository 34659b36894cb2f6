"""The arguments and results that proofs in this process and on a network share."""

from __future__ import annotations

import json
import operator
import os
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any, Callable, SupportsIndex, Union

from ._errors import ZkpError, make_error

File = Union[str, "os.PathLike[str]", bytes, bytearray, memoryview]
"""The path of a file, or its content."""

Inputs = Union[Mapping[str, Any], str, bytes, "os.PathLike[str]"]
"""A circuit's inputs: values by name, the JSON of an input.json, or a Path to that file."""

Progress = Callable[[str, float], object]
"""Gets a stage ("witness", "proof" or, on a network, "upload") and its finished fraction, from 0 to 1."""

_MAX_EXACT_FLOAT = 2**53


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


def read(file: File, subject: str) -> bytes:
    if not isinstance(file, (str, os.PathLike)):
        return file if isinstance(file, bytes) else memoryview(file).tobytes()
    try:
        with open(path_of(file, subject), "rb") as opened:
            return opened.read()
    except OSError as error:
        raise unreadable(error, subject) from error


def encode_inputs(inputs: Inputs) -> bytes:
    if isinstance(inputs, Mapping):
        return json.dumps(_plain(inputs, "")).encode()
    if isinstance(inputs, (bytes, bytearray, os.PathLike)):
        return read(inputs, "inputs")
    if isinstance(inputs, str) and _looks_like_json(inputs):
        return inputs.encode()
    raise wrong_input("inputs: want a dictionary, the text of a JSON object, or a pathlib.Path")


def wrong_input(message: str) -> ZkpError:
    return make_error("invalid_argument", message, "wrong_input", "inputs")


def _looks_like_json(text: str) -> bool:
    return text.lstrip("\ufeff \t\r\n").startswith("{")


def _plain(value: Any, place: str) -> Any:
    """Converts an input to what JSON holds without losing digits. Anything like an integer or a list counts."""
    if hasattr(value, "dtype") and getattr(value.dtype, "kind", "f") != "f":  # NumPy's own floats may be short.
        value = value.tolist()
    if isinstance(value, (str, bool)):
        return value
    if isinstance(value, Mapping):
        return {str(name): _plain(member, f"{place}/{name}") for name, member in value.items()}
    if isinstance(value, (bytes, bytearray, memoryview)):
        raise wrong_input(f"inputs{place}: bytes could mean a text or a list; use decode() or list()")
    if isinstance(value, Iterable) and not isinstance(value, (set, frozenset)):
        return [_plain(element, f"{place}/{index}") for index, element in enumerate(value)]
    if isinstance(value, float):
        if not value.is_integer() or abs(value) >= _MAX_EXACT_FLOAT:
            raise wrong_input(f"inputs{place}: a float must be a whole number below 2^53, or it may have lost digits")
        return int(value)
    if not isinstance(value, SupportsIndex):
        raise wrong_input(f"inputs{place}: want an integer, a text or a list, got the type {type(value).__name__}")
    number = operator.index(value)
    return str(number) if number >= _MAX_EXACT_FLOAT else number
