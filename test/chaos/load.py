"""A steady load on the gateway, and a record of every word that it gave."""

import random
import threading
import time

from cluster import call
from history import Record

TREES = (128, 256, 256, 512)  # leaves; the largest takes some seconds
RARE_TREES = 0.05  # of them have another number of leaves, whose key nobody has made yet
MOST_TREES = 3  # unfinished ones. On a slow machine, the queue would otherwise grow without end


class Load:
    """Threads that submit and cancel during a `with`."""

    def __init__(self, seed, tests_per_second, trees_per_second, cancelled_share):
        self._ending = threading.Event()
        self._share = cancelled_share
        self._prefix = f"chaos-{seed}-{time.time_ns()}"
        self.record = Record([], {})
        self.repeated = []  # the key of each submission that had to be sent again
        self.refused = []  # answers that nothing excuses
        self._threads = [
            threading.Thread(target=self._run, args=(kind, rate / count, random.Random(f"{seed}-{kind}-{number}")))
            for kind, rate, count in (("test", tests_per_second, 4), ("merkle_tree", trees_per_second, 1))
            for number in range(count if rate else 0)
        ]

    def __enter__(self):
        for thread in self._threads:
            thread.start()
        return self

    def __exit__(self, *_):
        """Returns when each key that was posted has its 202."""
        self._ending.set()
        for thread in self._threads:
            thread.join()

    def _run(self, kind, per_second, choices):
        number, due, trees = 0, time.monotonic(), []
        while not self._ending.wait(max(0, due - time.monotonic())):
            due = max(due + choices.expovariate(per_second), time.monotonic() - 1)
            number += 1
            key = f"{self._prefix}-{kind}-{threading.get_ident()}-{number}"
            if kind == "test":
                inputs = [str(choices.randrange(10**9)) for _ in range(choices.choice((1, 1, 2)))]
            else:
                trees = [tree for tree in trees if not self._has_ended(tree)]
                if len(trees) >= MOST_TREES:
                    continue
                leaves = choices.randint(2, 200) if choices.random() < RARE_TREES else choices.choice(TREES)
                inputs = [str(choices.randrange(10**9)) for _ in range(leaves)]
            task = self._submit(key, kind, inputs)
            if task and kind != "test":
                trees.append(task)
            if task and choices.random() < self._share:
                self._ending.wait(choices.choice((0, 0.01, 0.03, 0.1, 0.5)))  # to race with its completion
                self._cancel(task)

    def _has_ended(self, task):
        status, answer = call("GET", f"/api/v1/proof/{task}")
        return status == 200 and "completed_at" in answer

    def _submit(self, key, kind, inputs):
        while True:
            status, answer = call("POST", "/api/v1/proof", {"circuit_type": kind, "public_inputs": inputs}, {"Idempotency-Key": key})
            if status == 202:
                self.record.acknowledged.append({"task_id": answer["task_id"], "key": key, "circuit_type": kind, "inputs": inputs})
                return answer["task_id"]
            if status not in (0, 429, 503):
                self.refused.append(f"POST: {status}: {answer}")
                return None
            self.repeated.append(key)
            time.sleep(0.1)  # Retry-After is for clients with better manners

    def _cancel(self, task):
        """Asked again until there is an answer. A 409 after an answer that got lost tells nothing."""
        asked_before = False
        while True:
            status, answer = call("DELETE", f"/api/v1/proof/{task}")
            if status in (200, 409):
                self.record.cancels[task] = "won" if status == 200 else "unknown" if asked_before else "lost"
                return
            if status not in (0, 503):
                self.refused.append(f"DELETE {task}: {status}: {answer}")
                return
            asked_before = True
            time.sleep(0.1)
