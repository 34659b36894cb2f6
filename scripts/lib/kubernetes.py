"""The workloads of deployments/kubernetes, as a target of a deployment."""

import json
import socket
import subprocess
import time

from deployment import KINDS, Failed, call, protocol_in, run, smoke_test, wait_until_ready
from pods import is_ending
from rollout import Rollout, output_in

WORKLOADS = {"worker": "deployment/worker", "coordinator": "statefulset/coordinator",
             "api-gateway": "deployment/api-gateway"}


def free_port():
    """A port on which nothing listens now."""
    with socket.create_server(("127.0.0.1", 0)) as server:
        return server.getsockname()[1]


def tag_of(image):
    """Empty if the image has only a digest. A registry's port is no tag."""
    return image.partition("@")[0].rpartition("/")[2].partition(":")[2]


def with_tag(image, tag):
    """The image of the same name with this tag. A registry's port is no tag."""
    folder, slash, name = image.partition("@")[0].rpartition("/")
    return f"{folder}{slash}{name.partition(':')[0]}:{tag}"


class Kubernetes:
    """A version is an image. Kubernetes replaces the pods itself, as the strategies and probes of
    the manifests say."""

    def __init__(self, steps, namespace, rollout_s, tag):
        self.steps = steps
        self.kubectl = ("kubectl", "--namespace", namespace)
        self.rollout_s = rollout_s
        self.pools = run(*self.kubectl, "get", "deployments", "--selector", "zkp-network/pool", "-o", "name").split()
        self.workloads = {kind: [WORKLOADS[kind], *(self.pools if kind == "worker" else [])] for kind in KINDS}
        found = {name: self._rollout(name).workload for kind in KINDS for name in self.workloads[kind]}
        for name, workload in found.items():
            if release := workload.manifest["metadata"].get("annotations", {}).get("meta.helm.sh/release-name"):
                raise Failed(f"{name} belongs to the Helm release {release}, so use `helm upgrade`. "
                             "Helm would undo an image that this script sets, or conflict with it")

        self.new = {kind: with_tag(found[WORKLOADS[kind]].image, tag) for kind in KINDS}
        # These are the workloads whose image may have been set, by this run or by an interrupted one.
        self.changed = {name for kind in KINDS for name in self.workloads[kind] if found[name].image == self.new[kind]}
        steps.is_resumed = bool(self.changed) and not all(name in self.changed and found[name].is_settled() for name in found)
        self.old = {kind: found[WORKLOADS[kind]].image_before(self.new[kind]) for kind in KINDS}
        # Each upgrade ends the old gateways last, so they still have the old tag when other pods have lost it.
        if old_tag := tag_of(self.old["api-gateway"]):
            self.old |= {kind: with_tag(self.new[kind], old_tag) for kind in KINDS if self.old[kind] == self.new[kind]}

    def check(self):
        """Raises if this cluster must not be upgraded now."""
        self.steps.is_resumed = bool(self.changed)  # An earlier run has replaced all pods, so a failure is one of the new version.
        self._rollout(WORKLOADS["coordinator"]).require_majority()
        self.verify()

    def begin(self):
        """Nothing is recorded, because the workloads and their pods show how far an upgrade has come."""

    def resume(self):
        """Kubernetes has continued the rollout by itself."""

    def end(self):
        """There is no record to delete."""

    def name_of(self, image):
        """The image's tag."""
        return image.rpartition(":")[2]

    def protocol_of(self, image, kind="api-gateway"):
        """The protocol of the program in an image."""
        self.steps.begin(f"a pod asks {image} for its protocol")
        workload = json.loads(run(*self.kubectl, "get", WORKLOADS[kind], "-o", "json"))
        return protocol_in(output_in(self.kubectl, workload, image, [f"zkp-{kind}", "--version"], self.rollout_s))

    def try_out(self, images):
        """Sets all images, and returns when a new gateway and a new coordinator run. They wait for the
        end of the old programs, which serve meanwhile. A new worker may have no room until then, so a small pod tries its image."""
        if self.protocol_of(images["worker"], "worker") != self.protocol_of(images["api-gateway"]):
            raise Failed(f"{images['worker']} has another protocol than the new gateway")
        self.steps.begin("the first new pods start")
        for kind in reversed(KINDS):  # A new worker would keep the room that the new gateway needs.
            for workload in self.workloads[kind]:
                self._set_image(self._rollout(workload), images[kind])
            if kind != "worker":
                self._rollout(WORKLOADS[kind]).wait_until_running(1, for_s=5)

    def replace_all(self, images):
        """Follows try_out(). The old gateways accept tasks until the new coordinators can elect a leader."""
        gateways, coordinators = (self._rollout(WORKLOADS[kind]) for kind in ("api-gateway", "coordinator"))
        workers = [self._rollout(workload) for workload in self.workloads["worker"]]
        self.steps.begin("the old workers and coordinators stop")
        for rollout in [*workers, coordinators]:  # The workers leave room for the new coordinators.
            rollout.stop_outdated()
        coordinators.wait_until_running(coordinators.workload.manifest["spec"]["replicas"] // 2 + 1)
        self.steps.begin(f"the old gateways stop, and {self.name_of(images['api-gateway'])} migrates the database")
        gateways.stop_outdated(has_service=True)
        for rollout in [gateways, coordinators, *workers]:
            rollout.wait()

    def has_migrated_to(self, _protocol):
        """The first new program migrates the database as soon as the old ones have ended, and the gateways end last."""
        gateways = self._rollout(WORKLOADS["api-gateway"]).workload
        return gateways.image == self.new["api-gateway"] and all(map(is_ending, gateways.outdated()))

    def restore_all(self, images):
        """Takes back try_out() and replace_all(). The others need a leader to become ready."""
        for kind in ("coordinator", "api-gateway", "worker"):
            self.roll_out(kind, images[kind])

    def _set_image(self, rollout, image):
        if rollout.workload.image == image:
            rollout.renew_crashed()
        elif rollout.name == WORKLOADS["coordinator"]:
            rollout.require_majority()
        self.changed.add(rollout.name)
        rollout.set_image(image)

    def _rollout(self, workload):
        return Rollout(self.steps, self.kubectl, workload, self.rollout_s)

    def roll_out(self, kind, image):
        """Returns when all pods of this kind run the image and are ready."""
        for workload in self.workloads[kind]:
            if self.steps.is_going_back and workload not in self.changed:
                continue
            self.steps.begin(f"{workload}: {image}")
            rollout = self._rollout(workload)
            if kind == "coordinator" and self.steps.is_going_back:
                rollout.set_image_of_broken_set(image)
            else:
                if self.steps.is_going_back and rollout.workload.image != image:
                    rollout.stop_unstarted()
                self._set_image(rollout, image)
            rollout.wait()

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
        # The forwarding ends with the shell's input, so it does not outlive a script that is killed.
        shell = ("sh", "-c", '"$@" & read -r _; kill $! 2>&-', "sh", *forward)
        with subprocess.Popen(shell, stdin=subprocess.PIPE, stdout=subprocess.DEVNULL, start_new_session=True):
            if self.pools:
                self.wake_a_pool(address)
            smoke_test(address)
