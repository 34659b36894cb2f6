"""One project sends each route its most expensive requests on 20 connections, and another measures its own latency.

The gateway and the workers run under a cap of memory. The workers and the first project's client have the lowest priority,
because they would have machines of their own. ZKP_ROUTES chooses the routes with this text.
"""

import collections
import contextlib
import http.client
import itertools
import multiprocessing
import os
import statistics
import threading
import time

import yaml
from expensive import CIRCUITS, MIB, all_requests
from harness import TOP, WORKERS, memory_mib
from harness.operated import TINY
from memory_cap import memory_cap
from shared import Shared

CONNECTIONS, SECONDS = 20, 3
GATEWAY_MIB, WORKER_MIB = 512, 256


def flood(address, key, request, has_begun, is_over, results):
    """This runs in a process of its own, so that it does not hold the other project's interpreter."""
    os.nice(19)
    method, statuses, numbers = request.route.split()[0], collections.Counter(), itertools.count(1)
    headers = {"Authorization": f"Bearer {key}", "Content-Type": "application/json", **(request.headers or {})}

    def send():
        connection = http.client.HTTPConnection(address, timeout=600)
        while not is_over.is_set():
            number, body = next(numbers), request.body
            path = request.path if request.path[0] == "/" else f"/api/v1/{request.path}"
            if body and len(body) < 200:
                body = body.replace(b"{n}", b"%064x" % number)
            try:
                with contextlib.suppress(ConnectionError):  # The gateway may refuse a request before it has read all of it.
                    connection.request(method, path.replace("{n}", str(number)), body, headers)
                has_begun.set()
                response = connection.getresponse()
                response.read()
                statuses[response.status] += 1
            except OSError, http.client.HTTPException:
                statuses[0] += 1
                connection.close()

    threads = [threading.Thread(target=send) for _ in range(CONNECTIONS)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    results.put(dict(statuses))


class Latency(Shared):
    def measure(self):
        """Returns the medians in ms of a submission, of reading a task, and of the list of circuits, which is a heavy call."""
        submissions, reads, lists, end = [], [], [], time.monotonic() + SECONDS
        while time.monotonic() < end or len(reads) < 5:
            submitted = self.modest.submit(TINY)
            self.assertEqual(submitted.status, 202, submitted)
            read = self.modest.ask("GET", f"proof/{submitted.body['task_id']}")
            self.assertEqual(read.status, 200, read)
            listed = self.modest.ask("GET", "circuits")
            self.assertEqual(listed.status, 200, listed)
            lists.append(listed.seconds)
            submissions.append(submitted.seconds)
            reads.append(read.seconds)
            time.sleep(0.05)
        return [1000 * statistics.median(each) for each in (submissions, reads, lists)]

    def measure_during(self, request):
        processes = multiprocessing.get_context("fork")
        has_begun, is_over, results = processes.Event(), processes.Event(), processes.Queue()
        flooding = processes.Process(
            target=flood, args=(self.cluster.address("api-gateway"), self.greedy.key, request, has_begun, is_over, results)
        )
        flooding.start()
        try:
            has_begun.wait()
            medians = self.measure()
        finally:
            is_over.set()
        statuses = results.get()
        flooding.join()
        return medians, statuses

    def cancel_greedy_tasks(self):
        for status in ("pending", "assigned", "running"):
            while tasks := self.greedy.call("GET", f"proof?limit=200&status={status}")["tasks"]:
                for task in tasks:
                    self.greedy.ask("DELETE", f"proof/{task['task_id']}")

    def prepare(self):
        self.up(ZKP_MEMORY_MIB=str(WORKER_MIB * 3 // 4), ZKP_CORS_ORIGIN="https://shop.example")
        self.greedy, self.modest = self.tenant("--max-pending", "1000", name="greedy"), self.tenant()
        self.operator("projects", "set", "greedy", "--max-slots", "2")
        self.greedy.register("wide")
        self.allow_padded_witnesses()
        self.greedy.register("vote")
        self.copy_circuit("greedy", "vote", CIRCUITS)
        self.modest.prove(TINY)
        proof = self.greedy.prove({"circuit_type": "test", "public_inputs": ["1" * 76] * 1024})
        upload = self.greedy.call("POST", "uploads", {"kind": "zkey", "size_bytes": (16 << 10) * MIB, "sha256": "f" * 64})
        return all_requests(upload["upload_id"], proof, self.greedy.call("GET", "circuits/test/1024")["key_digest"])

    def test_latency(self):
        requests = self.prepare()
        paths = yaml.safe_load((TOP / "api/openapi.yaml").read_text())["paths"]
        routes = {f"{method.upper()} {path}" for path in paths for method in paths[path] if method != "parameters"}
        self.assertEqual({request.route for request in requests}, routes)
        caps = {"api-gateway": GATEWAY_MIB, **dict.fromkeys(WORKERS, WORKER_MIB)}
        for node, mib in caps.items():
            self.enterContext(memory_cap(self.cluster.pid(node), mib))
        for worker in WORKERS:
            for thread in os.listdir(f"/proc/{self.cluster.pid(worker)}/task"):
                os.setpriority(os.PRIO_PROCESS, int(thread), 19)
        idle = self.measure()
        print("\nThe columns are a submission, a read and a list. The goal is 3 times the idle time, or 50 ms.")
        print(*(f"{each:7.1f}" for each in idle), "ms  idle")
        for request in requests:
            if os.environ.get("ZKP_ROUTES", "") not in request.route:
                continue
            medians, statuses = self.measure_during(request)
            is_missed = any(busy > max(3 * alone, 50) for busy, alone in zip(medians, idle, strict=True))
            verdict = "MISSED" if is_missed else ""
            print(*(f"{each:7.1f}" for each in medians), f"ms {verdict} {request.route} {request.what}: {statuses}", flush=True)
            self.cancel_greedy_tasks()
        for node, mib in caps.items():
            peak = memory_mib(self.cluster.pid(node), "VmHWM")  # This fails if the kernel has killed it.
            print(f"{node}: at most {peak:.0f} of {mib} MiB")
