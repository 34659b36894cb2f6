"""Clusters of scripts/cluster."""

import re
import shutil
import subprocess
from pathlib import Path

from .api import Api
from .commands import ENVIRONMENT, TOP, attempt, program, run

COORDINATORS = ["coordinator-1", "coordinator-2", "coordinator-3"]
WORKERS = ["worker-1", "worker-2"]


class PortTaken(Exception):
    """Another program listens on a default port."""


class ClusterScript:
    """Runs the scripts/cluster of `tree`. `settings` is its environment, and so that of the nodes that start from now on."""

    def __init__(self, settings, tree=TOP):
        self.settings = {"ZKP_CLUSTER_DIR": str(tree / "build/cluster"), "ZKP_BIN_DIR": str(program("", tree)), **settings}
        self.tree, self.folder = tree, Path(self.settings["ZKP_CLUSTER_DIR"]).absolute()
        self.database = f"host='{self.folder}/postgres' dbname=zkp_network user=zkp_user"
        self._addresses = {}

    def __call__(self, *arguments, **settings):
        """The output of a command of scripts/cluster that must succeed."""
        return run(self.tree / "scripts/cluster", *arguments, settings={**self.settings, **settings})

    def attempt(self, *arguments, **settings):
        """The result of a command of scripts/cluster that may fail."""
        return attempt(self.tree / "scripts/cluster", *arguments, settings={**self.settings, **settings})

    def up(self, **settings):
        """Starts all nodes that do not run, and returns the API."""
        self.settings.update(settings)
        self("up")
        return self.api()

    def address(self, node, kind="http"):
        """HOST:PORT, from `scripts/cluster address`."""
        if (node, kind) not in self._addresses:
            self._addresses[node, kind] = run(TOP / "scripts/cluster", "address", node, kind, settings=self.settings).strip()
        return self._addresses[node, kind]

    def port(self, node, kind="http"):
        return int(self.address(node, kind).rpartition(":")[2])

    def pid(self, node):
        return int((self.folder / "pids" / node).read_text())

    def api(self, node="api-gateway"):
        """The gateway's has the cluster's API key."""
        has_key = node == "api-gateway" and (self.folder / "api-key.header").exists()
        return Api(f"http://{self.address(node)}", self("key").strip() if has_key else "")

    def sql(self, statements, session=""):
        """`session`: what differs from the connection of the nodes."""
        return run("psql", "-AtXq", "-vON_ERROR_STOP=1", f"{self.database} {session}", input=statements).strip()

    def dump(self, *options, session=""):
        text = run("pg_dump", *options, f"{self.database} {session}")
        return re.sub(r"(?m)^(--|\\(un)?restrict ).*\n", "", text)

    def drive(self, *command):
        """Runs a program that tests the cluster, for as long as it takes, and returns its output."""
        settings = {**ENVIRONMENT, **self.settings, "ZKP": str(program("zkp")), "ZKP_API_KEY": self.api().key}
        done = subprocess.run(command, cwd=TOP, env=settings, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
        print(done.stdout)
        assert done.returncode == 0, f"{command} failed"
        return done.stdout


class Cluster(ClusterScript):
    """Nothing runs before `up`. The end of a `with`, or of this process, ends all nodes and deletes `scratch`.

    folder: the cluster's own folder, which has no data at first.
    scratch: a folder for the test's files, which PostgreSQL's user can reach.
    """

    def __init__(self, tree=TOP, settings=None, ports="free"):
        """With the ports "default", the API is at 8080, as in the guides. With "stored", only the coordinators have their default
        ports, which the recorded logs of Raft contain."""
        self._keeper = subprocess.Popen(
            [Path(__file__).with_name("keeper"), ports],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE, env=ENVIRONMENT, text=True, start_new_session=True,
        )  # fmt: skip
        port, _, folder = self._keeper.stdout.readline().strip().partition(" ")
        if not folder:
            reason = self._keeper.communicate()[1].strip()
            raise PortTaken(reason) if self._keeper.returncode == 77 else RuntimeError(reason)
        own = {"ZKP_CLUSTER_DIR": folder, "ZKP_CLUSTER_PORT": port}
        if ports == "stored":
            own["ZKP_CLUSTER_DEFAULT_COORDINATORS"] = "true"
        super().__init__(own | (settings or {}), tree)
        self.scratch = self.folder.parent

    def copy_logs(self, target):
        """Those of the nodes, and the files *.log in `scratch`."""
        shutil.rmtree(target, ignore_errors=True)
        target.mkdir(parents=True)
        for log in [*self.folder.glob("logs/*"), *self.scratch.glob("*.log")]:
            shutil.copy(log, target)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        errors = self._keeper.communicate()[1]
        assert self._keeper.returncode == 0, f"the cluster in {self.folder} was not cleaned up: {errors}"
