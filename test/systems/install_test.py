"""One command installs each package from a stand-in for its registry, and the README's example then proves.

With ZKP_CONTAINERS=1, the commands run in bare containers: without root, without a compiler of C++, and without our variables.
"""

import json
import os
import re
import shutil
import sys
import time
from pathlib import Path

import pytest
import registries
from harness import TOP, run
from harness.verifier import snarkjs_accepts
from target import TARGET, tool

DATA = TOP / "test/data"
KEY = json.loads((DATA / "verification_key.json").read_text())
IN_CONTAINERS = os.environ.get("ZKP_CONTAINERS") == "1"
needs_containers = pytest.mark.skipif(not IN_CONTAINERS, reason="ZKP_CONTAINERS is not 1")
GO_MODULE = f"{registries.REPOSITORY}/clients/go"
C_COMPILER = "gcc libc6-dev"


def docker_run(folder, *arguments):
    return run("docker", "run", "--rm", "--user", "12345", "--volume", f"{folder}:/srv", "--workdir", "/srv/project", *arguments)


class Machine:
    """Runs commands in a new project that has a circuit. A container also gets Debian's `packages`, and `toolchain` as /opt."""

    def __init__(self, folder, record):
        self.folder, self.project, self.record = folder, folder / "project", record
        self.in_container = IN_CONTAINERS
        self.project.mkdir()
        for kind in ("wasm", "zkey"):
            shutil.copy(DATA / f"product.{kind}", self.project)
        (self.project / "input.json").write_text('{"x": 5, "y": 7}')

    def prepare(self, settings, packages, toolchain=None):
        self.settings = settings
        if not self.in_container:
            return
        installation = f"apt-get update && apt-get install -y --no-install-recommends {packages} && ! which c++ g++ clang pkg-config"
        image = run("docker", "build", "--quiet", "--network", "host", "-", input=f"FROM debian:bookworm-slim\nRUN {installation}").strip()
        variables = {**settings, "HOME": "/srv", "PATH": "/opt/bin:/usr/bin:/bin"}
        self.options = [word for name, value in variables.items() for word in ("--env", f"{name}={self.inside(value)}")]
        self.options += ["--network", "host" if "npm_config_registry" in settings else "none"]
        self.options += [*(["--volume", f"{toolchain}:/opt:ro"] if toolchain else []), image]
        for config in self.folder.glob("*/home/config.toml"):
            config.write_text(self.inside(config.read_text()))

    def inside(self, text):
        return text.replace(self.folder.as_uri(), "file:///srv").replace(str(self.folder), "/srv")

    def __call__(self, *command, measured=None):
        start = time.monotonic()
        if self.in_container:
            run("find", self.folder, "-user", str(os.getuid()), "-exec", "chmod", "a+rwX", "{}", "+")
            output = docker_run(self.folder, *self.options, *command)
        else:
            program = self.project / command[0] if "/" in str(command[0]) else tool(command[0])
            output = run(program, *command[1:], cwd=self.project, settings=self.settings)
        if measured:
            self.record(measured, f"{time.monotonic() - start:.1f} s")
        return output

    def write_example(self, client, name, to=None):
        """Writes the README's program that has this name in its first line."""
        (text,) = re.findall(rf"^```\w+\n((?://|#) {name}\n.*?)^```", (TOP / "clients" / client / "README.md").read_text(), re.S | re.M)
        (self.project / (to or name)).write_text(text)


@pytest.fixture
def machine(tmp_path, record_property):
    if sys.platform != "win32":
        return Machine(tmp_path, record_property)
    plain = tmp_path.parents[2] / tmp_path.name  # The compilers of MinGW cannot read other alphabets.
    plain.mkdir()
    return Machine(plain, record_property)


def check_readme(output):
    assert re.findall(r"\w+", output.lower())[:2] == ["178", "true"]


def check_proof(output):
    assert snarkjs_accepts(KEY, [{"proof": json.loads(output), "public_signals": ["178"]}])


def test_pip(machine):
    machine.prepare(registries.for_pip(machine.folder / "pypi"), "ca-certificates", sys.base_prefix)
    machine("python3" if IN_CONTAINERS else sys.executable, "-m", "venv", "venv")
    python = "venv/Scripts/python.exe" if TARGET.exe else "venv/bin/python"
    machine(python, "-m", "pip", "install", "zkp-network", measured="pip install")
    machine.write_example("python", "prove.py")
    check_readme(machine(python, "prove.py"))
    shutil.copy(TOP / "clients/python/examples/prove.py", machine.project / "example.py")
    check_proof(machine(python, "example.py", "input.json", "product.wasm", "product.zkey"))


def test_npm(machine):
    (example, *_) = re.findall(r"^```js\n(.*?)^```", (TOP / "clients/js/README.md").read_text(), re.S | re.M)
    example = example.replace("{ secret: 7, choice: 1 }", "{ x: 5, y: 7 }").replace("vote.", "product.")
    ending = 'console.log((await (await import("zkp-network")).where()).place, JSON.stringify(proof));'
    (machine.project / "prove.mjs").write_text(example + ending)
    (machine.project / "package.json").write_text("{}")
    with registries.for_npm() as settings:
        node = Path(run("node", "--print", "process.execPath").strip()).parents[1]
        machine.prepare({**settings, "npm_config_cache": str(machine.folder / "cache")}, "libatomic1", node)
        machine("npm", "install", "zkp-network", measured="npm install")
    is_valid, place, proof = machine("node", "prove.mjs").split()
    assert (is_valid, place) == ("true", "native")
    check_proof(proof)


def prepare_go(machine, packages=C_COMPILER):
    settings = {**registries.for_go(machine.folder / "proxy"), "GOMODCACHE": str(machine.folder / "modules")}
    machine.prepare(settings, packages, run("go", "env", "GOROOT").strip())
    machine("go", "mod", "init", "example.test/application")
    machine("go", "get", GO_MODULE, measured="go get")
    machine.write_example("go", "prove.go")


def test_go(machine):
    prepare_go(machine)
    check_readme(machine("go", "run", ".", measured="go run, which also compiles Go's own library"))
    check_proof(machine("go", "run", f"{GO_MODULE}/examples/prove", "input.json", "product.wasm", "product.zkey"))
    machine("go", "mod", "vendor")
    check_readme(machine("go", "run", "-mod=vendor", "."))
    assert b"==> onetbb <==" in (machine.project / "vendor" / GO_MODULE / "NOTICE").read_bytes()


def test_gnark(machine):
    machine.in_container = False  # gnark comes from this machine's proxy.
    prepare_go(machine)
    (machine.project / "prove.go").unlink()
    machine("go", "get", "github.com/consensys/gnark@v0.16.3", f"{registries.REPOSITORY}/clients/gnark")
    machine.write_example("gnark", "square.go")
    # One program may use both modules, and so both copies of the library.
    imports = f'import (\n_ "{GO_MODULE}/prover"\nzkpgnark "{registries.REPOSITORY}/clients/gnark"\n)'
    check = "func init() { if zkpgnark.Accelerate(nil) == zkpgnark.ErrNoLibrary { panic(0) } }"
    (machine.project / "both.go").write_text(f"package main\n{imports}\n{check}\n")
    machine("go", "mod", "tidy")
    assert machine("go", "run", ".").endswith("valid: true\n")


def prepare_rust(machine):
    machine.prepare(registries.for_cargo(machine.folder / "crates"), C_COMPILER, run("rustc", "--print", "sysroot").strip())
    machine("cargo", "init", "--vcs", "none", "--name", "application")
    machine("cargo", "add", "zkp-network", "serde_json", measured="cargo add")
    machine.write_example("rust", "prove.rs", "src/main.rs")


def test_cargo(machine):
    prepare_rust(machine)
    check_readme(machine("cargo", "run", measured="cargo run, which also compiles the crates"))
    check_readme(machine(f"target/debug/application{TARGET.exe}"))
    shutil.copy(TOP / "clients/rust/examples/prove.rs", machine.project / "src/main.rs")
    check_proof(machine("cargo", "run", "input.json", "product.wasm", "product.zkey"))
    machine("cargo", "doc", "--no-deps", "--package", "zkp-network")


@pytest.mark.skipif(sys.platform != "linux" or not shutil.which("pkg-config"), reason="it needs Linux with pkg-config")
@pytest.mark.parametrize(
    ("prepare", "command"),
    [
        (prepare_go, ["go", "build", "-tags", "systemlibzkp", "-o", "target/debug/application"]),
        (prepare_rust, ["cargo", "build", "--features", "zkp-network/system-libzkp"]),
        (prepare_rust, ["env", "ZKP_SYSTEM_LIBZKP=1", "cargo", "build"]),
    ],
)
def test_an_installed_library_is_used_on_request(machine, prepare, command):
    if Path("/etc/alpine-release").exists():
        pytest.skip("there, Rust links statically")
    machine.in_container = False
    prepare(machine)
    libraries = (
        TARGET.unpack("libzkp", machine.project.parents[3] / machine.folder.name) / "lib"
    )  # pkg-config cannot print other alphabets.
    machine.settings |= {"PKG_CONFIG_PATH": str(libraries / "pkgconfig"), "LD_LIBRARY_PATH": str(libraries)}
    machine(*command)
    assert str(libraries / "libzkp.so.0") in machine("ldd", "target/debug/application")
    check_readme(machine("target/debug/application"))


def run_in_an_empty_image(machine, program):
    image = machine.folder / "image"
    image.mkdir()
    shutil.copy(machine.project / program, image / "prove")
    (image / "Dockerfile").write_text('FROM scratch\nCOPY prove /\nENTRYPOINT ["/prove"]')
    return docker_run(machine.folder, "--network", "none", run("docker", "build", "--quiet", image).strip())


@needs_containers
@pytest.mark.parametrize(("compiler", "packages"), [("gcc", C_COMPILER), ("musl-gcc", "musl-tools")])
def test_a_static_go_program_proves_in_an_empty_image(machine, compiler, packages):
    prepare_go(machine, packages)
    build = f"CC={compiler} go build -ldflags '-linkmode external -extldflags -static' -o prove 2>&1"
    assert machine("sh", "-c", build) == ""
    check_readme(run_in_an_empty_image(machine, "prove"))


@needs_containers
def test_a_rust_program_for_musl_proves_in_an_empty_image(machine):
    target = f"{os.uname().machine}-unknown-linux-musl"
    if not shutil.which("rustup"):
        pytest.skip("only rustup has Rust's library for musl")
    run("rustup", "target", "add", target)
    prepare_rust(machine)
    machine("cargo", "build", "--target", target)
    check_readme(run_in_an_empty_image(machine, Path("target") / target / "debug/application"))
