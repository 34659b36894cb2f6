"""Each test runs in a folder with Semaphore's published files, inputs, a witness, and the programs of the guide."""

import fcntl
import json
import re
import shutil

import pytest
from harness import TOP, run, snarkjs

pytest.register_assert_rewrite("semaphore")
VERSION = "4.13.0"
INPUTS = {
    "secret": "1234567890123456789", "merkleProofLength": 1, "merkleProofIndex": 0, "merkleProofSiblings": [5] + [0] * 19,
    "message": 6, "scope": 7,
}  # fmt: skip


def published_files(scratch):
    folder = TOP / f"build/semaphore-{VERSION}"
    with open(f"{folder}.lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not folder.exists():
            tarball = scratch / run("npm", "pack", "--silent", f"@zk-kit/semaphore-artifacts@{VERSION}", cwd=scratch).strip()
            part = folder.with_name(f"{folder.name}.part")
            part.mkdir(exist_ok=True)
            run("tar", "-xzf", tarball, "-C", part, "--strip-components=1", "--wildcards", "package/semaphore-20.*")
            tarball.unlink()
            part.rename(folder)
    return folder


@pytest.fixture(scope="session")
def files(tmp_path_factory):
    folder = tmp_path_factory.mktemp("semaphore")
    for file in published_files(folder).iterdir():
        shutil.copy(file, folder / f"circuit{file.suffix}")
    (folder / "input.json").write_text(json.dumps(INPUTS))
    snarkjs("wtns", "calculate", *(folder / name for name in ("circuit.wasm", "input.json", "witness.wtns")))
    for source, name in re.findall(r"(?ms)^(// (\w+\.c)\n.*?)^```", (TOP / "docs/guides/library.md").read_text()):
        (folder / name).write_text(source)
    return folder


@pytest.fixture(autouse=True)
def in_a_copy(files, tmp_path, monkeypatch):
    monkeypatch.chdir(shutil.copytree(files, tmp_path / "work"))
    yield
    shutil.rmtree(tmp_path / "work")
