"""The outcomes of tasks on a network."""

import warnings
from dataclasses import dataclass
from typing import Any

from ._errors import ZkpError, ZkpWarning, make_error
from ._values import Result


@dataclass(frozen=True)
class NetworkResult(Result):
    """A proof, with the version of the circuit that it is for, such as "vote@2", and the worker's receipt if it signs any.

    If `key_revoked` is true, do not rely on the proof. From `expires_at` on, a time in RFC 3339, the network may delete it.
    `named_signals` has the public signals by their names, if the circuit was registered with its .sym.
    """

    circuit: str
    task_id: str
    receipt: str | None
    key_revoked: bool = False
    expires_at: str | None = None
    named_signals: dict[str, str] | None = None


@dataclass(frozen=True)
class FinishedTask:
    """A task of the stream of results. Its `status` is "completed", "failed" or "cancelled", and `cursor` continues after it.

    A completed task has a `result`, unless it has proved a share for private proving. The others have an `error`.
    If `key_revoked` is true, do not rely on the proof. From `expires_at` on, a time in RFC 3339, the network may delete the task.
    """

    task_id: str
    status: str
    circuit: str
    labels: dict[str, str]
    cursor: str
    result: NetworkResult | None
    error: ZkpError | None
    key_revoked: bool
    expires_at: str | None = None


def warn_about(task: dict[str, Any], stacklevel: int, earlier: dict[str, Any] | None = None) -> None:
    """Gives the warnings about a task's key and inputs, except for those that its earlier state had."""
    for warning in task.get("warnings", []):
        if warning not in (earlier or {}).get("warnings", []):
            warnings.warn(f"{warning['pointer']}: {warning['detail']}", ZkpWarning, stacklevel=stacklevel + 1)


def result_of(task: dict[str, Any]) -> NetworkResult:
    result = task["result"]
    return NetworkResult(
        result["proof"],
        result["public_signals"],
        task["circuit"],
        task["task_id"],
        result.get("receipt"),
        task.get("key_revoked", False),
        task.get("expires_at"),
        result.get("named_signals"),
    )


def failure_of(task: dict[str, Any]) -> ZkpError:
    failure = task.get("error", {"code": "cancelled", "message": "the task was cancelled; a new one needs another idempotency key"})
    error = make_error(failure["code"], failure["message"], failure.get("reason"), failure.get("subject"))
    error.task_id = task["task_id"]
    return error


def finished_task(task: dict[str, Any], cursor: str) -> FinishedTask:
    result = result_of(task) if "proof" in task.get("result", {}) else None
    error = None if task["status"] == "completed" else failure_of(task)
    labels, is_revoked = task.get("labels", {}), task.get("key_revoked", False)
    return FinishedTask(task["task_id"], task["status"], task["circuit"], labels, cursor, result, error, is_revoked, task.get("expires_at"))
