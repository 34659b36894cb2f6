"""Through kills of leader, gateway and database, each finished task reaches the stream and a webhook.

RESULTS_TASKS=10000 scripts/ci faults operations results_test     runs it with that many tasks
"""

import contextlib
import http.client
import json
import os
import subprocess
import threading
import urllib.request
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import pytest
from harness import Api, Cluster, wait_until
from harness.api import OPENER
from harness.operated import TINY

TASKS = int(os.environ.get("RESULTS_TASKS", "600"))
BATCH = 100


@pytest.fixture
def receiver() -> Iterator[Api]:
    with subprocess.Popen(["node", Path(__file__).with_name("webhook_receiver.mjs")], stdout=subprocess.PIPE, text=True) as process:
        assert process.stdout
        yield Api(process.stdout.readline().strip())
        process.kill()


def answer_to(api: Api, method: str, path: str, body: object = None, headers: dict[str, str] | None = None) -> Any:
    """Repeats a request while the network is out of order."""

    def once() -> Any:
        with contextlib.suppress(OSError, http.client.HTTPException):
            status, text = api.send(method, path, None if body is None else json.dumps(body).encode(), headers)
            assert status in (200, 201, 503), text
            return status != 503 and json.loads(text)

    return wait_until(f"{path} is answered", once)


def submit_all(api: Api) -> list[str]:
    """Waits for each batch. A task in a hundred fails, because its value is out of range."""
    failing = {"circuit_type": "range_proof", "inputs": {"value": 1, "salt": "7", "min": 18, "max": 99}}
    ids = []
    for number in range(TASKS // BATCH):
        tasks = [task | {"labels": {"batch": str(number)}} for task in [failing, *[TINY] * (BATCH - 1)]]
        batch = answer_to(api, "POST", "/api/v1/proofs?wait=2s", {"tasks": tasks}, {"Idempotency-Key": f"batch-{number}"})
        assert batch["refused"] == 0, batch
        ids += [result["task"]["task_id"] for result in batch["results"]]
        while batch["remaining"]:
            batch = answer_to(api, "POST", "/api/v1/proofs/wait?wait=30s", {"task_ids": batch["remaining"]})
    return ids


def read_pages(api: Api, seen: list[str], stop: threading.Event) -> None:
    cursor = ""
    while len(seen) < TASKS and not stop.is_set():
        page = answer_to(api, "GET", f"/api/v1/results?wait=5s&limit=200&cursor={cursor}")
        assert all(("result" in item["task"]) != ("error" in item["task"]) for item in page["results"])
        seen += [item["task"]["task_id"] for item in page["results"]]
        cursor = page["next_cursor"]


def read_events(api: Api, seen: list[str], stop: threading.Event) -> None:
    """Connects again with the id of the last whole event, as EventSource does."""
    last_id = ""
    while not stop.wait(0.2):
        request = urllib.request.Request(
            f"{api.url}/api/v1/results/events", headers={"Authorization": f"Bearer {api.key}", "Last-Event-ID": last_id}
        )
        event: dict[str, str] = {}
        with contextlib.suppress(OSError, http.client.HTTPException), OPENER.open(request, timeout=60) as stream:
            for line in stream:
                name, _, value = line.decode().rstrip("\n").partition(": ")
                event[name] = value
                if line != b"\n":
                    continue
                if event.get("event") == "result":
                    seen.append(json.loads(event["data"])["task_id"])
                last_id, event = event.get("id", last_id), {}
                if len(seen) >= TASKS or stop.is_set():
                    return


def test_each_task_reaches_the_stream_and_a_webhook_through_kills(
    cluster: Cluster, receiver: Api, record_property: Callable[[str, object], None]
) -> None:
    api = cluster.up(ZKP_WEBHOOK_DESTINATIONS=f"{receiver.url}/hook", ZKP_IDLE_GRACE_MS="0")
    second_gateway = cluster("add", "api-gateway").strip()
    webhook = answer_to(api, "POST", "/api/v1/webhooks", {"url": f"{receiver.url}/hook"})
    receiver.call("PUT", "/secret", webhook["secret"].encode())

    def restart(*nodes: str) -> None:
        for command in ("kill", "start"):
            for node in nodes:
                cluster(command, node)

    def restart_leader() -> None:
        restart(wait_until("somebody leads", lambda: answer_to(api, "GET", "/api/v1/cluster")["leader_id"]))

    def restart_database() -> None:
        cluster("kill", "postgres", "QUIT")  # It ends as in a crash, and loses the commits that are not on disk.
        cluster("stop", "postgres")  # This waits for its end.
        cluster("start", "postgres")

    faults = [restart_leader, lambda: restart("api-gateway", second_gateway), restart_database]
    faults *= 1 if TASKS < 5000 else 3
    in_pages: list[str] = []
    in_events: list[str] = []
    stop = threading.Event()
    with ThreadPoolExecutor() as pool, contextlib.ExitStack() as at_end:
        at_end.callback(stop.set)
        submitted = pool.submit(submit_all, api)
        readers = [pool.submit(read_pages, api, in_pages, stop), pool.submit(read_events, api, in_events, stop)]
        for number, fault in enumerate(faults, 1):
            due = number * TASKS // (len(faults) + 2)
            wait_until(f"{due} tasks end", lambda due=due: len(in_pages) >= due or readers[0].done() or submitted.done(), 600)
            fault()
        ids = submitted.result(600)
        for reader in readers:
            reader.result(120)

    assert len(set(ids)) == TASKS
    assert sorted(in_pages) == sorted(ids)
    assert in_events == in_pages
    afterwards: list[str] = []
    read_pages(api, afterwards, threading.Event())
    assert afterwards == in_pages
    assert len(answer_to(api, "GET", "/api/v1/proof?label=batch=2&limit=200")["tasks"]) == BATCH

    wait_until("all is delivered", lambda: answer_to(api, "GET", f"/api/v1/webhooks/{webhook['webhook_id']}")["backlog"] == 0)
    report = receiver.get("/report")
    assert sorted(report["accepted"]) == sorted(ids)
    assert report["invalid"] == 0
    assert webhook["secret"].removeprefix("whsec_") not in cluster.dump() + cluster("logs", "api-gateway")
    record_property("webhooks", f"{TASKS} tasks, {len(faults)} kills, {report['repeated']} repeated deliveries")
