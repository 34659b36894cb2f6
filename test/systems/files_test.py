"""What the libraries in a release's archives export, import and link with. It runs on Linux, for all systems."""

import functools
import json
import re
import shutil
import tempfile
from pathlib import Path

import pytest
from harness import TOP, attempt, run
from target import PACKAGES, SYSTEMS, THIS_SYSTEM, Target

BUILT = [system for system in SYSTEMS if (PACKAGES / f"sbom-{system}.cdx.json").exists()]
FUNCTIONS = set(re.findall(r"\b(zkp_\w+)\(", " ".join(re.findall(r"^ZKP_API[^;]*", (TOP / "include/zkp.h").read_text(), re.M))))
DRIVER = TOP / "test/languages/c/driver.c"
# What a shared library or a program may load.
SYSTEM_LIBRARIES = {
    "linux": r"lib(c|m|dl|pthread)\.so(\.\d)?|ld-linux.*",
    "macos": r"(/usr/lib/)?libSystem(\.B)?(\.dylib)?",
    "windows": r"(?i)(kernel32|advapi32|api-ms-win-crt-.*)\.dll",
}
# The library must catch its own exception.
OUT_OF_MEMORY = """
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <zkp.h>
int main(void) {
  const size_t size = 6 << 20;
  char* const json = memset(malloc(size), '1', size);
  memcpy(json, "{\\"protocol\\":\\"", 13);
  setrlimit(RLIMIT_AS, &(struct rlimit){1 << 20, 1 << 20});
  zkp_verifier* verifier;
  return zkp_error_code(zkp_verifier_from_memory(json, size, &verifier)) != ZKP_OUT_OF_MEMORY;
}
"""
OPENS_A_KEY = '#include <zkp.h>\nint main(void) { zkp_key* key; return zkp_key_open("a.zkey", NULL, &key) != NULL; }'
_folder = tempfile.TemporaryDirectory()


@functools.cache
def prefix_of(system, suffix=""):
    return Target(system, suffix=suffix).unpack("libzkp", Path(_folder.name))


@functools.cache
def npm_package_of(system):
    (archive,) = PACKAGES.glob("zkp-network-{os}-{cpu}-*.tgz".format(**SYSTEMS[system]["npm"]))
    shutil.unpack_archive(archive, Path(_folder.name) / system, "gztar")
    return Path(_folder.name) / system / "package"


def shared_library(system, suffix=""):
    names = {"linux": "lib/libzkp.so", "macos": "lib/libzkp.dylib", "windows": "bin/zkp.dll"}
    return prefix_of(system, suffix) / names[system.split("-")[0]]


def symbols(file, *options):
    names = {line.split()[0] for line in run("llvm-nm-19", "--portability", *options, file).splitlines() if line and line[-1] != ":"}
    return {name.removeprefix("_") for name in names} if "macos" in str(file) else names


def exports(file):
    if "windows" in str(file):
        return set(re.findall(r"Name: (\w+)", run("llvm-readobj-19", "--coff-exports", file)))
    return symbols(file, "--defined-only", "--dynamic" if "linux" in str(file) else "--extern-only")


def only(kind):
    return [system for system in BUILT if system.startswith(kind)]


@pytest.mark.parametrize("system", BUILT)
def test_the_libraries_export_the_functions_of_the_header_and_nothing_else(system):
    assert len(FUNCTIONS) > 50
    for suffix in ("", "-musl") if system in only("linux") else ("",):
        assert exports(shared_library(system, suffix)) == FUNCTIONS
    static = symbols(prefix_of(system) / "lib/libzkp.a", "--defined-only", "--extern-only")
    assert static >= FUNCTIONS
    assert [name for name in static if not name.startswith("zkp_")] == []
    for addon in npm_package_of(system).glob("lib/node/*.node"):
        assert exports(addon) == {"napi_register_module_v1", "node_api_module_get_api_version_v1"}


@pytest.mark.parametrize("system", BUILT)
def test_the_files_load_only_the_libraries_of_the_system(system):
    prefix, kind = prefix_of(system), system.split("-")[0]
    files = [*prefix.glob("bin/*"), *prefix.glob("lib/*.so"), *prefix.glob("lib/*.dylib"), *npm_package_of(system).glob("lib/node/*")]
    files += prefix_of(system, "-musl").glob("lib/*.so") if kind == "linux" else npm_package_of(system).glob("bin/*")
    assert len(files) >= 5
    for file in files:
        needed = re.search(r"NeededLibraries \[(.*?)\]", run("llvm-readobj-19", "--needed-libs", file), re.S)[1].split()
        needed = [name.removeprefix("@rpath/") for name in needed]  # For macOS, the list has the library itself.
        assert [name for name in needed if not re.fullmatch(SYSTEM_LIBRARIES[kind], name) and name != file.resolve().name] == []
        assert str(TOP).encode() not in (content := file.read_bytes()) and str(Path.home() / ".cache").encode() not in content
        assert all(int(minor) <= 28 for minor in re.findall(rb"GLIBC_2\.(\d+)", content))


@pytest.mark.parametrize("system", only("linux"))
def test_the_static_library_calls_only_what_glibc_and_musl_define_alike(system):
    """Before you add a function to the list, compare its types and constants in both. cmake/runtime has the exceptions."""
    allowed = set((TOP / "test/systems/imports.txt").read_text().split())
    assert symbols(prefix_of(system) / "lib/libzkp.a", "--undefined-only") - allowed == set()


@pytest.mark.parametrize("system", [system for system in BUILT if system.endswith("x64")])
def test_the_vector_kernels_are_there(system):
    code = run(
        "sh",
        "-c",
        'llvm-objdump-19 -d --no-show-raw-insn "$0" | grep -oE "adox|vfmadd...pd.*[yz]mm|vpmadd52" | sort -u',
        shared_library(system),
    )
    assert all(re.search(pattern, code) for pattern in ("adox", "vfmadd.*ymm", "vfmadd.*zmm", "vpmadd52"))


@pytest.mark.parametrize("system", only("macos"))
@pytest.mark.parametrize("library", ["libzkp.a", "libzkp.dylib"])
def test_two_linkers_link_a_program_for_macos(system, library, tmp_path):
    prefix, target = prefix_of(system), SYSTEMS[system]["zig"]
    toolchain = Path(run(TOP / "packaging/toolchain", target).strip())
    zig = [toolchain / "zig", "cc", "-target", target, "-O1"]
    with tempfile.TemporaryDirectory(dir=toolchain) as nearby:  # zig cannot copy an object from its cache to another file system.
        run(*zig, "-I", prefix / "include", "-c", DRIVER, "-o", f"{nearby}/driver.o")
        shutil.copy(f"{nearby}/driver.o", tmp_path)
    inputs = [tmp_path / "driver.o", prefix / "lib" / library, "-o", tmp_path / "driver"]
    run(*zig, *inputs)
    options = ["-arch", "arm64" if system.endswith("arm64") else "x86_64", "-platform_version", "macos", "11.0", "11.0", "-fatal_warnings"]
    run("ld64.lld-19", *options, *inputs, toolchain / "runtime/libc/darwin/libSystem.tbd")


@pytest.mark.parametrize("system", [system for system in only("macos") if system.endswith("arm64")])
def test_the_files_for_apple_silicon_are_signed(system):
    for file in (shared_library(system), *npm_package_of(system).glob("lib/node/*"), *npm_package_of(system).glob("bin/*")):
        assert "LC_CODE_SIGNATURE" in run("llvm-objdump-19", "--macho", "--private-headers", file)


@pytest.mark.parametrize("system", only("windows"))
@pytest.mark.parametrize("exported", ["a", "ab", "abc", "abcd"])
def test_lld_links_a_program_for_windows_with_all_its_imports(system, exported, tmp_path):
    """The name that the program exports lies before the table of imports, and so shifts it."""
    prefix, target = prefix_of(system), SYSTEMS[system]["zig"]
    (tmp_path / "export.c").write_text(f"__declspec(dllexport) void {exported}(void) {{}}")
    zig = [Path(run(TOP / "packaging/toolchain", target).strip()) / "zig", "cc", "-target", target, "-O1", "-s"]
    run(*zig, "-I", prefix / "include", "-xc", "-", "-xnone", "export.c", prefix / "lib/libzkp.a", cwd=tmp_path, input=OPENS_A_KEY)
    assert {"ucrtbase.dll", "kernel32.dll"} <= set(run("llvm-readobj-19", "--needed-libs", tmp_path / "a.exe").lower().split())


@pytest.mark.parametrize(("system", "compiler"), [(THIS_SYSTEM, "gcc"), ("windows-x64", "x86_64-w64-mingw32-gcc")])
def test_a_program_links_both_static_libraries(system, compiler, tmp_path):
    if system not in BUILT or not shutil.which(compiler):
        pytest.skip("this machine lacks the packages or the compiler")
    prefix = prefix_of(system)
    libraries = ["-Wl,-u,groth16_prover", prefix / "lib/libzkp.a", prefix / "lib/librapidsnark.a", "-lm", "-pthread"]
    run(compiler, "-I", prefix / "include", "-xc", "-", "-xnone", *libraries, cwd=tmp_path, input=OPENS_A_KEY)


@pytest.mark.parametrize(
    "command", ["gcc", "gcc -static", "gcc -static -fuse-ld=gold", "clang-19 -static -fuse-ld=lld-19", "musl-gcc -static"]
)
def test_each_linker_gives_a_program_that_survives_a_lack_of_memory(command, tmp_path):
    if not shutil.which(command.split()[0]):
        pytest.skip("this machine lacks the compiler")
    prefix = prefix_of(THIS_SYSTEM)
    flags = run("pkg-config", "--cflags", "--libs", "--static", "zkp", settings={"PKG_CONFIG_PATH": f"{prefix}/lib/pkgconfig"})
    options = flags.replace("-lzkp", "-l:libzkp.a").split()
    linked = attempt(*command.split(), "-xc", "-", *options, "-o", tmp_path / "program", input=OUT_OF_MEMORY)
    assert (linked.returncode, linked.stderr) == (0, "")
    run(tmp_path / "program")


@pytest.mark.parametrize("system", BUILT)
def test_the_list_of_components_and_the_licences_name_what_the_library_contains(system):
    names = {component["name"] for component in json.loads((PACKAGES / f"sbom-{system}.cdx.json").read_text())["components"]}
    contained = {"bzip2", "fmtlib", "libzstd", "onetbb", "xz-utils", "zlib", "nlohmann-json3-dev"}
    assert names >= {*contained, "zig"}
    assert {file.name for file in (prefix_of(system) / "share/doc/zkp/licences").iterdir()} >= {*contained, "libc++"}
