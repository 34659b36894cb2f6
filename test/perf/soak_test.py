"""A cluster under load completes every task, and its memory does not grow. `scripts/ci performance` runs this.

Times are recorded, but fail no test. ZKP_SOAK_S is the duration of the steady load.
"""

import datetime
import json
import os
import re
import statistics
import subprocess
import time
from pathlib import Path

import pytest
from harness import ENVIRONMENT, TIMEOUT_S, TOP, memory_mib, program, run

SOAK_S = int(os.environ.get("ZKP_SOAK_S", "30"))
MAX_MEMORY_MIB = 1024
MAX_GROWTH_MIB = 16

pytestmark = pytest.mark.timeout(2 * SOAK_S + 10 * TIMEOUT_S)


def load(api, *options):
    """The report of zkp-load. The soak may last longer than the harness lets a command run."""
    command = [program("zkp-load"), "--url", api.url, "--json", *options]
    result = subprocess.run(command, env={**ENVIRONMENT, "ZKP_API_KEY": api.key}, capture_output=True, text=True, check=False)
    assert result.returncode == 0, result.stdout + result.stderr
    return json.loads(result.stdout)


def memory_of_nodes(cluster):
    """The resident memory of each node."""
    return {node: round(memory_mib(pid), 1) for node, pid in re.findall(r"(?m)^(\S+) .*process (\d+)", cluster("status"))}


@pytest.fixture(scope="module")
def api(module_cluster):
    started = module_cluster.up()
    load(started, "--count", "1", "--rate", "1")  # The first task of a circuit makes its key.
    return started


@pytest.fixture(scope="module")
def figures():
    """What the tests put here becomes a line of build/ci/trend.jsonl."""
    measured = {}
    yield measured
    model = re.search(r"model name\s*: (.*)", Path("/proc/cpuinfo").read_text())
    line = {
        "commit": run("git", "-C", TOP, "rev-parse", "HEAD").strip(),
        "time": datetime.datetime.now(datetime.UTC).strftime("%FT%TZ"),
        "cpu": f"{model[1] if model else os.uname().machine}, {len(os.sched_getaffinity(0))} cores",
        **measured,
    }
    (TOP / "build/ci").mkdir(exist_ok=True)
    with (TOP / "build/ci/trend.jsonl").open("a") as trend:
        print(json.dumps(line), file=trend)


def test_health_answers(api, figures):
    times_ms = []
    for _ in range(50):
        start = time.monotonic()
        assert api.send("GET", "/health")[0] == 200
        times_ms.append((time.monotonic() - start) * 1000)
    figures["health_ms"] = {"mean": round(statistics.mean(times_ms), 2), "p99": round(max(times_ms), 2)}


def test_fifty_tasks_at_once_complete(api, figures):
    report = load(api, "--count", "50", "--concurrency", "50")
    figures["fifty_tasks_per_second"] = report["completed_per_second"]
    assert report["tasks"].get("completed") == 50, report


def test_memory_does_not_grow_under_steady_load(module_cluster, api, figures):
    # Caches and pools fill up during the first load. What grows during the second would grow for ever.
    load(api, "--concurrency", "8", "--duration", str(SOAK_S // 3 + 1))
    before = memory_of_nodes(module_cluster)
    report = load(api, "--concurrency", "8", "--duration", str(SOAK_S))
    after = memory_of_nodes(module_cluster)
    figures.update(tasks_per_second=report["completed_per_second"], finished_ms=report["ms"]["finished"], memory_mib=after)

    assert report["tasks"].get("completed") == report["requests"], report
    assert after.keys() == before.keys() >= {"api-gateway", "coordinator-1", "worker-1"}
    assert max(after.values()) <= MAX_MEMORY_MIB, after
    # PostgreSQL's shared pages count as its memory when it first touches them.
    growth = {node: after[node] - before[node] for node in after if node != "postgres"}
    assert max(growth.values()) <= MAX_GROWTH_MIB, growth
