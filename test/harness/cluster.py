"""A cluster of scripts/cluster with a folder and ports of its own."""

import re
import shutil
import subprocess
from pathlib import Path

from .api import Api
from .commands import ENVIRONMENT, TOP, attempt, program, run

COORDINATORS = ["coordinator-1", "coordinator-2", "coordinator-3"]


class Cluster:
    """Nothing runs before `up`. The end of a `with`, or of this process, ends all nodes and deletes `scratch`.

    folder: the cluster's own folder, which is empty at first.
    scratch: a folder for the test's files, which PostgreSQL's user can reach.
    settings: the environment of scripts/cluster, and so of the nodes that start from now on.
    """

    def __init__(self, tree=TOP, settings=None, default_ports=False):
        """`tree` has the script and the programs. The scripts and the stored data of releases 1 to 3 need `default_ports`."""
        self._keeper = subprocess.Popen(
            [Path(__file__).with_name("keeper"), "default" if default_ports else "free"],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, env=ENVIRONMENT, text=True, start_new_session=True,
        )  # fmt: skip
        port, _, folder = self._keeper.stdout.readline().strip().partition(" ")
        assert folder, "the cluster got no ports; the reason is on stderr"
        self.tree, self.folder, self.scratch = tree, Path(folder), Path(folder).parent
        self.settings = {"ZKP_CLUSTER_DIR": folder, "ZKP_CLUSTER_PORT": port, "ZKP_BIN_DIR": str(program("", tree)), **(settings or {})}
        self.database = f"host='{folder}/postgres' dbname=zkp_network user=zkp_user"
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

    def copy_logs(self, target):
        """Those of the nodes, and the files *.log in `scratch`."""
        shutil.rmtree(target, ignore_errors=True)
        target.mkdir(parents=True)
        for log in [*self.folder.glob("logs/*"), *self.scratch.glob("*.log")]:
            shutil.copy(log, target)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self._keeper.stdin.close()
        self._keeper.stdout.close()
        assert self._keeper.wait() == 0, f"the cluster in {self.folder} was not cleaned up"
