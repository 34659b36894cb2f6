"""Proofs and keys in the forms that contracts take."""

import json
import warnings
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

from ._errors import ZkpWarning, refuse_key
from ._library import bytes_of, call
from ._switches import allows_insecure_setup
from ._values import Document, Result, encode_document


@dataclass(frozen=True)
class Calldata:
    """A call of the Solidity verifier. With web3.py, it is `contract.functions.verifyProof(*calldata.arguments)`."""

    signature: str
    """The function, such as "verifyProof(uint256[24],uint256[1])"."""
    arguments: list[Any]
    """Nested lists, with an int for each uint256 and with bytes for each bytes32."""
    data: bytes
    """The function's selector and its encoded arguments: the data of a transaction."""
    text: str
    """What `snarkjs zkey export soliditycalldata` prints."""


def export_calldata(result: Result) -> Calldata:
    """Returns the call for a proof of any proof system. It does not verify the proof."""
    exported = _call_for_json("export_calldata", *_texts_of(result))
    arguments = _each_text(exported["arguments"], lambda word: int(word, 16))
    if "bytes32" in exported["signature"]:
        arguments[0] = [word.to_bytes(32, "big") for word in arguments[0]]
    return Calldata(exported["signature"], arguments, bytes.fromhex(exported["data"][2:]), exported["text"])


def export_for(
    target: str, result: Result | None = None, *, key: Mapping[str, Any] | Document | None = None, allow_insecure_setup: bool | None = None
) -> dict[str, Any]:
    """Works like `zkp export --for`, with bytes in place of hexadecimal texts: docs/guides/verifiers.md has the targets and members.

    It takes a Groth16 proof, a verification key, or both. With its key, the proof is verified first. An unsafe key or a development key
    raises UnsafeKeyError. With `allow_insecure_setup` or ZKP_ALLOW_INSECURE_SETUP=true, which are for tests, it gives a ZkpWarning.
    """
    if "\0" in target:
        raise ValueError("embedded null byte")
    key_json = None if key is None else encode_document(key, "verification_key")
    texts = (None, 0, None, 0) if result is None else _texts_of(result)
    exported = _call_for_json("export_for_insecure_setup", target.encode(), key_json, len(key_json or ""), *texts)
    flaws = exported.pop("key_warnings", [])
    if flaws and not allows_insecure_setup(allow_insecure_setup):
        raise refuse_key("\n".join(flaws))
    for text in flaws:
        warnings.warn(text, ZkpWarning, stacklevel=2)
    return {name: _each_text(part, bytes.fromhex) if isinstance(part, dict) else part for name, part in exported.items()}


def _texts_of(result: Result) -> tuple[object, ...]:
    if not isinstance(result, Result):
        raise TypeError(f"want a Result(proof, public_signals), got the type {type(result).__name__}")
    proof = encode_document(result.proof, "proof", opens_files=False)
    signals = encode_document(result.public_signals, "public_signals", opens_files=False)
    return proof, len(proof), signals, len(signals)


def _call_for_json(name: str, *arguments: object) -> Any:
    return json.loads(bytes_of(call(name, *arguments, outputs=("buffer",))[0]))


def _each_text(value: Any, convert: Callable[[str], object]) -> Any:
    if isinstance(value, dict):
        return {name: _each_text(part, convert) for name, part in value.items()}
    return [_each_text(part, convert) for part in value] if isinstance(value, list) else convert(value)
