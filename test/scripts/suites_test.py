"""No part of a job is left out of the suites, and no suite out of the workflows."""

import re
import shutil

import pytest
import yaml
from harness import TOP, attempt, run

PARTS = {f"{file.parent.name}/{file.name}" for file in TOP.glob("scripts/jobs/*/*")}


@pytest.fixture
def scripts(tmp_path):
    """A copy in which the parts only print their names and arguments, and nothing is installed."""
    folder = shutil.copytree(TOP / "scripts", tmp_path / "scripts", ignore=shutil.ignore_patterns("node_modules"))
    (tmp_path / ".git").touch()
    (folder / "setup").write_text("#!/bin/sh\n")
    for part in PARTS:
        (folder / "jobs" / part).write_text(f'#!/bin/sh\necho ran {part} "$@"\n')
    return folder


@pytest.mark.parametrize(
    ("words", "called"),
    [
        ("faults", "faults/operations"),
        ("faults chaos 5", "faults/chaos 5"),
        ("chaos 5", "faults/chaos 5"),
        ("unit release", "unit/tests release"),
        ("unit tests arm64", "unit/tests arm64"),
        ("deploy kubernetes storage", "deploy/kubernetes storage"),
    ],
)
def test_the_words_choose_a_part(scripts, words, called):
    assert run(scripts / "ci", *words.split()).splitlines()[0] == f"ran {called}"


def test_no_name_has_two_meanings():
    names = [file.name for pattern in ("*", "*/*") for file in TOP.glob(f"scripts/jobs/{pattern}")]
    assert len(names) == len(set(names))


def test_all_suites_together_run_every_part_that_publishes_nothing(scripts):
    ran = set(re.findall(r"(?m)^ran (\S+)", run(scripts / "test", "--all")))
    assert PARTS - ran == {"deploy/staging", "deploy/publish", "images/containers"}  # images/release calls the last one


def test_a_job_that_cannot_run_fails_a_suite_that_was_asked_for(scripts):
    (scripts / "jobs/unit/fuzz").write_text("#!/bin/sh\nexit 77\n")
    assert [attempt(scripts / "test", word).returncode for word in ("fuzz", "--all")] == [1, 0]


def test_a_workflow_runs_each_suite():
    named = set()
    for file in TOP.glob(".github/workflows/*.yml"):
        named.update(re.findall(r"run: .*scripts/test (\w+)", file.read_text()))
        for job in yaml.safe_load(file.read_text())["jobs"].values():
            if "uses" in job:
                named.update(job["strategy"]["matrix"]["suite"] if "strategy" in job else [job["with"]["suite"]])
    assert named == set(run(TOP / "scripts/test", "--help").partition("Suites:")[2].split())
