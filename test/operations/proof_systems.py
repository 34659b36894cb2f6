"""The circuit `vote` with a key of each proof system."""

import functools
from pathlib import Path

from harness import run
from harness.operated import ZKP, circuit_files, compiled

SYSTEMS = ["groth16", "plonk", "fflonk"]


@functools.cache
def powers(name: str = "first") -> Path:
    """Each name has another ceremony."""
    new, contributed = (Path(compiled(), f"{name}_{step}.ptau") for step in range(2))
    run(ZKP, "powersoftau", "new", "bn128", "7", new)
    run(ZKP, "powersoftau", "contribute", new, contributed, "-e=text")
    return contributed


@functools.cache
def key_of(system: str) -> Path:
    key: Path = compiled() / f"{system}.zkey"
    if system == "groth16":
        circuit_files(system)
    else:
        run(ZKP, system, "setup", compiled() / "vote.r1cs", powers(), key)
    return key


def files_of(system: str) -> list[str | Path]:
    """The arguments of `zkp circuit add`."""
    return ["--wasm", compiled() / "vote_js/vote.wasm", "--r1cs", compiled() / "vote.r1cs", "--zkey", key_of(system)]
