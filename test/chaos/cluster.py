"""The cluster of scripts/cluster: what a fault does to a node, who leads, whether all is well."""

import functools
import json
import os
import subprocess
import sys
import time
import urllib.request

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from harness import COORDINATORS, TOP, wait_until

WORKERS = ("worker-1", "worker-2")
NODES = ("postgres", *COORDINATORS, *WORKERS, "api-gateway")


class ClusterError(Exception):
    """A command of scripts/cluster that failed, or a state that did not come in time."""


def command(*words):
    """Runs scripts/cluster and returns what it wrote."""
    done = subprocess.run([os.path.join(TOP, "scripts", "cluster"), *words], text=True, check=False,
                          stdin=subprocess.DEVNULL, capture_output=True)
    if done.returncode != 0:
        raise ClusterError(f"scripts/cluster {' '.join(words)}: {done.stderr.strip()}")
    return done.stdout


@functools.cache
def address(node, kind="http"):
    """HOST:PORT"""
    return command("address", node, kind).strip()


def url(node="api-gateway"):
    """Of a node's HTTP server."""
    return f"http://{address(node)}"


def start(node):
    """Starts a node on its data. PostgreSQL killed a moment ago may need a second try: the last of its
    processes still hold its shared memory."""
    until = time.monotonic() + 60
    while True:
        try:
            return command("start", node)
        except ClusterError:
            if not node.startswith("postgres") or time.monotonic() > until:
                raise


def seconds_until(seconds, what, condition):
    """Asks the condition until it holds; how long it took, in seconds."""
    begin = time.monotonic()
    try:
        wait_until(what, condition, seconds, pause_s=0.02)
    except AssertionError as error:
        raise ClusterError(error) from error
    return time.monotonic() - begin


def get_json(page, seconds=2):
    """The JSON at an address; None if nobody answers with one."""
    try:
        with urllib.request.urlopen(page, timeout=seconds) as answer:
            return json.load(answer)
    except (OSError, ValueError):
        return None


def leader(but=None):
    """The coordinator that says that it leads, in the latest term of those who say so; `but` is not asked."""
    found = None
    for node in COORDINATORS:
        health = None if node == but else get_json(f"{url(node)}/health", 0.5)
        if health and health["raft"]["is_leader"]:
            found = max(found or (0, ""), (health["raft"]["term"], node))
    return found[1] if found else None


def number(statement):
    """What a statement that selects one number returns."""
    return float(command("psql", "-Atc", statement))


def wait_for_the_rest(look=lambda: None):
    """Until every task has ended, or none has for a minute, which is left to the checker to tell. Calls `look` again and
    again meanwhile."""
    left, since, begin = None, time.monotonic(), time.monotonic()
    while left != 0 and time.monotonic() - since < 60:
        count = int(number("SELECT count(*) FROM tasks WHERE finished_at IS NULL"))
        if count != left:
            left, since = count, time.monotonic()
        look()
        time.sleep(0.2)
    print(f"{left} tasks left {time.monotonic() - begin:.1f} s after the load", flush=True)


def new_record():
    """A file for what the gateway acknowledges."""
    return os.path.join(os.environ.get("ZKP_CLUSTER_DIR", os.path.join(TOP, "build", "cluster")),
                        f"acknowledged-{time.strftime('%Y%m%d-%H%M%S')}.jsonl")


def is_ready():
    """One leader, two followers, every worker active, and a gateway that can say so."""
    state = get_json(f"{url()}/api/v1/cluster")
    if not state or not state.get("leader_id"):
        return False
    roles = sorted(node["role"] for node in state["coordinators"])
    active = [worker for worker in state["workers"] if worker["state"] == "active"]
    return roles == ["follower", "follower", "leader"] and len(active) == len(WORKERS)
