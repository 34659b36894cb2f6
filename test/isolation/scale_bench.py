"""What a registration and a task cost beside many circuits, and beside many queues that no worker can run.

The goal is that ten times as many cost at most 1.5 times as much.
"""

import statistics
import time

from harness import Cluster
from harness.operated import vote
from shared import Shared

SIZES = [(1_000, 100), (10_000, 1_000)]  # circuits, and queues
REPETITIONS = 150


def of_large_copy(number):
    return vote(name=f"copy-{number + 1}")


def of_large_tree(number):
    """Each number is another size of the built-in circuit, whose key no worker has the memory to make."""
    return {"circuit_type": "merkle_tree", "public_inputs": ["1"] * (number + 1), "private_inputs": ["1"] * (1023 - number)}


class Scale(Shared):
    def fill(self, cluster, circuits, queues, waiting):
        """Returns the client of the project that has them all."""
        self.cluster = cluster
        self.up(ZKP_MEMORY_MIB="128")
        tenant = self.tenant_with_vote(name="many")
        self.copy_circuit("many", "vote", circuits, memory_bytes=1 << 50)
        for first in range(0, queues, 20):
            self.assertEqual(tenant.submit_batch([waiting(first + n) for n in range(20)]).body["accepted"], 20)
        self.sql("ANALYZE")
        tenant.prove(vote())
        return tenant

    def test_queues_of_registered_circuits(self):
        self.compare(of_large_copy)

    def test_queues_of_built_in_circuits(self):
        self.compare(of_large_tree)

    def compare(self, waiting):
        clusters = [self.cluster, self.enterContext(Cluster())]
        tenants = [self.fill(cluster, *size, waiting) for cluster, size in zip(clusters, SIZES, strict=True)]
        times = {(work, size): [] for work in ("registration", "task") for size in SIZES}
        for number in range(REPETITIONS):
            for tenant, size in zip(tenants, SIZES, strict=True):
                registered = tenant.register(f"new-{number}")
                self.assertEqual(registered.status, 201)
                times["registration", size].append(registered.seconds)
                start = time.monotonic()
                tenant.prove(vote())
                times["task", size].append(time.monotonic() - start)
        for work in ("registration", "task"):
            few, many = (1000 * statistics.median(times[work, size]) for size in SIZES)
            print(f"\nA {work} takes {few:.1f} ms beside {SIZES[0]}, and {many:.1f} ms beside {SIZES[1]}: {many / few:.2f} times.")
