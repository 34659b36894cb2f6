#!/usr/bin/env python3
"""What one leader and one database carry.

Starts a cluster of scripts/cluster, whose workers make some proofs and are then replaced by stand-ins (stand_ins.cpp). These
answer at once with the stored proofs, which the leader verifies as always. For each size of the fleet, prints the tasks per
second, what a task costs, and how long it takes until all workers are back after a change of leader. Fails unless each task
was completed exactly once. Run nothing else meanwhile. `scripts/ci performance --fleet` builds the programs first.
"""

import argparse
import collections
import contextlib
import json
import math
import os
import re
import select
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
import harness
from harness import COORDINATORS, TIMEOUT_S, TOP, wait_until

PROGRAMS = Path(os.environ.get("ZKP_BIN_DIR", harness.program("")))
# All tasks are the same, so each stored proof is valid for each of them.
TASK = {"circuit_type": "test", "inputs": {"x": ["3"]}}
STORED_PROOFS = 64
MOST_UNFINISHED = 5000
MOST_IN_A_PROCESS = 100  # its stand-ins share gRPC's threads, and wait for each other

Figures = dict[str, float]


def say(text: str) -> None:
    print(time.strftime("%H:%M:%S"), text, file=sys.stderr)


def cpu_seconds() -> collections.Counter[int]:
    """Of each process so far, with that of its children, which may have ended."""
    seconds: collections.Counter[int] = collections.Counter()
    for stat in Path("/proc").glob("[0-9]*/stat"):
        with contextlib.suppress(OSError, IndexError):  # it has just ended
            fields = stat.read_text().rpartition(")")[2].split()
            for process in (stat.parent.name, fields[1]):
                seconds[int(process)] += sum(map(int, fields[11:15])) / os.sysconf("SC_CLK_TCK")
    return seconds


class Cluster:
    """A running cluster, and the tasks that it has accepted."""

    def __init__(self, run: harness.Cluster) -> None:
        self.run, self.folder = run, run.folder
        self.accepted: set[str] = set()
        self.key = run("key").strip()
        self.psql = subprocess.Popen(
            ["psql", run.database, "-AtXq", "-v", "ON_ERROR_STOP=1"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
        )

    def query(self, sql: str) -> Any:
        """The only value of a query."""
        assert self.psql.stdin and self.psql.stdout
        print(f"SELECT to_jsonb(({sql}));", file=self.psql.stdin, flush=True)
        return json.loads(self.psql.stdout.readline())

    def ask(self, node: str, path: str, body: Any = None) -> str:
        api = harness.Api(f"http://{self.run.address(node)}", self.key)
        return api.send("POST" if body else "GET", path, body and json.dumps(body).encode())[1]

    def leader(self) -> tuple[str, int]:
        """Its name and term, once all coordinators agree."""

        def agreed() -> tuple[str, int] | None:
            with contextlib.suppress(OSError):
                states = [json.loads(self.ask(node, "/health"))["raft"] for node in COORDINATORS]
                views = {(state["leader_id"], state["term"]) for state in states}
                if len(views) == 1 and states[0]["leader_id"]:
                    return views.pop()
            return None

        return wait_until("the coordinators agree on a leader", agreed)

    def metric(self, node: str, name: str) -> float:
        return float(self.ask(node, "/metrics").split(f"\n{name} ")[1].split()[0])

    def submit(self, count: int) -> None:
        answer = json.loads(self.ask("api-gateway", "/api/v1/proofs", {"tasks": [TASK] * count}))
        if answer.get("accepted") != count:
            sys.exit(f"fleet: tasks were refused: {json.dumps(answer)[-500:]}")
        self.accepted.update(result["task"]["task_id"] for result in answer["results"])

    def unfinished(self) -> int:
        return len(self.accepted) - self.query("SELECT total_count('completed') + total_count('failed')")

    def finish(self) -> None:
        wait_until("all tasks end", lambda: self.unfinished() == 0, pause_s=0.05)

    def check(self) -> None:
        once = self.query("""SELECT array_agg(id) FROM tasks t WHERE status = 'completed'
                             AND (SELECT count(*) FROM attempts WHERE task_id = t.id AND outcome = 'completed') = 1""")
        if wrong := self.accepted ^ set(once):
            sys.exit(f"fleet: {len(wrong)} tasks were not completed exactly once, such as {min(wrong)}")
        attempts = self.query("SELECT count(*) FROM attempts")
        print(f"Each of {len(once)} tasks was completed once, in {attempts} attempts.")


@contextlib.contextmanager
def started_cluster() -> Iterator[Cluster]:
    """With stored proofs, and without workers. The nodes get this process's settings."""
    settings = {name: value for name, value in os.environ.items() if re.match("ZKP_(?!CLUSTER_)", name)}
    with harness.Cluster(settings=settings) as run:
        try:
            run.up()
            cluster = Cluster(run)
            with cluster.psql:
                cluster.submit(STORED_PROOFS)
                cluster.finish()
                proofs = cluster.query("SELECT jsonb_agg(ARRAY[proof_json, public_signals_json, receipt]) FROM tasks")
                (run.folder / "proofs.json").write_text(json.dumps(proofs))
                run("remove", "worker-1")
                run("remove", "worker-2")
                yield cluster
        except BaseException:
            run.copy_logs(TOP / "build/ci/fleet-logs")
            say("the logs are in build/ci/fleet-logs")
            raise


class Fleet:
    """Stand-ins that work for a cluster."""

    def __init__(self, cluster: Cluster, size: int, slots: int) -> None:
        self.cluster, self.size, self.slots = cluster, size, slots
        self.terms: dict[subprocess.Popen[bytes], int] = {}  # in which all stand-ins of a process were last welcomed

    def start(self) -> None:
        folder, coordinators = self.cluster.folder, self.cluster.run.address("coordinators")
        for first in range(0, self.size, MOST_IN_A_PROCESS):
            command = [PROGRAMS / "zkp-stand-ins", "--name", f"stand-in-{self.size}-{first}", "--slots", str(self.slots)]
            command += ["--count", str(min(MOST_IN_A_PROCESS, self.size - first)), "--coordinators", coordinators]
            command += ["--certificates", folder / "certificates", "--proofs", folder / "proofs.json"]
            with (folder / "logs/stand-ins.log").open("a") as log:
                process = subprocess.Popen(command, stdout=subprocess.PIPE, stderr=log, bufsize=0)
            self.terms[process] = 0
            self.wait_for_welcomes(0)

    def close(self) -> None:
        for process in self.terms:
            process.kill()
            process.wait()

    def wait_for_welcomes(self, after_term: int) -> None:
        """Until the leader of a later term has welcomed them all."""
        for process in self.terms:
            assert process.stdout
            while self.terms[process] <= after_term:
                if not (select.select([process.stdout], [], [], TIMEOUT_S)[0] and (term := process.stdout.readline())):
                    sys.exit("fleet: not all workers were welcomed")
                self.terms[process] = int(term)

    def wait_for_connections(self) -> None:
        """Until each is connected to all coordinators, as workers are some seconds after their start."""
        ports = "|".join(f"{self.cluster.run.port(node, 'grpc'):04X}" for node in COORDINATORS)

        def connections() -> int:
            table = Path("/proc/net/tcp").read_text() + Path("/proc/net/tcp6").read_text()
            return len(re.findall(rf":({ports}) \S+ 01 ", table))  # 01 means established

        wait_until("the workers connect to all coordinators", lambda: connections() >= len(COORDINATORS) * self.size, pause_s=0.5)

    def counters(self, leader: str) -> collections.Counter[str]:
        """Figures that only grow."""
        cluster, cpu = self.cluster, cpu_seconds()
        return collections.Counter(
            {
                "leader": cpu[cluster.run.pid(leader)],
                "followers": sum(cpu[cluster.run.pid(node)] for node in COORDINATORS if node != leader),
                "PostgreSQL": cpu[cluster.run.pid("postgres")],
                "gateway": cpu[cluster.run.pid("api-gateway")],
                "stand-ins": sum(cpu[process.pid] for process in self.terms),
                "log": cluster.query("SELECT pg_current_wal_lsn() - '0/0'"),
                "data": cluster.query("SELECT pg_database_size(current_database())"),
                "verified": cluster.metric(leader, "zkp_proofs_verified_total"),
                "tasks": len(cluster.accepted),
                "seconds": time.monotonic(),
            }
        )

    def work(self, options: argparse.Namespace) -> Figures:
        """Counts from the first submission until the last task has ended."""
        cluster = self.cluster
        leader, term = cluster.leader()
        before = self.counters(leader)
        while (passed := time.monotonic() - before["seconds"]) < options.seconds:
            time.sleep(max(0, (len(cluster.accepted) - before["tasks"]) / options.rate - passed))
            wait_until("tasks end", lambda: cluster.unfinished() + options.batch <= MOST_UNFINISHED, pause_s=0.05)
            cluster.submit(options.batch)
        cluster.finish()
        used = self.counters(leader) - before
        if cluster.leader() != (leader, term):
            sys.exit("fleet: the leader has changed under the load")
        if used["verified"] < used["tasks"]:
            sys.exit(f"fleet: {used['verified']} proofs were verified for {used['tasks']} tasks")
        return {
            "tasks per second": used["tasks"] / used["seconds"],
            **{
                f"CPU per task: {kind}, ms": 1000 * used[kind] / used["tasks"]
                for kind in ("leader", "followers", "PostgreSQL", "gateway", "stand-ins")
            },
            "leader's peak memory, MiB": harness.memory_mib(cluster.run.pid(leader), "VmHWM"),
            "write-ahead log per task, kB": used["log"] / used["tasks"] / 1000,
            "database's growth per task, kB": used["data"] / used["tasks"] / 1000,
        }

    def change_leader(self, *command: str) -> float:
        """Returns the seconds until all are back. Tasks are in flight meanwhile."""
        self.wait_for_connections()
        leader, term = self.cluster.leader()
        self.cluster.submit(1000)
        began = time.monotonic()
        self.cluster.run(*(word.format(leader=leader) for word in command))
        self.wait_for_welcomes(term)
        seconds = time.monotonic() - began
        self.cluster.run("start", leader)
        self.cluster.finish()
        return seconds


def measure(cluster: Cluster, size: int, options: argparse.Namespace, figures: Figures) -> None:
    wait_until("earlier workers are gone", lambda: cluster.metric(cluster.leader()[0], 'zkp_slots{state="total"}') == 0)
    say(f"{size} workers connect")
    with contextlib.closing(Fleet(cluster, size, options.slots)) as fleet:
        fleet.start()
        fleet.wait_for_connections()
        say("they work")
        figures.update(fleet.work(options))
        if not options.keep_leader:
            say("the leader changes")
            figures["all are back after a transfer, s"] = fleet.change_leader("zkp", "cluster", "transfer")
            figures["all are back after a kill, s"] = fleet.change_leader("kill", "{leader}")


def print_table(columns: dict[int, Figures]) -> None:
    print(f"{'workers':36}" + "".join(f"{size:10}" for size in columns))
    for figure in next(iter(columns.values()), {}):
        print(f"{figure:36}" + "".join(f"{column.get(figure, math.nan):10.2f}" for column in columns.values()))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--workers", type=int, nargs="+", default=[100, 1000], help="sizes of the fleet (100 1000)")
    parser.add_argument("--slots", type=int, default=2, help="of each worker (2)")
    parser.add_argument("--seconds", type=float, default=30, help="in which tasks are submitted to each fleet (30)")
    parser.add_argument("--batch", type=int, default=1000, help="tasks in a request (1000)")
    parser.add_argument("--rate", type=float, default=math.inf, help="the most tasks per second (no limit)")
    parser.add_argument("--keep-leader", action="store_true", help="leave out the changes of leader")
    options = parser.parse_args()
    with started_cluster() as cluster:
        columns: dict[int, Figures] = {}
        try:
            for size in options.workers:
                measure(cluster, size, options, columns.setdefault(size, {}))
        finally:
            print_table(columns)
        cluster.check()


if __name__ == "__main__":
    main()
