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


def read(file: File, subject: str) -> bytes:
    if not isinstance(file, (str, os.PathLike)):
        return file if isinstance(file, bytes) else memoryview(file).tobytes()
    try:
        with open(file, "rb") as opened:
            return opened.read()
    except OSError as error:
        raise unreadable(error, subject) from error


def encode_inputs(inputs: Inputs) -> bytes:
    if isinstance(inputs, str):
        return inputs.encode()
    if isinstance(inputs, (bytes, bytearray, os.PathLike)):
        return read(inputs, "inputs")
    return json.dumps(_plain(inputs, "")).encode()


def _plain(value: Any, place: str) -> Any:
    """Converts an input to what JSON holds without losing digits. Anything like an integer or a list counts, as from NumPy."""
    if isinstance(value, (str, bool)):
        return value
    if isinstance(value, Mapping):
        return {str(name): _plain(member, f"{place}/{name}") for name, member in value.items()}
    if isinstance(value, Iterable) and not isinstance(value, (set, frozenset)):
        return [_plain(element, f"{place}/{index}") for index, element in enumerate(value)]
    if isinstance(value, float) and value.is_integer() and abs(value) < _MAX_EXACT_FLOAT:
        return int(value)
    if not isinstance(value, SupportsIndex):
        got = "a float that may have lost digits" if isinstance(value, float) else f"the type {type(value).__name__}"
        raise make_error("invalid_argument", f"inputs{place}: want an integer, a text or a list, got {got}", "wrong_input", "inputs")
    number = operator.index(value)
    return str(number) if number >= _MAX_EXACT_FLOAT else number
