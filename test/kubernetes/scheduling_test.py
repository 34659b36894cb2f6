"""What Kubernetes admits of the manifests, and where it places their pods. No program of ours needs to start."""

import os
from pathlib import Path

import pytest
import yaml
from harness import run
from kube import Network, until
from rendering import Object, overlay


def admit(network: Network, objects: list[Object]) -> str:
    """Fails also for a warning, such as one of Pod Security."""
    return str(network.kubectl("apply", "--dry-run=server", "--warnings-as-errors", "--filename=-", input=yaml.safe_dump_all(objects)))


def test_each_coordinator_waits_for_a_node_of_its_own(network: Network, tmp_path: Path) -> None:
    def nodes() -> list[str]:
        """They are known when each pod has a node, or the scheduler has found none."""
        pods = [pod for pod in network.pods("coordinator") if "nodeName" in pod["spec"] or "topology spread" in str(pod["status"])]
        return sorted(pod["spec"].get("nodeName", "none") for pod in pods)

    def add_node(name: str) -> None:
        """It has no kubelet, so Kubernetes gives it up after a minute."""
        status = {"capacity": {"cpu": "4", "memory": "8Gi", "pods": "9"}, "conditions": [{"type": "Ready", "status": "True"}]}
        metadata = {"name": name, "labels": {"kubernetes.io/hostname": name, "added": "true"}}
        network.apply({"apiVersion": "v1", "kind": "Node", "metadata": metadata, "status": status})

    network.create()
    try:
        add_node("b")
        network.apply(*(one for one in overlay(tmp_path, "production", namespace="zkp") if one["kind"] == "StatefulSet"))
        until("the third coordinator waits", lambda: nodes() == ["b", "node", "none"])
        add_node("c")
        until("it has the new node", lambda: nodes() == ["b", "c", "node"])
    finally:
        network.kubectl("delete", "nodes", "--selector=added")
        network.kubectl("delete", "statefulsets,pods", "--all", "--force")


def test_the_pods_of_all_components_are_admitted_under_restricted(network: Network, tmp_path: Path) -> None:
    network.create()
    components = ["pools", "scale-to-zero", "object-storage", "storage-identity", "ingress"]
    objects = overlay(tmp_path, "production", *components, namespace="zkp")
    assert "deployment.apps/worker-large created" in admit(network, objects)
    del next(one for one in objects if one["kind"] == "StatefulSet")["spec"]["template"]["spec"]["securityContext"]
    with pytest.raises(AssertionError, match="violate PodSecurity"):
        admit(network, objects)


@pytest.mark.skipif("ZKP_KEDA_CRD" not in os.environ, reason="ZKP_KEDA_CRD is not set")
def test_the_definition_of_keda_admits_the_scaled_objects(network: Network, tmp_path: Path) -> None:
    network.create()
    run("kubectl", "create", "--filename", os.environ["ZKP_KEDA_CRD"])
    run("kubectl", "wait", "--for=condition=established", "--filename", os.environ["ZKP_KEDA_CRD"])
    objects = overlay(tmp_path, "fleet", namespace="zkp")
    assert admit(network, [one for one in objects if one["kind"] == "ScaledObject"]).count("created") == 2
