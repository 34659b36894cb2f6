"""What `scripts/deploy kubernetes` asks of kubectl. The file kubectl beside this one records that, and needs no Kubernetes."""

import os
from pathlib import Path

import pytest
from harness import TOP, attempt

IMAGES = {
    "deployment/worker": "registry:5000/zkp-worker",
    "statefulset/coordinator": "registry:5000/zkp-coordinator",
    "deployment/api-gateway": "registry:5000/zkp-api-gateway",
}


class Kubernetes:
    """Its workloads have the tag 1. Its gateway is that of the cluster."""

    def __init__(self, folder, cluster):
        self.folder = folder
        (folder / "kubectl").symlink_to(Path(__file__).with_name("kubectl"))
        self.settings = {"PATH": f"{folder}:{os.environ['PATH']}", "FAKE_KUBECTL": str(folder), "ZKP_API_KEY": cluster.up().key}
        self.settings["FAKE_GATEWAY"] = str(cluster.port("api-gateway"))
        for workload, image in IMAGES.items():
            self.file_of(workload).write_text(f"{image}:1")

    def file_of(self, workload):
        return self.folder / workload.replace("/", "-")

    def images(self):
        return {workload: self.file_of(workload).read_text() for workload in IMAGES}

    def deploy(self, mode, tag, **settings):
        options = ["--rollout-s", "60", "--namespace", "staging", "--image-tag", tag]
        done = attempt(TOP / "scripts/deploy", *mode.split(), *options, settings={**self.settings, **settings})
        print(done.stdout, done.stderr)
        assert attempt("pgrep", "--full", self.folder / "kubectl").stdout == "", "a connection stays open"
        return done


@pytest.fixture
def kubernetes(tmp_path, module_cluster):
    return Kubernetes(tmp_path, module_cluster)


@pytest.mark.parametrize("mode", ["kubernetes", "rolling --target kubernetes"])
def test_all_containers_of_workers_then_coordinators_then_gateways(kubernetes, mode):
    assert kubernetes.deploy(mode, "2").returncode == 0
    assert (kubernetes.folder / "commands").read_text().splitlines() == [f"{workload} * {image}:2" for workload, image in IMAGES.items()]


def test_a_rollout_that_does_not_end_is_taken_back(kubernetes):
    before = kubernetes.images()
    assert kubernetes.deploy("kubernetes", "broken", FAKE_FAILS="statefulset/coordinator").returncode == 1
    assert ":broken" in (kubernetes.folder / "commands").read_text()
    assert kubernetes.images() == before


def test_another_mode_is_refused(kubernetes):
    assert "required: --to" in kubernetes.deploy("blue-green", "2").stderr


def test_pools_get_the_image_of_the_workers(kubernetes):
    assert kubernetes.deploy("kubernetes", "2", FAKE_POOLS="deployment.apps/worker-large").returncode == 0
    assert kubernetes.file_of("deployment.apps/worker-large").read_text() == "registry:5000/zkp-worker:2"
