"""Proofs for circom circuits, with the files and results of snarkjs: in this process, or on a network."""

from ._errors import (
    CancelledError,
    UnreachableError,
    UnsafeKeyError,
    UnsatisfiedError,
    WrongInputError,
    ZkpError,
    ZkpWarning,
)
from ._local import Circuit, Verifier, full_prove, prove, verify
from ._network import Client, NetworkResult
from ._values import File, Inputs, Progress, Result

__all__ = [
    "CancelledError",
    "Circuit",
    "Client",
    "File",
    "Inputs",
    "NetworkResult",
    "Progress",
    "Result",
    "UnreachableError",
    "UnsafeKeyError",
    "UnsatisfiedError",
    "Verifier",
    "WrongInputError",
    "ZkpError",
    "ZkpWarning",
    "full_prove",
    "prove",
    "verify",
]
