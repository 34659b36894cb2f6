"""Without any option, a network trusts no forgeable key, changes no number, and keeps no trace of private inputs."""

import contextlib
import json
import sqlite3
import subprocess
from collections.abc import Iterator
from datetime import datetime, timedelta
from pathlib import Path
from typing import Any

import pytest
from harness import TOP, Api, attempt, dev, program, run
from releases import uploads

ZKP = program("zkp")
DATA = TOP / "test/data"
R = 21888242871839275222246405745257275088548364400416034343698204186575808495617
PAY = """pragma circom 2.0.0;
template Pay() {
  signal input amount, change, fee;
  signal output square <== amount * amount;
  amount === change + %d * fee;
}
component main = Pay();
"""


class Network:
    def __init__(self, api: Api, folder: Path) -> None:
        self.api, self.folder = api, folder

    def zkp(self, *words: str | Path, **variables: str) -> subprocess.CompletedProcess[str]:
        done: subprocess.CompletedProcess[str] = attempt(ZKP, *words, settings={"ZKP_URL": self.api.url, **variables}, cwd=self.folder)
        return done

    def add(self, name: str, zkey: Path = DATA / "product.zkey", *options: str | Path, **variables: str) -> Any:
        """Registers the circuit z = x * y * x + 3, and returns the answer or the error."""
        return json.loads(
            self.zkp("circuit", "add", name, "--wasm", DATA / "product.wasm", "--zkey", zkey, "--json", *options, **variables).stdout
        )

    def post(self, path: str, body: Any, key: str = "") -> tuple[int, Any]:
        text = body if isinstance(body, str) else json.dumps(body)
        status, answer = self.api.send("POST", f"/api/v1/{path}", text.encode(), {"Idempotency-Key": key} if key else {})
        return status, json.loads(answer)

    def prove(self, name: str, key: str = "", **inputs: Any) -> Any:
        return self.api.result_of(self.api.submit({"circuit_type": name, "inputs": inputs}, idempotency_key=key))

    def verify(self, name: str, task: Any, **more: Any) -> tuple[int, Any]:
        claim = {"circuit_type": name, **{member: task["result"][member] for member in ("proof", "public_signals")}}
        return self.post("verify", claim | more)

    def rows(self, query: str) -> list[Any]:
        with contextlib.closing(sqlite3.connect(f"file:{self.folder}/data/zkp.db?mode=ro", uri=True)) as database:
            return database.execute(query).fetchall()


@pytest.fixture
def net(tmp_path: Path) -> Iterator[Network]:
    with dev(tmp_path / "data", "--retention-days", "7") as service:
        yield Network(service.api(), tmp_path)


def test_a_key_with_only_a_beacon_proves_by_name_but_gets_no_verdict(net: Network) -> None:
    key = net.folder / "beacon.zkey"
    run(ZKP, "zkey", "beacon", DATA / "product_0000.zkey", key, "0102030405060708", "10")
    refusal = net.add("weak", key)["error"]
    assert refusal["reason"] == "unsafe_key" and "ZKP_ALLOW_INSECURE_SETUP" in refusal["message"]
    assert refusal["message"].startswith(f"{key}: phase 2")
    circuit = net.add("weak", key, ZKP_ALLOW_INSECURE_SETUP="true")
    assert circuit["setup"] == "insecure"
    assert net.add("weak", key)["error"]["reason"] == "unsafe_key"
    task = net.prove("weak", x=5, y=7)
    assert (task["key_insecure"], task["result"]["verified"]) == (True, False)

    def expect_no_verdict(name: str) -> None:
        status, problem = net.verify(name, task)
        assert (status, problem["reason"]) == (409, "unsafe_key") and "allow_insecure_setup" in problem["detail"], name
        assert net.verify(name, task, allow_insecure_setup=True)[1]["verified"]
        assert net.api.send("GET", circuit["verifier"])[0] == 409
        assert net.api.get(circuit["verification_key"])["anyone_can_forge_proofs"]

    for name in ("weak", "weak@1", circuit["key_digest"]):
        expect_no_verdict(name)
    net.api.call("DELETE", "/api/v1/circuits/weak")
    for name in ("weak@1", circuit["key_digest"]):
        expect_no_verdict(name)


def test_development_keys_get_verdicts_but_no_contracts(net: Network) -> None:
    assert net.add("arkworks", DATA / "arkworks/circom.arkzkey")["setup"] == "development"
    for task in (net.prove("arkworks", x=5, y=7), net.prove("addition", a=2, b=3)):
        assert net.verify(task["circuit"], task)[1]["verified"]
        for path in (
            f"/api/v1/circuits/{task['circuit']}/verifier.sol",
            task["verification_key"].replace("verification_key.json", "verifier.sol"),
        ):
            assert net.api.send("GET", path)[0] == 409
            assert "verifyProof" in net.api.send("GET", f"{path}?allow_insecure_setup=true")[1]


def test_a_lowered_label_stops_verdicts_until_it_is_restored(net: Network) -> None:
    net.add("product")
    task = net.prove("product", x=5, y=7)
    parts = [("wasm", "product.wasm"), ("zkey", "product.zkey")]
    files = [f"-F{part}=@{DATA / name}" for part, name in parts]
    assert "unsafe_key" in run("curl", "-s", "-XPUT", *files, f"{net.api.url}/api/v1/circuits/other?unsafe_powers=true")
    assert net.verify("product", task)[0] == 409
    assert net.add("product")["error"]["reason"] == "unsafe_key"
    evidence: list[str | Path] = ["--r1cs", DATA / "product.r1cs", "--ptau", DATA / "product.ptau", "--restore-label"]
    assert net.add("product", DATA / "product.zkey", *evidence)["setup"] == "contributed"
    assert net.verify("product", task)[1]["verified"]


def test_a_signal_has_one_text(net: Network) -> None:
    net.add("product")
    task = net.prove("product", x=1, y=str(2**200))
    signal = 2**200 + 3
    for same in (str(signal), signal):
        assert net.verify("product", task, public_signals=[same])[1]["verified"]
    assert not net.verify("product", task, public_signals=[signal + 1])[1]["verified"]
    assert net.verify("product", task, public_signals=[signal], strict=True)[0] == 422
    for other in (f"0{signal}", hex(signal), f" {signal}", f"+{signal}"):
        status, problem = net.verify("product", task, public_signals=[other])
        assert status == 422 and "lenient" in problem["detail"]
        assert net.verify("product", task, public_signals=[other], lenient=True)[1]["verified"]


@pytest.mark.parametrize("number", [f"{R + 3}", f'"-{R}"', "3.0000000000000001", "1000000000000000001.0", "1e-400"])
def test_a_number_keeps_its_value_or_is_refused(net: Network, number: str) -> None:
    net.add("product")
    inputs = f'{{"x": 1, "y": {number}}}'
    task = f'{{"circuit_type": "product", "inputs": {inputs}}}'
    (net.folder / "in.json").write_text(inputs)
    (net.folder / "batch.json").write_text(f'{{"tasks": [{task}]}}')
    assert net.post("proof", task)[1]["errors"][0]["pointer"] == "/inputs/y"
    assert net.post("proofs", f'{{"tasks": [{task}]}}')[1]["refused"] == 1
    files = [f"-Fwasm=@{DATA}/product.wasm", f"-Fzkey=@{DATA}/product.zkey"]
    for part in ("input", "reference"):
        assert '"status":422' in run("curl", "-s", "-XPUT", *files, f"-F{part}={inputs}", f"{net.api.url}/api/v1/circuits/other")
    add: list[str | Path] = ["circuit", "add", "other", "--wasm", DATA / "product.wasm", "--zkey", DATA / "product.zkey"]
    commands: list[list[str | Path]] = [
        ["proof", "submit", "product", "--inputs", "in.json", "--wait"],
        ["proof", "batch", "batch.json", "--label", "a=b", "--wait"],
        [*add, "--inputs", "in.json", "--reference", "in.json"],
    ]
    for words in commands:
        assert net.zkp(*words).returncode != 0, words
        assert (net.zkp(*words, ZKP_REDUCE_INPUTS="true").returncode == 0) == (str(R)[:40] in number), words


def test_stored_sizes_and_hashes_tell_nothing_about_inputs(net: Network) -> None:
    net.add("product")
    for number, y in enumerate([5, "5000000", 5, str(R - 1)]):
        net.prove("product", f"order-{number}", x=1, y=y)
        net.prove("merkle_proof", f"tree-{number}", leaves=[y, "a text" * number, 3, 4][: 3 + number % 2], leaf_index=1)
    assert net.rows("SELECT count(DISTINCT input_bytes) FROM tasks GROUP BY circuit_type") == [(1,), (1,)]
    assert net.rows("SELECT count(DISTINCT request_digest), count(DISTINCT values_digest) FROM tasks") == [(8, 8)]
    assert "order-" not in str(net.rows("SELECT * FROM tasks"))
    assert net.prove("product", "order-0", y="0x5", x=1)["task_id"] == net.prove("product", "order-0", x=1, y=5)["task_id"]

    witness, fingerprints = (DATA / "product.wtns").read_bytes(), []
    for _ in range(2):
        upload, resumed = (uploads.begin(net.api, witness, kind="witness", circuit_type="product")["upload_id"] for _ in range(2))
        assert resumed == upload
        fingerprints += net.rows("SELECT substr(fingerprint, -64) FROM uploads")
        net.api.call("DELETE", f"/api/v1/uploads/{upload}")
    assert len(set(fingerprints)) == 2


def test_a_trial_finds_other_linear_constraints(net: Network) -> None:
    for factor in (1, 2):
        (net.folder / f"pay{factor}.circom").write_text(PAY % factor)
        run("node", TOP / "test/interop/node_modules/circom2/cli.js", f"pay{factor}.circom", "--r1cs", "--wasm", "--O0", cwd=net.folder)
    (net.folder / "in.json").write_text('{"amount": 5, "change": 4, "fee": 1}')
    (net.folder / "free.json").write_text('{"amount": 5, "change": 5, "fee": 0}')
    run(ZKP, "groth16", "setup", "pay1.r1cs", "pay.zkey", cwd=net.folder)
    run(ZKP, "wtns", "calculate", "pay1_js/pay1.wasm", "in.json", "pay.wtns", cwd=net.folder)

    def add(name: str, *options: str) -> subprocess.CompletedProcess[str]:
        return net.zkp("circuit", "add", name, "--wasm", "pay1_js/pay1.wasm", "--zkey", "pay.zkey", *options)

    assert "made for other constraints" in add("marked", "--r1cs", "pay2.r1cs").stderr
    # The key of a ceremony has no hash of its constraints.
    (net.folder / "pay.zkey").write_bytes((net.folder / "pay.zkey").read_bytes().replace(b"zkp r1cs", bytes(8)))
    assert add("right", "--r1cs", "pay1.r1cs", "--inputs", "in.json").returncode == 0
    assert "breaks the .r1cs" in add("example", "--r1cs", "pay2.r1cs", "--inputs", "in.json").stderr
    assert net.api.get("/api/v1/circuits/example")["status"] == "rejected"
    # The .r1cs comes later, and the trial is the first task.
    assert add("later", "--inputs", "in.json").returncode == add("later", "--r1cs", "pay2.r1cs").returncode == 0
    for source in (["--witness", "pay.wtns"], ["--inputs", "in.json"]):
        assert add("later", "--r1cs", "pay2.r1cs").returncode == 0
        assert "breaks the .r1cs" in net.zkp("proof", "submit", "later@2", *source, "--wait").stderr
        assert net.api.get("/api/v1/circuits/later@2")["status"] == "rejected"
    # The first example satisfies both rules.
    assert add("again", "--r1cs", "pay2.r1cs", "--inputs", "free.json").returncode == 0
    assert "breaks the .r1cs" in add("again", "--r1cs", "pay2.r1cs", "--inputs", "in.json").stderr
    assert net.api.get("/api/v1/circuits/again")["status"] == "rejected"
    assert "marks the trials" in net.zkp("proof", "submit", "right", "--inputs", "in.json", "--label", "zkp.trial=true").stderr


def test_each_answer_says_when_a_task_expires_and_that_its_key_is_revoked(net: Network) -> None:
    net.add("product")
    batch = {"tasks": [{"circuit_type": "product", "inputs": {"x": 5, "y": 7}}]}
    (net.folder / "batch.json").write_text(json.dumps(batch))
    task_id = net.post("proofs?wait=60s", batch, "batch")[1]["results"][0]["task"]["task_id"]
    assert net.zkp("circuit", "revoke", "product@1").returncode == 0
    path = f"/api/v1/proof/{task_id}"
    answers = [
        net.api.get(path),
        net.api.get("/api/v1/proof")["tasks"][0],
        net.api.get("/api/v1/results")["results"][0]["task"],
        net.post("proofs", batch, "batch")[1]["results"][0]["task"],
        net.post("proofs/wait", {"task_ids": [task_id]})[1]["tasks"][0],
        json.loads(net.api.send("GET", f"{path}/events")[1].split("data: ")[1]),
    ]
    for task in answers:
        assert task["key_revoked"] and "is revoked" in task["warnings"][0]["detail"]
        assert not task.get("result", {}).get("verified")
        assert datetime.fromisoformat(task["expires_at"]) - datetime.fromisoformat(task["completed_at"]) == timedelta(days=7)
    assert "is revoked" in run("curl", "-si", f"{net.api.url}{path}/calldata")
    for words in (["list"], ["results"], ["status", task_id], ["batch", "batch.json", "--idempotency-key", "batch"]):
        assert "is revoked" in net.zkp("proof", *words, "--json").stderr, words
