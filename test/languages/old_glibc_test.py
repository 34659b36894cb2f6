"""The files that packaging/link writes run on old systems."""

import json
import os
import re
import shutil
from pathlib import Path

import pytest
from drivers import BUILT, DATA
from harness import TOP, run

pytestmark = [
    pytest.mark.skipif(not (BUILT / "prefix").exists(), reason="scripts/ci clients languages has not linked the library"),
    pytest.mark.skipif(not shutil.which("micromamba"), reason="there is no micromamba to install the old glibc"),
]


@pytest.mark.parametrize("file", ["prefix/lib/libzkp.so", "prefix/lib/librapidsnark.so", "prefix/bin/prover", "zkp.node"])
def test_a_file_needs_only_the_old_glibc(file):
    needs = run("readelf", "--dynamic", "--version-info", BUILT / file)
    assert all(re.match(r"lib(c|m|dl|pthread)\.so|ld-linux", name) for name in re.findall(r"Shared library: \[(.*)\]", needs))
    assert max(map(int, re.findall(r"Name: GLIBC_2\.(\d+)", needs))) <= 28


def test_prover_runs_with_the_old_glibc(tmp_path):
    [loader] = Path(run(TOP / "packaging/old-system", os.uname().machine).strip()).glob("conda/*/sysroot/lib64/ld-2.28.so")
    files = [DATA / "product.zkey", DATA / "product.wtns", tmp_path / "proof.json", tmp_path / "public.json"]
    run(loader, "--inhibit-cache", "--library-path", loader.parent, BUILT / "prefix/bin/prover", *files)
    assert json.loads(files[3].read_text()) == ["178"]
