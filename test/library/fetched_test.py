"""A CMake project builds the last commit with FetchContent: without a build type, and without the network's libraries."""

import json
import os
import platform
import re
import shutil
import subprocess

import pytest
from harness import TOP, attempt, run
from semaphore import SOURCES, arguments_for, expect_to_prove, expect_valid, is_static

HIDDEN = ["gRPC", "Protobuf", "PostgreSQL", "SQLite3", "OpenSSL", "CURL", "spdlog", "CLI11", "GTest", "benchmark", "rapidcheck"]
KERNELS = ["portable", "arm64"] if platform.machine() == "aarch64" else ["portable", "adx", "avx2fma", "avx512f", "avx512ifma"]


@pytest.fixture(scope="module")
def built(files, tmp_path_factory):
    folder, revision = tmp_path_factory.mktemp("fetched"), run("git", "-C", TOP, "rev-parse", "HEAD").strip()
    options = [f"-DREPOSITORY=file://{TOP}", f"-DREVISION={revision}", f"-DEXAMPLE={files}/prove.c", "-DCMAKE_EXPORT_COMPILE_COMMANDS=ON"]
    options += [f"-DCMAKE_DISABLE_FIND_PACKAGE_{name}=ON" for name in HIDDEN]
    run("env", "-u", "CFLAGS", "-u", "CMAKE_BUILD_TYPE", "cmake", "-G", "Ninja", "-S", SOURCES / "fetched", "-B", folder, *options)
    subprocess.run(["cmake", "--build", folder, "--parallel", str(len(os.sched_getaffinity(0)))], check=True)
    yield folder
    shutil.rmtree(folder)


def test_the_project_gets_none_of_our_options(built):
    commands = [entry["command"] for entry in json.loads((built / "compile_commands.json").read_text()) if "/_deps/" not in entry["file"]]
    assert commands
    assert not re.search(" -[DOWfmsp]", "\n".join(commands))


def test_its_programs_prove(built):
    for name in ("prover", "base", "files"):
        expect_to_prove(built / name)
    assert is_static(built / "base")
    run(built / "both")


@pytest.mark.parametrize("kernels", KERNELS)
def test_each_backend_proves(built, kernels, record_property):
    settings = {"ZKP_KERNELS": kernels}
    done = attempt(built / "prover", *arguments_for(), settings=settings)
    if "lacks it" in done.stderr:
        pytest.skip(done.stderr.strip())
    assert done.returncode == 0, done.stderr
    expect_valid(done.stdout)
    record_property(f"seconds for a proof with {kernels}", min(map(float, run(built / "timing", settings=settings).split())))
