"""Checks the programs that prove the circuit in the current folder."""

import json
import re
from pathlib import Path

from harness import TOP, run
from harness.verifier import snarkjs_accepts

SOURCES = TOP / "test/library"


def expect_valid(text):
    """The text has a proof, and then its public signals."""
    proof, end = json.JSONDecoder().raw_decode(text)
    signals = json.loads(text[end:])
    assert signals[2:] == ["6", "7"]
    assert snarkjs_accepts(json.loads(Path("circuit.json").read_text()), [{"proof": proof, "public_signals": signals}])


def arguments_for(inputs="input.json"):
    """Those of the guide's program, and of rapidsnark.c."""
    return ["circuit.zkey", "circuit.wasm", Path(inputs).read_text()]


def expect_to_prove(program, inputs="input.json"):
    expect_valid(run(program, *arguments_for(inputs)))


def is_static(program):
    return not re.search("NEEDED.*(libzkp|librapidsnark)", run("readelf", "--dynamic", program))
