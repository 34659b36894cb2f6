#!/usr/bin/env python3
"""Plants one fault in each copy of some circuits, and counts what `zkp r1cs check` and other checkers make of the copies.

    test/perf/planted_bugs.py --circom PROGRAM [--copies N] [--seed N] [--circomspect PROGRAM] [--zkfuzz PROGRAM] FOLDER ...

A copy lacks one statement with ===, or has <-- in place of one <==. Each folder has main.circom, input.json, and a compile.json
whose member `include` lists the folders for -l. The sources are changed in place and restored, so give the script copies of them.
Circuits that have an error as they are do not count. A checker finds a fault only with a report that the original does not get.
"""

import argparse
import collections
import contextlib
import json
import os
import random
import re
import statistics
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

ZKP = os.environ.get("ZKP", str(Path(__file__).resolve().parents[2] / "build/release/bin/zkp"))
CONSTRAINT = re.compile(r"^[ \t]*(?!for\b|if\b|else\b)[\w(][^;{}\n]*===[^;\n]*;|<==|==>", re.MULTILINE)
ZKFUZZ_SECONDS = 20


def run(*words: object, timeout: float | None = None) -> subprocess.CompletedProcess[str]:
    return subprocess.run([*map(str, words)], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False, timeout=timeout)


def without_comments(path: Path) -> str:
    return re.sub(r"//[^\n]*|/\*.*?\*/", lambda comment: re.sub(r"[^\n]", " ", comment[0]), path.read_text(), flags=re.DOTALL)


@dataclass(frozen=True)
class Fault:
    file: Path
    template: str
    span: tuple[int, int]

    @property
    def is_deletion(self) -> bool:
        return self.span[1] - self.span[0] > len("<==")

    @contextlib.contextmanager
    def planted(self) -> Iterator[None]:
        saved, text, (start, end) = self.file.read_bytes(), self.file.read_text(), self.span
        self.file.write_text(text[:start] + {"<==": "<--", "==>": "-->"}.get(text[start:end], "assert(1);") + text[end:])
        try:
            yield
        finally:
            self.file.write_bytes(saved)

    def __str__(self) -> str:
        return f"{self.file.name}:{self.file.read_text().count('\n', 0, self.span[0]) + 1}"


class Circuit:
    def __init__(self, folder: Path, circom: str, output: Path) -> None:
        self.folder, self.circom, self.output, self.main = folder, circom, output, folder / "main.circom"
        self.includes = [folder / path for path in json.loads((folder / "compile.json").read_text())["include"]]
        self.libraries = [word for path in self.includes for word in ("-l", path)]

    def compile(self) -> bytes | None:
        done = run(self.circom, self.main, "--O1", "--prime", "bn128", "--r1cs", "--sym", "--wasm", *self.libraries, "-o", self.output)
        return (self.output / "main.r1cs").read_bytes() if done.returncode == 0 else None

    def check(self) -> Any:
        words = [ZKP, "r1cs", "check", "--json", self.output / "main.r1cs", "--inputs", self.folder / "input.json"]
        return json.loads(subprocess.run([*map(str, words)], capture_output=True, text=True, check=False).stdout)

    def templates(self) -> dict[str, str]:
        """Returns the template of each number that the last compilation has given one."""
        names = re.findall(rb"[\x01-\x7f]([A-Za-z_]\w*)_(\d+)_run", (self.output / "main_js/main.wasm").read_bytes())
        return {number.decode(): name.decode() for name, number in names}

    def faults(self) -> list[Fault]:
        files, used, found = [self.main.resolve()], set(self.templates().values()), []
        for file in files:
            text = without_comments(file)
            for name in re.findall(r'include\s+"([^"]+)"', text):
                included = next(path.resolve() for folder in (file.parent, *self.includes) if (path := folder / name).exists())
                files += [] if included in files else [included]
            for match in CONSTRAINT.finditer(text):
                templates = re.findall(r"\btemplate\s+(?:parallel\s+)?(\w+)", text[: match.start()])
                found += [Fault(file, name, match.span()) for name in templates[-1:] if name in used]
        return found

    def instances_near(self, template: str) -> set[str]:
        """Returns the instances of the template, with their parents and children, which name the same wires."""
        templates = self.templates()
        symbols = (line.split(",") for line in (self.output / "main.sym").read_text().splitlines())
        instances = {name.rpartition(".")[0]: templates.get(number) for _, _, number, name in symbols}
        own = {instance for instance, its in instances.items() if its == template}
        return own | {name.rpartition(".")[0] for name in own} | {name for name in instances if name.rpartition(".")[0] in own}


def outcome(circuit: Circuit, fault: Fault, report: Any, original: Any) -> str:
    verdicts = {output["verdict"] for output in report["outputs"]}
    counts = {finding["id"]: finding["count"] for finding in original["findings"]}
    warned = {f["instance"] for f in report["findings"] if f["severity"] == "warning" and counts.get(f["id"]) != f["count"]}
    if "not_unique" in verdicts:
        return "two witnesses"
    if verdicts == {"proved_unique"}:
        return "proved unique"
    return "a warning at the fault" if warned & circuit.instances_near(fault.template) else "missed"


# Each of these returns the lines of a checker's findings.
def inspect(circuit: Circuit, _: Fault) -> list[str]:
    output = run(circuit.circom, circuit.main, "--inspect", "--O0", "--prime", "bn128", *circuit.libraries).stdout
    return re.findall(r"warning\[CA.*", output)


def circomspect(program: str, circuit: Circuit, fault: Fault) -> list[str]:
    return re.findall(r"warning.*", run(program, fault.file, *(word for path in circuit.includes for word in ("-L", path))).stdout)


def zkfuzz(program: str, circuit: Circuit, _: Fault) -> list[str]:
    with contextlib.suppress(subprocess.TimeoutExpired):
        return re.findall(r"NOT SAFE", run(program, circuit.main, *circuit.libraries, timeout=ZKFUZZ_SECONDS).stdout)[:1]
    return []


class Experiment:
    def __init__(self, arguments: argparse.Namespace) -> None:
        self.choice, self.copies, self.sample = random.Random(arguments.seed), arguments.copies, arguments.sample
        self.peers: dict[str, Callable[[Circuit, Fault], list[str]]] = {"circom --inspect": inspect}
        if arguments.circomspect:
            self.peers["circomspect"] = lambda circuit, fault: circomspect(arguments.circomspect, circuit, fault)
        if arguments.zkfuzz:
            self.peers["zkFuzz"] = lambda circuit, fault: zkfuzz(arguments.zkfuzz, circuit, fault)
        self.outcomes: collections.Counter[str] = collections.Counter()
        self.only_deletions, self.open_copies = arguments.only_deletions, 0
        self.compared: dict[str, list[tuple[bool, float]]] = collections.defaultdict(list)

    def try_circuit(self, circuit: Circuit) -> None:
        r1cs = circuit.compile()
        original, faults, left = circuit.check(), circuit.faults(), self.copies
        faults = [fault for fault in faults if fault.is_deletion or not self.only_deletions]
        self.choice.shuffle(faults)
        while original["passed"] and faults and left:
            fault = faults.pop()
            with fault.planted():
                if circuit.compile() in (None, r1cs):
                    continue
            start = time.monotonic()
            report = circuit.check()
            seconds, result = time.monotonic() - start, outcome(circuit, fault, report, original)
            print(f"{circuit.folder.name} {fault}: {result}", flush=True)
            self.outcomes[result] += 1
            left -= 1
            if result != "proved unique":
                self.open_copies += 1
                if self.open_copies % self.sample == 0:
                    self.compared["zkp r1cs check"].append((result != "missed", seconds))
                    self.compare(circuit, fault)

    def compare(self, circuit: Circuit, fault: Fault) -> None:
        for name, findings in self.peers.items():
            start = time.monotonic()
            with fault.planted():
                after = collections.Counter(findings(circuit, fault))
            seconds = time.monotonic() - start
            self.compared[name].append((bool(after and after - collections.Counter(findings(circuit, fault))), seconds))

    def print_summary(self) -> None:
        for result, count in self.outcomes.most_common():
            print(f"{count:5} {result}")
        for name, results in self.compared.items():
            found, seconds = zip(*results, strict=True)
            print(
                f"{name} misses {found.count(False)} of {len(found)}, in {sum(seconds):.0f} s (median {statistics.median(seconds):.2f} s)."
            )


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folders", nargs="+", type=Path)
    parser.add_argument("--copies", type=int, default=5, help="of each circuit, at most")
    parser.add_argument("--sample", type=int, default=1, metavar="N", help="other checkers get every Nth copy that is not proved unique")
    parser.add_argument("--only-deletions", action="store_true", help="most statements have <==, so few copies lack one with ===")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--circom", required=True, metavar="PROGRAM")
    parser.add_argument("--circomspect", metavar="PROGRAM")
    parser.add_argument("--zkfuzz", metavar="PROGRAM", help=f"It is stopped after {ZKFUZZ_SECONDS} s")
    arguments = parser.parse_args()
    experiment = Experiment(arguments)
    with tempfile.TemporaryDirectory() as scratch:
        for folder in arguments.folders:
            experiment.try_circuit(Circuit(folder, arguments.circom, Path(scratch)))
    experiment.print_summary()


if __name__ == "__main__":
    main()
