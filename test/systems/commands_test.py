"""The commands of zkp for files, in a folder whose name has spaces and other alphabets. test/systems/run names the program."""

import bz2
import gzip
import json
import lzma
import os
import shutil
import subprocess
from pathlib import Path

import pytest
from harness import ENVIRONMENT, attempt, run, snarkjs
from target import TARGET

INSTALLED = json.loads(os.environ.get("ZKP_INSTALLED", "null"))
pytestmark = pytest.mark.skipif(not INSTALLED, reason="test/systems/run installs the program")
BEACON = ["0102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f20", "10"]


def zkp(*arguments, **options):
    return run(*INSTALLED["zkp"], *arguments, **options)


@pytest.fixture(autouse=True)
def in_a_folder_with_a_circuit(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    for kind in ("r1cs", "wasm", "zkey", "wtns", "ptau"):
        shutil.copy(Path(INSTALLED["data"]) / f"product.{kind}", f"κύκλωμα.{kind}")
    shutil.copy(Path(INSTALLED["data"]) / "verification_key.json", "key.json")
    Path("ввод 1.json").write_text('{"x": 5,\r\n "y": 7}')


def test_a_ceremony_that_snarkjs_verifies(tmp_path):
    zkp("powersoftau", "new", "bn128", "4", "零.ptau")
    zkp("powersoftau", "contribute", "零.ptau", "一.ptau", "--name=Åse", settings={"ZKP_ENTROPY": "for a test"})
    zkp("powersoftau", "beacon", "一.ptau", "二.ptau", *BEACON)
    zkp("powersoftau", "prepare", "phase2", "二.ptau", tmp_path / "三.ptau")
    assert "Åse" in snarkjs("powersoftau", "verify", "三.ptau")
    zkp("groth16", "setup", "κύκλωμα.r1cs", "三.ptau", "零.zkey")
    zkp("zkey", "contribute", "零.zkey", "一.zkey", settings={"ZKP_ENTROPY": "for a test"})
    zkp("zkey", "beacon", "一.zkey", "二.zkey", *BEACON)
    zkp("zkey", "verify", "κύκλωμα.r1cs", "三.ptau", "二.zkey")
    assert "ZKey Ok!" in snarkjs("zkey", "verify", "κύκλωμα.r1cs", "三.ptau", "二.zkey")
    assert not [*tmp_path.glob("*.unfinished"), *tmp_path.glob(".zkp*")]


@pytest.mark.parametrize("system", ["groth16", "plonk", "fflonk"])
def test_proofs_that_snarkjs_verifies(system, tmp_path):
    key = Path(INSTALLED["data"]) / ("product.zkey" if system == "groth16" else f"product_{system}.zkey")
    zkp("zkey", "export", "verificationkey", key, "ключ.json")
    for _ in range(2):  # The second time, the files exist.
        zkp(system, "fullprove", "ввод 1.json", "κύκλωμα.wasm", key, tmp_path / "証明.json", "公開.json")
    zkp(system, "verify", "ключ.json", "公開.json", "証明.json")
    snarkjs(system, "verify", "ключ.json", "公開.json", "証明.json")
    Path("公開.json").write_text('["179"]')
    assert attempt(*INSTALLED["zkp"], system, "verify", "ключ.json", "公開.json", "証明.json").returncode == 1


def test_bytes_pass_through_pipes_unchanged():
    command = [*INSTALLED["zkp"], "wtns", "calculate", "κύκλωμα.wasm", "-", "-"]
    witness = subprocess.run(command, input=b'{"x": 5, "y": 7}', capture_output=True, env=ENVIRONMENT, check=True).stdout
    assert witness == Path("κύκλωμα.wtns").read_bytes()
    command = [*INSTALLED["zkp"], "groth16", "prove", "-", "κύκλωμα.wtns", "proof.json", "-"]
    public = subprocess.run(command, input=Path("κύκλωμα.zkey").read_bytes(), capture_output=True, env=ENVIRONMENT, check=True).stdout
    assert json.loads(public) == ["178"]


@pytest.mark.parametrize("pack", [gzip.compress, bz2.compress, lzma.compress])
def test_packed_keys(pack):
    Path("packed.zkey").write_bytes(pack(Path("κύκλωμα.zkey").read_bytes()))
    zkp("groth16", "prove", "packed.zkey", "κύκλωμα.wtns", "proof.json", "public.json")
    zkp("groth16", "verify", "key.json", "public.json", "proof.json")


def test_a_key_is_prepared_again_and_its_cache_is_used():
    for _ in range(2):
        zkp("zkey", "prepare", "κύκλωμα.zkey")
    proving = [*INSTALLED["zkp"], "groth16", "prove", "κύκλωμα.zkey", "κύκλωμα.wtns", "proof.json", "public.json"]
    assert attempt(*proving).stderr == ""
    Path("κύκλωμα.zkey.prepared").write_text("damaged")
    assert "κύκλωμα.zkey.prepared" in attempt(*proving).stderr


def test_a_path_beyond_260_characters(tmp_path):
    folder = tmp_path.joinpath(*["日本語のフォルダー" * 4] * 4)  # macOS allows 1024 bytes.
    folder.mkdir(parents=True)
    key = shutil.copy("κύκλωμα.zkey", folder)
    zkp("groth16", "prove", key, "κύκλωμα.wtns", folder / "proof.json", folder / ("é" * 120))
    assert json.loads((folder / ("é" * 120)).read_text()) == ["178"]
    assert "overwrit" in attempt(*INSTALLED["zkp"], "groth16", "prove", key, "κύκλωμα.wtns", key, "public.json").stderr


def test_an_output_may_be_the_empty_device():
    zkp("groth16", "prove", "κύκλωμα.zkey", "κύκλωμα.wtns", "proof.json", "NUL" if TARGET.exe else os.devnull)
    assert "pi_a" in Path("proof.json").read_text()


@pytest.mark.skipif(TARGET.system.startswith("linux"), reason="there, the case of letters counts")
def test_two_outputs_must_differ_in_more_than_their_case():
    assert "another output" in attempt(*INSTALLED["zkp"], "groth16", "prove", "κύκλωμα.zkey", "κύκλωμα.wtns", "a.json", "A.json").stderr


@pytest.mark.skipif(bool(TARGET.exe), reason="Windows has no names for descriptors")
def test_an_output_may_name_a_descriptor():
    with open("out", "w") as out:
        command = [*INSTALLED["zkp"], "groth16", "prove", "κύκλωμα.zkey", "κύκλωμα.wtns", "proof.json", "/dev/fd/1"]
        subprocess.run(command, stdout=out, env=ENVIRONMENT, check=True)
    assert json.loads(Path("out").read_text()) == ["178"]


def test_the_other_commands():
    assert "Constraints" in zkp("r1cs", "info", "κύκλωμα.r1cs").title()
    zkp("wtns", "check", "κύκλωμα.r1cs", "κύκλωμα.wtns")
    zkp("zkey", "export", "solidityverifier", "κύκλωμα.zkey", "契約.sol")
    snarkjs("zkey", "export", "verificationkey", "κύκλωμα.zkey", "theirs.json")
    assert json.loads(zkp("zkey", "export", "verificationkey", "κύκλωμα.zkey", "-")) == json.loads(Path("theirs.json").read_text())
    assert "契約.sol" in attempt(*INSTALLED["zkp"], "audit", "κύκλωμα.zkey", "契約.sol").stdout


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (["нет.zkey", "κύκλωμα.wtns", "a.json", "b.json"], "нет.zkey: cannot open: No such file or directory"),
        (["κύκλωμα.zkey", "κύκλωμα.wtns", "нет/a.json", "b.json"], "a.json: cannot create: No such file or directory"),
        ([".", "κύκλωμα.wtns", "a.json", "b.json"], "got a folder"),
        (["κύκλωμα.zkey", "κύκλωμα.wtns", "κύκλωμα.zkey", "b.json"], "overwrit"),
    ],
)
def test_errors_name_the_file_and_leave_nothing_behind(arguments, message):
    before = set(Path().iterdir())
    result = attempt(*INSTALLED["zkp"], "groth16", "prove", *arguments)
    assert (result.returncode, set(Path().iterdir())) == (1, before)
    assert message in result.stderr


@pytest.mark.skipif(TARGET.system.startswith("linux"), reason="there, zkp has all commands")
def test_a_command_for_networks_says_what_it_needs():
    assert "needs the program zkp for Linux" in attempt(*INSTALLED["zkp"], "dev").stderr
