"""Programs use an installation of libzkp, librapidsnark and `prover`, which was moved after it was installed."""

import json
import os
import re
import shlex
import shutil
import subprocess
from pathlib import Path

import pytest
from harness import TOP, attempt, program, run, snarkjs
from semaphore import SOURCES, expect_to_prove, expect_valid, is_static

STRICT = ["-Wall", "-Wextra", "-pedantic", "-Werror"]
HEADERS = {"zkp": ["zkp.h"], "rapidsnark": ["rapidsnark/prover.h", "rapidsnark/verifier.h"]}
CACHE = "circuit.zkey.prepared"
ORDER = 21888242871839275222246405745257275088548364400416034343698204186575808495617


@pytest.fixture(scope="session")
def prefix(tmp_path_factory):
    first = tmp_path_factory.mktemp("installation") / "first"
    if given := os.environ.get("ZKP_PREFIX"):
        shutil.copytree(TOP / given, first, symlinks=True)
    else:
        run("cmake", "--install", TOP / "build/release", "--prefix", first)
    return first.rename(first.with_name("prefix"))


def compiled(prefix, source, package="zkp", static=False):
    query = ["pkg-config", "--cflags", "--libs", package, *(["--static"] if static else [])]
    flags = shlex.split(run(*query, settings={"PKG_CONFIG_PATH": str(prefix / "lib/pkgconfig")}))
    flags = [f"-l:lib{package}.a" if static and flag == f"-l{package}" else flag for flag in flags]
    output = f"./{Path(source).stem}"
    run("cc", "-std=c99", *STRICT, source, "-o", output, *flags, f"-Wl,-rpath,{prefix}/lib")
    return output


def symbols(*arguments):
    return set(re.findall(r"(?m)^\S*[^:\s]$", run("nm", "--format=just-symbols", "--without-symbol-versions", *arguments)))


def warnings_of_prover(prefix, witness="witness.wtns", settings=None):
    """Its proof must be valid."""
    done = attempt(prefix / "bin/prover", "circuit.zkey", witness, "proof.json", "public.json", settings=settings)
    assert (done.returncode, done.stdout) == (0, ""), done.stderr
    expect_valid(Path("proof.json").read_text() + Path("public.json").read_text())
    return done.stderr


@pytest.mark.parametrize("compiler", ["gcc -xc -std=c99", "clang-19 -xc -std=c99", "g++ -xc++ -std=c++11", "clang++-19 -xc++ -std=c++23"])
def test_the_headers_compile_twice(prefix, compiler):
    for header in HEADERS["zkp"] + HEADERS["rapidsnark"]:
        run(*compiler.split(), *STRICT, "-fsyntax-only", f"-I{prefix}/include", "-", input=f"#include <{header}>\n" * 2)


@pytest.mark.parametrize("name", HEADERS)
def test_a_library_exports_what_its_header_declares(prefix, name):
    headers = [prefix / "include" / header for header in HEADERS[name]]
    declared = set(re.findall(r"\b((?:zkp|groth16)_\w+)\(", run("cc", "-E", *headers)))
    assert symbols("--defined-only", "--extern-only", "--dynamic", prefix / f"lib/lib{name}.so") == declared
    in_archive = symbols("--defined-only", "--extern-only", prefix / f"lib/lib{name}.a")
    assert {symbol for symbol in in_archive if not symbol.startswith("zkp_js_")} == declared  # Those are hidden, for the addon.


@pytest.mark.parametrize("file", ["lib/libzkp.so", "lib/librapidsnark.so", "bin/prover"])
def test_it_needs_nothing_of_the_network_and_no_executable_stack(prefix, file):
    network = "ssl|crypto|spdlog|grpc|gpr|proto|absl|curl|pq|sqlite|seccomp|raft"
    assert not re.search(f"NEEDED.*lib({network})|GNU_STACK.*RWE", run("readelf", "--dynamic", "--segments", "--wide", prefix / file))


@pytest.mark.parametrize("file", ["lib/libzkp.so", "lib/librapidsnark.so", "bin/prover"])
def test_it_does_not_search_the_current_folder_for_libraries(prefix, file):
    """An empty entry in the list of folders means the current one."""
    for path in filter(Path.exists, [prefix / file, TOP / "build/release" / file]):
        for folders in re.findall(r"R(?:UN)?PATH.*\[(.*)\]", run("readelf", "--dynamic", path)):
            assert all(folders.split(":")), path


def test_the_sizes_have_the_type_of_go_rapidsnark_beside_its_header(prefix):
    Path("select_rapidsnark.h").write_text("#include <prover.h>\n")
    source = "#include <select_rapidsnark.h>\nvoid (*function)(unsigned long*) = groth16_proof_size;\n"
    run("cc", "-xc", *STRICT, "-fsyntax-only", "-I.", f"-I{prefix}/include/rapidsnark", "-", input=source)


@pytest.mark.parametrize("name", HEADERS)
def test_a_library_changes_no_state_of_the_process(prefix, name):
    changing = {"sigaction", "signal", "setrlimit", "setrlimit64", "mallopt", "setlocale", "setenv", "umask", "chdir", "exit", "_exit"}
    assert symbols("--dynamic", "--undefined-only", prefix / f"lib/lib{name}.so") & {"mmap", *changing} == {"mmap"}


@pytest.mark.parametrize("static", [False, True])
@pytest.mark.parametrize(("package", "source"), [("zkp", "prove.c"), ("rapidsnark", SOURCES / "rapidsnark.c")])
def test_with_pkg_config(prefix, package, source, static):
    prover = compiled(prefix, source, package, static)
    assert is_static(prover) == static
    expect_to_prove(prover)


def test_with_find_package(prefix, files):
    for with_cxx in ("OFF", "ON"):
        options = [f"-DCMAKE_PREFIX_PATH={prefix}", f"-DEXAMPLE={files}/prove.c", f"-DWITH_CXX={with_cxx}"]
        run("cmake", "-G", "Ninja", "-S", SOURCES / "installed", "-B", "built", *options)
        run("cmake", "--build", "built")
    for kind in ("shared", "static"):
        expect_to_prove(f"built/prove_{kind}")
        expect_to_prove(f"built/rapidsnark_{kind}")
        run(f"built/both_{kind}")
        assert {is_static(f"built/{name}_{kind}") for name in ("prove", "rapidsnark", "both")} == {kind == "static"}


@pytest.mark.parametrize("name", ["threads", "fork", "no_memory", "wipe"])
def test_a_host_that_checks_itself(prefix, name):
    run(compiled(prefix, SOURCES / f"{name}.c"))


def test_no_factor_of_masks_or_blinding_stays_in_a_cache_a_log_or_memory(prefix):
    """A core dump has the memory that this searches."""
    command, pipe = compiled(prefix, SOURCES / "masks.c"), subprocess.PIPE
    with open("log", "w") as log, subprocess.Popen(command, stdin=pipe, stdout=pipe, stderr=log, text=True) as host:
        assert host.stdout.readline() == "ready\n", Path("log").read_text()
        drawn = Path("drawn.bin").read_bytes()
        candidates = [int.from_bytes(drawn[i : i + 32], "little") % 2**254 for i in range(0, len(drawn), 32)]
        *numbers, kept = [number for number in candidates if number < ORDER]
        secrets = [str(secret) for secret in (*numbers, *(pow(number, -1, ORDER) for number in numbers), kept)]
        found = [run(TOP / "test/e2e/find_secret.py", secret, "log", CACHE, "--process", str(host.pid)) for secret in secrets]
    assert len(numbers) >= 2 * 5, "each proof has at least three masked sums, and two blinding factors"
    assert found == [""] * (len(secrets) - 1) + [f"the memory of process {host.pid}\n"]


def test_a_host_unloads_the_library(prefix):
    run("cc", "-std=gnu99", "-Wall", "-Wextra", "-Werror", f"-I{prefix}/include", SOURCES / "unload.c", "-o", "host", "-pthread", "-ldl")
    run("./host", prefix / "lib/libzkp.so")


def test_prover_takes_files_and_pipes(prefix):
    assert warnings_of_prover(prefix) == ""
    expect_valid(run("bash", "-c", '"$0" circuit.zkey <(cat witness.wtns) /dev/stdout /dev/stdout', prefix / "bin/prover"))


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ("", "Usage"),
        ("circuit.zkey witness.wtns out/proof.json", "Usage"),
        ("circuit.zkey witness.wtns out/proof.json out/public.json out/more.json", "Usage"),
        ("missing.zkey witness.wtns out/proof.json out/public.json", "missing.zkey"),
        ("circuit.zkey missing.wtns out/proof.json out/public.json", "missing.wtns"),
        ("part.zkey witness.wtns out/proof.json out/public.json", "part.zkey"),
        ("circuit.zkey wrong.wtns out/proof.json out/public.json", "satisf"),
        ("circuit.zkey witness.wtns missing/proof.json out/public.json", "missing/proof.json"),
        ("circuit.zkey witness.wtns out/proof.json missing/public.json", "missing/public.json"),
    ],
)
def test_prover_refuses_and_changes_no_file(prefix, arguments, message):
    Path("out").mkdir()
    Path("out/proof.json").write_text("earlier")
    Path("part.zkey").write_bytes(Path("circuit.zkey").read_bytes()[:100_000])
    Path("wrong.wtns").write_bytes(Path("witness.wtns").read_bytes()[:-32] + (7).to_bytes(32, "little"))
    done = attempt(prefix / "bin/prover", *arguments.split())
    assert (done.returncode, done.stdout) == (1, "")
    assert message in done.stderr
    assert {file.name: file.read_text() for file in Path("out").iterdir()} == {"proof.json": "earlier"}


def test_a_prepared_key_and_a_damaged_one(prefix):
    run(compiled(prefix, "prepare.c"), "circuit.zkey", "circuit.wasm", CACHE)
    expect_to_prove(compiled(prefix, "prove.c"))
    assert warnings_of_prover(prefix) == ""
    os.truncate(CACHE, os.path.getsize(CACHE) - 1)
    assert warnings_of_prover(prefix).startswith(f"Warning: {CACHE}: ")


def test_a_key_that_is_prepared_with_a_reference(prefix):
    """`prover` would warn of a cache that gives an invalid proof, which the library would only make again."""
    inputs = json.loads(Path("input.json").read_text())
    Path("reference.json").write_text(json.dumps(inputs | {"message": 1}))
    Path("unlike.json").write_text(json.dumps(inputs | {"secret": "5", "merkleProofLength": 20, "merkleProofSiblings": [*range(1, 21)]}))
    snarkjs("wtns", "calculate", "circuit.wasm", "unlike.json", "unlike.wtns")
    run(compiled(prefix, "prepare.c"), "circuit.zkey", "circuit.wasm", CACHE, Path("reference.json").read_text())
    for file, witness in [("input.json", "witness.wtns"), ("unlike.json", "unlike.wtns")]:
        expect_to_prove(compiled(prefix, "prove.c"), file)
        assert warnings_of_prover(prefix, witness, {"ZKP_TIMING": "fastest"}) == ""
    assert 'only proofs that ask for the timing "fastest"' in warnings_of_prover(prefix)

    if "ZKP_PREFIX" not in os.environ or program("zkp").exists():  # An installation has no commands.
        options = ["--wasm", "circuit.wasm", "--reference", "reference.json", "--memory-mb", "4096", "-o", "command.prepared"]
        run(program("zkp"), "zkey", "prepare", "circuit.zkey", *options)
        run("cmp", "command.prepared", CACHE)
