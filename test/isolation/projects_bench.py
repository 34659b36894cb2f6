"""The processor time of PostgreSQL and the coordinators for a task, with one waiting project and with a thousand.

The goal is that a task costs at most 1.5 times as much with a thousand.
"""

import os
import statistics
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from harness import COORDINATORS, WORKERS, Cluster, wait_until
from harness.operated import TINY
from shared import Shared

PROJECTS = [1, 1000]
WAITING, ROUNDS, TASKS_IN_ROUND = 6000, 3, 600


def cpu_ms_of(pid):
    """It includes the children, running or ended."""
    fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    own = sum(map(int, fields[11:15])) * 1000 / os.sysconf("SC_CLK_TCK")
    return own + sum(map(cpu_ms_of, Path(f"/proc/{pid}/task/{pid}/children").read_text().split()))


class Projects(Shared):
    def fill(self, cluster, projects):
        """Returns a client of each project. The workers are stopped."""
        self.cluster = cluster
        self.up()
        with ThreadPoolExecutor(2) as pool:
            tenants = list(pool.map(lambda _: self.tenant(), range(projects)))
        tenants[0].prove(TINY)
        self.each("stop", *WORKERS)
        for number in range(1000):
            tenant = tenants[number % projects]
            wait_until("the key is known", lambda tenant=tenant: tenant.ask("GET", "session").status == 200)
            self.assertEqual(tenant.submit_batch([TINY] * (WAITING // 1000)).body["accepted"], WAITING // 1000)
            tenant.close()
        return tenants

    def measure(self, cluster, tenants):
        """Replaces each task that completes, so that the same number waits."""
        self.cluster = cluster
        api = cluster.api()
        self.each("start", *WORKERS)

        def state():
            completed = int(api.send("GET", "/metrics")[1].partition('zkp_tasks{status="completed"} ')[2].split()[0])
            return completed, sum(cpu_ms_of(self.cluster.pid(node)) for node in ("postgres", *COORDINATORS))

        first, cpu_before = completed, cpu_after = state()
        while completed < first + TASKS_IN_ROUND:
            replaced = completed
            completed, cpu_after = wait_until("tasks complete", lambda at=replaced: (now := state())[0] >= at + 20 and now)
            for number in range(replaced, completed):
                self.assertEqual(tenants[number % len(tenants)].submit(TINY).status, 202)
        self.each("stop", *WORKERS)
        return (cpu_after - cpu_before) / (completed - first)

    def test_a_thousand_waiting_projects(self):
        clusters = [self.cluster, self.enterContext(Cluster())]
        sides = [(cluster, self.fill(cluster, count)) for cluster, count in zip(clusters, PROJECTS, strict=True)]
        rounds = [[self.measure(*side) for side in sides] for _ in range(ROUNDS)]
        one, many = (statistics.median(costs) for costs in zip(*rounds, strict=True))
        print(f"\nA task costs {one:.1f} ms with one waiting project, and {many:.1f} ms with {PROJECTS[1]}: {many / one:.2f} times.")
