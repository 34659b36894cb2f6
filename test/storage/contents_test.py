"""What the bucket holds, and what passing it costs."""

import json
import os
import struct
import threading
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from faulty_proxy import Exchange, down, in_turn, lies, silent, works
from harness import COORDINATORS, TOP, WORKERS, memory_mib, run, wait_until
from harness.operated import ZKP, compiled, vote
from releases import uploads
from stored import MIB, Stored

SECRET = "8142374659182736450918273645091827364509182736450918273645"


def add_section(source: Path, target: Path, size: int) -> Path:
    """Readers of circom's files ignore a section of an unknown type."""
    content = bytearray(source.read_bytes())
    content[8] += 1
    target.write_bytes(content + struct.pack("<IQ", 99, size))
    os.truncate(target, target.stat().st_size + size)
    return target


class Contents(Stored):
    def witness(self, public: int) -> Path:
        self.allow_padded_witnesses()
        (self.folder / "input.json").write_text(json.dumps({"a": str(public), "b": SECRET, "rounds": "1"}))
        run(ZKP, "wtns", "calculate", compiled() / "vote_js/vote.wasm", "input.json", "small.wtns", cwd=self.folder)
        return add_section(self.folder / "small.wtns", self.folder / f"{public}.wtns", 9 * MIB)

    def begin(self, witness: Path) -> Any:
        return uploads.begin(self.api, witness.read_bytes(), kind="witness", circuit_type="vote")

    def send(self, upload: Any, witness: Path, parts: list[int] | None = None) -> str:
        return str(uploads.send(self.api, upload, witness.read_bytes(), parts))

    def submit(self, witness: Path) -> str:
        return str(self.accepted({"circuit_type": "vote", "upload_id": self.send(self.begin(witness), witness)}))

    def expect_no_parts(self) -> None:
        wait_until("the parts are removed", lambda: self.sql("SELECT count(*) FROM artifact_uploads WHERE part_of IS NOT NULL") == "0")
        self.expect_nothing_left_behind()

    def test_a_secret_is_in_no_object_and_no_object_stays(self) -> None:
        self.up_with_storage()
        self.add("vote")
        self.completes(self.accepted(vote()))
        self.of_workers.fault = lies
        witness = self.witness(2)
        proved, cancelled = self.submit(witness), self.submit(self.witness(3))
        self.waits_because(proved, "wrong bytes")

        self.assertGreater(sum(file.stat().st_size for file in self.objects().values()), 18 * MIB)
        find_secret = TOP / "test/e2e/find_secret.py"
        self.assertIn(witness.name, run(find_secret, SECRET, witness))
        self.assertEqual(run(find_secret, SECRET, self.folder / "bucket", self.cluster.folder), "")

        self.of_services.fault, self.of_workers.fault = down, works
        self.api.call("DELETE", f"/api/v1/proof/{cancelled}")
        self.completes_without_blame(proved)
        self.assertEqual(self.completes(proved)["result"]["public_signals"], [str(2 * int(SECRET)), "2"])
        self.assertGreater(len(self.objects()), 2)
        self.of_services.fault = works
        self.expect_no_parts()

    def test_a_part_that_arrives_again_after_its_deletion_is_deleted_again(self) -> None:
        self.up_with_storage()
        self.add("vote")
        witness, is_deleted, has_arrived = self.witness(2), threading.Event(), threading.Event()

        def arrives_late(exchange: Exchange) -> None:
            exchange.answer(504, {"Connection": "close"}, b"")
            is_deleted.wait()
            exchange.ask()
            has_arrived.set()

        self.of_services.fault = in_turn((lambda exchange: exchange.command == "PUT", arrives_late))
        upload = self.begin(witness)
        self.send(upload, witness, [0])
        self.api.call("DELETE", f"/api/v1/uploads/{upload['upload_id']}")
        self.expect_no_parts()
        is_deleted.set()
        wait_until("the first request has arrived", has_arrived.is_set)
        self.expect_no_parts()

    def test_a_killed_gateway_leaves_no_part(self) -> None:
        self.up_with_storage()
        self.add("vote")
        witness, stored = self.witness(2), threading.Event()

        def holds_the_answer(exchange: Exchange) -> None:
            if exchange.command != "PUT":
                return works(exchange)
            exchange.ask()
            stored.set()
            return silent(exchange)

        self.of_services.fault = holds_the_answer
        with ThreadPoolExecutor(1) as pool:
            pool.submit(self.send, self.begin(witness), witness, [0])
            wait_until("the object exists", stored.is_set)
            self.cluster("kill", "api-gateway")
        self.of_services.fault = works
        self.restart("api-gateway")
        self.completes(self.submit(witness))
        self.expect_no_parts()

    def test_large_files_need_little_memory(self) -> None:
        """ZKP_TEST_KEY_MIB: the size of each of six keys."""
        self.cluster("storage")
        self.up()
        self.restart(*WORKERS, ZKP_CLUSTER_S3_URL="")  # the leader passes the bytes on
        size = int(os.environ.get("ZKP_TEST_KEY_MIB", "160")) * MIB
        arguments = self.files("vote")
        projects = [self.api, *(self.project(f"project-{number}") for number in range(5))]

        def register(number: int) -> None:
            key = add_section(arguments[3], self.folder / f"{number}.zkey", size + number)
            self.zkp_ok(projects[number], "circuit", "add", "vote", *arguments[:3], key)

        with ThreadPoolExecutor(len(projects)) as pool:
            list(pool.map(register, range(len(projects))))
        self.completes(self.accepted(vote()))
        for node in ["api-gateway", *COORDINATORS]:
            peak_mib = int(memory_mib(self.cluster.pid(node), "VmHWM"))
            print(f"{node}: at most {peak_mib} MiB")
            self.assertLess(peak_mib, 150)
