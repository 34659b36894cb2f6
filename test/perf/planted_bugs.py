#!/usr/bin/env python3
"""Deletes single constraints of circuits, and counts what `zkp r1cs check` makes of the copies.

    test/perf/planted_bugs.py [--copies N] [--seed N] FOLDER ...

Each folder has main.r1cs, main.sym, main_js/main.wasm and input.json. circom drops exactly one constraint if a <== becomes
a <--, so the copies stand for that fault too. Circuits that have an error as they are do not count.
"""

import argparse
import collections
import json
import os
import random
import statistics
import struct
import subprocess
import tempfile
import time
from pathlib import Path
from typing import Any

ZKP = os.environ.get("ZKP", str(Path(__file__).resolve().parents[2] / "build/release/bin/zkp"))
TERM_BYTES = 36
CONSTRAINT_COUNT_OFFSET = 60


class R1cs:
    def __init__(self, path: Path) -> None:
        self.data = path.read_bytes()
        self.sections: dict[int, tuple[int, int]] = {}
        at = 12
        while at < len(self.data):
            number, size = struct.unpack_from("<IQ", self.data, at)
            self.sections[number] = (at + 12, size)
            at += 12 + size
        at, size = self.sections[2]
        self.starts = [at]
        while self.starts[-1] < at + size:
            self.starts.append(self.read_row(self.starts[-1])[1])

    def read_row(self, at: int) -> tuple[list[int], int]:
        """Returns the wires of the constraint that begins here, and its end."""
        wires: list[int] = []
        for _ in range(3):
            (count,) = struct.unpack_from("<I", self.data, at)
            wires += [struct.unpack_from("<I", self.data, at + 4 + TERM_BYTES * i)[0] for i in range(count)]
            at += 4 + TERM_BYTES * count
        return wires, at

    def without(self, row: int) -> bytearray:
        copy, (first, size), (start, end) = bytearray(self.data), self.sections[2], self.starts[row : row + 2]
        struct.pack_into("<I", copy, self.sections[1][0] + CONSTRAINT_COUNT_OFFSET, len(self.starts) - 2)
        struct.pack_into("<Q", copy, first - 8, size - (end - start))
        del copy[start:end]
        return copy


def check(r1cs: Path, folder: Path) -> Any:
    files = ["--sym", folder / "main.sym", "--wasm", folder / "main_js/main.wasm", "--inputs", folder / "input.json"]
    result = subprocess.run([ZKP, "r1cs", "check", "--json", r1cs, *map(str, files)], capture_output=True, text=True, check=False)
    if result.returncode not in (0, 1):
        raise RuntimeError(f"{folder}: status {result.returncode}: {result.stdout}{result.stderr}")
    return json.loads(result.stdout)


def outcome(report: Any, original: Any, instances: set[str]) -> str:
    verdicts = {output["verdict"] for output in report["outputs"]}
    counts = {finding["id"]: finding["count"] for finding in original["findings"]}
    warned = {f["instance"] for f in report["findings"] if f["severity"] == "warning" and counts.get(f["id"]) != f["count"]}
    if "not_unique" in verdicts:
        return "two witnesses"
    if verdicts == {"proved_unique"}:
        return "proved unique"
    return "a warning in an instance of the deleted constraint" if warned & instances else "missed"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folders", nargs="+", type=Path)
    parser.add_argument("--copies", type=int, default=50, help="of each circuit")
    parser.add_argument("--seed", type=int, default=1)
    arguments = parser.parse_args()
    choice = random.Random(arguments.seed)
    outcomes: collections.Counter[str] = collections.Counter()
    seconds = []
    with tempfile.TemporaryDirectory() as scratch:
        copy = Path(scratch) / "copy.r1cs"
        for folder in arguments.folders:
            r1cs, original = R1cs(folder / "main.r1cs"), check(folder / "main.r1cs", folder)
            if not original["passed"]:
                continue
            symbols = (line.split(",") for line in (folder / "main.sym").read_text().splitlines())
            instance_of = {int(wire): name.rpartition(".")[0] for _, wire, _, name in symbols}
            rows = range(len(r1cs.starts) - 1)
            for row in choice.sample(rows, min(arguments.copies, len(rows))):
                copy.write_bytes(r1cs.without(row))
                start = time.monotonic()
                report = check(copy, folder)
                seconds.append(time.monotonic() - start)
                result = outcome(report, original, {instance_of[wire] for wire in r1cs.read_row(r1cs.starts[row])[0] if wire})
                outcomes[result] += 1
                if result == "missed":
                    print(f"missed: constraint {row} of {folder}")
    for result, count in outcomes.most_common():
        print(f"{count:5} {result}")
    print(f"A check took {statistics.median(seconds):.2f} s in the median, and at most {max(seconds):.1f} s.")


if __name__ == "__main__":
    main()
