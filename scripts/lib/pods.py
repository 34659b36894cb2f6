"""What the objects of Kubernetes' API say about the pods of a workload. Decides by reasons and counts, never by messages."""

from dataclasses import dataclass, field
from typing import Any

Object = dict[str, Any]

# The kubelet pauses for 0, 10 and 20 s before these restarts.
MAX_RESTARTS = 3
# Pods that were evicted, or that their node rejected. Their controller would make new ones for ever.
MAX_FAILED_PODS = 3
# The kubelet's pauses double from 0.5 s, so this many attempts take about a minute.
MAX_FAILED_MOUNTS = 8
# How long a container may wait for each reason. A pull or the reading of a secret may fail once, and work in the next attempt.
GRACE_S = {
    "InvalidImageName": 0,
    "ErrImageNeverPull": 0,
    "ErrImagePull": 30,
    "ImagePullBackOff": 30,
    "ImageInspectError": 30,
    "RegistryUnavailable": 30,
    "SignatureValidationFailed": 30,
    "CreateContainerConfigError": 30,
    "CreateContainerError": 30,
}


def condition_of(pod: Object, kind: str) -> Object:
    """Empty if the pod has no such condition yet."""
    return next((one for one in pod["status"].get("conditions", []) if one["type"] == kind), {})


def is_ending(pod: Object) -> bool:
    return "deletionTimestamp" in pod["metadata"]


def is_alive(pod: Object) -> bool:
    return not is_ending(pod) and pod["status"]["phase"] not in ("Failed", "Succeeded")


def image_of(pod: Object) -> str:
    return str(pod["spec"]["containers"][0]["image"])


def is_ready(pod: Object) -> bool:
    return not is_ending(pod) and condition_of(pod, "Ready").get("status") == "True"


def is_running(pod: Object) -> bool:
    containers = pod["status"].get("containerStatuses", [])
    return not is_ending(pod) and bool(containers) and all("running" in container["state"] for container in containers)


def has_started(pod: Object) -> bool:
    """Whether it has passed its startup probe."""
    return any(container.get("started") for container in pod["status"].get("containerStatuses", []))


def containers_of(pod: Object) -> list[Object]:
    """The statuses of its containers, with the init containers first."""
    return [*pod["status"].get("initContainerStatuses", []), *pod["status"].get("containerStatuses", [])]


def blocking_container(pod: Object) -> Object | None:
    """The status of the first container that keeps the pod from being ready."""
    return next((container for container in containers_of(pod) if not container["ready"]), None)


def reason_of(state: Object) -> str:
    """The reason and the message of a state, a condition or an event, on one line."""
    return " ".join(": ".join(state[key] for key in ("reason", "message") if state.get(key)).split())


def warnings_about(subject: Object, events: list[Object]) -> list[Object]:
    """The warnings among the events of this object, the latest last."""
    own = [event for event in events if event["involvedObject"].get("uid") == subject["metadata"]["uid"] and event["type"] == "Warning"]
    return sorted(own, key=lambda event: event.get("lastTimestamp") or event.get("eventTime") or "")


def describe_container(container: Object) -> str:
    state = container["state"]
    parts = [reason_of(state["waiting"]) if "waiting" in state else "ended" if "terminated" in state else "runs, but is not ready"]
    if end := state.get("terminated") or container.get("lastState", {}).get("terminated"):
        parts.append(f"last exit code {end['exitCode']} ({reason_of(end)}), {container['restartCount']} restarts")
    return f"container {container['name']}: {', '.join(parts)}"


def describe(pod: Object, events: list[Object]) -> str:
    """The name of a pod that is not ready, and what it waits for."""
    name, status = f"pod {pod['metadata']['name']}", pod["status"]
    if is_ending(pod):
        return f"{name} has not ended yet"
    if status["phase"] == "Failed" and reason_of(status):
        return f"{name} has failed: {reason_of(status)}"
    if (scheduled := condition_of(pod, "PodScheduled")).get("status") == "False":
        return f"{name} is Pending: {reason_of(scheduled)}"
    container = blocking_container(pod)
    text = f"{name}: {describe_container(container)}" if container else f"{name} is {status['phase']}, and not ready"
    if container and (container["restartCount"] or container["state"].get("waiting", {}).get("message")):
        return text
    # Only events tell of a volume that cannot be mounted, or of a probe that fails.
    warnings = [event for event in warnings_about(pod, events) if event["reason"] != "FailedScheduling"]
    return f"{text} ({reason_of(warnings[-1])})" if warnings else text


@dataclass
class Workload:
    """A Deployment or a StatefulSet at one moment."""

    manifest: Object
    pods: list[Object]
    # The pods of the present template. There are none until the controller has seen that template.
    updated: list[Object]
    is_observed: bool

    @staticmethod
    def among(manifest: Object, objects: list[Object]) -> Workload:
        """`objects` has the pods and the ReplicaSets. Those of other workloads may match the same selector."""

        def owned_by(owners: list[Object]) -> list[Object]:
            uids = {owner["metadata"]["uid"] for owner in owners}
            return [one for one in objects if uids & {owner["uid"] for owner in one["metadata"].get("ownerReferences", [])}]

        def revision_of(one: Object) -> Any:
            return one["metadata"].get("annotations", {}).get("deployment.kubernetes.io/revision")

        status, children = manifest.get("status", {}), owned_by([manifest])
        if manifest["kind"] == "StatefulSet":
            pods = children
            updated = [pod for pod in pods if pod["metadata"]["labels"]["controller-revision-hash"] == status.get("updateRevision")]
        else:
            # An interrupted upgrade can leave pods whose ReplicaSet it has deleted.
            orphans = [one for one in objects if one["kind"] == "Pod" and not one["metadata"].get("ownerReferences")]
            pods = owned_by(children) + [one for one in orphans if "pod-template-hash" in one["metadata"]["labels"]]
            updated = owned_by([child for child in children if revision_of(child) == revision_of(manifest)])
        is_observed = status.get("observedGeneration", 0) >= manifest["metadata"]["generation"]
        return Workload(manifest, pods, updated if is_observed else [], is_observed)

    @property
    def image(self) -> str:
        """The image of the template."""
        return image_of(self.manifest["spec"]["template"])

    def outdated(self) -> list[Object]:
        return [pod for pod in self.pods if pod not in self.updated]

    def is_settled(self) -> bool:
        """Whether all pods have the present template, and are ready."""
        return all(pod in self.updated and is_ready(pod) for pod in self.pods if is_alive(pod))

    def image_before(self, new_image: str) -> str:
        """The image that an upgrade replaces. After an interrupted upgrade, only the pods may still have it."""
        pods = filter(is_alive, self.outdated() if self.image == new_image else self.pods)
        oldest = min(pods, key=lambda pod: str(pod["metadata"]["creationTimestamp"]), default=None)
        return self.image if oldest is None or oldest in self.updated else image_of(oldest)

    def threats_to_majority(self, is_all_replaced: bool) -> list[str]:
        """The names of the pods of a StatefulSet that must be ready before its rolling update can keep a majority.

        Kubernetes replaces the highest pod first. It waits for each higher pod, but not for the lower ones. A set of one or two
        pods cannot keep its majority in any case, so there it is enough that the others are ready."""
        spec = self.manifest["spec"]
        first, count = spec.get("ordinals", {}).get("start", 0), spec["replicas"]
        names = [f"{self.manifest['metadata']['name']}-{ordinal}" for ordinal in range(first, first + count)]
        ready = {pod["metadata"]["name"] for pod in self.pods if is_ready(pod)}
        replaced = {pod["metadata"]["name"] for pod in (self.pods if is_all_replaced else self.outdated())}
        for index in reversed(range(count)):
            absent = [name for name in names[:index] if name not in ready]
            if names[index] in ready & replaced and count - 1 - len(absent) < min(count // 2 + 1, count - 1):
                return absent
        return []


@dataclass
class Watch:
    """Finds a pod that will not become ready. What happened before the rollout does not count."""

    pods_before: list[Object]
    events_before: list[Object]
    # Since when each container, as (the pod's uid, its name), has waited for a reason in GRACE_S.
    stuck_since: dict[tuple[str, str], float] = field(default_factory=dict)

    def broken_pod(self, workload: Workload, events: list[Object], now_s: float) -> Object | None:
        pods = [pod for pod in workload.updated if not is_ending(pod)]
        known = {pod["metadata"]["uid"] for pod in self.pods_before}
        failed = [pod for pod in pods if pod["status"]["phase"] == "Failed" and pod["metadata"]["uid"] not in known]
        if len(failed) >= MAX_FAILED_PODS:
            return failed[-1]
        alive = (pod for pod in pods if pod["status"]["phase"] != "Failed")
        return next((pod for pod in alive if self._crashes(pod) or self.is_stuck(pod, now_s) or self._cannot_mount(pod, events)), None)

    def _crashes(self, pod: Object) -> bool:
        same = (old for old in self.pods_before if old["metadata"]["uid"] == pod["metadata"]["uid"])
        before = {container["name"]: container["restartCount"] for old in same for container in containers_of(old)}
        return any(not one["ready"] and one["restartCount"] - before.get(one["name"], 0) >= MAX_RESTARTS for one in containers_of(pod))

    def is_stuck(self, pod: Object, now_s: float) -> bool:
        for container in containers_of(pod):
            key = (pod["metadata"]["uid"], container["name"])
            grace_s = GRACE_S.get(container["state"].get("waiting", {}).get("reason"))
            if grace_s is None:
                self.stuck_since.pop(key, None)
            elif now_s - self.stuck_since.setdefault(key, now_s) >= grace_s:
                return True
        return False

    def _cannot_mount(self, pod: Object, events: list[Object]) -> bool:
        """A secret or a ConfigMap that is missing shows in no status, only in events. These stay when the mount has worked."""
        before = {event["metadata"]["uid"]: event.get("count", 1) for event in self.events_before}
        failures = [event for event in warnings_about(pod, events) if event["reason"] == "FailedMount"]
        has_sandbox = condition_of(pod, "PodReadyToStartContainers").get("status") == "True" or "podIP" in pod["status"]
        return not has_sandbox and any(one.get("count", 1) - before.get(one["metadata"]["uid"], 0) >= MAX_FAILED_MOUNTS for one in failures)
