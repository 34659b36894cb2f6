"""Each tarball, npm package and wheel in build/packages is installed, and proves."""

import platform
import re
import shlex
import shutil
from pathlib import Path

import pytest
from harness import TOP, attempt, run, snarkjs

PACKAGES, DATA = TOP / "build/packages", TOP / "test/data"
CPU = {"x86_64": "x64", "aarch64": "arm64"}[platform.machine()]
USE_QEMU = "mount -t binfmt_misc none /proc/sys/fs/binfmt_misc; cat /usr/lib/binfmt.d/qemu-aarch64.conf >/proc/sys/fs/binfmt_misc/register"
# The tarball is the whole machine, and the commands are those of the README.
ON_AN_EMPTY_MACHINE = """
mkdir proc tmp
tar -xzf "$0" --strip-components=1
mount -t proc proc proc
ip link set lo up
zkp() { /usr/sbin/chroot . /bin/zkp "$@"; }
zkp dev --data-dir /tmp/zkp &
zkp proof submit merkle_tree --public 1 --public 2 --output /tmp/proof
zkp groth16 verify /tmp/proof/{verification_key,public,proof}.json
"""
PROVE_IN_NODE = """
import { groth16, where, zKey } from "zkp-network";
const { proof, publicSignals } = await groth16.prove("product.zkey", "product.wtns");
console.log(await groth16.verify(await zKey.exportVerificationKey("product.zkey"), publicSignals, proof), (await where()).place);
"""
OPEN_IN_C = '#include <zkp.h>\nint main(void) { zkp_key* key; return zkp_key_open("product.zkey", NULL, &key) != NULL; }\n'


@pytest.fixture(autouse=True)
def in_a_folder_with_a_circuit(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    for name in ("product.zkey", "product.wtns"):
        shutil.copy(DATA / name, name)


def package(pattern):
    (only,) = PACKAGES.glob(pattern)
    return only


def libraries_beside_glibc(file):
    return [line for line in run("ldd", file).splitlines() if not re.search(r"vdso|ld-linux|lib(c|m|dl|pthread)\.so", line)]


@pytest.mark.parametrize("cpu", sorted({CPU, *("arm64" for _ in PACKAGES.glob("sbom-linux-arm64.*"))}))
def test_a_tarball_proves_on_a_machine_without_a_c_library(cpu):
    namespaces, first = ["unshare", "--mount", "--pid", "--fork", "--kill-child", "--net", "--mount-proc"], "true"
    if cpu != CPU:  # Which QEMU runs programs is a setting of the user namespace.
        namespaces, first = [*namespaces, "--user", "--map-root-user"], USE_QEMU
    if attempt(*namespaces, "bash", "-ec", first).returncode != 0:
        pytest.skip("it needs root that may make namespaces and mount /proc in them, and for QEMU Linux 6.7")
    run(*namespaces, "bash", "-ec", first + ON_AN_EMPTY_MACHINE, package(f"zkp-*-linux-{cpu}.tar.gz"))


def test_a_link_named_snarkjs_answers_as_snarkjs_does():
    run("tar", "-xzf", package(f"zkp-*-linux-{CPU}.tar.gz"), "--strip-components=1")
    Path("snarkjs").symlink_to("bin/zkp")
    run("./snarkjs", "groth16", "prove", "product.zkey", "product.wtns", "proof.json", "public.json")
    run("./snarkjs", "zkey", "export", "verificationkey", "product.zkey", "key.json")
    assert "OK!" in run("./snarkjs", "groth16", "verify", "key.json", "public.json", "proof.json")
    assert attempt("./snarkjs", "unknown").returncode == 99


def test_the_npm_packages():
    Path("package.json").write_text("{}")
    run("npm", "install", "--offline", "--no-audit", package("zkp-network-[0-9]*.tgz"), package(f"zkp-network-linux-{CPU}-*.tgz"))
    Path("prove.mjs").write_text(PROVE_IN_NODE)
    assert run("node", "prove.mjs").split() == ["true", "native"]
    run("node_modules/.bin/zkp", "--version")

    addon = f"./node_modules/@zkp-network/linux-{CPU}/lib/node/zkp.node"
    assert libraries_beside_glibc(addon) == []
    run("node", "-e", "require(process.argv[1])", addon)
    assert not list(Path("node_modules/zkp-network").rglob("zkp.node*"))


def test_libzkp_works_in_any_folder(tmp_path):
    run("tar", "-xzf", package(f"libzkp-*-linux-{CPU}.tar.gz"), "--strip-components=1")
    for file in ("bin/prover", "lib/libzkp.so", "lib/librapidsnark.so"):
        assert libraries_beside_glibc(file) == []
    flags = shlex.split(run("pkg-config", "--cflags", "--libs", "zkp", settings={"PKG_CONFIG_PATH": f"{tmp_path}/lib/pkgconfig"}))
    run("clang-19", "-xc", "-", *flags, f"-Wl,-rpath,{tmp_path}/lib", "-o", "open", input=OPEN_IN_C)
    run("./open")
    run("bin/prover", "product.zkey", "product.wtns", "proof.json", "public.json")
    snarkjs("groth16", "verify", DATA / "verification_key.json", "public.json", "proof.json")


def test_the_wheel():
    run("python3", "-m", "venv", "python")
    run("python/bin/pip", "install", package(f"zkp_network-*manylinux*_{platform.machine()}.whl"))
    prove = 'import zkp_network; print(*zkp_network.prove("product.zkey", "product.wtns").public_signals)'
    assert run("python/bin/python", "-c", prove) == "178\n"
