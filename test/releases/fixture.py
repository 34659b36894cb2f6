"""The data that a release has written, and what must become of it."""

import json
import re
import tempfile
import unittest
from pathlib import Path

import pytest
from harness import program, run
from surface import HERE

# Texts for people, and how an input may be spelled.
MAY_CHANGE = re.compile(r"\.(description|statement|advice)$|\.input_schema\.properties\.\w+\.")


def differences(old, new, place=""):
    """Where `new` lacks something of `old`, or has another value. It may have more members."""
    if isinstance(old, dict) and isinstance(new, dict):
        for name, member in old.items():
            yield from differences(member, new.get(name), f"{place}.{name}")
    elif isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        for i, pair in enumerate(zip(old, new, strict=True)):
            yield from differences(*pair, f"{place}[{i}]")
    elif old != new and not MAY_CHANGE.search(place):
        yield f"{place}: was {old!r}, is {new!r}"


class FixtureTest(unittest.TestCase):
    maxDiff = None

    @pytest.fixture(autouse=True)
    def use_clusters(self, make_cluster):
        self.make_cluster = make_cluster

    def unpack(self, release, database, folder=None):
        self.work = Path(self.enterContext(tempfile.TemporaryDirectory(dir="/var/tmp")))
        self.work.chmod(0o755)
        folder = folder or self.work / "data"
        folder.mkdir(exist_ok=True)
        run("tar", "-xpf", HERE / f"{release}/{database}.tar.xz", "-C", folder)
        self.expected = json.loads((folder / "expected.json").read_text())
        return folder

    def restore(self, release):
        """A cluster of which only PostgreSQL runs."""
        cluster = self.make_cluster(settings={"ZKP_COMPATIBILITY": str(min(release, 2))}, default_ports=True)
        folder = self.unpack(release, "postgres", cluster.folder)
        cluster("start", "postgres")
        cluster.sql((folder / "database.sql").read_text())
        return cluster

    def expect_kept(self, old, new):
        self.assertEqual(list(differences(old, new)), [])

    def expect_whole(self, api):
        """Old answers are unchanged, all tasks end as they should, and a repeated request finds its task."""
        self.expect_kept(self.expected["answers"], {path: api.get(path) for path in self.expected["answers"]})
        for task_id, wanted in self.expected["tasks"].items():
            task = api.result_of(task_id)
            outcome = task["result"]["public_signals"] if "result" in task else task["error"]["code"]
            self.assertEqual(outcome, wanted["outcome"], task)
            self.assertEqual(api.submit(**wanted["request"]), task_id)
            self.assertTrue(all("outcome" in attempt for attempt in task["history"]), task)
        other = json.dumps({"circuit_type": "test", "public_inputs": ["1"]}).encode()
        self.assertEqual(api.send("POST", "/api/v1/proof", other, {"Idempotency-Key": "request-0"})[0], 409)

        cluster = api.get("/api/v1/cluster")
        self.assertEqual(sum(cluster["tasks"].values()), self.expected["total"])
        self.expect_usage(api)
        self.assertNotIn("quarantined", [worker["state"] for worker in cluster["workers"]])

        vote = {"circuit_type": "vote", "inputs": {"a": 6, "b": 7}}
        self.assertEqual(api.send("POST", "/api/v1/proof", json.dumps(vote).encode())[0], 422)
        vote["inputs"]["rounds"] = 0
        task = api.result_of(api.submit(vote))
        self.assertEqual((task["circuit"], task["result"]["public_signals"]), ("vote@2", ["42", "6"]))
        return task

    def expect_usage(self, api):
        """The usage has each of the project's tasks, also those that the release has ended."""
        ends = [(task["completed_at"][:10], task["status"]) for task in api.get("/api/v1/proof?limit=200")["tasks"]]
        for day in {day for day, _ in ends}:
            total = api.get(f"/api/v1/usage?from={day}&to={day}")["total"]
            for field, status in [("proofs", "completed"), ("failed", "failed"), ("cancelled", "cancelled")]:
                self.assertEqual(total[field], ends.count((day, status)), (day, field))

    def expect_keys_and_receipts(self, api, ca, *database):
        for name, old in self.expected.get("keys", {}).items():
            self.expect_kept(old, json.loads(run(program("zkp"), "keys", name, "--json", *database)))
        results = [api.result_of(task).get("result", {}) for task in self.expected["tasks"]]
        receipts = [result["receipt"] for result in results if "receipt" in result]
        self.assertTrue(receipts)
        for receipt in receipts:
            (self.work / "receipt.jws").write_text(receipt)
            run(program("zkp"), "receipt", "verify", self.work / "receipt.jws", "--ca", ca)
