"""What the jobs of scripts/ci do on a machine that lacks a tool."""

import pytest
from harness import TOP, attempt


@pytest.mark.parametrize("job", ["wasm", "clients", "clients systems", "projects", "browsers", "release"])
def test_a_job_is_skipped_without_emscripten(job, tmp_path):
    result = attempt(TOP / "scripts/ci", *job.split(), settings={"ZKP_EMXX": str(tmp_path / "em++"), "ZKP_BUILT": "release"})
    assert result.returncode == 77, result.stdout + result.stderr
    assert "there is no emscripten" in result.stdout
