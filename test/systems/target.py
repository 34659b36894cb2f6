"""The system whose packages are tested: this machine, or one that Wine, QEMU or musl's tools stand in for on Linux."""

import json
import os
import platform
import shutil
import sys
from dataclasses import dataclass, field
from pathlib import Path

from harness import TOP

PACKAGES = Path(os.environ.get("ZKP_PACKAGES", TOP / "build/packages")).resolve()
SYSTEMS = json.loads((TOP / "packaging/systems.json").read_text())
THIS_SYSTEM = "-".join(
    (
        {"linux": "linux", "darwin": "macos", "win32": "windows"}[sys.platform],
        "arm64" if platform.machine().lower() in ("arm64", "aarch64") else "x64",
    )
)
# The name of the folder in which the tests work.
ODD_NAME = "ключи 証明 é"
SYSROOT = TOP / "build/sysroot"


@dataclass(frozen=True)
class Target:
    system: str
    is_native: bool = False
    launcher: list = field(default_factory=list)
    cc: str = "cc"
    rust: str | None = None
    suffix: str = ""  # of the library's archive

    @property
    def exe(self):
        return ".exe" if self.system.startswith("windows") else ""

    @property
    def go_settings(self):
        return dict(zip(("GOOS", "GOARCH"), SYSTEMS[self.system]["go"].split("_"), strict=True), CGO_ENABLED="1", CC=self.cc)

    def unpack(self, name, folder):
        """Returns the top folder of the archive of `zkp` or `libzkp`."""
        suffix = self.suffix if name == "libzkp" else ""
        (archive,) = (file for ending in (".tar.gz", ".zip") for file in PACKAGES.glob(f"{name}-*-{self.system}{suffix}{ending}"))
        shutil.unpack_archive(archive, folder)
        return folder / archive.name.removesuffix(".zip").removesuffix(".tar.gz")


TARGETS = {
    "native": Target(THIS_SYSTEM, is_native=True, cc="gcc" if sys.platform == "win32" else "cc"),
    "wine": Target("windows-x64", launcher=["wine"], cc="x86_64-w64-mingw32-gcc", rust="x86_64-pc-windows-gnu"),
    "qemu": Target(
        "linux-arm64",
        launcher=["qemu-aarch64-static", "-L", str(SYSROOT)],
        cc=str(TOP / "test/systems/cc-for-arm64"),
        rust="aarch64-unknown-linux-gnu",
    ),
    "musl": Target(THIS_SYSTEM, cc="musl-gcc", rust=f"{platform.machine()}-unknown-linux-musl", suffix="-musl"),
}
TARGET = TARGETS[os.environ.get("ZKP_TARGET", "native")]


def tool(name):
    """On Windows, some tools are scripts, which only a full name starts."""
    return shutil.which(name) or name
