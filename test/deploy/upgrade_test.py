"""A cluster of a release's real programs is upgraded to today's under load, and taken back. Its job builds them."""

import itertools
import json
from pathlib import Path

import pytest
from deploying import Deployments
from harness import program, run, snarkjs
from releases import uploads
from releases.fixture import RELEASES, add_storage, releases_with, tree_of, unpack

# Release 1 is upgraded with a stop.
CASES = [(release, "database") for release in RELEASES[1:]] + [(release, "bucket") for release in releases_with("bucket")]
SIGNALS = ["35", "5"]


class Clients:
    """`files` has the circuit `vote` with a key of each proof system. The release's `zkp` registers those that it knows."""

    def __init__(self, release, deployments, files):
        self.release, self.api, self.cluster, self.files = release, deployments.api, deployments.cluster, files
        self.certificates = self.cluster.folder / "certificates"
        self.settings = {**deployments.access, "XDG_STATE_HOME": str(files / "state")}
        self.inputs = json.loads((files / "vote.json").read_text())
        self.witness = uploads.padded_witness((files / "vote.wtns").read_bytes())
        self.numbers = itertools.count()
        self.systems = ["groth16", "plonk", "fflonk"] if release >= 3 else ["groth16"]
        for system in self.systems:
            self.old_zkp(f"circuit add {system} --wasm vote.wasm --zkey {system}.zkey --input vote.json")
        # Without a number of wires, the memory limits a witness. So these circuits now take witnesses of several parts.
        no_wires = ", wire_count = 0" if release >= 4 else ""
        self.cluster.sql(f"UPDATE circuits SET memory_bytes = 64 << 20{no_wires} WHERE version IS NOT NULL")
        self.circuits = list(self.systems)
        if release >= 4:
            unpack(4, "bls12381", files / "bls")
            self.old_zkp("circuit add bls --r1cs bls/vote.r1cs --wasm bls/vote.wasm --zkey bls/groth16.zkey --reference vote.json")
            self.circuits.append("bls")

    def old_zkp(self, line, *arguments):
        return run(program("zkp", tree_of(self.release)), *line.split(), *arguments, settings=self.settings, cwd=self.files)

    def expect_proofs(self, *tasks):
        for task in map(self.api.result_of, tasks):
            assert task.get("result", {}).get("public_signals") == SIGNALS, task

    def upload(self, kind, name, **more):
        content = (self.files / name).read_bytes()
        return uploads.send(self.api, uploads.begin(self.api, content, kind=kind, **more), content)

    def begin_upload(self, circuit):
        """Sends the first of two parts."""
        return uploads.send(self.api, uploads.begin(self.api, self.witness, kind="witness", circuit_type=circuit), self.witness, [0])

    def finish_upload(self, circuit, upload_id):
        uploads.send(self.api, self.api.get(f"/api/v1/uploads/{upload_id}"), self.witness, [1])
        self.expect_proofs(self.api.submit({"circuit_type": circuit, "upload_id": upload_id}))

    def work(self):
        """One round of the calls that the release has. None is repeated if it fails."""
        tasks = [{"circuit_type": circuit, "inputs": self.inputs} for circuit in self.circuits]
        if self.release < 3:
            self.expect_proofs(*map(self.api.submit, tasks))
            return
        name = f"circuit-{next(self.numbers)}"
        uploads.register(self.api, name, wasm=self.upload("wasm", "vote.wasm"), zkey=self.upload("zkey", "plonk.zkey"))
        results = self.api.call("POST", "/api/v1/proofs", json.dumps({"tasks": tasks}).encode())["results"]
        self.expect_proofs(self.api.submit({"circuit_type": name, "upload_id": self.upload("witness", "vote.wtns", circuit_type=name)}))
        self.finish_upload("groth16", self.begin_upload("groth16"))
        self.expect_proofs(*(result["task"]["task_id"] for result in results))
        self.api.call("DELETE", f"/api/v1/circuits/{name}")
        self.api.get("/api/v1/usage")

    def expect_old_zkp_to_work(self):
        (self.files / "large.wtns").write_bytes(uploads.padded_witness((self.files / "vote.wtns").read_bytes(), 9 << 20))
        self.old_zkp("circuit add later --wasm vote.wasm --zkey first.zkey --input vote.json")
        assert "later" in self.old_zkp("circuit list")
        for system, source in [("groth16", "--inputs vote.json"), ("plonk", "--witness large.wtns")][: len(self.systems)]:
            task = json.loads(self.old_zkp(f"proof submit {system} {source} --output proof --json"))
            snarkjs(system, "verify", *(self.files / name for name in (f"{system}_key.json", "vote_public.json", "proof/proof.json")))
            self.old_zkp("receipt verify proof/receipt.jws --ca", self.certificates / "ca.crt")
            assert task["task_id"] in self.old_zkp(f"proof list --circuit {system}")

        # The cluster's own `zkp` is the release's.
        assert len(json.loads(self.cluster("zkp", "cluster", "status", "--json"))["members"]) == 3
        assert "active" in self.cluster("zkp", "worker", "list")
        assert "admin" in self.cluster("zkp", "keys", "list")

    def expect_old_javascript_to_work(self):
        def count_tasks():
            return int(self.cluster.sql("SELECT count(*) FROM tasks"))

        before, script = count_tasks(), Path(__file__).with_name("old_client.mjs")
        run("node", script, str(self.release), tree_of(self.release), self.certificates / "ca.crt", settings=self.settings, cwd=self.files)
        assert count_tasks() - before == {2: 2, 3: 6}.get(self.release, 7), "some proofs were not made on the network"


@pytest.mark.parametrize(("release", "storage"), CASES, ids=[f"release_{release}-{storage}" for release, storage in CASES])
def test_there_and_back(cluster, release, storage):
    released = program("", tree_of(release))
    assert (Path(__file__).parents[1] / f"releases/{release}/commit").read_text().strip() in run(released / "zkp", "--version")
    cluster.settings["ZKP_BIN_DIR"] = str(released)
    if storage == "bucket":
        add_storage(cluster)
    deployments = Deployments(cluster)
    unpack(3, "files", cluster.scratch / "files")
    clients = Clients(release, deployments, cluster.scratch / "files")

    def move_to(folder):
        """An upload stays open meanwhile."""
        upload_id = release >= 3 and clients.begin_upload("fflonk")
        deployments.move_to("rolling", folder, clients.work)
        if upload_id:
            clients.finish_upload("fflonk", upload_id)

    move_to(deployments.next_version())
    clients.expect_old_zkp_to_work()
    clients.expect_old_javascript_to_work()
    move_to(released)
    if storage == "bucket":
        assert json.loads(cluster("zkp", "storage", "check", "--json"))["in_database"] == 0
