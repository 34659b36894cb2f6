"""Coordinators that move, lose their folders or find no majority, and what the programs say about it."""

import itertools
import json
import re
import shutil
from concurrent.futures import ThreadPoolExecutor

from harness import COORDINATORS, Service, program, wait_until
from harness.operated import Operated


class Coordinators(Operated):
    def addresses(self, node, host="127.0.0.1"):
        return "/".join(f"{host}:{self.cluster.port(node, kind)}" for kind in ("raft", "grpc", "http"))

    def start_empty(self, node):
        """With an empty folder and without --cluster."""
        command = [program("zkp-coordinator"), "--id", node, "--address", self.addresses(node)]
        command += ["--data-dir", self.folder / node, "--database", self.cluster.database]
        command += ["--certificates", self.cluster.folder / "certificates" / node]
        service = self.enterContext(Service(self.folder / f"{node}.log", *command))
        self.assertTrue(service.says("Ready: Raft"), service.log.read_text())
        return service

    def a_follower(self):
        leader = self.leader()
        return next(node for node in COORDINATORS if node != leader)

    def is_not_ready(self, node, reason):
        def says_so():
            status, text = self.cluster.api(node).send("GET", "/ready")
            return status == 503 and reason in json.loads(text)["detail"]

        wait_until(f"{node} is not ready: {reason}", says_so)

    def all_are_ready(self):
        for node in COORDINATORS:
            wait_until(f"{node} is ready", self.cluster.api(node).is_ready)

    def without_vote(self):
        problems = self.api.get("/api/v1/cluster")["problems"]
        return " ".join(problem["message"] for problem in problems if problem["code"] == "coordinator_without_vote")

    def test_they_move_to_the_addresses_of_peers_and_back(self):
        self.up()
        self.each("stop", *COORDINATORS, "worker-2")
        peers = ",".join(f"{node}={self.addresses(node, '127.0.0.2')}" for node in COORDINATORS)
        for node in COORDINATORS:
            raft, grpc, _ = self.addresses(node, "127.0.0.2").split("/")
            self.cluster("start", node, ZKP_PEERS=peers, ZKP_RAFT_LISTEN=raft, ZKP_WORKER_LISTEN=grpc)
        self.all_are_ready()
        self.cluster("stop", "worker-1")
        follower = next(node for node in COORDINATORS if not self.cluster.api(node).get("/health")["raft"]["is_leader"])
        # It finds the leader only by the follower's hint. Its sandbox allows the ports in this list.
        self.worker(coordinators=f"127.0.0.2:{self.cluster.port(follower, 'grpc')},{self.cluster.address('coordinators')}")
        self.completes(self.accepted())

        self.each("stop", *COORDINATORS)
        self.each("start", *COORDINATORS)
        self.all_are_ready()
        self.assertNotIn("127.0.0.2", self.cluster("zkp", "cluster", "status"))

    def test_one_that_has_lost_its_folder_is_not_ready_until_it_is_replaced(self):
        self.up(ZKP_ELECTION_MS="2000")  # a new leader would send the log
        self.all_are_ready()
        node = self.a_follower()
        self.cluster("stop", node)
        shutil.rmtree(self.cluster.folder / node)
        self.start_empty(node)
        self.is_not_ready(node, f"`zkp cluster remove {node}`")
        self.assertIn(node, self.without_vote())
        self.assertIn("does not count towards the majority", self.zkp(self.api, "doctor").stdout)
        self.cluster("zkp", "cluster", "remove", node)
        self.assertIn(node, self.without_vote())
        self.cluster("zkp", "cluster", "add", f"{node}={self.addresses(node)}")
        self.all_are_ready()
        self.assertEqual(self.without_vote(), "")

    def test_add_waits_for_a_coordinator_that_starts_late(self):
        self.up()
        node = self.a_follower()
        self.cluster("zkp", "cluster", "remove", node)
        self.is_not_ready(node, "it was removed from the cluster")
        self.cluster("stop", node)
        with ThreadPoolExecutor() as pool:
            added = pool.submit(self.cluster, "zkp", "cluster", "add", f"{node}={self.addresses(node)}")
            wait_until("it is a standby", lambda: "standby" in self.without_vote())
            self.start_empty(node)
            self.assertIn("is a member, and votes", added.result())
        self.all_are_ready()

    def test_without_a_majority_each_program_logs_its_reason_once(self):
        self.up()
        self.completes(self.accepted())  # Now the database has a leader's term.
        self.each("stop", "coordinator-2", "coordinator-3")
        self.is_not_ready("coordinator-1", "")
        empty = self.start_empty("coordinator-2")
        # At first it may get heartbeats that a former leader has queued. The warning comes after those.
        self.assertTrue(empty.says("warning .* not able to act: it belongs to no cluster"))
        self.is_not_ready("coordinator-2", "it belongs to no cluster")
        health = self.cluster.api("coordinator-2").get("/health")
        self.assertFalse(health["able_to_act"])
        self.assertIn("Loss of the majority", health["problem"])
        self.assertNotIn("--cluster", health["problem"])
        self.assertIn("\nzkp_able_to_act 1\n", self.cluster.api("coordinator-2").send("GET", "/metrics")[1])
        self.is_not_ready("coordinator-1", "coordinator-2 belongs to no cluster, and does not vote; coordinator-3 does not answer")
        for node in ("coordinator-1", "worker-1", "api-gateway"):
            for _ in range(3):
                self.is_not_ready(node, "")
            log = self.cluster("logs", node)
            changes = re.findall("Not ready: .*|The readiness probe succeeds again", log)
            self.assertIn("Not ready", changes[-1])
            self.assertEqual(changes, [change for change, _ in itertools.groupby(changes)])
            self.assertNotIn("path=/ready", log)

    def test_a_drained_worker_says_that_it_is_done(self):
        self.up()
        self.cluster("stop", "worker-1")
        self.assertIn("Drained: all work is done", self.cluster("logs", "worker-1").splitlines()[-1])
