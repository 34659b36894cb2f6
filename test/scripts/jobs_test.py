"""What the jobs of scripts/ci do on a machine that lacks a tool, and what they print when a test fails."""

import os
import shutil

import pytest
from harness import TOP, attempt, run


@pytest.mark.parametrize("job", ["deploy", "interop", "interop --older", "chains", "guides", "dashboard", "wasm", "unit", "e2e", "images"])
def test_a_mistyped_part_or_argument_runs_nothing(job, tmp_path):
    shutil.copytree(TOP / "scripts", tmp_path / "scripts", ignore=shutil.ignore_patterns("node_modules"))
    result = attempt(tmp_path / "scripts/ci", *job.split(), "kubernets", settings={"ZKP_KUBECONFIG": "", "ZKP_EKS_CLUSTER": ""})
    assert result.returncode == 1
    assert "unknown argument 'kubernets'" in result.stderr


@pytest.mark.parametrize("job", ["wasm", "clients", "clients systems", "projects", "browsers", "release"])
def test_a_job_is_skipped_without_emscripten(job, tmp_path):
    result = attempt(TOP / "scripts/ci", *job.split(), settings={"ZKP_EMXX": str(tmp_path / "em++"), "ZKP_BUILT": "release"})
    assert result.returncode == 77, result.stdout + result.stderr
    assert "there is no emscripten" in result.stdout


@pytest.mark.parametrize("job", ["browsers", "projects git"])
def test_a_job_that_compiles_is_also_skipped_with_finished_modules(job, tmp_path):
    run(TOP / "scripts/ci", *job.split(), status=77, settings={"ZKP_EMXX": str(tmp_path / "em++"), "ZKP_WASM_DIR": str(tmp_path)})


@pytest.mark.skipif(bool(shutil.which("em++")), reason="em++ is on the PATH, so nothing installs it")
def test_a_job_fails_if_the_installation_of_emscripten_does(tmp_path):
    (tmp_path / "micromamba").write_text("#!/bin/sh\nexit 1\n")
    (tmp_path / "micromamba").chmod(0o755)
    settings = {"PATH": f"{tmp_path}:{os.environ['PATH']}", "XDG_CACHE_HOME": str(tmp_path), "ZKP_EMXX": "", "ZKP_WASM_DIR": ""}
    result = attempt(TOP / "scripts/ci", "unit", "wasm", settings=settings)
    assert result.returncode == 1, result.stdout + result.stderr
    assert "micromamba could not install emscripten" in result.stderr


def test_a_failure_shows_its_reason_even_if_many_tests_follow(tmp_path):
    shutil.copytree(TOP / "scripts/lib", tmp_path / "scripts/lib")
    report = "not ok 1 - early\n  ---\n  error: |-\n    ...\n    the reason\n" + "    a frame\n" * 50 + "  ...\n# a diagnostic\n"
    (tmp_path / "output").write_text(report + "ok 2 - hidden\n# hidden\nFAILED a_test.py::test_b\n" + "ok 3 - late\n" * 100)
    result = attempt("bash", "-c", 'source "$0"; quietly tests cat output missing', tmp_path / "scripts/lib/job.sh")
    assert result.returncode == 1
    for part in ("not ok 1 - early", "the reason", "a diagnostic", "FAILED a_test.py::test_b"):
        assert part in result.stderr
    assert "hidden" not in result.stderr
