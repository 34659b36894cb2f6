"""The data of a network that a release has written, and what today's programs must make of it."""

import json
import re
import time
from collections.abc import Callable
from typing import Any

import pytest
import uploads
from certificates import prolong_certificates
from fixture import unpack
from harness import Api, program, run

# Texts for people, how an input may be spelled, and the prediction of a proof's memory.
MAY_CHANGE = re.compile(r"\.(description|statement|advice|memory_bytes)$|\.key_warnings\[\d+\]$|\.input_schema\.properties\.\w+\.")


def differences(old, new, place=""):
    """Where `new` lacks something of `old`, or has another value. It may have more members."""
    if isinstance(old, dict) and isinstance(new, dict):
        for name, member in old.items():
            yield from differences(member, new.get(name), f"{place}.{name}")
    elif isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        for i, pair in enumerate(zip(old, new, strict=True)):
            yield from differences(*pair, f"{place}[{i}]")
    elif place.endswith(".queue_ms") and old < 0:
        yield from differences(0, new, place)  # The recorded answer broke the API's minimum.
    elif place.endswith(".timing") and old == "default":
        # Only a registered circuit gets another timing. A proof of that time was not uniform.
        yield from differences("uniform" if re.search(r"/circuits", place) and new else None, new, place)
    elif old != new and not MAY_CHANGE.search(place):
        yield f"{place}: was {old!r}, is {new!r}"


def expect_kept(old, new):
    assert list(differences(old, new)) == []


def without_lowered_labels(log: Any) -> Any:
    """The audit log as it was before today's rules have judged the stored keys."""
    if isinstance(log, dict):
        return {name: without_lowered_labels(member) for name, member in log.items()}
    return [entry for entry in log if "lowered the label" not in entry["change"]] if isinstance(log, list) else log


def without_times(task: Any) -> Any:
    if isinstance(task, dict):
        timed = re.compile(r"_at$|_ms$|^(stages|receipt|key_prepared|references_used)$")
        return {name: without_times(member) for name, member in task.items() if not timed.search(name)}
    return [without_times(each) for each in task] if isinstance(task, list) else task


def outcome_of(task):
    return task["result"]["public_signals"] if "result" in task else task["error"]["code"]


class StoredNetwork:
    """Unpacks an archive. recording/network.py has written its `expected`; earlier releases lack some members."""

    def __init__(self, release, archive, folder):
        self.release = release
        self.folder, self.expected = folder, unpack(release, archive, folder)
        self.authority = folder if archive == "sqlite" else folder / "certificates"
        prolong_certificates(self.authority)
        # No key is prepared anew, so a key that has a cache has that of the release.
        self.settings = {"ZKP_PREPARE_AFTER": "1000000"}
        if "versions" in self.expected:
            # This leaves room only for the version that expect_uploads() registers.
            self.settings["ZKP_MAX_PROJECT_VERSIONS"] = str(self.expected["versions"] + 1)

    def age_s(self):
        """Open uploads expire within a day. Whoever restores the database adds this to their time."""
        return int(time.time()) - self.expected["recorded_at"]

    def expect_whole(self, api):
        """Old answers are unchanged, and all tasks end as they should. Returns a new task of the circuit `vote`."""
        for answer in self.expected["answers"].values():
            if answer.get("circuit") == "beacon@1" and "result" in answer:
                answer["result"]["verified"] = False  # Everybody can forge with its key, which release 5 did not take into account.
            if answer.get("setup") == "ceremony":
                answer["setup"] = "contributed"  # The label had another name in release 1.
        expect_kept(self.expected["answers"], {path: api.get(path) for path in self.expected["answers"]})
        for path in self.expected.get("deleted", []):
            assert api.send("GET", path)[0] == 404, path
        for task_id, wanted in self.expected["tasks"].items():
            task = api.result_of(task_id)
            assert outcome_of(task) == wanted["outcome"], task
            assert all("outcome" in attempt for attempt in task["history"]), task
        self.expect_repeated_requests(api)
        if verdict := self.expected.get("verdict"):
            expect_kept(verdict["answer"], api.call("POST", "/api/v1/verify", verdict["body"].encode()))
        if "forgeable" in self.expected:
            self.expect_todays_labels(api)

        cluster = api.get("/api/v1/cluster")
        assert sum(cluster["tasks"].values()) == self.expected["total"]
        assert "quarantined" not in [worker["state"] for worker in cluster["workers"]]
        self.expect_usage(api)
        if "uploads" in self.expected:
            self.expect_uploads(api)

        vote = {"circuit_type": "vote", "inputs": {"a": 6, "b": 7}}
        assert api.send("POST", "/api/v1/proof", json.dumps(vote).encode())[0] == 422
        vote["inputs"]["rounds"] = 0
        task = api.result_of(api.submit(vote))
        assert (task["circuit"], outcome_of(task)) == ("vote@2", ["42", "6"])
        return task

    def expect_todays_labels(self, api: Api) -> None:
        circuits = {name: api.get(f"/api/v1/circuits/{name}") for name in ("beacon", "arkworks")}
        assert [circuit["setup"] for circuit in circuits.values()] == ["insecure", "development"]
        assert api.send("GET", circuits["arkworks"]["verifier"])[0] == 409
        for name in ("beacon", "beacon@1", "beacon-gone@1", circuits["beacon"]["key_digest"]):
            claim = {"circuit_type": name, **self.expected["forgeable"]}
            status, answer = api.send("POST", "/api/v1/verify", json.dumps(claim).encode())[:2]
            assert status == 409 and "unsafe_key" in str(answer), name
            assert api.call("POST", "/api/v1/verify", json.dumps({**claim, "allow_insecure_setup": True}).encode())["verified"]

    def expect_unlinkable_tasks(self, sql: Callable[[str], str]) -> None:
        """The release has stored equal requests. A reader of the database must see neither that nor their idempotency keys."""
        with_key = "FROM tasks WHERE idempotency_key IS NOT NULL"
        assert sql(f"SELECT count(*) > 0, count(*) - count(DISTINCT request_digest) {with_key}") in ("1|0", "t|0")
        assert sql(f"SELECT count(*) - count(DISTINCT values_digest) {with_key} AND values_digest <> ''") == "0"
        assert sql(f"SELECT count(*) {with_key} AND idempotency_key NOT LIKE 'hash %'") == "0"

    def expect_repeated_requests(self, api):
        """They find their tasks."""
        for task_id, wanted in self.expected["tasks"].items():
            if "request" in wanted:
                assert api.submit(**wanted["request"]) == task_id
        if self.release >= 5:
            task_id = next(key for key, task in self.expected["tasks"].items() if task["request"]["idempotency_key"] == "request-1")
            respelled = {"inputs": {"rounds": "0", "b": "0x3", "a": 2}, "circuit_type": "vote"}
            assert api.submit(respelled, idempotency_key="request-1") == task_id
        for key, batch in self.expected.get("batches", {}).items():
            results = api.call("POST", "/api/v1/proofs", batch["body"].encode(), {"Idempotency-Key": key})["results"]
            assert [result["task"]["task_id"] for result in results] == batch["tasks"]
        other = json.dumps({"circuit_type": "test", "public_inputs": ["1"]}).encode()
        assert api.send("POST", "/api/v1/proof", other, {"Idempotency-Key": "request-0"})[0] == 409

    def expect_usage(self, api):
        """The usage has each of the project's tasks, also those that the release has ended."""
        ends = [(task["completed_at"][:10], task["status"]) for task in api.get("/api/v1/proof?limit=200")["tasks"]]
        for day in {day for day, _ in ends}:
            total = api.get(f"/api/v1/usage?from={day}&to={day}")["total"]
            for field, status in [("proofs", "completed"), ("failed", "failed"), ("cancelled", "cancelled")]:
                assert total[field] == ends.count((day, status)), (day, field)
        if usage := self.expected.get("usage"):
            rows = {row["circuit"]: row for row in api.get(usage["path"])["usage"]}
            expect_kept({row["circuit"]: row for row in usage["rows"]}, rows)

    def expect_uploads(self, api):
        """A client finds each upload by its file, sends the parts that are missing, and uses it."""
        ids = {}
        for name, old in self.expected["uploads"].items():
            content = (self.folder / "uploaded" / name).read_bytes()
            upload = uploads.begin(api, content, **old["fields"])
            expect_kept(old["answer"], upload)
            ids[name] = uploads.send(api, upload, content)
        for name, circuit in [("half.wtns", "vote"), ("whole.wtns", "plonk")]:
            assert outcome_of(api.result_of(api.submit({"circuit_type": circuit, "upload_id": ids[name]}))) == ["35", "5"]
        # The release has deleted gone@1, and that number is not used again.
        assert uploads.register(api, "gone", wasm=ids["half.wasm"], zkey=ids["whole.zkey"])["circuit"] == "gone@2"
        assert outcome_of(api.result_of(api.submit({"circuit_type": "gone", "inputs": {"a": 2, "b": 4, "rounds": 0}}))) == ["8", "2"]

    def expect_limits(self, api):
        """The wires and the versions that the release has counted still limit a cluster. Call it after expect_whole()."""
        if "versions" not in self.expected:
            return
        witness, wasm, zkey = ((self.folder / "uploaded" / name).read_bytes() for name in ("whole.wtns", "half.wasm", "whole.zkey"))
        with pytest.raises(AssertionError, match=": 422 "):
            uploads.begin(api, uploads.padded_witness(witness, 8192), kind="witness", circuit_type="vote")
        ids = {kind: uploads.send(api, uploads.begin(api, file, kind=kind), file) for kind, file in [("wasm", wasm), ("zkey", zkey)]}
        with pytest.raises(AssertionError, match=": 429 "):
            uploads.register(api, "further", **ids)

    def expect_prepared_keys(self, api, api_of_worker):
        """The caches of the releases have the timing fastest or default, so workers use one only if its circuit has references."""
        workers = []
        for prepared in filter(None, map(self.expected.get, ["prepared", "prepared_with_references"])):
            task = api.result_of(api.submit(prepared["task"]))
            assert outcome_of(task) == prepared["outcome"]
            has_references = prepared is self.expected.get("prepared_with_references")
            assert task["timing"] == ("fastest" if has_references else "uniform")
            assert task["key_prepared"] == has_references
            workers.append(task["worker_id"])
        for worker in set(workers):
            metrics = api_of_worker(worker).send("GET", "/metrics")[1].splitlines()
            assert "zkp_worker_discarded_caches_total 0" in metrics

    def expect_projects(self, api, *database):
        """`database`: the arguments of `zkp keys`."""
        for name, old in self.expected.get("keys", {}).items():
            new = json.loads(run(program("zkp"), "keys", name, "--json", *database))
            expect_kept(old, without_lowered_labels(new) if name == "log" and "forgeable" in self.expected else new)
        if old := self.expected.get("projects"):
            expect_kept(old, json.loads(run(program("zkp"), "projects", "list", "--json", *database)))
        if shop := self.expected.get("shop"):
            path = f"/api/v1/proof/{shop['task']['task_id']}"
            task = Api(api.url, shop["key"]).get(path)
            expect_kept(without_times(shop["task"]), task)
            assert "prove_ms" not in task  # No release has stored its submitter, and this key is not an admin's.
            assert Api(api.url, shop["revoked"]).send("GET", path)[0] == 401
            assert api.send("GET", path)[0] == 404
        if key := self.expected.get("monitoring_key"):
            assert 'project="shop"' in Api(api.url, key).send("GET", "/metrics")[1]

    def expect_receipts(self, api):
        results = [api.result_of(task).get("result", {}) for task in self.expected["tasks"]]
        receipts = [result["receipt"] for result in results if "receipt" in result]
        assert receipts
        for receipt in receipts:
            run(program("zkp"), "receipt", "verify", "/dev/stdin", "--ca", self.authority / "ca.crt", input=receipt)
