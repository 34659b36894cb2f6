#!/usr/bin/env -S python3 -B
"""Measures repeated proofs from inputs in C, Python, Go and Rust in turn, and the memory of many small proofs.

    test/perf/languages.py FOLDER [--rounds 21] [--peer NAME=COMMAND ...]

FOLDER has circuit.wasm, circuit.zkey and input.json. Run `scripts/ci clients languages` first. A peer runs in that folder, and prints the
seconds of each of its proofs.
"""

import argparse
import os
import shlex
import sys
from pathlib import Path
from statistics import median

sys.path[:0] = [str(Path(__file__).resolve().parents[1] / folder) for folder in ("", "languages")]
from drivers import BUILT, COMMANDS, INPUTS, PRODUCT, Driver  # noqa: E402
from harness import ENVIRONMENT, TOP, run  # noqa: E402

PROOFS, WARM_UP = 20, 5


def compare(folder, rounds, peers):
    program = BUILT / "timing"
    run("cc", "-O2", TOP / "test/library/timing.c", f"-I{BUILT}/prefix/include", f"-L{BUILT}/prefix/lib", "-lzkp", "-o", program)
    request = {"wasm": folder / "circuit.wasm", "zkey": folder / "circuit.zkey", "inputs": (folder / "input.json").read_text()}
    timers = {"C": lambda: run(program, cwd=folder).split()}
    for language in COMMANDS:
        timers[language] = lambda language=language: Driver(language)("full_prove", **request, repeat=PROOFS)["seconds"]
    for name, _, command in (peer.partition("=") for peer in peers):
        timers[name] = lambda command=command: run(*shlex.split(command), cwd=folder).split()
    medians = {name: [] for name in timers}
    for _ in range(rounds):
        for name, timer in timers.items():
            medians[name].append(median(map(float, timer()[WARM_UP:])))
    for name, times in medians.items():
        print(f"{name}: {1000 * median(times):.1f} ms, {median(times) / median(medians['C']):.2f} times C")


def watch_memory():
    for language in COMMANDS:
        resident = Driver(language)("full_prove", **PRODUCT, inputs=INPUTS, repeat=5000)["resident_kib"]
        print(f"{language}: {resident[999] / 1024:.1f} MiB after 1,000 proofs, and {resident[-1] / 1024:.1f} MiB after 5,000")


parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
parser.add_argument("folder", type=Path)
parser.add_argument("--rounds", type=int, default=21)
parser.add_argument("--peer", action="append", default=[])
arguments = parser.parse_args()
ENVIRONMENT["LD_LIBRARY_PATH"] = os.fspath(BUILT / "prefix/lib")
compare(arguments.folder.resolve(), arguments.rounds, arguments.peer)
watch_memory()
