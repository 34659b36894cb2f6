"""The ceremony and the cluster each build and pass their tests without the source of the other."""

import shutil

import pytest
from conftest import Copy


@pytest.mark.parametrize(("product", "other", "command"), [("ceremony", "cluster", "ceremony"), ("cluster", "ceremony", "proof")])
def test_a_product_stands_alone(tmp_path, product, other, command):
    copy = Copy(tmp_path)
    shutil.rmtree(tmp_path / "src" / other)
    copy.passes("cmake", "--preset", "release", f"-DZKP_{other.upper()}=OFF")
    copy.passes("cmake", "--build", "build/release")
    copy.passes("ctest", "--test-dir", "build/release", "-j", "6", "--no-tests=error", "--output-on-failure", "-R", f"^{product}")
    assert f"zkp {command}" in copy.passes("build/release/bin/zkp", command, "--help")
