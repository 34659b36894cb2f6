#!/usr/bin/env python3
"""Times proofs with the stand-alone libraries for glibc, musl and Windows (under Wine), in turn with the library of build/release.

    test/perf/systems.py ZKEY WASM INPUTS [ROUNDS]     after `scripts/package --all-systems` and `scripts/setup systems`

Each process makes 20 proofs, of which the first 4 do not count. The ratios are those of the same round.
"""

import os
import shutil
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path

TOP = Path(__file__).resolve().parents[2]
LINUX, WINDOWS = (TOP / "build/systems" / system / "prefix/lib/libzkp.a" for system in ("linux-x64", "windows-x64"))
BUILDS = {
    "build/release": ["gcc", TOP / "build/release/lib/libzkp.so", f"-Wl,-rpath,{TOP}/build/release/lib"],
    "glibc": ["gcc", LINUX, "-lm"],
    "musl": ["musl-gcc", LINUX, "-static"],
    "Wine": ["x86_64-w64-mingw32-gcc", WINDOWS, "-static", "-pthread"],
}

if len(sys.argv) not in (4, 5):
    sys.exit(__doc__)
zkey, wasm, inputs, rounds = (*sys.argv[1:], "9")[:4]
environment = {**os.environ, "WINEDEBUG": "-all", "WINEPREFIX": str(TOP / "build/wine")}
with tempfile.TemporaryDirectory() as folder:
    for name, path in {"circuit.zkey": zkey, "circuit.wasm": wasm, "input.json": inputs}.items():
        shutil.copy(path, Path(folder, name))
    commands, times = {}, {name: [] for name in BUILDS}
    for number, (name, (compiler, *libraries)) in enumerate(BUILDS.items()):
        program = f"{folder}/{number}.exe"
        subprocess.run([compiler, "-O2", "-I", TOP / "include", TOP / "test/library/timing.c", *libraries, "-o", program], check=True)
        commands[name] = [*(["wine"] if name == "Wine" else []), program]
    for _ in range(int(rounds)):
        for name, command in commands.items():
            printed = subprocess.check_output(command, cwd=folder, env=environment)
            times[name].append(1000 * statistics.median(map(float, printed.split()[4:])))
for name, own in times.items():
    ratios = sorted(time / first for time, first in zip(own, times["build/release"], strict=True))
    print(f"{name:14} {statistics.median(own):8.1f} ms, ratio {statistics.median(ratios):.3f} ({ratios[0]:.3f} to {ratios[-1]:.3f})")
