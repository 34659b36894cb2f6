"""scripts/lib/lanes.sh, with jobs that are shell commands."""

import os
import shutil
import signal
import subprocess

import pytest
from harness import TOP, attempt, wait_until


@pytest.fixture
def start(tmp_path):
    """Starts a script with these lines, in a folder whose scripts/ci runs its arguments."""
    (tmp_path / "scripts").mkdir()
    (tmp_path / "scripts/ci").write_text('#!/bin/sh\neval "$@"\n')
    (tmp_path / "scripts/ci").chmod(0o755)

    def started(lines):
        script = f'source "{TOP}/scripts/lib/lanes.sh"\n{lines}\nsummarise test'
        options = {"stdout": subprocess.PIPE, "stderr": subprocess.STDOUT, "text": True, "start_new_session": True}
        return subprocess.Popen(["env", "--default-signal=INT", "bash", "-c", script], cwd=tmp_path, **options)

    return started


@pytest.mark.parametrize(
    ("lines", "status", "said"),
    [
        ('may_skip=true\nlane 0 true "exit 77"', 0, "DID NOT RUN: exit 77"),
        ('lane 0 true "exit 77"', 1, "FAILED: exit 77"),
        ('lane 0 false "echo later"\nlane 0 true', 1, "later"),
        ("job false\nlane 0 true", 1, "FAILED: false"),
        ("lane 0 false\nwait_for_lanes\nlane 0 true", 1, "FAILED: false"),
        ('lane 0 "rm -r build" false', 1, "0 tests ran"),
        # After a bare `wait`, bash has forgotten the lanes' statuses, as it has when their process ids were used again.
        ("lane 0 true\nwait", 0, "all passed"),
        ("lane 0 false\nlane 0 true\nwait", 1, "FAILED: false"),
        ("lane 0 true\nwait_for_lanes\nlane 0 'kill -KILL $PPID'", 1, "0 tests ran"),
    ],
)
def test_the_status_is_that_of_all_jobs(start, lines, status, said):
    script = start(lines)
    output = script.communicate()[0]
    assert script.returncode == status, output
    assert said in output
    assert ("all passed" in output) == (status == 0)


def test_a_run_does_not_count_the_lanes_of_another_one(start, tmp_path):
    for name in ("first", "second"):
        os.mkfifo(tmp_path / name)
    passing = start('lane 0 "cat first"')
    with (tmp_path / "first").open("w"):
        failing = start('lane 0 "cat second; false"')
        second = (tmp_path / "second").open("w")
    passing.communicate()
    second.close()
    failing.communicate()
    assert (passing.returncode, failing.returncode) == (0, 1)


def test_ctrl_c_ends_the_lanes(start, tmp_path):
    script = start('lane 0 "touch began; exec sleep 600" "touch continued"')
    wait_until("the first job", (tmp_path / "began").exists)
    os.killpg(script.pid, signal.SIGINT)
    script.communicate()  # until the last process has closed its output
    assert script.returncode == 130
    assert not (tmp_path / "continued").exists()


@pytest.mark.parametrize(
    ("call", "status", "said"),
    [
        ("nothing", 0, ["ci: all passed"]),
        ("test", 1, ["FAILED: scripts/test"]),
        ("setup test languages", 1, ["FAILED: the suite quick"]),
        ("ci clients javascript", 77, ["DID NOT RUN: clients javascript", "FAILED: clients javascript"]),
        ("ci unit build", 1, ["FAILED: unit build release programs"]),
        ("ci unit asan", 1, ["FAILED: unit asan"]),
        ("ci quality", 1, ["FAILED: quality"]),
    ],
)
def test_the_pipeline_ends_with_what_failed(tmp_path, call, status, said):
    """The scripts that .ci/run calls do nothing here, and one call of them ends with the status."""
    for name in (".ci/run", "scripts/lib/lanes.sh", "scripts/lib/suites.sh"):
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(TOP / name, tmp_path / name)
    for name in ("run", "setup", "test", "ci"):
        (tmp_path / "scripts" / name).write_text(f'#!/bin/sh\ncase "{name} $*" in "{call}"*) exit {status} ;; esac\n')
        (tmp_path / "scripts" / name).chmod(0o755)
    result = attempt(tmp_path / ".ci/run")
    assert (result.returncode == 0) == (status == 0)
    assert all(words in result.stdout.split("\n\n")[-1] for words in said), result.stdout
