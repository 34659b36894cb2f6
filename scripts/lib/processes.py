"""The cluster of scripts/cluster, as a target of a deployment."""

import collections
import contextlib
import functools
import json
import math
import pathlib
import re
import sys
import time
from concurrent.futures import ThreadPoolExecutor

from deployment import KINDS, TOP, Failed, protocol_in, run, smoke_test

# A tree with 64 leaves. Attempts that fail on a new worker must not use up all those of the task.
TASK = json.dumps({"circuit_type": "merkle_tree", "public_inputs": [str(i) for i in range(63)],
                   "private_inputs": ["deployment"], "options": {"max_attempts": 10}})
MIGRATION_S = 120  # the limit for the start of programs that migrate the database


class Unanswered(Failed):
    """A service does not answer, or refuses the request."""


def run_cluster(*words):
    """Runs a command of scripts/cluster."""
    return run(f"{TOP}/scripts/cluster", *words)


def take_cluster():
    """Waits for the commands that a killed deployment has left running. Returns a function like
    run_cluster(), for whose commands the next deployment waits."""
    folder = run_cluster("folder").rstrip("\n")
    run("flock", folder, "true")
    return functools.partial(run, "flock", "--shared", "--close", folder, f"{TOP}/scripts/cluster")


def version_of(folder):
    """The version of the programs in a folder."""
    return run(f"{folder}/zkp-api-gateway", "--version").split()[1]


def counts_of(metrics, counter):
    """{labels: sum of the values} of a counter in Prometheus' text format."""
    counts = collections.Counter()
    for labels, value in re.findall(rf"^{counter}{{(.*)}} (\S+)$", metrics, re.MULTILINE):
        counts[labels] += float(value)
    return counts


def percentage(counts, label):
    """The share of the events that have the label; 0 if there are no events."""
    matching = sum(count for labels, count in counts.items() if label in labels)
    return 100 * matching / max(counts.total(), 1)


class Processes:
    """A version is a folder with programs. Workers and gateways are replaced by new nodes: `surge`
    new workers start before as many old ones end. Coordinators keep their names and their data."""

    def __init__(self, steps, folder, surge, cluster, test=smoke_test):
        self.steps, self.surge, self.cluster, self.test = steps, surge, cluster, test
        self.new = dict.fromkeys(KINDS, folder)
        # Nodes come and go in an upgrade, so this file remembers the cluster as it was.
        self.record = pathlib.Path(cluster("folder").rstrip("\n"), "upgrade.json")
        recorded = json.loads(self.record.read_text()) if self.record.exists() else {}
        steps.is_resumed = recorded.get("new") == self.new
        if steps.is_resumed:
            self.old, self.size = recorded["old"], recorded["size"]
        else:
            self.old = {kind: one for kind in KINDS for one in self._nodes(kind).values()}
            self.size = {kind: len(self._nodes(kind)) for kind in KINDS}
        self.last_task = ""  # of _fill_slots()

    def check(self):
        """Raises if this cluster must not be upgraded now."""
        self.verify()

    def begin(self):
        """Writes the record."""
        draft = self.record.with_suffix(".new")
        draft.write_text(json.dumps({"old": self.old, "new": self.new, "size": self.size}))
        draft.replace(self.record)

    def end(self):
        """Deletes the record."""
        self.record.unlink(missing_ok=True)

    def resume(self):
        """Restores the cluster as it was before a rolling upgrade that has not ended. The nodes of
        that upgrade may not have been tested."""
        for node in list(self._nodes("api-gateway"))[self.size["api-gateway"]:]:
            self.cluster("remove", node)  # It may be that of _test_gateway(), which no client reaches.
        for kind in reversed(KINDS):
            self.roll_out(kind, self.old[kind])

    def name_of(self, folder):
        """The version of the programs."""
        return version_of(folder)

    def protocol_of(self, folder):
        """The protocol of the programs."""
        return protocol_in(run(f"{folder}/zkp-api-gateway", "--version"))

    def try_out(self, folders):
        """Tests programs that cannot run beside the present ones. An upgrade is recorded only after they have passed."""
        if self.steps.is_resumed:
            return
        self.steps.begin("smoke test of the new programs in a cluster of their own")
        run(sys.executable, "-B", f"{TOP}/scripts/lib/rehearsal.py", folders["api-gateway"])

    def replace_all(self, folders):
        """Stops all nodes, and starts them on their data with other programs. Connections wait at
        the listener meanwhile. The migration requeues the tasks of the workers."""
        gateways, coordinators, workers = (self._nodes(kind) for kind in reversed(KINDS))
        folder = folders["api-gateway"]
        self.steps.begin("all nodes stop")
        for nodes in (gateways, workers, coordinators):
            outdated = [node for node, its_folder in nodes.items() if its_folder != folder]
            self._for_each(outdated, self._kill if nodes is workers else lambda node: self.cluster("stop", node))
        self.steps.begin(f"all nodes start as {version_of(folder)}")
        self._for_each([*coordinators, *gateways, *workers],
                       lambda node: self.cluster("start", node, folder))
        for node in [*coordinators, *gateways]:
            self._wait(node, "is ready", lambda node=node: self._ask(node, "/ready"), MIGRATION_S)

    def has_migrated_to(self, protocol):
        """Whether the database refuses the programs of earlier protocols."""
        query = "SELECT to_jsonb(s) ->> 'protocol' FROM schema_version s"
        return self.cluster("psql", "-AtXc", query).strip() == str(protocol)

    def restore_all(self, folders):
        """Takes back replace_all(), if that has begun."""
        if self.steps.has_stopped or self.steps.is_resumed:
            self.replace_all(folders)

    def roll_out(self, kind, folder):
        """Returns when all nodes of this kind run the programs in the folder."""
        nodes = self._nodes(kind)
        outdated = [node for node in nodes if nodes[node] != folder]
        for node in nodes.keys() - outdated:
            self.cluster("start", node)  # in case it has ended
        if kind == "coordinator":
            for node in nodes.keys() - outdated:
                self._wait(node, "is ready", lambda node=node: self._ask(node, "/ready"))
            leader = self._describe()["leader_id"]
            for node in sorted(outdated, key=lambda node: node == leader):  # the leader last
                self._restart_coordinator(node, folder)
            return
        for first in range(0, len(outdated), self.surge):
            batch = outdated[first:first + self.surge]
            missing = self.size[kind] - list(self._nodes(kind).values()).count(folder)
            self.add(kind, folder, min(missing, len(batch)))
            for node in batch:
                self.steps.begin(f"{node} is drained and removed")
                self.cluster("remove", node)

    def verify(self):
        """Do all nodes run, and does the cluster serve?"""
        self.steps.begin("smoke test of the cluster")
        for worker, folder in self._nodes("worker").items():
            self._wait_for_worker(worker, version_of(folder))
        self._check(node for kind in KINDS for node in self._nodes(kind))
        self.test(self._address("api-gateway"))

    def watch(self, folder, percent, seconds, max_failures):
        """Adds new workers, some percent of the old ones, and a new gateway. Raises if they fail
        more often than the old workers, by more than `max_failures` percent."""
        old = list(self._nodes("worker"))
        self.add("worker", folder, max(1, math.ceil(len(old) * percent / 100)))
        self.add("api-gateway", folder, 1)
        new = [node for node in self._nodes("worker") if node not in old]
        gateway = list(self._nodes("api-gateway"))[-1]
        version = version_of(folder)
        before = self._attempts(old)
        self.steps.begin(f"the new nodes are watched for {seconds} s")
        end = time.monotonic() + seconds
        while time.monotonic() < end:
            self.steps.check()
            self._check([*new, gateway])
            self._fill_slots()
            usual = percentage(self._attempts(old) - before, "failed")
            if percentage(self._attempts(new), "failed") > usual + max_failures:
                raise Failed("more of the new workers' attempts fail than of the old workers'")
            metrics = self._wait(gateway, "shows its metrics",
                                 lambda: self._gateway_metrics(version))
            answers = counts_of(metrics, "zkp_http_requests_total")
            if percentage(answers, 'status="5') > max_failures:
                raise Failed(f"more than {max_failures} % of the new gateway's answers are 5xx")
            time.sleep(1)

    def add(self, kind, folder, count):
        """Adds nodes and tests them."""
        if count > 0 and kind == "api-gateway":
            self._test_gateway(folder)
        nodes = [self.cluster("add", kind, folder).strip() for _ in range(count)]
        for node in nodes:
            version = version_of(folder)
            self.steps.begin(f"{node} starts as {version}")
            if kind == "worker":
                self._test_worker(node, version)
            else:
                self._wait(node, "answers", lambda: self._gateway_metrics(version))

    def _for_each(self, nodes, action):
        """Acts on all nodes at the same time."""
        with ThreadPoolExecutor(max(len(nodes), 1)) as pool:
            list(pool.map(action, nodes))

    def _kill(self, node):
        with contextlib.suppress(Failed):  # it has ended already
            self.cluster("kill", node)

    # --- questions -------------------------------------------------------------------------------

    def _nodes(self, kind):
        """{node: folder of its programs}"""
        nodes = dict(line.split(maxsplit=1) for line in self.cluster("nodes").splitlines())
        return {node: nodes[node] for node in nodes if node.rstrip("-0123456789") == kind}

    def _address(self, node):
        return self.cluster("address", node).strip()

    def _ask(self, node, path, *options):
        try:
            return self.cluster("curl", node, path, *options)
        except Failed as error:
            raise Unanswered(error) from error

    def _describe(self):
        """The cluster as the leader sees it."""
        return json.loads(self._ask("api-gateway", "/api/v1/cluster"))

    def _state_of(self, worker):
        """State and version, as the leader sees them."""
        return next(((one["state"], one["version"]) for one in self._describe()["workers"]
                     if one["id"] == worker), ("unknown", ""))

    def _attempts(self, workers):
        try:
            metrics = "".join(self._ask(worker, "/metrics") for worker in workers)
        except Unanswered:
            self._check(workers)  # It tells why a worker has ended, and curl does not.
            raise
        return counts_of(metrics, "zkp_worker_attempts_total")

    def _gateway_metrics(self, version):
        """The metrics of a gateway of this version; None if another one answered. Gateways share a
        socket, and each connection reaches any of them."""
        metrics = self._ask("api-gateway", "/metrics")
        return metrics if f'version="{version}"' in metrics else None

    def _check(self, nodes):
        """Raises if a node has ended, or if a worker's proof was rejected."""
        for node in nodes:
            self.cluster("kill", node, "0")  # signal 0 only fails if there is no process
            if self._state_of(node)[0] == "quarantined":
                raise Failed(f"{node} is quarantined: its proof was not accepted")

    def _wait(self, node, what, condition, limit_s=30):
        """Waits until the condition returns a true value, and returns that. Fails after the limit, or
        if the node is not well."""
        end = time.monotonic() + limit_s
        while time.monotonic() < end:
            try:
                self._check([node])
                if value := condition():
                    return value
            except Unanswered:
                pass  # not yet
            time.sleep(0.1)
        raise Failed(f"{node}: {what}: not within {limit_s} s")

    # --- tests of new nodes ----------------------------------------------------------------------

    def _fill_slots(self):
        """Submits several tasks for each free slot at the same time. The leader prefers workers that
        have loaded the circuit's key, so a new worker gets a task only while the others are busy.
        Submits none while earlier ones wait, as they do until their key is made."""
        if self.last_task:
            task = json.loads(self._ask("api-gateway", f"/api/v1/proof/{self.last_task}"))
            if task["status"] == "pending":
                return
        if free := self._describe()["capacity"]["available"]:
            # curl sends a request for each number. The fragment is not a part of the request.
            tasks = self._ask("api-gateway", f"/api/v1/proof#[1-{4 * free}]", "--parallel", "--json", TASK)
            self.last_task = max(re.findall(r'"task_id":"([^"]+)"', tasks), default="")

    def _wait_for_worker(self, worker, version):
        self._wait(worker, f"registers as {version}",
                   lambda: self._state_of(worker) == ("active", version))

    def _test_worker(self, worker, version):
        """A proof of the worker must be accepted."""
        def proves():
            self._fill_slots()
            metrics = self._ask(worker, "/metrics")
            self._check([worker])  # it is quarantined before a rejected proof is acknowledged
            return ("\nzkp_worker_unacknowledged_results 0\n" in metrics
                    and counts_of(metrics, "zkp_worker_attempts_total")['outcome="succeeded"'])

        self._wait_for_worker(worker, version)
        self._wait(worker, "has a proof accepted", proves)

    def _restart_coordinator(self, node, folder):
        """A coordinator that leads hands over when it is told to end."""
        version = version_of(folder)

        def follows():
            """It reaches the database, and it has all entries that the leader has committed."""
            self._ask(node, "/ready")
            health = json.loads(self._ask(node, "/health"))
            leader = json.loads(self._ask(health["raft"]["leader_id"], "/health"))
            return (health["version"] == version
                    and health["raft"]["applied_index"] >= leader["raft"]["commit_index"])

        self.steps.begin(f"{node} restarts as {version}")
        self.cluster("stop", node)
        self.cluster("start", node, folder)
        self._wait(node, "follows", follows)

    def _test_gateway(self, folder):
        """Tests a gateway on an address that clients do not use."""
        self.steps.begin(f"smoke test of a gateway of {version_of(folder)}")
        address = self._address("spare-1")
        node = self.cluster("add", "api-gateway", folder, "--listen", address).strip()
        self.test(address)
        self.cluster("remove", node)
