"""Proofs, looked at again: by the gateway, and by snarkjs, which shares no code with us."""

import concurrent.futures
import random

import cluster
from harness.verifier import verdict_of_snarkjs


def _each(function, items):
    """{key: reason} of those items for which the function gives a reason."""
    with concurrent.futures.ThreadPoolExecutor(4) as pool:
        reasons = zip(items, pool.map(function, items.values()))
        return {key: reason for key, reason in reasons if reason}


def refused_by_api(tasks):
    """Has the gateway verify every proof."""
    def reason(item):
        task = item[0]
        body = {"circuit_type": task["circuit"], "proof": task["proof"], "public_signals": task["public_signals"]}
        status, answer = cluster.call("POST", "/api/v1/verify", body)
        return None if status == 200 and answer["verified"] else f"the gateway refuses its proof: {status}: {answer}"
    return _each(reason, tasks)


def told_otherwise(tasks):
    """Tasks of which the gateway does not say what the database says."""
    def reason(task):
        status, answer = cluster.call("GET", f"/api/v1/proof/{task['id']}")
        if status != 200 or answer["status"] != task["status"]:
            return f"is {task['status']}, and the gateway says: {status}: {answer}"
        result = answer.get("result", {"proof": None, "public_signals": None})
        same = (result["proof"], result["public_signals"]) == (task["proof"], task["public_signals"])
        return None if same else "the gateway gives another proof than the database has"
    return _each(reason, tasks)


def refused_by_snarkjs(tasks, most):
    """Has snarkjs verify so many of the proofs, each against the key that its task names."""
    chosen = random.Random(1).sample(sorted(tasks), min(most, len(tasks)))
    return {name: "snarkjs refuses its proof" for name in chosen if not verdict_of_snarkjs(tasks[name][1], tasks[name][0])}
