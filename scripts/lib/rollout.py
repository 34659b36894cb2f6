"""Gives one workload of Kubernetes another image, and watches its pods until all are replaced."""

import contextlib
import json
import subprocess
import tempfile
import time
from collections.abc import Callable

from deployment import Failed, Steps, run
from pods import (
    Object,
    Watch,
    Workload,
    blocking_container,
    containers_of,
    describe,
    has_started,
    is_ending,
    is_ready,
    is_running,
    reason_of,
    warnings_about,
)

POLL_S = 2
LOG_LINES = 20
# What a pod needs from a template to be admitted, placed and pulled.
POD_FIELDS = ("securityContext", "imagePullSecrets", "nodeSelector", "tolerations", "automountServiceAccountToken")
CONTAINER_FIELDS = ("name", "securityContext", "imagePullPolicy")
# While the update of a StatefulSet pauses, this annotation has its own updateStrategy. So any later run can end the pause.
PAUSED_STRATEGY = "zkp-network/paused-strategy"


def output_in(kubectl: tuple[str, ...], workload: Object, image: str, command: list[str], limit_s: int) -> str:
    """The output of a command in a pod of its own, which is confined like the pods of the workload."""
    template = workload["spec"]["template"]["spec"]
    container = {key: value for key, value in template["containers"][0].items() if key in CONTAINER_FIELDS}
    # An unfinished upgrade may have filled the nodes. The init container needs little, and the namespace admits it.
    container["resources"] = template.get("initContainers", template["containers"])[0]["resources"]
    spec = {key: value for key, value in template.items() if key in POD_FIELDS}
    spec |= {"restartPolicy": "Never", "containers": [{**container, "image": image, "command": command}]}
    # A service mesh's sidecar would keep the pod from ending.
    metadata = {
        "name": "zkp-deploy",
        "labels": {"sidecar.istio.io/inject": "false"},
        "annotations": {"linkerd.io/inject": "disabled"},
    }
    manifest = json.dumps({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec})
    name = "pod/zkp-deploy"
    run(*kubectl, "delete", name, "--now", "--ignore-not-found")  # An interrupted run may have left it.
    run(*kubectl, "create", "--filename=-", input=manifest)
    watch, end_s = Watch([], []), time.monotonic() + limit_s
    try:
        while (pod := json.loads(run(*kubectl, "get", name, "-o", "json")))["status"]["phase"] != "Succeeded":
            now_s = time.monotonic()
            if pod["status"]["phase"] == "Failed" or watch.is_stuck(pod, now_s) or now_s > end_s:
                raise Failed(describe(pod, []))
            time.sleep(1)
        return str(run(*kubectl, "logs", name))
    finally:
        run(*kubectl, "delete", name, "--wait=false")


class Rollout:
    """`name` is that of kubectl, such as deployment/worker. The time limit begins when the object is made."""

    def __init__(self, steps: Steps, kubectl: tuple[str, ...], name: str, limit_s: int) -> None:
        self.steps, self.kubectl, self.name, self.limit_s = steps, kubectl, name, limit_s
        self.end_s = time.monotonic() + limit_s
        self._look()
        self.watch = Watch(self.workload.pods, self.events)

    def require_majority(self) -> None:
        """Raises unless a rolling update of this StatefulSet leaves enough of its pods ready."""
        strategy = self._own_strategy()["type"]
        if strategy != "RollingUpdate":
            raise Failed(f"{self.name} has the updateStrategy {strategy}, but must have RollingUpdate")
        if threats := self.workload.threats_to_majority(is_all_replaced=True):
            pods = {pod["metadata"]["name"]: pod for pod in self.workload.pods}
            reasons = [describe(pods[name], self.events) if name in pods else f"pod {name} does not exist" for name in threats]
            raise Failed(f"replacing a coordinator now would take away their majority: {'; '.join(reasons)}")

    def set_image(self, image: str) -> None:
        if self._paused_strategy():
            self.set_image_of_broken_set(image)
        else:
            run(*self.kubectl, "set", "image", self.name, f"*={image}")

    def set_image_of_broken_set(self, image: str) -> None:
        """Like set_image(), for a StatefulSet whose update has failed. Kubernetes would replace a healthy pod before a broken
        one with a lower number, or wait for the broken one for ever. So its update pauses until the broken pods are replaced."""
        strategy = self._own_strategy()
        self._set_strategy({"type": "OnDelete", "rollingUpdate": None}, paused=json.dumps(strategy))
        try:
            run(*self.kubectl, "set", "image", self.name, f"*={image}")
            self._wait_until(self._replace_broken_pods)
        except Failed as error:
            raise Failed(f"{error}. To keep the majority, {self.name} has the updateStrategy OnDelete until the next upgrade") from error
        self._set_strategy(strategy, paused=None)

    def wait(self) -> None:
        """Returns when all pods have the image and are ready."""
        command = (*self.kubectl, "rollout", "status", self.name, f"--timeout={self.limit_s}s")
        with (
            tempfile.TemporaryFile("w+") as errors,
            subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=errors, start_new_session=True) as status,
        ):

            def is_done() -> bool:
                if status.poll():
                    errors.seek(0)
                    raise self._stalled(errors.read().strip().rpartition("\n")[2])
                return status.returncode == 0

            try:
                self._wait_until(is_done, pause=status.wait)
            finally:
                status.kill()

    def wait_until_running(self, count: int, for_s: float = 0) -> None:
        """Returns when the program has been running in that many pods with the image, ready or not."""
        since_s = time.monotonic()

        def is_done() -> bool:
            nonlocal since_s
            self.steps.check()
            if sum(map(is_running, self.workload.updated)) < count:
                since_s = time.monotonic()
                return False
            return time.monotonic() - since_s >= for_s

        self._wait_until(is_done, pause=lambda _: time.sleep(0.2))

    def stop_unstarted(self) -> None:
        """Ends the pods with the image that have not started. They have no work, but one that hangs would keep its room on the
        node for the whole grace period, which cannot be shortened once it has begun."""
        self._delete([pod for pod in self.workload.updated if not has_started(pod)], "--now")

    def renew_crashed(self) -> None:
        """Replaces the pods with the image that have crashed and wait for their restart. The kubelet's pauses before it
        have grown to minutes, while new pods show at once whether the image works."""
        crashed = [pod for pod in self.workload.updated if any(one["restartCount"] for one in containers_of(pod))]
        self._delete([pod for pod in crashed if not is_running(pod)], "--now")

    def stop_outdated(self, has_service: bool = False) -> None:
        """Ends the pods with another template at once. Their ReplicaSets go first, or they would make them again."""
        self._wait_until(lambda: self.workload.is_observed, pause=lambda _: None)
        pods = self.workload.outdated()
        while pods:
            owners = [owner for pod in pods for owner in pod["metadata"].get("ownerReferences", [])]
            if sets := sorted({owner["name"] for owner in owners if owner["kind"] == "ReplicaSet"}):
                run(*self.kubectl, "delete", "replicasets", *sets, "--cascade=orphan", "--ignore-not-found")
            self._delete(pods, "--grace-period=2" if has_service else "--now")
            if has_service:
                # A Service without ready pods keeps using the ending ones, even just after their addresses have gone. Such a
                # connection would hang for a minute. Without the pods' objects it is refused, and the client tries again.
                self._delete(pods, "--force")
            self._look()  # A ReplicaSet may have made one more pod meanwhile.
            pods = [pod for pod in self.workload.outdated() if not is_ending(pod)]

    def _delete(self, pods: list[Object], how: str) -> None:
        if pods:
            run(*self.kubectl, "delete", "pods", *(pod["metadata"]["name"] for pod in pods), how, "--wait=false", "--ignore-not-found")

    def _get(self, *words: str) -> Object:
        answer: Object = json.loads(run(*self.kubectl, "get", *words, "-o", "json"))
        return answer

    def _look(self) -> None:
        manifest = self._get(self.name)
        selector = ",".join(f"{key}={value}" for key, value in manifest["spec"]["selector"].get("matchLabels", {}).items())
        self.workload = Workload.among(manifest, self._get("replicasets,pods", "--selector", selector)["items"])
        self.events: list[Object] = self._get("events", "--field-selector", "type=Warning")["items"]

    def _wait_until(self, is_done: Callable[[], bool], pause: Callable[[float], object] = time.sleep) -> None:
        while True:
            with contextlib.suppress(subprocess.TimeoutExpired):
                pause(POLL_S)
            try:
                self._look()
            except Failed as error:  # A request to the API server that fails says nothing about the new version.
                self.steps.say(f"cannot see the pods: {error}")
                time.sleep(POLL_S)
            else:
                if pod := self.watch.broken_pod(self.workload, self.events, time.monotonic()):
                    self._print_log(pod)
                    raise Failed(describe(pod, self.events))
                if is_done():
                    return
            if time.monotonic() > self.end_s:
                raise self._stalled(f"not done within {self.limit_s} s")

    def _paused_strategy(self) -> Object:
        """Empty unless set_image_of_broken_set() has paused the update."""
        return dict(json.loads(self.workload.manifest["metadata"].get("annotations", {}).get(PAUSED_STRATEGY, "{}")))

    def _own_strategy(self) -> Object:
        return self._paused_strategy() or dict(self.workload.manifest["spec"]["updateStrategy"])

    def _set_strategy(self, strategy: Object, paused: str | None) -> None:
        patch = {"metadata": {"annotations": {PAUSED_STRATEGY: paused}}, "spec": {"updateStrategy": strategy}}
        run(*self.kubectl, "patch", self.name, "--type=merge", "--patch", json.dumps(patch))

    def _replace_broken_pods(self) -> bool:
        """Deletes the outdated pods that are not ready. True if Kubernetes can safely replace the rest."""
        if not self.workload.is_observed:
            return False
        broken = [pod for pod in self.workload.outdated() if not is_ready(pod)]
        for name in (pod["metadata"]["name"] for pod in broken if not is_ending(pod)):
            self.steps.say(f"deleting the pod {name}, which is not ready")
            run(*self.kubectl, "delete", "pod", name, "--wait=false", "--ignore-not-found")
        return not broken and not self.workload.threats_to_majority(is_all_replaced=False)

    def _stalled(self, why: str) -> Failed:
        """The error that says which pods the rollout waits for."""
        waiting = [pod for pod in self.workload.updated if not is_ready(pod) and pod["status"]["phase"] != "Failed"]
        waiting = (waiting or [pod for pod in self.workload.pods if not is_ready(pod)])[:3]
        for pod in waiting:
            self._print_log(pod)
        # A pod that a quota or a policy forbids does not exist. A Deployment has a condition for that, and a StatefulSet has events.
        manifest = self.workload.manifest
        refusals = [one for one in manifest.get("status", {}).get("conditions", []) if one["type"] == "ReplicaFailure"]
        refusals += warnings_about(manifest, self.events)[-1:]
        return Failed("; ".join([why, *(describe(pod, self.events) for pod in waiting), *map(reason_of, refusals)]))

    def _print_log(self, pod: Object) -> None:
        """The log is no part of the error, because the error is also sent to a chat."""
        name, container = pod["metadata"]["name"], blocking_container(pod)
        if not container or ("waiting" in container["state"] and not container.get("lastState")):
            return  # It has never run.
        # A container that has just been restarted has not yet said why it will end.
        previous = ["--previous"] if "running" in container["state"] and container.get("lastState") else []
        try:
            log = run(*self.kubectl, "logs", name, "--container", container["name"], f"--tail={LOG_LINES}", *previous)
        except Failed as error:
            log = f"(not available: {error})"
        heading = f"the last lines of the log of {name}, container {container['name']}:"
        self.steps.say("\n    ".join([heading, *(log.splitlines() or ["(empty)"])]))
