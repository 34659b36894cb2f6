"""Runs scripts/deploy on a cluster under load, and checks what clients and operators have seen."""

import contextlib
import json
import re
import signal
import subprocess
from pathlib import Path

from harness import COORDINATORS, ENVIRONMENT, TIMEOUT_S, TOP, Service, program, repeatedly, run, wait_until
from versions import make_next_version, version_of

NOT_COMPLETED_ONCE = """
    SELECT t.id, t.status, t.failure_message, array_agg(a.outcome) FROM tasks t LEFT JOIN attempts a ON a.task_id = t.id
    GROUP BY t.id HAVING t.status <> 'completed' OR count(*) FILTER (WHERE a.outcome = 'completed') <> 1 LIMIT 3"""


def version_at(api):
    """None while the node restarts."""
    with contextlib.suppress(OSError):
        return json.loads(api.send("GET", "/health")[1])["version"]


class Deployments:
    """Starts the cluster. `present` is the folder of the programs that serve."""

    def __init__(self, cluster):
        self.present = Path(cluster.settings["ZKP_BIN_DIR"]).resolve()
        self.cluster, self.api = cluster, cluster.up(ZKP_BIN_DIR=str(self.present))
        self.access = {"ZKP_URL": self.api.url, "ZKP_API_KEY": self.api.key}
        self.coordinators = [cluster.api(node) for node in COORDINATORS]
        # The circuits of the load, of the smoke test and of scripts/deploy's probe get their keys.
        probe = ("merkle_tree", [str(i) for i in range(63)], ["x"])
        for circuit, public, private in [("test", ["1"], []), ("merkle_tree", ["1", "2", "3"], ["4", "5"]), probe]:
            task = self.api.submit({"circuit_type": circuit, "public_inputs": public, "private_inputs": private})
            assert self.api.result_of(task)["status"] == "completed"

    def next_version(self, has_next_protocol=False):
        return make_next_version(self.cluster.scratch / f"after-{version_of(self.present)}", self.present, has_next_protocol)

    def processes(self, kind):
        """The folder of the program of each process that runs."""
        folders = []
        for file in self.cluster.folder.glob(f"pids/{kind}*"):
            with contextlib.suppress(OSError):
                executable = Path(Path("/proc", file.read_text().strip() or "0", "cmdline").read_text().partition("\0")[0])
                if executable.name == f"zkp-{kind}":
                    folders.append(executable.parent.resolve())
        return folders

    def worker_versions(self):
        """Those of the active ones. There are none while no coordinator leads."""
        workers = json.loads(self.api.send("GET", "/api/v1/cluster")[1]).get("workers", [])
        return [worker["version"] for worker in workers if worker["state"] == "active"]

    def coordinator_versions(self):
        return [version_at(coordinator) for coordinator in self.coordinators]

    def look(self):
        return {"workers": self.worker_versions(), "coordinators": self.coordinator_versions(), "gateways": self.processes("api-gateway")}

    # --- checks ----------------------------------------------------------------------------------

    def expect_only(self, folder):
        """All nodes run the programs of this folder, and report their version."""
        assert [self.processes(kind) for kind in ("worker", "coordinator", "api-gateway")] == [n * [folder.resolve()] for n in (2, 3, 1)]
        gateways = [version_at(self.api) for _ in range(6)]
        assert self.worker_versions() + self.coordinator_versions() + gateways == 11 * [version_of(folder)]

    @contextlib.contextmanager
    def under_load(self):
        """Each request must be answered, and each task completed exactly once."""
        options = ["--url", self.api.url, "--circuit", "test", "--rate", "10", "--duration", "86400", "--connections", "64", "--json"]
        with subprocess.Popen([program("zkp-load"), *options], env={**ENVIRONMENT, **self.access}, stdout=subprocess.PIPE) as load:
            try:
                yield
                load.send_signal(signal.SIGINT)
                report = json.loads(load.communicate(timeout=TIMEOUT_S)[0])
            finally:
                load.kill()
        count = report["requests"]
        assert count > 20
        wanted = {"errors": {}, "statuses": {"202": count}, "tasks": {"completed": count}, "polls_failed": 0}
        assert {name: report[name] for name in wanted} == wanted
        print(f"load: all {count} tasks of zkp-load were accepted and completed")
        wait_until("all tasks have ended", lambda: self.cluster.sql("SELECT count(*) FROM tasks WHERE finished_at IS NULL") == "0")
        assert self.cluster.sql(NOT_COMPLETED_ONCE) == ""

    # --- deployments -----------------------------------------------------------------------------

    def deploy(self, mode, folder, interruption=None):
        """Returns the exit status and the output. An interruption is a signal, and the words after which it is sent."""
        command = [TOP / "scripts/deploy", *mode.split(), "--to", folder, "--watch-s", "8"]
        with Service(self.cluster.scratch / "deploy.log", *command, settings=self.cluster.settings) as deployment:
            if interruption and deployment.says(interruption[1]):
                deployment.process.send_signal(interruption[0])
            status = deployment.process.wait()
        print(deployment.log.read_text())
        return status, deployment.log.read_text()

    def move_to(self, mode, folder):
        """Deploys a good version. Returns the versions of the gateways that answered, in their order."""
        old, new = version_of(self.present), version_of(folder)
        self.expect_only(self.present)
        with (
            self.under_load(),
            repeatedly(lambda _: self.look(), 0.25) as seen,
            repeatedly(lambda _: self.api.get("/health")["version"], 0.1) as answers,
        ):
            status, output = self.deploy(mode, folder)
            assert status == 0, output
        self.expect_only(folder)
        for role, both in [("workers", {old, new}), ("coordinators", {old, new}), ("gateways", {self.present, folder.resolve()})]:
            assert any(both <= set(moment[role]) for moment in seen), f"{role} of {old} and {new} never ran side by side"
        self.present = folder.resolve()
        return answers

    def take_back(self, mode, folder, reason, interruption=None):
        """Deploys a version that must be taken back for this reason, which is a regular expression."""

        def kinds_of_nodes():
            return sorted(re.sub(r"-\d+ ", " ", line, count=1) for line in self.cluster("nodes").splitlines())

        before = kinds_of_nodes()
        with self.under_load():
            status, output = self.deploy(mode, folder, interruption)
            assert status == 1, output
        assert re.search(rf"{reason}.*; {re.escape(version_of(self.present))} serves again", output)
        assert kinds_of_nodes() == before
        self.expect_only(self.present)
        run(TOP / "test/e2e/smoke.sh", self.api.url, settings=self.access)
