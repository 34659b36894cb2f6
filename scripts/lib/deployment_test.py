"""Deployments to a simulated cluster. test/deploy does the same to a real one under load."""

import contextlib
import io
import itertools
import json
import os
import tempfile
import unittest
from unittest import mock

import processes
from deployment import KINDS, Failed, Steps, deploy

OLD, NEW, LATER = "/programs/1.0.0", "/programs/1.0.1", "/programs/2.0.0"


class Killed(BaseException):
    """Like SIGKILL, it ends the deployment at once."""


class Clock:
    """Sleeping takes no time."""

    def __init__(self):
        self.now = 0

    def monotonic(self):
        """Seconds."""
        return self.now

    def sleep(self, seconds):
        """Moves the time."""
        self.now += seconds


class FakeCluster:
    """In the place of scripts/cluster. `faults`: what is wrong with the new version. The change
    number `fails_at` fails, and the deployment is killed before the change `killed_at`."""

    def __init__(self, faults=(), fails_at=None, killed_at=None):
        self.faults, self.fails_at, self.killed_at, self.changes = faults, fails_at, killed_at, 0
        self.spares = set()  # the gateways that no client reaches
        self.nodes = dict.fromkeys(("coordinator-1", "coordinator-2", "coordinator-3", "worker-1",
                                    "worker-2", "api-gateway"), OLD)
        self.stopped = set()
        self.batches = 0  # of tasks
        self.numbers = itertools.count(3)
        self.seen = []  # after each change: the versions of the running nodes by kind

    def __call__(self, command, *words):
        if command in ("add", "remove", "start", "stop"):
            self.changes += 1
            if self.changes == self.fails_at:
                raise Failed("injected")
            if self.changes == self.killed_at:
                raise Killed
        output = getattr(self, command)(*words)
        self.seen.append(self.running())
        return output

    def running(self):
        """{kind: sorted folders of the programs}"""
        return {kind: sorted(folder for node, folder in self.nodes.items()
                             if node.startswith(kind) and node not in self.stopped | self.spares)
                for kind in KINDS}

    def address(self, node):
        """Nothing listens there."""
        return f"{node}:80"

    def add(self, kind, folder, *listen):
        """Its name is new."""
        node = f"{kind}-{next(self.numbers)}"
        if listen:
            self.spares.add(node)
        self.nodes[node] = folder
        return f"{node}\n"

    def remove(self, node):
        """For good."""
        del self.nodes[node]

    def stop(self, node):
        """Until it is started."""
        self.stopped.add(node)

    def start(self, node, folder=None):
        """On its data."""
        self.stopped.discard(node)
        self.nodes[node] = folder or self.nodes[node]

    def kill(self, node, signal="KILL"):
        """Signal 0 only asks."""
        if node in self.stopped:
            raise Failed(f"{node} has ended")
        if signal == "KILL":
            self.stop(node)

    def psql(self, *_):
        """The protocol of the database, which is migrated when a later program starts."""
        return "2" if LATER in self.nodes.values() else "1"

    def curl(self, node, path, *_):
        """What the services answer."""
        versions = {name: os.path.basename(folder) for name, folder in self.nodes.items()}
        is_bad = self.nodes.get(node) == NEW
        if path == "/api/v1/cluster":
            workers = [{"id": name, "version": versions[name], "state": self.state_of(name)}
                       for name in self.nodes if name.startswith("worker")]
            return json.dumps({"leader_id": "coordinator-1", "capacity": {"available": 1},
                               "workers": workers})
        if path.startswith("/api/v1/proof#"):
            self.batches += 1
            return '{"task_id":"1","status":"pending"}'
        if path == "/api/v1/proof/1":
            return json.dumps({"status": "pending" if "keyless" in self.faults else "running"})
        if path == "/health":
            return json.dumps({"version": versions[node], "raft": {
                "leader_id": "coordinator-1", "commit_index": 7,
                "applied_index": 6 if is_bad and "lags" in self.faults else 7}})
        if path == "/metrics" and node.startswith("worker"):
            if is_bad and "dies" in self.faults and NEW in self.running()["api-gateway"]:
                self.stop(node)
                raise Failed("no connection")
            failed = 3 if is_bad and "fails" in self.faults else 0
            return (f'zkp_worker_attempts_total{{outcome="succeeded"}} 9\n'
                    f'zkp_worker_attempts_total{{outcome="failed"}} {failed}\n'
                    'zkp_worker_unacknowledged_results 0\n')
        if path == "/metrics":
            gateway = [name for name in self.nodes if name.startswith("api-gateway")][-1]
            errors = 1 if self.nodes[gateway] == NEW and "errors" in self.faults else 0
            return (f'zkp_build_info{{version="{versions[gateway]}"}} 1\n'
                    f'zkp_http_requests_total{{method="GET",status="200"}} 20\n'
                    f'zkp_http_requests_total{{method="GET",status="503"}} {errors}\n')
        return "ready"

    def state_of(self, worker):
        """As the leader has it."""
        is_bad = self.nodes[worker] == NEW
        return ("unknown" if is_bad and "silent" in self.faults else
                "quarantined" if is_bad and "lies" in self.faults else "active")

    def list_nodes(self):
        """The command `nodes`."""
        return "".join(f"{node} {folder}\n" for node, folder in self.nodes.items())


class DeploymentTest(unittest.TestCase):
    """Each mode, and each way back."""

    def setUp(self):
        for name, value in (("time", Clock()), ("version_of", os.path.basename),
                            ("run", lambda program, *_: "protocol 2" if LATER in program else "protocol 1")):
            patch = mock.patch.object(processes, name, value)
            patch.start()
            self.addCleanup(patch.stop)

    def deploy(self, mode, folder=NEW, **options):
        """Exit status, message and cluster. A deployment that is killed is repeated."""
        cluster = FakeCluster(**options)

        def run(command, *words):
            if command == "folder":
                return home
            return cluster.list_nodes() if command == "nodes" else cluster(command, *words)

        def attempt():
            steps = Steps()
            target = processes.Processes(steps, folder, 99 if mode == "blue-green" else 1, run, lambda _: None)
            return deploy(steps, target, (lambda: target.watch(NEW, 50, 8, 1)) if mode == "canary" else lambda: None)

        with contextlib.redirect_stdout(io.StringIO()), tempfile.TemporaryDirectory() as home:
            try:
                status, message = attempt()
            except Killed:
                status, message = attempt()
            self.assertEqual(os.listdir(home), [])
        self.assertEqual(len(cluster.nodes), 6)
        for running in cluster.seen if folder == NEW else []:
            self.assertGreaterEqual(len(running["worker"]), 2)
            self.assertGreaterEqual(len(running["coordinator"]), 2)
            self.assertGreaterEqual(len(running["api-gateway"]), 1)
        return status, message, cluster

    def test_all_nodes_are_replaced_whenever_the_first_run_is_killed(self):
        """There are as many as before. The last deployment ends before it would be killed."""
        for mode, folder in (("rolling", NEW), ("blue-green", NEW), ("canary", NEW), ("rolling", LATER)):
            for change in itertools.count(1):
                status, message, cluster = self.deploy(mode, folder, killed_at=change)
                self.assertEqual((status, message), (0, f"{os.path.basename(folder)} serves"))
                self.assertEqual(cluster.running(),
                                 {"worker": [folder] * 2, "coordinator": [folder] * 3, "api-gateway": [folder]})
                if cluster.changes < change:
                    break
            self.assertGreater(change, 10)

    def test_a_broken_version_is_taken_back_whenever_the_first_run_is_killed(self):
        """Also while it goes back."""
        for mode, fault in (("rolling", "lags"), ("canary", "errors")):
            for change in range(1, self.deploy(mode, faults=[fault])[2].changes + 1):
                status, message, cluster = self.deploy(mode, faults=[fault], killed_at=change)
                self.assertEqual(status, 1, message)
                self.assertEqual(cluster.running(), FakeCluster().running())

    def test_the_old_version_comes_back_whichever_change_fails(self):
        """Until no change is left that could fail."""
        for mode in ("rolling", "blue-green", "canary"):
            for change in itertools.count(1):
                status, message, cluster = self.deploy(mode, fails_at=change)
                if status == 0:
                    break
                self.assertEqual(status, 1, message)
                self.assertRegex(message, "injected; 1.0.0 serves again")
                self.assertEqual(cluster.running(), FakeCluster().running())
            self.assertGreater(change, 10)

    def test_no_tasks_pile_up_while_their_key_is_made(self):
        """Slots are free meanwhile. The tasks of clients would wait behind them all."""
        self.assertGreater(self.deploy("canary")[2].batches, 8)
        self.assertEqual(self.deploy("canary", faults=["keyless"])[2].batches, 1)

    def test_faults_are_found(self):
        """Each by its own test."""
        for mode, fault, message in (
                ("rolling", "silent", "worker-3: registers as 1.0.1: not within 30 s"),
                ("rolling", "lies", "worker-3 is quarantined"),
                ("rolling", "lags", "coordinator-2: follows: not within 30 s"),
                ("canary", "dies", "worker-3 has ended"),
                ("canary", "fails", "more of the new workers' attempts fail"),
                ("canary", "errors", "more than 1 % of the new gateway's answers are 5xx")):
            status, outcome, cluster = self.deploy(mode, faults=(fault,))
            self.assertEqual(status, 1)
            self.assertIn(message, outcome)
            self.assertEqual(cluster.running(), FakeCluster().running())


if __name__ == "__main__":
    unittest.main()
