"""A running cluster as its clients and operators see it, whether its nodes are processes or containers."""

import abc
import json
import time

from harness import COORDINATORS, WORKERS, wait_until

NODES = ["postgres", *COORDINATORS, *WORKERS, "api-gateway"]


def tiny_task(number=1):
    return {"circuit_type": "test", "public_inputs": [str(number)]}


def long_task(private_input="secret"):
    """A tree with 256 leaves, whose proof takes up to a second."""
    public_inputs = [str(leaf) for leaf in range(1, 256)]
    return {"circuit_type": "merkle_tree", "public_inputs": public_inputs, "private_inputs": [private_input]}


class Network(abc.ABC):
    """Subclasses start the nodes, and set `api` to the gateway's Api, with an API key of the role admin."""

    @abc.abstractmethod
    def start(self, *nodes):
        """Starts the nodes that do not run, on their data."""

    @abc.abstractmethod
    def stop(self, *nodes):
        """Ends the nodes cleanly."""

    @abc.abstractmethod
    def kill(self, *nodes, signal="KILL"):
        """Sends a signal to the nodes."""

    @abc.abstractmethod
    def heal(self, coordinator):
        """Deletes the coordinator's data, removes it from the cluster, and adds it as a new member."""

    @abc.abstractmethod
    def is_running(self, node):
        """A frozen node counts as running."""

    @abc.abstractmethod
    def log(self, node):
        """All that the node has printed."""

    @abc.abstractmethod
    def api_of(self, node):
        """The Api for the node's own HTTP port."""

    @abc.abstractmethod
    def sql(self, query):
        """The rows, as lines of text."""

    @abc.abstractmethod
    def zkp(self, *arguments):
        """Runs zkp as an operator, and returns the CompletedProcess."""

    @abc.abstractmethod
    def zkp_as_stranger(self, *arguments):
        """Like zkp(), but with an operator's certificate from another CA."""

    @abc.abstractmethod
    def run_compromised_worker(self):
        """Runs worker-1, which must be stopped, with test/escape/preload.cpp in it. Returns its output."""

    def is_healthy(self, node):
        return self.is_running(node)

    def freeze(self, *nodes):
        self.kill(*nodes, signal="STOP")

    def thaw(self, *nodes):
        self.kill(*nodes, signal="CONT")

    def repair(self):
        """Undoes the faults that a failed test has left."""
        self.start(*NODES)
        self.thaw(*NODES)

    def health(self, coordinator):
        """None if the coordinator does not answer with 200."""
        return get_if_available(self.api_of(coordinator), "/health")

    def role(self, coordinator):
        health = self.health(coordinator)
        return health and health["raft"]["state"]

    def leaders(self, among=COORDINATORS):
        """The coordinators that believe that they lead."""
        return [node for node in among if (health := self.health(node)) and health["raft"]["is_leader"]]

    def wait_for_leader(self):
        """Waits until exactly one coordinator leads, and returns it."""
        return wait_until("exactly one coordinator leads", lambda: len(found := self.leaders()) == 1 and found[0])

    def wait_for_role(self, coordinator, role):
        wait_until(f"{coordinator} is a {role}", lambda: self.role(coordinator) == role)

    def wait_for_coordinators(self):
        def roles():
            return sorted(coordinator["role"] for coordinator in self._members("coordinators"))

        wait_until("the gateway finds a leader and two followers", lambda: roles() == ["follower", "follower", "leader"])

    def wait_for_workers(self):
        def active():
            return sorted(worker["id"] for worker in self._members("workers") if worker["state"] == "active")

        wait_until("both workers are active", lambda: active() == WORKERS)

    def _members(self, kind):
        return (get_if_available(self.api, "/api/v1/cluster") or {}).get(kind, [])

    def submit(self, task, headers=None):
        """Returns the task's id. Repeats the request while the network is unavailable."""

        def post():
            status, text = send(self.api, "POST", "/api/v1/proof", json.dumps(task).encode(), headers)
            assert status in (202, 503), text
            return status == 202 and json.loads(text)["task_id"]

        return wait_until("the task is accepted", post)

    def submit_tiny_tasks(self, count):
        return [self.submit(tiny_task(number)) for number in range(1, count + 1)]

    def result_of(self, task):
        def finished():
            found = get_if_available(self.api, f"/api/v1/proof/{task}?wait=10s")
            return found and found["status"] in ("completed", "failed", "cancelled") and found

        return wait_until(f"the task {task} ends", finished)

    def assert_completed_once(self, *tasks):
        for task in tasks:
            result = self.result_of(task)
            assert result["status"] == "completed", result
        ids = ", ".join(f"'{task}'" for task in tasks)
        completions = self.sql(f"SELECT task_id FROM attempts WHERE outcome = 'completed' AND task_id IN ({ids})")
        assert sorted(completions.split()) == sorted(tasks)

    def freeze_workers_in_mid_proof(self, body):
        """Submits a task, and freezes both workers while it runs. Returns its id and its worker."""

        def catch():
            task = self.submit(body)
            wait_until("the task is assigned", lambda: self.api.status_of(task) != "pending", pause_s=0.02)
            self.freeze(*WORKERS)
            # The leader stores a start only after half a second, which is longer than this proof takes on a fast CPU.
            patience = time.monotonic() + 2
            wait_until("the start is stored", lambda: self.api.status_of(task) != "assigned" or time.monotonic() > patience)
            if worker := self.sql(f"SELECT worker_id FROM tasks WHERE id = '{task}' AND status = 'running'"):
                return task, worker
            self.thaw(*WORKERS)  # The proof had ended or not begun, so another task follows.
            return None

        return wait_until("the workers are frozen in mid-proof", catch)


def send(api, *request):
    """Like Api.send, but a connection that fails counts as 503."""
    try:
        return api.send(*request)
    except OSError as error:
        return 503, str(error)


def get_if_available(api, path):
    status, text = send(api, "GET", path)
    assert status in (200, 503), f"{path}: {status} {text}"
    return json.loads(text) if status == 200 else None
