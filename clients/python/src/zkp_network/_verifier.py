"""Verification in this process."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ._errors import UnsafeKeyError, ZkpError
from ._library import call
from ._values import File, encode_document, malformed


class Verifier:
    """A verification key, as a dictionary or a file, prepared for many proofs. Threads may share it.

    Pass `strict=True` if the proofs come from others. Signals must then be a list of decimal strings without leading zeros, so that a
    nullifier has only one text. Without it, "33", "033" and "0x21" are the same signal, and a string can name a file to read.

    A key with which anyone can forge proofs raises UnsafeKeyError. Only tests should pass `allow_unsafe_key`.
    """

    def __init__(self, key: Mapping[str, Any] | File, *, strict: bool = False, allow_unsafe_key: bool = False) -> None:
        self._key, self._strict = encode_document(key, "verification_key"), strict
        self._load()
        try:
            call("verifier_check_safety", self._verifier)
        except ZkpError as flaw:
            if isinstance(flaw, UnsafeKeyError) and not allow_unsafe_key:
                raise

    def verify(self, public_signals: Sequence[str | int] | File, proof: Mapping[str, Any] | File) -> bool:
        """Returns whether the proof is valid. A malformed proof or list of signals raises ZkpError."""
        if self._strict:
            public_signals = _strings_of(public_signals)
        signals = encode_document(public_signals, "public_signals")
        proof_json = encode_document(proof, "proof", opens_files=not self._strict)
        try:
            call("verify_strict" if self._strict else "verify", self._verifier, proof_json, len(proof_json), signals, len(signals))
        except ZkpError as error:
            if error.code != "invalid_proof":
                raise
            return False
        return True

    def __getstate__(self) -> dict[str, Any]:
        return {**vars(self), "_verifier": None}

    def __setstate__(self, state: dict[str, Any]) -> None:
        vars(self).update(state)
        self._load()

    def _load(self) -> None:
        (self._verifier,) = call("verifier_from_memory", self._key, len(self._key), outputs=("verifier",))


def _strings_of(signals: object) -> list[str]:
    """Refuses the JSON of a list too: the caller would take its first character for the first signal."""
    if isinstance(signals, (str, bytes, bytearray, memoryview)) or not isinstance(signals, Sequence):
        raise malformed("public_signals", f"a strict verifier wants a list of strings, got the type {type(signals).__name__}")
    for index, signal in enumerate(signals):
        if not isinstance(signal, str):
            raise malformed("public_signals", f"/{index}: a strict verifier wants a string, got the type {type(signal).__name__}")
    return list(signals)


def verify(
    key: Mapping[str, Any] | File, public_signals: Sequence[str | int] | File, proof: Mapping[str, Any] | File, *, strict: bool = False
) -> bool:
    """Works like snarkjs' verify(), but refuses an unsafe key. A Verifier is faster for many proofs, and explains `strict`."""
    return Verifier(key, strict=strict).verify(public_signals, proof)
