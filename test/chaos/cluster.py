"""The cluster of scripts/cluster: what a fault does to a node, who leads, whether all is well."""

import http.client
import json
import os
import sys
import time

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from harness import COORDINATORS, WORKERS, Api, ClusterScript, wait_until

NODES = ("postgres", *COORDINATORS, *WORKERS, "api-gateway")
script = ClusterScript({name: value for name, value in os.environ.items() if name.startswith("ZKP_")})


def start(node):
    """Starts a node on its data. PostgreSQL killed a moment ago may need a second try: the last of its
    processes still hold its shared memory."""
    until = time.monotonic() + 60
    while True:
        try:
            return script("start", node)
        except AssertionError:
            if not node.startswith("postgres") or time.monotonic() > until:
                raise


def seconds_until(seconds, what, condition):
    """Asks the condition until it holds; how long it took, in seconds."""
    begin = time.monotonic()
    wait_until(what, condition, seconds, pause_s=0.02)
    return time.monotonic() - begin


def call(method, path, body=None, headers=None, node="api-gateway", seconds=15):
    """(status, answer); (0, the reason) if none came."""
    api = Api(f"http://{script.address(node)}", os.environ.get("ZKP_API_KEY", ""), seconds)
    try:
        status, text = api.send(method, path, body and json.dumps(body).encode(), headers)
        return status, json.loads(text) if status < 300 else text
    except (OSError, http.client.HTTPException, ValueError) as error:
        return 0, repr(error)


def leader():
    """The coordinator that says that it leads, in the latest term of those who say so."""
    claims = []
    for node in COORDINATORS:
        status, health = call("GET", "/health", node=node, seconds=0.5)
        if status == 200 and health["raft"]["is_leader"]:
            claims.append((health["raft"]["term"], node))
    return max(claims)[1] if claims else None


def number(statement):
    """What a statement that selects one number returns."""
    return float(script("psql", "-Atc", statement))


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


def is_ready():
    """One leader, two followers, every worker active, and a gateway that can say so."""
    status, state = call("GET", "/api/v1/cluster", seconds=2)
    if status != 200 or not state.get("leader_id"):
        return False
    roles = sorted(node["role"] for node in state["coordinators"])
    active = [worker for worker in state["workers"] if worker["state"] == "active"]
    return roles == ["follower", "follower", "leader"] and len(active) == len(WORKERS)
