"""Proofs on a network."""

import codecs
import functools
import json
import logging
import os
import re
import threading
import uuid
import warnings
from collections.abc import AsyncIterator, Iterator, Mapping
from typing import Any, Literal

lazy import requests

from ._coroutines import CALLERS, in_thread
from ._errors import ZkpError, ZkpWarning, make_error
from ._gateway import Gateway
from ._results import OnCursor, Reader
from ._stop import Stop
from ._switches import allows_insecure_setup, reduces_inputs
from ._tasks import FinishedTask, NetworkResult, failure_of, result_of, warn_about
from ._timing import Timing, demanded_timing, warn_if_time_varies
from ._uploads import Uploads
from ._values import File, Inputs, Progress, encode_inputs, wrong_input

_REGISTRATION_SECONDS = 3600  # The gateway checks all points of a key before it answers.
_WIDE_MARKS = (codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE, codecs.BOM_UTF32_LE, codecs.BOM_UTF32_BE)


def _json_text(inputs: Inputs) -> str:
    """Returns the inputs as one JSON value, with their numbers as they are written."""
    content = encode_inputs(inputs)
    try:
        text = content.decode(json.detect_encoding(content) if content.startswith(_WIDE_MARKS) else "utf-8-sig")
        json.loads(text, parse_int=str)
    except ValueError as error:
        line = getattr(error, "lineno", 1)
        raise wrong_input(f"inputs: want plain JSON in UTF-8, but line {line} is not valid") from None
    return text


def _headers(idempotency_key: str | None) -> dict[str, str]:
    key = str(uuid.uuid4() if idempotency_key is None else idempotency_key)
    if not re.fullmatch("[!-~]{1,255}", key):
        raise make_error("invalid_argument", "an idempotency key has 1 to 255 visible ASCII characters", "wrong_arguments")
    return {"Content-Type": "application/json", "Idempotency-Key": key}


def _request(
    circuit: str, priority: int | None, deadline_s: int | None, labels: Mapping[str, str] | None, timing: Timing | None
) -> dict[str, Any]:
    options = {name: value for name, value in (("priority", priority), ("deadline_s", deadline_s)) if value is not None}
    optional = {"options": options, "labels": dict(labels or {}), "timing": demanded_timing(timing)}
    return {"circuit_type": circuit, **{name: value for name, value in optional.items() if value}}


class Client:
    """A connection to the gateway of a network. The defaults of `url` and `api_key` are the variables ZKP_URL and ZKP_API_KEY.

    Plain HTTP is only for this machine, unless `allow_http` says that another layer encrypts it. A request without an answer,
    or one that the gateway asks to send later, is repeated `retries` times. `session` can supply certificates or a proxy.

    Calls with the same `idempotency_key` and arguments get the same task, also after a crash. Ctrl-C, or setting `cancel`, cancels
    the task. `priority` is from 0 to 9, and a task fails after `deadline_s` seconds. After `timeout` seconds, a call cancels its task
    and raises TimedOutError. The client's `timeout` is the default of its calls. Threads and forked processes may share a client.
    `labels` are up to 16 texts to find a task by, which the network stores unencrypted. With `timing="uniform"`, or else with
    ZKP_TIMING=uniform, the network refuses a task unless its circuit has that timing. The error has the code "unsupported".
    An input with a magnitude of r or more is refused. With `reduce_inputs` or ZKP_REDUCE_INPUTS=true, it is taken modulo r.
    """

    def __init__(
        self,
        url: str | None = None,
        api_key: str | None = None,
        *,
        allow_http: bool = False,
        retries: int = 6,
        session: requests.Session | None = None,
        timeout: float | None = None,
    ) -> None:
        url = os.environ.get("ZKP_URL") or "http://localhost:8080" if url is None else url
        api_key = os.environ.get("ZKP_API_KEY") if api_key is None else api_key
        self._gateway = Gateway(url.strip(), api_key, allow_http, retries, session)
        self._timeout = timeout

    def register(
        self,
        name: str,
        wasm: File,
        zkey: File,
        *,
        allow_insecure_setup: bool | None = None,
        timing: Timing | None = None,
        on_progress: Progress | None = None,
        cancel: threading.Event | None = None,
        timeout: float | None = None,
    ) -> str:
        """Registers a circuit, and returns its version, such as "vote@1". The same files get the same version again.

        `timing` holds for all proofs of the version, and is "uniform" by default. Of the variable ZKP_TIMING, only "uniform" applies here.
        A key with which anyone can forge proofs is refused, unless a test passes `allow_insecure_setup` or sets
        ZKP_ALLOW_INSECURE_SETUP=true.
        """
        timing = demanded_timing(timing) or timing
        path, stop = _circuit_path(name), Stop(cancel, self._seconds(timeout))
        if allows_insecure_setup(allow_insecure_setup):
            path += "?allow_insecure_setup=true"

        def put(ids: dict[str, str]) -> dict[str, Any]:
            form = {f"{kind}_upload": (None, upload) for kind, upload in ids.items()}
            if timing:
                form["timing"] = (None, timing)
            return self._gateway.call("PUT", path, "circuit", stop, files=form, timeout=_REGISTRATION_SECONDS)

        answer = Uploads(self._gateway, None, on_progress, stop).send({"wasm": wasm, "zkey": zkey}, put)
        for text in answer.get("key_warnings", []):
            warnings.warn(text, ZkpWarning, stacklevel=2)
        for notice in answer.get("warnings", []):  # It says what "fastest" reveals, which must be no error under `-W error`.
            logging.getLogger("zkp_network").warning("%s", notice["detail"])
        return str(answer["circuit"])

    def timing_of(self, circuit: str) -> Timing | None:
        """Returns the timing of a circuit's proofs, or None while a built-in circuit has no key."""
        return self._gateway.call("GET", _circuit_path(circuit), "circuit", Stop(None, self._seconds(None))).get("timing")

    def full_prove(
        self,
        circuit: str,
        inputs: Inputs,
        *,
        reduce_inputs: bool | None = None,
        idempotency_key: str | None = None,
        priority: int | None = None,
        deadline_s: int | None = None,
        labels: Mapping[str, str] | None = None,
        timing: Timing | None = None,
        on_progress: Progress | None = None,
        cancel: threading.Event | None = None,
        timeout: float | None = None,
    ) -> NetworkResult:
        """Proves a circuit, such as "vote" or "vote@2", from its inputs."""
        stop, request = Stop(cancel, self._seconds(timeout)), _request(circuit, priority, deadline_s, labels, timing)
        task = self._submit_inputs(request, inputs, reduce_inputs, idempotency_key, stop)
        return self._wait(task, on_progress, stop)

    def prove(
        self,
        circuit: str,
        witness: File,
        *,
        idempotency_key: str | None = None,
        priority: int | None = None,
        deadline_s: int | None = None,
        labels: Mapping[str, str] | None = None,
        timing: Timing | None = None,
        on_progress: Progress | None = None,
        cancel: threading.Event | None = None,
        timeout: float | None = None,
    ) -> NetworkResult:
        """Proves a circuit from an uncompressed .wtns, which is sent in parts."""
        stop, request = Stop(cancel, self._seconds(timeout)), _request(circuit, priority, deadline_s, labels, timing)
        task = self._submit_witness(request, witness, idempotency_key, on_progress, stop)
        return self._wait(task, on_progress, stop)

    def submit(
        self,
        circuit: str,
        inputs: Inputs | None = None,
        *,
        reduce_inputs: bool | None = None,
        witness: File | None = None,
        idempotency_key: str | None = None,
        priority: int | None = None,
        deadline_s: int | None = None,
        labels: Mapping[str, str] | None = None,
        timing: Timing | None = None,
        on_progress: Progress | None = None,
        cancel: threading.Event | None = None,
        timeout: float | None = None,
    ) -> str:
        """Submits inputs or a witness, and returns the task's id as soon as the network has stored it. results() has its outcome."""
        stop, request = Stop(cancel, self._seconds(timeout)), _request(circuit, priority, deadline_s, labels, timing)
        if inputs is not None and witness is None:
            task = self._submit_inputs(request, inputs, reduce_inputs, idempotency_key, stop)
        elif inputs is None and witness is not None:
            task = self._submit_witness(request, witness, idempotency_key, on_progress, stop)
        else:
            raise make_error("invalid_argument", "a task needs either inputs or a witness", "wrong_arguments")
        warn_about(task, stacklevel=2)
        return str(task["task_id"])

    def results(
        self,
        *,
        cursor: str | None = None,
        start: Literal["oldest", "now"] = "oldest",
        labels: Mapping[str, str] | None = None,
        circuit: str | None = None,
        status: Literal["completed", "failed", "cancelled"] | None = None,
        follow: bool = True,
        on_cursor: OnCursor | None = None,
        cancel: threading.Event | None = None,
        timeout: float | None = None,
    ) -> Iterator[FinishedTask]:
        """Opens the stream of the project's finished tasks, at a stored `cursor` or else at `start`.

        Its position is fixed when this returns, so it has all tasks that are submitted afterwards. From then on it waits through
        outages, or without `follow` stops at its present end. `on_cursor` gets each cursor to store: after the loop's body has
        handled a task, and after tasks that the filters leave out. `timeout` is for the whole loop, and the client's does not apply.
        """
        return Reader(self._gateway, cursor, start, labels, circuit, status, follow, on_cursor).open(Stop(cancel, timeout))

    def verification_key(self, circuit: str, *, cancel: threading.Event | None = None, timeout: float | None = None) -> dict[str, Any]:
        """Returns the verification key of a circuit, such as the one that a result names."""
        return self._gateway.call(
            "GET", f"{_circuit_path(circuit)}/verification_key.json", "protocol", Stop(cancel, self._seconds(timeout))
        )

    async def register_async(
        self,
        name: str,
        wasm: File,
        zkey: File,
        *,
        allow_insecure_setup: bool | None = None,
        timing: Timing | None = None,
        on_progress: Progress | None = None,
        timeout: float | None = None,
    ) -> str:
        """Works like register(), as a coroutine."""
        call = functools.partial(self.register, timing=timing, allow_insecure_setup=allow_insecure_setup)
        return await in_thread(CALLERS, call, name, wasm, zkey, on_progress=on_progress, timeout=self._seconds(timeout))

    async def full_prove_async(
        self,
        circuit: str,
        inputs: Inputs,
        *,
        reduce_inputs: bool | None = None,
        idempotency_key: str | None = None,
        priority: int | None = None,
        deadline_s: int | None = None,
        labels: Mapping[str, str] | None = None,
        timing: Timing | None = None,
        on_progress: Progress | None = None,
        timeout: float | None = None,
    ) -> NetworkResult:
        """Works like full_prove(), as a coroutine. Cancelling it cancels the task."""
        labels = dict(labels or {})
        call = functools.partial(
            self.full_prove,
            reduce_inputs=reduce_inputs,
            idempotency_key=idempotency_key,
            priority=priority,
            deadline_s=deadline_s,
            labels=labels,
            timing=timing,
        )
        return await in_thread(CALLERS, call, circuit, inputs, on_progress=on_progress, timeout=self._seconds(timeout))

    async def prove_async(
        self,
        circuit: str,
        witness: File,
        *,
        idempotency_key: str | None = None,
        priority: int | None = None,
        deadline_s: int | None = None,
        labels: Mapping[str, str] | None = None,
        timing: Timing | None = None,
        on_progress: Progress | None = None,
        timeout: float | None = None,
    ) -> NetworkResult:
        """Works like prove(), as a coroutine. Cancelling it cancels the task."""
        labels = dict(labels or {})
        call = functools.partial(
            self.prove, idempotency_key=idempotency_key, priority=priority, deadline_s=deadline_s, labels=labels, timing=timing
        )
        return await in_thread(CALLERS, call, circuit, witness, on_progress=on_progress, timeout=self._seconds(timeout))

    async def submit_async(
        self,
        circuit: str,
        inputs: Inputs | None = None,
        *,
        reduce_inputs: bool | None = None,
        witness: File | None = None,
        idempotency_key: str | None = None,
        priority: int | None = None,
        deadline_s: int | None = None,
        labels: Mapping[str, str] | None = None,
        timing: Timing | None = None,
        on_progress: Progress | None = None,
        timeout: float | None = None,
    ) -> str:
        """Works like submit(), as a coroutine."""
        options: dict[str, Any] = {"idempotency_key": idempotency_key, "priority": priority, "deadline_s": deadline_s, "timing": timing}
        options["labels"] = dict(labels or {})

        def call(inputs: Inputs | None, witness: File | None, **watching: Any) -> str:
            return self.submit(circuit, inputs, witness=witness, reduce_inputs=reduce_inputs, **options, **watching)

        return await in_thread(CALLERS, call, inputs, witness, on_progress=on_progress, timeout=self._seconds(timeout))

    async def results_async(
        self,
        *,
        cursor: str | None = None,
        start: Literal["oldest", "now"] = "oldest",
        labels: Mapping[str, str] | None = None,
        circuit: str | None = None,
        status: Literal["completed", "failed", "cancelled"] | None = None,
        follow: bool = True,
        on_cursor: OnCursor | None = None,
        timeout: float | None = None,
    ) -> AsyncIterator[FinishedTask]:
        """Works like results(), for `async for`. `on_cursor` may be a coroutine function."""
        return await Reader(self._gateway, cursor, start, labels, circuit, status, follow, on_cursor).open_async(Stop(None, timeout))

    async def verification_key_async(self, circuit: str, *, timeout: float | None = None) -> dict[str, Any]:
        """Works like verification_key(), as a coroutine."""

        def call(cancel: threading.Event, timeout: float, **_: object) -> dict[str, Any]:
            return self.verification_key(circuit, cancel=cancel, timeout=timeout)

        return await in_thread(CALLERS, call, on_progress=None, timeout=self._seconds(timeout))

    def _seconds(self, timeout: float | None) -> float | None:
        return self._timeout if timeout is None else timeout

    def _submit_inputs(
        self, request: dict[str, Any], inputs: Inputs, reduce_inputs: bool | None, idempotency_key: str | None, stop: Stop
    ) -> dict[str, Any]:
        if reduces_inputs(reduce_inputs):
            request = {**request, "reduce_inputs": True}
        body = f'{json.dumps(request)[:-1]}, "inputs": {_json_text(inputs)}}}'.encode()
        return self._gateway.call("POST", "/proof", "task_id", stop, data=body, headers=_headers(idempotency_key))

    def _submit_witness(
        self, request: dict[str, Any], witness: File, idempotency_key: str | None, on_progress: Progress | None, stop: Stop
    ) -> dict[str, Any]:
        headers = _headers(idempotency_key)

        def submit(ids: dict[str, str]) -> dict[str, Any]:
            return self._gateway.call("POST", "/proof", "task_id", stop, json={**request, "upload_id": ids["witness"]}, headers=headers)

        return Uploads(self._gateway, request["circuit_type"], on_progress, stop).send({"witness": witness}, submit)

    def _wait(self, task: dict[str, Any], on_progress: Progress | None, stop: Stop) -> NetworkResult:
        path, wait = f"/proof/{task['task_id']}", "500ms" if on_progress else "30s"
        accepted = task
        try:
            warn_about(task, stacklevel=3)
            while task["status"] in ("pending", "assigned", "running"):
                if on_progress:
                    on_progress("proof", task["progress"])
                task = self._gateway.call("GET", f"{path}?wait={wait}", "task_id", stop, task["task_id"])
        except BaseException as interruption:
            # After a failure of the gateway, a call with the same idempotency key can still get the proof.
            if not isinstance(interruption, ZkpError) or interruption.code in ("cancelled", "timeout"):
                self._gateway.discard(path)
            if isinstance(interruption, ZkpError):
                interruption.task_id = task["task_id"]
            raise
        warn_about(task, stacklevel=3, earlier=accepted)
        if task["status"] != "completed":
            raise failure_of(task)
        warn_if_time_varies(task, stacklevel=3)
        if on_progress:
            on_progress("proof", 1.0)
        return result_of(task)


def _circuit_path(circuit: str) -> str:
    """A built-in circuit's sizes are a second part of the path, as in merkle_tree/3,2."""
    if not re.fullmatch(r"[A-Za-z][\w.@:-]*(/[\d,]+)?", circuit, re.ASCII):
        rule = "a name begins with a letter, and has only letters, digits, '_', '-' and '.'"
        raise make_error("invalid_argument", f"{circuit!r} cannot be the name of a circuit: {rule}", "wrong_arguments")
    return f"/circuits/{circuit}"
