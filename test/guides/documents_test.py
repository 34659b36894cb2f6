"""The commands, programs and names in the documents work as they stand."""

import re
import subprocess

import pytest
from harness import TOP, run

PATTERNS = ["README.md", "docs/*.md", "clients/*/README.md"]
DOCUMENTS = run("git", "ls-files", "--cached", "--others", "--exclude-standard", *PATTERNS, cwd=TOP).splitlines()


def expect_success(log_name, tool, *files):
    """The job `e2e guides` summarizes the logs."""
    log = TOP / f"build/ci/{log_name}.log"
    log.parent.mkdir(parents=True, exist_ok=True)
    with log.open("w") as out:
        status = subprocess.run([TOP / "test/guides" / tool, *files], cwd=TOP, stdout=out, stderr=out, check=False).returncode
    assert status == 0, "\n".join([f"{log} ends with:", *log.read_text().splitlines()[-20:]])


def test_all_names_exist():
    expect_success("guides-names", "names", *DOCUMENTS)


@pytest.mark.timeout(0)  # test/guides/run has a limit, which does not count the wait for the default ports
@pytest.mark.parametrize("document", [name for name in DOCUMENTS if re.search("(?m)^ *```", (TOP / name).read_text())])
def test_the_blocks_run(document):
    expect_success("guide-" + document.removesuffix(".md").replace("/", "-"), "run", document)
