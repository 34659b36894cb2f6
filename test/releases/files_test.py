"""The command line, the libraries and Node use the files that each release has written."""

import hashlib
import json
import shutil
from pathlib import Path
from typing import Any

import hosted
import pytest
from fixture import FILES, SYSTEMS, releases_with, unpack
from harness import TOP, attempt, program, run
from libzkp import Key

PROVE_IN_NODE = """
const { writeFileSync } = require("node:fs");
require(process.argv[1]).groth16.prove("chain.zkey", "chain.wtns").then(({ proof }) => writeFileSync("proof.json", JSON.stringify(proof)));
"""
FASTEST = {"ZKP_TIMING": "fastest"}  # The caches have this timing, unless their names have another one.
ARCHIVES = [(release, curve) for curve, archive in FILES.items() for release in releases_with(archive)]


def name_of(archive):
    return "-".join(map(str, archive))


@pytest.fixture(params=ARCHIVES, ids=name_of)
def expected(request, tmp_path, monkeypatch):
    """The files are in the current folder."""
    monkeypatch.chdir(tmp_path)
    release, curve = request.param
    return {**unpack(release, FILES[curve], tmp_path), "systems": SYSTEMS[curve]}


def zkp(line):
    return run(program("zkp"), *line.split())


def test_the_ceremony_verifies_and_goes_on(expected):
    zkp("powersoftau verify final.ptau")
    zkp("zkey verify vote.r1cs final.ptau groth16.zkey")
    zkp("powersoftau contribute contributed.ptau next.ptau")
    zkp("powersoftau verify next.ptau")
    zkp("zkey contribute groth16.zkey next.zkey")
    zkp("zkey verify vote.r1cs final.ptau next.zkey")


@pytest.mark.parametrize("expected", [(release, curve) for release, curve in ARCHIVES if release >= 5], indirect=True, ids=name_of)
def test_a_hosted_ceremony_verifies_and_goes_on(expected: dict[str, Any], tmp_path: Path) -> None:
    evidence = f"--r1cs vote.r1cs --ptau final.ptau --beacon {hosted.BEACON} --receipt alice.json bob.json"
    zkp(f"ceremony verify finished {evidence}")
    with hosted.serving(program("zkp"), tmp_path / "open") as url:
        hosted.contribute(program("zkp"), url, expected["invitation"], "carol", tmp_path)
    hosted.finish(program("zkp"), tmp_path / "open")
    zkp(f"ceremony verify open {evidence} carol.json")


def test_an_interrupted_preparation_continues(expected, tmp_path):
    prepare = "powersoftau prepare phase2 beacon.ptau interrupted.ptau"
    continued = zkp(prepare)
    assert hashlib.sha256((tmp_path / "interrupted.ptau").read_bytes()).hexdigest() == expected["final.ptau"]
    assert not list(tmp_path.glob("*.unfinished*"))
    assert continued != zkp(prepare), "it does not say that it has continued"


def test_old_and_new_proofs_verify_with_the_old_key(expected, tmp_path):
    for system in expected["systems"]:
        zkp(f"{system} fullprove vote.json vote.wasm {system}.zkey proof.json public.json")
        for proof in (f"{system}_proof.json", "proof.json"):
            zkp(f"{system} verify {system}_key.json vote_public.json {proof}")
        assert json.loads(zkp(f"zkey export verificationkey {system}.zkey -")) == json.loads((tmp_path / f"{system}_key.json").read_text())


def warns(*command, settings=FASTEST):
    done = attempt(*command, settings=settings)
    assert done.returncode == 0, done.stderr
    return "chain.zkey.prepared" in done.stderr


def zkp_warns(line):
    return warns(program("zkp"), *line.split())


def libzkp_drops_the_cache(folder):
    with Key(folder / "chain.zkey") as key:
        assert key.has_cache()
        (folder / "proof.json").write_bytes(key.prove((folder / "chain.wtns").read_bytes())[0])
        return not key.has_cache()


# Each writes proof.json, and returns whether it has rejected the cache.
PROVERS = {
    "prove": lambda _: zkp_warns("groth16 prove chain.zkey chain.wtns proof.json public.json"),
    "fullprove": lambda _: zkp_warns("groth16 fullprove chain.json chain.wasm chain.zkey proof.json public.json"),
    "prover": lambda _: warns(program("prover"), "chain.zkey", "chain.wtns", "proof.json", "public.json"),
    "node": lambda _: warns("node", "--eval", PROVE_IN_NODE, TOP / "clients/js"),
    "libzkp": libzkp_drops_the_cache,
}


@pytest.mark.parametrize("prover", PROVERS)
def test_a_prepared_key_is_used(expected, tmp_path, monkeypatch, prover):
    """Only a proof with the cache `refutable` shows that it is wrong. So a prover that silently ignores old caches fails."""
    monkeypatch.setenv("ZKP_TIMING", "fastest")
    caches = sorted(file.stem for file in tmp_path.glob("*.prepared"))
    assert {"command", "library", "refutable"} <= set(caches)
    for cache in caches:
        shutil.copy(f"{cache}.prepared", "chain.zkey.prepared")
        assert PROVERS[prover](tmp_path) == cache.startswith("refutable"), cache
        zkp("groth16 verify chain_key.json chain_public.json proof.json")
        (tmp_path / "proof.json").unlink()


def test_a_uniform_proof_leaves_a_cache_for_fastest_unused_and_says_so(expected):
    shutil.copy("command.prepared", "chain.zkey.prepared")
    assert warns(program("zkp"), "groth16", "prove", "chain.zkey", "chain.wtns", "proof.json", "public.json", settings={})
    zkp("groth16 verify chain_key.json chain_public.json proof.json")


def test_the_benchmark_does_not_time_a_wrong_cache(expected):
    bench = [program("zkp"), "bench", "groth16", "chain.zkey", "chain.wtns", "--runs", "1", "--timing", "fastest", "--cache"]
    assert attempt(*bench, "command.prepared").returncode == 0
    assert "the cache gives invalid proofs" in attempt(*bench, "refutable.prepared").stderr


@pytest.mark.parametrize("expected", [(release, curve) for release, curve in ARCHIVES if release >= 4], indirect=True, ids=name_of)
def test_a_cache_proves_a_witness_that_is_unlike_its_reference(expected):
    """Such a proof reads other points of the cache."""
    for cache in ("command", "library"):
        shutil.copy(f"{cache}_with_reference.prepared", "chain.zkey.prepared")
        assert not zkp_warns("groth16 prove chain.zkey unlike.wtns proof.json public.json"), cache
        zkp("groth16 verify chain_key.json public.json proof.json")


@pytest.mark.parametrize("expected", [(release, curve) for release, curve in ARCHIVES if release >= 5], indirect=True, ids=name_of)
@pytest.mark.parametrize("timing", ["default", "uniform"])
def test_a_cache_of_version_3_serves_its_timing(expected: dict[str, Any], timing: str) -> None:
    cache = Path(f"command_with_{timing}_timing.prepared")
    assert cache.read_bytes()[8] == 3
    shutil.copy(cache, "chain.zkey.prepared")
    assert not zkp_warns(f"groth16 prove chain.zkey chain.wtns proof.json public.json --timing {timing}")
    zkp("groth16 verify chain_key.json chain_public.json proof.json")
