"""The workloads of deployments/kubernetes, as a target of a deployment."""

import json
import os
import socket
import subprocess
import time
import urllib.request

from deployment import KINDS, Failed, run, smoke_test, wait_until_ready

WORKLOADS = {"worker": "deployment/worker", "coordinator": "statefulset/coordinator",
             "api-gateway": "deployment/api-gateway"}


def free_port():
    """A port on which nothing listens now."""
    with socket.create_server(("127.0.0.1", 0)) as server:
        return server.getsockname()[1]


def call(address, path, body=None):
    """The gateway's answer."""
    request = urllib.request.Request(f"http://{address}/api/v1/{path}", body and json.dumps(body).encode(),
                                     {"Content-Type": "application/json"})
    if key := os.environ.get("ZKP_API_KEY"):
        request.add_header("Authorization", f"Bearer {key}")
    try:
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=60) as response:
            return json.load(response)
    except OSError as error:
        raise Failed(f"{path}: {error}") from error


class Kubernetes:
    """A version is an image. Kubernetes replaces the pods itself, as the strategies and probes of
    the manifests say."""

    def __init__(self, steps, namespace, rollout_s):
        self.steps = steps
        self.kubectl = ("kubectl", "--namespace", namespace)
        self.rollout_s = rollout_s
        self.pools = run(*self.kubectl, "get", "deployments", "--selector", "zkp-network/pool", "-o", "name").split()

    def versions(self):
        """{kind: image}"""
        image = "jsonpath={.spec.template.spec.containers[0].image}"
        return {kind: run(*self.kubectl, "get", WORKLOADS[kind], "-o", image) for kind in KINDS}

    def name_of(self, image):
        """The image's tag."""
        return image.rpartition(":")[2]

    def roll_out(self, kind, image):
        """Returns when all pods of this kind run the image and are ready."""
        for workload in [WORKLOADS[kind], *(self.pools if kind == "worker" else [])]:
            self.steps.begin(f"{workload}: {image}")
            run(*self.kubectl, "set", "image", workload, f"*={image}")
            run(*self.kubectl, "rollout", "status", workload, f"--timeout={self.rollout_s}s")

    def wake_a_pool(self, address):
        """Returns when a worker has run a task. That can take longer than the smoke test may."""
        wait_until_ready(address)
        end = time.monotonic() + self.rollout_s
        task = call(address, "proof", {"circuit_type": "test", "public_inputs": ["1"]})["task_id"]
        while "completed_at" not in call(address, f"proof/{task}?wait=5s"):
            self.steps.check()
            if time.monotonic() > end:
                raise Failed(f"no pool has started a worker within {self.rollout_s} s")

    def verify(self):
        """Tests a gateway through a forwarded port."""
        self.steps.begin("smoke test")
        port = free_port()
        address = f"127.0.0.1:{port}"
        forward = (*self.kubectl, "port-forward", "service/api-gateway", f"{port}:8080")
        with subprocess.Popen(forward, stdout=subprocess.DEVNULL) as forwarding:
            try:
                if self.pools:
                    self.wake_a_pool(address)
                smoke_test(address)
            finally:
                forwarding.kill()
