"""Verification in this process."""

from collections.abc import Mapping, Sequence
from typing import Any

from ._errors import ZkpError, make_error, refuse_key
from ._library import call, functions
from ._switches import allows_insecure_setup, is_true
from ._values import Document, encode_document, malformed


class Verifier:
    """A verification key, as a dictionary, its JSON or a Path, prepared for many proofs. Threads may share it.

    Each signal must be an integer, or its decimal digits without leading zeros, so that a nullifier has only one text. With
    `lenient=True`, "33", "033" and "0x21" are the same signal. With `strict=True`, signals must be a list of strings, and no file is read.

    A key with which anyone can forge proofs raises UnsafeKeyError. Only tests should set ZKP_ALLOW_INSECURE_SETUP=true, or pass
    `allow_insecure_setup`, whose other name is `allow_unsafe_key`.
    """

    def __init__(
        self,
        key: Mapping[str, Any] | Document,
        *,
        strict: bool = False,
        lenient: bool = False,
        allow_insecure_setup: bool | None = None,
        allow_unsafe_key: bool = False,
    ) -> None:
        if strict and lenient:
            raise make_error("invalid_argument", "want strict or lenient, got both", "wrong_arguments")
        self._key, self._strict, self._lenient = encode_document(key, "verification_key"), strict, is_true(lenient)
        is_allowed = is_true(allow_unsafe_key) or allows_insecure_setup(allow_insecure_setup)
        self._load()
        try:
            call("verifier_check_safety", self._verifier)
        except ZkpError as flaw:
            if flaw.code != "development_key" and not is_allowed:
                raise refuse_key(str(flaw)) from None

    def verify(self, public_signals: Sequence[str | int] | Document, proof: Mapping[str, Any] | Document) -> bool:
        """Returns whether the proof is valid. A malformed proof or list of signals raises ZkpError."""
        if self._strict:
            public_signals = _strings_of(public_signals)
        elif isinstance(public_signals, str) and not self._lenient:  # The caller would take its first character for the first signal.
            raise malformed("public_signals", "want a list or a pathlib.Path, got a string. With lenient=True, a string may be JSON")
        signals = encode_document(public_signals, "public_signals")
        proof_json = encode_document(proof, "proof", opens_files=not self._strict)
        function = "verify_strict" if self._strict else "verify_lenient" if self._lenient else "verify"
        try:
            call(function, self._verifier, proof_json, len(proof_json), signals, len(signals))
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
        functions()["verifier_allow_insecure_setup"](self._verifier)  # The constructor decides about the key.


def _strings_of(signals: object) -> list[str]:
    """Refuses the JSON of a list too: the caller would take its first character for the first signal."""
    if isinstance(signals, (str, bytes, bytearray, memoryview)) or not isinstance(signals, Sequence):
        raise malformed("public_signals", f"a strict verifier wants a list of strings, got the type {type(signals).__name__}")
    for index, signal in enumerate(signals):
        if not isinstance(signal, str):
            raise malformed("public_signals", f"/{index}: a strict verifier wants a string, got the type {type(signal).__name__}")
    return list(signals)


def verify(
    key: Mapping[str, Any] | Document,
    public_signals: Sequence[str | int] | Document,
    proof: Mapping[str, Any] | Document,
    *,
    strict: bool = False,
    lenient: bool = False,
    allow_insecure_setup: bool | None = None,
) -> bool:
    """Works like snarkjs' verify(), but refuses an unsafe key. A Verifier is faster for many proofs, and explains the options."""
    return Verifier(key, strict=strict, lenient=lenient, allow_insecure_setup=allow_insecure_setup).verify(public_signals, proof)
