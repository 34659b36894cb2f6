"""Proofs and verification in this process."""

from __future__ import annotations

import functools
import json
import os
import threading
import warnings
from collections.abc import Mapping, Sequence
from typing import Any

from ._errors import UnsafeKeyError, ZkpError, ZkpWarning, make_error
from ._library import Handle, bytes_of, call, run_job
from ._values import File, Inputs, Progress, Result, encode_inputs, path_of, read

_KEPT_CIRCUITS = 4


def _load(kind: str, file: File, subject: str, job: Handle) -> Handle:
    if not isinstance(file, (str, os.PathLike)):
        content = read(file, subject)
        return call(f"{kind}_from_memory", content, len(content), job, outputs=(kind,))[0]
    path = os.fsencode(path_of(file, subject))
    if b"\0" in path:
        raise ValueError("embedded null byte")
    return call(f"{kind}_open", path, job, outputs=(kind,))[0]


def _json_of(value: Mapping[str, Any] | Sequence[str | int] | File, subject: str) -> bytes:
    if isinstance(value, (str, os.PathLike, bytes, bytearray, memoryview)):
        return read(value, subject)
    return json.dumps(value).encode()


def _result_of(name: str, *arguments: object) -> Result:
    proof, signals = call(name, *arguments, outputs=("buffer", "buffer"))
    return Result(json.loads(bytes_of(proof)), json.loads(bytes_of(signals)))


class Circuit:
    """A witness program and a proving key, which are loaded and checked once. Threads may share it.

    `wasm` may be None if all proofs are made from witnesses. An unsafe key gives a ZkpWarning. `threads` limits the threads of
    each call; 0 means all cores.

    The methods that calculate release the GIL, and end at Ctrl-C. They call `on_progress` on other threads, one call at a time.
    If `cancel` is set, they raise CancelledError.
    """

    def __init__(self, wasm: File | None, zkey: File, *, threads: int = 0) -> None:
        def load(job: Handle) -> tuple[Handle | None, Handle]:
            return None if wasm is None else _load("program", wasm, "wasm", job), _load("key", zkey, "zkey", job)

        self._threads = threads
        self._program, self._key = run_job(load, threads, None, None)
        for check, harmless in (("key_check_safety", "development_key"), ("key_check_cache", "not_found")):
            try:
                call(check, self._key)
            except ZkpError as flaw:
                if flaw.code != harmless:
                    warnings.warn(str(flaw), ZkpWarning, stacklevel=2)

    def full_prove(self, inputs: Inputs, *, on_progress: Progress | None = None, cancel: threading.Event | None = None) -> Result:
        """Calculates the witness and proves it. The proof is verified before it is returned."""
        program, text = self._require_program(), encode_inputs(inputs)
        work = functools.partial(_result_of, "full_prove", self._key, program, text, len(text))
        return run_job(work, self._threads, on_progress, cancel, warns=True)

    def prove(self, witness: File, *, on_progress: Progress | None = None, cancel: threading.Event | None = None) -> Result:
        """Proves a .wtns. The proof is verified before it is returned."""
        wtns = read(witness, "wtns")
        return run_job(functools.partial(_result_of, "prove", self._key, wtns, len(wtns)), self._threads, on_progress, cancel)

    def calculate_witness(self, inputs: Inputs, *, on_progress: Progress | None = None, cancel: threading.Event | None = None) -> bytes:
        """Returns the content of a .wtns, which is as secret as the inputs."""
        program, text = self._require_program(), encode_inputs(inputs)
        work = functools.partial(call, "calculate_witness", program, text, len(text), outputs=("buffer",))
        return bytes_of(run_job(work, self._threads, on_progress, cancel, warns=True)[0])

    def verification_key(self) -> dict[str, Any]:
        """Returns the content of snarkjs' verification_key.json."""
        key: dict[str, Any] = json.loads(bytes_of(call("key_export_verification_key", self._key, outputs=("buffer",))[0]))
        return key

    def _require_program(self) -> Handle:
        if self._program is None:
            raise make_error("invalid_argument", "the circuit was loaded without its .wasm", "missing_file", "wasm")
        return self._program


class Verifier:
    """A verification key, as a dictionary or a file, prepared for many proofs. Threads may share it.

    A key with which anyone can forge proofs raises UnsafeKeyError. Only tests should pass `allow_unsafe_key`.
    """

    def __init__(self, key: Mapping[str, Any] | File, *, allow_unsafe_key: bool = False) -> None:
        text = _json_of(key, "verification_key")
        (self._verifier,) = call("verifier_from_memory", text, len(text), outputs=("verifier",))
        try:
            call("verifier_check_safety", self._verifier)
        except ZkpError as flaw:
            if isinstance(flaw, UnsafeKeyError) and not allow_unsafe_key:
                raise

    def verify(self, public_signals: Sequence[str | int] | File, proof: Mapping[str, Any] | File) -> bool:
        """Returns whether the proof is valid. A malformed proof or list of signals raises ZkpError."""
        proof_json, signals = _json_of(proof, "proof"), _json_of(public_signals, "public_signals")
        try:
            call("verify", self._verifier, proof_json, len(proof_json), signals, len(signals))
        except ZkpError as error:
            if error.code != "invalid_proof":
                raise
            return False
        return True


def _circuit_of(wasm: File | None, zkey: File) -> Circuit:
    """Loads a circuit, unless one of the last calls had the same files, and they have not changed."""
    program, key = None if wasm is None else _hashable(wasm), _hashable(zkey)
    paths = [file for file in (program, key, isinstance(key, str) and f"{key}.prepared") if isinstance(file, str)]
    return _kept_circuit(program, key, tuple(map(_version_of, paths)))


def _hashable(file: File) -> str | bytes:
    return os.fspath(file) if isinstance(file, (str, os.PathLike)) else read(file, "")


def _version_of(path: str) -> tuple[int, ...]:
    try:
        status = os.stat(path)
    except OSError:
        return ()
    return status.st_dev, status.st_ino, status.st_size, status.st_mtime_ns, status.st_ctime_ns


@functools.lru_cache(maxsize=_KEPT_CIRCUITS)
def _kept_circuit(wasm: str | bytes | None, zkey: str | bytes, _versions: object) -> Circuit:
    return Circuit(wasm, zkey)


def full_prove(
    inputs: Inputs, wasm: File, zkey: File, *, on_progress: Progress | None = None, cancel: threading.Event | None = None
) -> Result:
    """Works like snarkjs' fullProve(). The last four circuits stay loaded; a Circuit gives you control over that."""
    return _circuit_of(wasm, zkey).full_prove(inputs, on_progress=on_progress, cancel=cancel)


def prove(zkey: File, witness: File, *, on_progress: Progress | None = None, cancel: threading.Event | None = None) -> Result:
    """Works like snarkjs' prove(), and keeps keys like full_prove()."""
    return _circuit_of(None, zkey).prove(witness, on_progress=on_progress, cancel=cancel)


def verify(key: Mapping[str, Any] | File, public_signals: Sequence[str | int] | File, proof: Mapping[str, Any] | File) -> bool:
    """Works like snarkjs' verify(), but refuses an unsafe key. A Verifier is faster for many proofs."""
    return Verifier(key).verify(public_signals, proof)
