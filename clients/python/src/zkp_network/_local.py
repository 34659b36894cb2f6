"""Witnesses and proofs in this process."""

import functools
import json
import os
import threading
import warnings
from collections.abc import Callable
from typing import Any

from ._coroutines import PROVERS, in_thread
from ._errors import ZkpError, ZkpWarning, make_error
from ._jobs import run_job
from ._library import Handle, bytes_of, call, functions
from ._stop import Stop
from ._switches import reduces_inputs
from ._timing import Timing, chosen_timing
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


def _result_of(name: str, *arguments: object) -> Result:
    proof, signals = call(name, *arguments, outputs=("buffer", "buffer"))
    return Result(json.loads(bytes_of(proof)), json.loads(bytes_of(signals)))


def _reading_inputs[T](work: Callable[[Handle], T], reduce_inputs: bool | None) -> Callable[[Handle], T]:
    reduces = reduces_inputs(reduce_inputs)

    def run(job: Handle) -> T:
        functions()["job_set_reduce_inputs"](job, reduces)
        return work(job)

    return run


class Circuit:
    """A witness program and a proving key, which are loaded and checked once. Threads may share it.

    `wasm` may be None if all proofs are made from witnesses. An unsafe key gives a ZkpWarning. `threads` limits the threads of
    each call; 0 means all cores. The work is the same for all inputs, unless `timing`, or else the variable ZKP_TIMING, is "fastest". A
    program whose time can depend on its inputs all the same gives one ZkpWarning, with its first witness.

    The methods that calculate release the GIL, and end at Ctrl-C. They call `on_progress` on other threads, one call at a time.
    If `cancel` is set, they raise CancelledError, and after `timeout` seconds TimedOutError. Their coroutines call `on_progress` in
    the awaiting task, and stop if that is cancelled.

    An input with a magnitude of r or more raises WrongInputError. With `reduce_inputs` or ZKP_REDUCE_INPUTS=true, it is taken modulo r.
    """

    def __init__(self, wasm: File | None, zkey: File, *, threads: int = 0, timing: Timing | None = None) -> None:
        name = chosen_timing(timing).encode()

        def load(job: Handle) -> tuple[Handle | None, Handle]:
            call("job_set_timing", job, name)
            return None if wasm is None else _load("program", wasm, "wasm", job), _load("key", zkey, "zkey", job)

        self._threads = threads
        self._paths = [os.path.abspath(file) if isinstance(file, (str, os.PathLike)) else None for file in (wasm, zkey) if file is not None]
        self._program, self._key = run_job(load, threads, None, Stop(), warns=True)
        for check, harmless in (("key_check_safety", "development_key"), ("key_check_cache", "not_found")):
            try:
                call(check, self._key)
            except ZkpError as flaw:
                if flaw.code != harmless:
                    warnings.warn(str(flaw), ZkpWarning, stacklevel=2)

    @property
    def timing(self) -> Timing:
        """The timing of this circuit's proofs. It is "uniform" or "fastest"."""
        timing: Timing = functions()["key_timing"](self._key).decode()
        return timing

    def full_prove(
        self,
        inputs: Inputs,
        *,
        reduce_inputs: bool | None = None,
        on_progress: Progress | None = None,
        cancel: threading.Event | None = None,
        timeout: float | None = None,
    ) -> Result:
        """Calculates the witness and proves it. The proof is verified before it is returned."""
        program, text = self._require_program(), encode_inputs(inputs)
        work = functools.partial(_result_of, "full_prove", self._key, program, text, len(text))
        return run_job(_reading_inputs(work, reduce_inputs), self._threads, on_progress, Stop(cancel, timeout), warns=True)

    def prove(
        self, witness: File, *, on_progress: Progress | None = None, cancel: threading.Event | None = None, timeout: float | None = None
    ) -> Result:
        """Proves a .wtns. The proof is verified before it is returned."""
        wtns = read(witness, "wtns")
        return run_job(
            functools.partial(_result_of, "prove", self._key, wtns, len(wtns)), self._threads, on_progress, Stop(cancel, timeout)
        )

    def calculate_witness(
        self,
        inputs: Inputs,
        *,
        reduce_inputs: bool | None = None,
        on_progress: Progress | None = None,
        cancel: threading.Event | None = None,
        timeout: float | None = None,
    ) -> bytes:
        """Returns the content of a .wtns, which is as secret as the inputs."""
        program, text = self._require_program(), encode_inputs(inputs)
        work = functools.partial(call, "calculate_witness", program, text, len(text), outputs=("buffer",))
        return bytes_of(run_job(_reading_inputs(work, reduce_inputs), self._threads, on_progress, Stop(cancel, timeout), warns=True)[0])

    async def full_prove_async(
        self, inputs: Inputs, *, reduce_inputs: bool | None = None, on_progress: Progress | None = None, timeout: float | None = None
    ) -> Result:
        """Works like full_prove(), as a coroutine."""
        return await in_thread(
            PROVERS, functools.partial(self.full_prove, reduce_inputs=reduce_inputs), inputs, on_progress=on_progress, timeout=timeout
        )

    async def prove_async(self, witness: File, *, on_progress: Progress | None = None, timeout: float | None = None) -> Result:
        """Works like prove(), as a coroutine."""
        return await in_thread(PROVERS, self.prove, witness, on_progress=on_progress, timeout=timeout)

    async def calculate_witness_async(
        self, inputs: Inputs, *, reduce_inputs: bool | None = None, on_progress: Progress | None = None, timeout: float | None = None
    ) -> bytes:
        """Works like calculate_witness(), as a coroutine."""
        return await in_thread(
            PROVERS,
            functools.partial(self.calculate_witness, reduce_inputs=reduce_inputs),
            inputs,
            on_progress=on_progress,
            timeout=timeout,
        )

    def verification_key(self) -> dict[str, Any]:
        """Returns the content of snarkjs' verification_key.json."""
        key: dict[str, Any] = json.loads(bytes_of(call("key_export_verification_key", self._key, outputs=("buffer",))[0]))
        return key

    def __getstate__(self) -> dict[str, Any]:
        """Another process loads the files again, once for all of its tasks."""
        if None in self._paths:
            raise TypeError("only a Circuit that was loaded from paths can be pickled; load this one in each process, or before a fork")
        return {
            **vars(self),
            "_program": self._program and self._paths[0],
            "_key": self.verification_key(),
            "_timing": self.timing,
        }

    def __setstate__(self, state: dict[str, Any]) -> None:
        zkey = state["_paths"][-1]
        loaded = _circuit_of(state["_program"], zkey, state.pop("_timing"), state["_threads"])
        if loaded.verification_key() != state["_key"]:
            raise make_error("invalid_argument", f"{zkey}: the file has changed since the pickled Circuit loaded it", "mismatch", "zkey")
        vars(self).update(state, _program=loaded._program, _key=loaded._key)

    def __copy__(self) -> Circuit:
        copy = object.__new__(type(self))
        vars(copy).update(vars(self))
        return copy

    def _require_program(self) -> Handle:
        if self._program is None:
            raise make_error("invalid_argument", "the circuit was loaded without its .wasm", "missing_file", "wasm")
        return self._program


def _circuit_of(wasm: File | None, zkey: File, timing: Timing | None, threads: int = 0) -> Circuit:
    """Loads a circuit, unless one of the last calls had the same files, and they have not changed."""
    program, key = None if wasm is None else _hashable(wasm), _hashable(zkey)
    paths = [file for file in (program, key, isinstance(key, str) and f"{key}.prepared") if isinstance(file, str)]
    return _kept_circuit(program, key, chosen_timing(timing), threads, tuple(map(_version_of, paths)))


def _hashable(file: File) -> str | bytes:
    return os.fspath(file) if isinstance(file, (str, os.PathLike)) else read(file, "")


def _version_of(path: str) -> tuple[int, ...]:
    try:
        status = os.stat(path)
    except OSError:
        return ()
    return status.st_dev, status.st_ino, status.st_size, status.st_mtime_ns, status.st_ctime_ns


@functools.lru_cache(maxsize=_KEPT_CIRCUITS)
def _kept_circuit(wasm: str | bytes | None, zkey: str | bytes, timing: Timing, threads: int, _versions: object) -> Circuit:
    return Circuit(wasm, zkey, threads=threads, timing=timing)


def full_prove(
    inputs: Inputs,
    wasm: File,
    zkey: File,
    *,
    reduce_inputs: bool | None = None,
    timing: Timing | None = None,
    on_progress: Progress | None = None,
    cancel: threading.Event | None = None,
    timeout: float | None = None,
) -> Result:
    """Works like snarkjs' fullProve(). The last four circuits stay loaded; a Circuit gives you control over that."""
    stop = Stop(cancel, timeout)
    return _circuit_of(wasm, zkey, timing).full_prove(
        inputs, reduce_inputs=reduce_inputs, on_progress=on_progress, cancel=cancel, timeout=stop.seconds_left()
    )


def prove(
    zkey: File,
    witness: File,
    *,
    timing: Timing | None = None,
    on_progress: Progress | None = None,
    cancel: threading.Event | None = None,
    timeout: float | None = None,
) -> Result:
    """Works like snarkjs' prove(), and keeps keys like full_prove()."""
    stop = Stop(cancel, timeout)
    return _circuit_of(None, zkey, timing).prove(witness, on_progress=on_progress, cancel=cancel, timeout=stop.seconds_left())


async def full_prove_async(
    inputs: Inputs,
    wasm: File,
    zkey: File,
    *,
    reduce_inputs: bool | None = None,
    timing: Timing | None = None,
    on_progress: Progress | None = None,
    timeout: float | None = None,
) -> Result:
    """Works like full_prove(), as a coroutine."""
    return await in_thread(
        PROVERS,
        functools.partial(full_prove, timing=timing, reduce_inputs=reduce_inputs),
        inputs,
        wasm,
        zkey,
        on_progress=on_progress,
        timeout=timeout,
    )


async def prove_async(
    zkey: File, witness: File, *, timing: Timing | None = None, on_progress: Progress | None = None, timeout: float | None = None
) -> Result:
    """Works like prove(), as a coroutine."""
    return await in_thread(PROVERS, functools.partial(prove, timing=timing), zkey, witness, on_progress=on_progress, timeout=timeout)
