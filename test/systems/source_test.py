"""pip builds the source distribution, with nothing of the checkout. It compiles for minutes."""

import os
import sys

from harness import TOP, run
from target import PACKAGES


def test_the_source_distribution_builds_and_proves(tmp_path):
    (source,) = PACKAGES.glob("zkp_network-*.tar.gz")
    run(sys.executable, "-m", "venv", tmp_path)
    run(tmp_path / "bin/pip", "install", "--no-cache-dir", source, settings={"CMAKE_BUILD_PARALLEL_LEVEL": str(os.cpu_count())})
    prove = 'import zkp_network; print(*zkp_network.prove("product.zkey", "product.wtns").public_signals)'
    assert run(tmp_path / "bin/python", "-c", prove, cwd=TOP / "test/data") == "178\n"
