"""What the tests of references share. The circuit is test/releases/vote.circom, whose private input is b."""

import json
from pathlib import Path
from typing import Any

from harness import Api
from harness.operated import Operated, circuit_files, compiled

R = 21888242871839275222246405745257275088548364400416034343698204186575808495617
WITH_REFERENCES = r"is prepared, with its \.r1cs and with its references"


def marker(word: str) -> int:
    """A value that occurs in no file by chance."""
    return int.from_bytes(word.encode().ljust(31, b"*"), "big")


def inputs(b: int, a: int = 2) -> dict[str, str]:
    return {"a": str(a), "b": str(b), "rounds": "1"}


def holds(file: Path, value: int) -> bool:
    """Looks for the value as a text, and for its bytes in standard and in Montgomery form."""
    forms = [form.to_bytes(32, "little") for form in (value, (value << 256) % R)]
    content = file.read_bytes()
    return any(form in content for form in [str(value).encode(), *forms, *(form[::-1] for form in forms)])


class WithReferences(Operated):
    def input_file(self, name: str, b: int) -> Path:
        path: Path = self.folder / f"{name}.json"
        path.write_text(json.dumps(inputs(b)))
        return path

    def reference(self, word: str) -> list[str | Path]:
        return ["--reference", self.input_file(word, marker(word))]

    def add(self, api: Api, *options: str | Path, name: str = "vote") -> Any:
        files = [*circuit_files("first"), "--r1cs", compiled() / "vote.r1cs"]
        return json.loads(self.zkp_ok(api, "circuit", "add", name, *files, *options, "--json"))

    def prove_with(self, api: Api, b: int, name: str = "vote") -> None:
        result = self.completes(api.submit({"circuit_type": name, "inputs": inputs(b)}), api)["result"]
        self.assertEqual((result["verified"], result["public_signals"]), (True, [str(2 * b % R), "2"]))

    def caches(self) -> list[Path]:
        return sorted(self.folder.glob("worker/artifacts/*.prepared"))

    def words_in_caches(self, *words: str) -> list[list[str]]:
        """For each cache, the words whose markers it has."""
        return sorted([word for word in words if holds(cache, marker(word))] for cache in self.caches())
