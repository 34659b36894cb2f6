"""Proofs on a network."""

from __future__ import annotations

import functools
import json
import os
import re
import threading
import uuid
import warnings
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from ._coroutines import CALLERS, in_thread
from ._errors import ZkpError, ZkpWarning, make_error
from ._gateway import Gateway
from ._stop import Stop
from ._uploads import Uploads
from ._values import File, Inputs, Progress, Result, encode_inputs, wrong_input

if TYPE_CHECKING:
    import requests

_REGISTRATION_SECONDS = 3600  # The gateway checks all points of a key before it answers.


@dataclass(frozen=True)
class NetworkResult(Result):
    """A proof, with the version of the circuit that it is for, such as "vote@2", and the worker's receipt if it signs any."""

    circuit: str
    task_id: str
    receipt: str | None


def _json_text(inputs: Inputs) -> str:
    """Returns the inputs as one JSON value, with their numbers as they are written."""
    content = encode_inputs(inputs)
    try:
        text = content.decode(json.detect_encoding(content))
        json.loads(text, parse_int=str)
    except ValueError as error:
        line = getattr(error, "lineno", 1)
        raise wrong_input(f"inputs: want uncompressed JSON, but line {line} is not valid") from None
    return text


def _headers(idempotency_key: str | None) -> dict[str, str]:
    key = str(uuid.uuid4() if idempotency_key is None else idempotency_key)
    if not re.fullmatch("[!-~]{1,255}", key):
        raise make_error("invalid_argument", "an idempotency key has 1 to 255 visible ASCII characters", "wrong_arguments")
    return {"Content-Type": "application/json", "Idempotency-Key": key}


def _options(priority: int | None, deadline_s: int | None) -> dict[str, Any]:
    options = {name: value for name, value in (("priority", priority), ("deadline_s", deadline_s)) if value is not None}
    return {"options": options} if options else {}


class Client:
    """A connection to the gateway of a network. The defaults of `url` and `api_key` are the variables ZKP_URL and ZKP_API_KEY.

    Plain HTTP is only for this machine, unless `allow_http` says that the way is encrypted otherwise. A request without an answer,
    or one that the gateway asks to send later, is repeated `retries` times. `session` can bring certificates or a proxy.

    Calls with the same `idempotency_key` and arguments get the same task, also after a crash. Ctrl-C, or setting `cancel`, cancels
    the task. `priority` is from 0 to 9, and a task fails after `deadline_s` seconds. After `timeout` seconds, a call cancels its task
    and raises TimedOutError. The client's `timeout` is the default of its calls. Threads and forked processes may share a client.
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
        on_progress: Progress | None = None,
        cancel: threading.Event | None = None,
        timeout: float | None = None,
    ) -> str:
        """Registers a circuit, and returns its version, such as "vote@1". The same files get the same version again."""
        path, stop = _circuit_path(name), Stop(cancel, self._seconds(timeout))

        def put(ids: dict[str, str]) -> dict[str, Any]:
            form = {f"{kind}_upload": (None, upload) for kind, upload in ids.items()}
            return self._gateway.call("PUT", path, "circuit", stop, files=form, timeout=_REGISTRATION_SECONDS)

        answer = Uploads(self._gateway, None, on_progress, stop).send({"wasm": wasm, "zkey": zkey}, put)
        for text in answer.get("key_warnings", []):
            warnings.warn(text, ZkpWarning, stacklevel=2)
        return str(answer["circuit"])

    def full_prove(
        self,
        circuit: str,
        inputs: Inputs,
        *,
        idempotency_key: str | None = None,
        priority: int | None = None,
        deadline_s: int | None = None,
        on_progress: Progress | None = None,
        cancel: threading.Event | None = None,
        timeout: float | None = None,
    ) -> NetworkResult:
        """Proves a circuit, such as "vote" or "vote@2", from its inputs."""
        stop = Stop(cancel, self._seconds(timeout))
        head = json.dumps({"circuit_type": circuit, **_options(priority, deadline_s)})
        body = f'{head[:-1]}, "inputs": {_json_text(inputs)}}}'.encode()
        task = self._gateway.call("POST", "/proof", "task_id", stop, data=body, headers=_headers(idempotency_key))
        return self._wait(task, on_progress, stop)

    def prove(
        self,
        circuit: str,
        witness: File,
        *,
        idempotency_key: str | None = None,
        priority: int | None = None,
        deadline_s: int | None = None,
        on_progress: Progress | None = None,
        cancel: threading.Event | None = None,
        timeout: float | None = None,
    ) -> NetworkResult:
        """Proves a circuit from an uncompressed .wtns, which is sent in parts."""
        stop, headers = Stop(cancel, self._seconds(timeout)), _headers(idempotency_key)

        def submit(ids: dict[str, str]) -> dict[str, Any]:
            request = {"circuit_type": circuit, "upload_id": ids["witness"], **_options(priority, deadline_s)}
            return self._gateway.call("POST", "/proof", "task_id", stop, json=request, headers=headers)

        task = Uploads(self._gateway, circuit, on_progress, stop).send({"witness": witness}, submit)
        return self._wait(task, on_progress, stop)

    def verification_key(self, circuit: str, *, cancel: threading.Event | None = None, timeout: float | None = None) -> dict[str, Any]:
        """Returns the verification key of a circuit, such as the one that a result names."""
        return self._gateway.call(
            "GET", f"{_circuit_path(circuit)}/verification_key.json", "protocol", Stop(cancel, self._seconds(timeout))
        )

    async def register_async(
        self, name: str, wasm: File, zkey: File, *, on_progress: Progress | None = None, timeout: float | None = None
    ) -> str:
        """Is register() as a coroutine."""
        return await in_thread(CALLERS, self.register, name, wasm, zkey, on_progress=on_progress, timeout=self._seconds(timeout))

    async def full_prove_async(
        self,
        circuit: str,
        inputs: Inputs,
        *,
        idempotency_key: str | None = None,
        priority: int | None = None,
        deadline_s: int | None = None,
        on_progress: Progress | None = None,
        timeout: float | None = None,
    ) -> NetworkResult:
        """Is full_prove() as a coroutine. Cancelling it cancels the task."""
        call = functools.partial(self.full_prove, idempotency_key=idempotency_key, priority=priority, deadline_s=deadline_s)
        return await in_thread(CALLERS, call, circuit, inputs, on_progress=on_progress, timeout=self._seconds(timeout))

    async def prove_async(
        self,
        circuit: str,
        witness: File,
        *,
        idempotency_key: str | None = None,
        priority: int | None = None,
        deadline_s: int | None = None,
        on_progress: Progress | None = None,
        timeout: float | None = None,
    ) -> NetworkResult:
        """Is prove() as a coroutine. Cancelling it cancels the task."""
        call = functools.partial(self.prove, idempotency_key=idempotency_key, priority=priority, deadline_s=deadline_s)
        return await in_thread(CALLERS, call, circuit, witness, on_progress=on_progress, timeout=self._seconds(timeout))

    async def verification_key_async(self, circuit: str, *, timeout: float | None = None) -> dict[str, Any]:
        """Is verification_key() as a coroutine."""

        def call(cancel: threading.Event, timeout: float, **_: object) -> dict[str, Any]:
            return self.verification_key(circuit, cancel=cancel, timeout=timeout)

        return await in_thread(CALLERS, call, on_progress=None, timeout=self._seconds(timeout))

    def _seconds(self, timeout: float | None) -> float | None:
        return self._timeout if timeout is None else timeout

    def _wait(self, task: dict[str, Any], on_progress: Progress | None, stop: Stop) -> NetworkResult:
        path, wait = f"/proof/{task['task_id']}", "500ms" if on_progress else "30s"
        try:
            for warning in task.get("warnings", []):
                warnings.warn(f"{warning['pointer']}: {warning['detail']}", ZkpWarning, stacklevel=3)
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
        if task["status"] != "completed":
            failure = task.get("error", {"code": "cancelled", "message": "the task was cancelled; a new one needs another idempotency key"})
            error = make_error(failure["code"], failure["message"], failure.get("reason"), failure.get("subject"))
            error.task_id = task["task_id"]
            raise error
        if on_progress:
            on_progress("proof", 1.0)
        result = task["result"]
        return NetworkResult(result["proof"], result["public_signals"], task["circuit"], task["task_id"], result.get("receipt"))


def _circuit_path(circuit: str) -> str:
    """A built-in circuit's sizes are a second part of the path, as in merkle_tree/3,2."""
    if not re.fullmatch(r"[A-Za-z][\w.@:-]*(/[\d,]+)?", circuit, re.ASCII):
        rule = "a name begins with a letter, and has only letters, digits, '_', '-' and '.'"
        raise make_error("invalid_argument", f"{circuit!r} cannot be the name of a circuit: {rule}", "wrong_arguments")
    return f"/circuits/{circuit}"
