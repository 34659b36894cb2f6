"""Proofs for circom circuits, with the files and results of snarkjs: in this process, or on a network."""

from ._contracts import Calldata, export_calldata, export_for
from ._errors import (
    CancelledError,
    LostCursorError,
    TimedOutError,
    UnreachableError,
    UnsafeKeyError,
    UnsatisfiedError,
    WrongInputError,
    ZkpError,
    ZkpWarning,
)
from ._local import Circuit, full_prove, full_prove_async, prove, prove_async
from ._network import Client
from ._tasks import FinishedTask, NetworkResult
from ._timing import Timing
from ._values import File, Inputs, Progress, Result
from ._verifier import Verifier, verify

__all__ = [
    "Calldata",
    "CancelledError",
    "Circuit",
    "Client",
    "File",
    "FinishedTask",
    "Inputs",
    "LostCursorError",
    "NetworkResult",
    "Progress",
    "Result",
    "TimedOutError",
    "Timing",
    "UnreachableError",
    "UnsafeKeyError",
    "UnsatisfiedError",
    "Verifier",
    "WrongInputError",
    "ZkpError",
    "ZkpWarning",
    "export_calldata",
    "export_for",
    "full_prove",
    "full_prove_async",
    "prove",
    "prove_async",
    "verify",
]
