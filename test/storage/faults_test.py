"""Object storage that is down, slow or wrong costs time, and nothing else."""

import json

from faulty_proxy import Exchange, cuts_after, down, in_turn, lies, loses_the_answer, refuses, silent, trickles, works
from harness import COORDINATORS, WORKERS, wait_until
from harness.operated import TINY, vote
from stored import MIB, Stored, digest_of


class Faults(Stored):
    def test_quick_faults_that_only_workers_see(self) -> None:
        self.up_with_storage(ZKP_S3_TIMEOUT_S="1")
        for name, fault, cause in (("down", down, "no whole answer"), ("slow", trickles, "too slow"), ("wrong", lies, "wrong bytes")):
            with self.subTest(name):
                self.add(name)
                self.of_workers.fault = fault
                task = self.accepted(vote(name=name))
                self.waits_because(task, cause)
                self.doctor_says("worker-", cause)
                wait_until("an attempt is declined", lambda task=task: "declined" in json.dumps(self.api.get(f"/api/v1/proof/{task}")))
                self.of_workers.fault = works
                self.completes_without_blame(task)
        self.expect_nothing_left_behind()

    def test_while_it_is_silent_for_all_other_tasks_are_proved(self) -> None:
        self.up_with_storage(ZKP_S3_TIMEOUT_S="1")
        self.cluster("remove", WORKERS[1])
        self.add("known")
        self.add("new")
        self.completes(self.accepted(vote(name="known")))
        self.of_services.fault = self.of_workers.fault = silent
        tasks = [self.accepted(vote(name="new")) for _ in range(6)] + [self.accepted(TINY)]
        for task in tasks:
            self.waits_because(task, "too slow")
        self.doctor_says("the gateway", "coordinator-1", "too slow")
        self.completes(self.accepted(vote(name="known")))
        self.api.get("/ready")
        self.assertIn("object storage", self.zkp(self.api, "circuit", "add", "refused", *self.files("refused")).stderr)
        self.of_services.fault = self.of_workers.fault = works
        for task in tasks:
            self.assertLessEqual({each["outcome"] for each in self.completes(task)["history"]}, {"completed", "declined"})
        wait_until("the problem ends", lambda: "storage_unable" not in json.dumps(self.api.get("/api/v1/cluster")))
        self.expect_nothing_left_behind()

    def test_wrong_bytes_reach_neither_the_check_of_a_key_nor_workers_without_the_bucket(self) -> None:
        self.up_with_storage()
        self.restart(*WORKERS, ZKP_CLUSTER_S3_URL="")
        self.add("vote")
        self.of_services.fault = lies
        tasks = [self.accepted(TINY), *(self.accepted(vote()) for _ in range(3))]
        self.doctor_says("coordinator-", "wrong bytes")
        wait_until("the leader has read the new key", lambda: "wrong bytes" in self.cluster("logs", self.leader()).partition("retry in")[2])
        self.of_services.fault = works
        for task in tasks:
            self.completes_without_blame(task)

    def test_a_missing_object_is_named_and_stored_again(self) -> None:
        self.up_with_storage()
        _, key = self.add("vote")
        self.cluster("rclone", "deletefile", f"s3:zkp/{self.objects()[digest_of(key)].name}")
        task = self.accepted(vote())
        self.waits_because(task, "the object is missing")
        self.assertIn(f"missing: {digest_of(key)}", self.cluster.attempt("zkp", "storage", "check", "--quick").stdout)
        self.cluster("zkp", "storage", "repair", key)
        self.completes_without_blame(task)
        self.expect_nothing_left_behind()

    def test_a_leader_without_the_settings_is_named(self) -> None:
        self.up_with_storage()
        self.add("vote")
        self.restart(*COORDINATORS, ZKP_CLUSTER_S3_URL="")
        task = self.accepted(vote())
        self.waits_because(task, "--s3-url is missing")
        self.restart(*COORDINATORS)
        self.completes(task)

    def test_uploads_and_downloads_continue(self) -> None:
        self.up_with_storage()

        def begins(exchange: Exchange) -> bool:
            return exchange.command == "POST" and exchange.path.endswith("?uploads=")

        def sends_part(exchange: Exchange) -> bool:
            return "partNumber=2" in exchange.path

        def completes(exchange: Exchange) -> bool:
            return exchange.command == "POST" and "uploadId" in exchange.path

        def damages(exchange: Exchange) -> None:
            exchange.body = bytes([exchange.body[0] ^ 1]) + exchange.body[1:]
            works(exchange)

        self.of_services.fault = in_turn(
            (begins, loses_the_answer),
            (sends_part, refuses(503, "SlowDown")),
            (sends_part, damages),
            (completes, refuses(200, "InternalError")),
            (completes, loses_the_answer),
        )
        large, _ = self.add("vote", 17 * MIB)
        self.assertEqual(sum(method == "POST" for method, _, _ in self.of_services.requests), 5)
        self.expect_nothing_left_behind()

        def reads_program(exchange: Exchange) -> bool:
            return exchange.headers["Range"].endswith(f"-{large.stat().st_size - 1}")

        self.of_services.requests.clear()
        self.of_workers.fault = in_turn((reads_program, cuts_after(5 * MIB + 1000)), (reads_program, refuses(403, "AccessDenied")))
        self.assertEqual(self.completes(self.accepted(vote()))["attempts"], 1)
        starts = [wanted.split("-")[0] for _, _, wanted in self.of_workers.requests if wanted.endswith(f"-{large.stat().st_size - 1}")]
        self.assertEqual(starts, ["bytes=0", f"bytes={5 * MIB}", f"bytes={5 * MIB}"])
        self.assertFalse([path for _, path, wanted in self.of_services.requests if wanted], "the leader has passed bytes on")

    def test_a_worker_in_its_sandbox_uses_https_and_a_host_name(self) -> None:
        self.up_with_storage()
        certificate = self.certificate("storage")
        secure = self.proxy(certificate)
        self.add("vote")
        self.restart(*WORKERS, ZKP_CLUSTER_S3_URL=secure.url)
        task = self.accepted(vote())
        self.waits_because(task, "certificate is not accepted")
        self.restart(*WORKERS, ZKP_CLUSTER_S3_URL=secure.url, ZKP_S3_CA=str(certificate[0]))
        self.completes(task)
        self.assertEqual(len(secure.requests), 2)

    def test_credentials_are_replaced_and_appear_in_no_log(self) -> None:
        self.up_with_storage(ZKP_S3_TIMEOUT_S="1", ZKP_LOG_LEVEL="debug")
        credentials = self.cluster.folder / "s3-credentials"
        right = credentials.read_text()
        self.add("vote")
        credentials.write_text(right.rstrip() + "x\n")
        task = self.accepted(vote())
        self.doctor_says("the gateway", "worker-", "does not accept the credentials")
        credentials.write_text(right)
        self.completes_without_blame(task)
        logs = "".join(log.read_text() for log in (self.cluster.folder / "logs").glob("[caw]*.log"))
        for secret in (right.split()[-1], "X-Amz-Signature"):
            self.assertNotIn(secret, logs + self.cluster.dump())

    def test_wrong_settings_are_named(self) -> None:
        self.up_with_storage()
        storage = f"http://{self.cluster.address('s3')}"
        for url, cause in (
            (f"{storage}/other", "the bucket does not exist"),
            (storage, "--s3-url"),
            (self.of_services.url.replace("//", "//ann:hunter2@"), "without a user"),
            (self.of_services.url.replace("http", "https"), "no whole answer"),
        ):
            refusal = self.cluster.attempt("zkp", "storage", "check", ZKP_CLUSTER_S3_URL=url)
            self.assertIn(cause, refusal.stderr)
            self.assertNotIn("hunter2", refusal.stderr)
