"""Networks are upgraded under load. The images `new` and `next` are the same, and `later` has the next protocol."""

import json
import re
import shutil
import signal
import subprocess

import pytest
from harness import ENVIRONMENT, TOP, run
from kube import PATIENCE_S, REGISTRY, guide_block, is_ready, measured, name_of, shell, until, without_new_pods
from load import Load

PROGRAMS = ("worker", "coordinator", "api-gateway")


@pytest.fixture(scope="module", autouse=True)
def images():
    """With the tag `broken`, the coordinator's image has the worker, which cannot start. With `stuck`, the worker's only sleeps."""
    wrong = {"coordinator:broken": "zkp-worker:new", "coordinator:broken-later": "zkp-worker:later", "worker:stuck": "sandbox:1"}
    for name in PROGRAMS:
        for tag, source in {"next": "new", "broken": "new", "stuck": "new", "broken-later": "later"}.items():
            run("crane", "copy", f"{REGISTRY}/" + wrong.get(f"{name}:{tag}", f"zkp-{name}:{source}"), f"{REGISTRY}/zkp-{name}:{tag}")
        if name != "worker":
            run("crane", "copy", f"{REGISTRY}/zkp-{name}:later", f"{REGISTRY}/zkp-{name}:no-worker")


def has_crashed(pod):
    return any(container["restartCount"] for container in (pod or {}).get("status", {}).get("initContainerStatuses", []))


def expect_only(network, tag):
    network.wait_until_settled()
    assert network.tags() == {tag}
    assert network.get("statefulset/coordinator")["spec"]["updateStrategy"]["type"] == "RollingUpdate"


def deploy(network, tag, key, *options, **settings):
    command = [TOP / "scripts/deploy", "rolling", "--target=kubernetes", f"--namespace={network.name}", f"--image-tag={tag}", *options]
    environment = {**ENVIRONMENT, "ZKP_API_KEY": key, **settings}
    done = subprocess.run(command, env=environment, capture_output=True, text=True, timeout=PATIENCE_S, check=False)
    print(done.stdout, done.stderr)
    return done


def deploy_with_kills(network, tag, key, folder, changes):
    """Kills scripts/deploy after each command of kubectl that matches `changes` and is new, and repeats it. Returns the last
    result, and those commands."""
    folder.mkdir()
    seen = folder / "seen"
    (folder / "kubectl").write_text(f"""#!/bin/sh
echo "$*" | grep -E '{changes}' | grep -qsvxFf {seen} || exec {shutil.which("kubectl")} "$@"
{shutil.which("kubectl")} "$@"; echo "$*" >>{seen}; kill -KILL $PPID
""")
    (folder / "kubectl").chmod(0o755)
    seen.touch()
    while (done := deploy(network, tag, key, PATH=f"{folder}:{ENVIRONMENT['PATH']}")).returncode == -signal.SIGKILL:
        pass
    return done, seen.read_text()


def test_helm_rolls_goes_back_and_stops_for_a_later_protocol(network):
    network.create()
    network.install({"trial": True})
    api = network.api()
    database = network.get("pod/postgres-0")["metadata"]["uid"]
    assert "belongs to the Helm release zkp, so use `helm upgrade`" in deploy(network, "next", api.key).stdout
    with Load(api, "helm upgrade, and helm rollback"):
        with measured("helm upgrade and helm test"):
            assert "OK: the proof is valid" in shell(guide_block("Upgrade"), TAG="next")
        expect_only(network, "next")
        shell(guide_block("Upgrade", 1), REVISION="1")
        expect_only(network, "new")

    with Load(api, "helm upgrade to images that are missing or broken") as load:
        pods = {name_of(pod) for pod in network.pods("api-gateway")}
        assert network.helm("upgrade", "--set=image.tag=missing", "--timeout=5s").returncode
        assert {name_of(pod) for pod in network.pods("api-gateway")} == pods

        assert network.helm("upgrade", "--set=image.tag=broken-later").returncode == 0
        until("the last coordinator has crashed", lambda: has_crashed(network.get("pod/coordinator-3")))
        load.wait_for_a_new_proof()
        network.upgrade({"image": {"tag": "new"}})
        expect_only(network, "new")

    with Load(api, "helm upgrade to a later protocol without the workers' image") as load:
        assert network.helm("upgrade", "--set=image.tag=no-worker").returncode == 0
        until("the job waits for the image", lambda: "ImagePullBackOff" in json.dumps(network.pods("upgrade")))
        load.wait_for_a_new_proof()
        network.upgrade({"image": {"tag": "new"}})
        expect_only(network, "new")

    with Load(api, "helm upgrade to a later protocol", may_pause=True):
        assert "OK: the proof is valid" in shell(guide_block("Upgrade"), TAG="later")
        expect_only(network, "later")
    assert network.get("pod/postgres-0")["metadata"]["uid"] == database


@pytest.fixture
def staging(network, database, workspace):
    """The API of the overlay `staging`, which also has a pool without workers."""
    folder = workspace / "deployments"
    folder.unlink()
    shutil.copytree(TOP / "deployments/kubernetes", folder / "kubernetes")
    overlay = folder / "kubernetes/overlays/staging/kustomization.yaml"
    overlay.write_text(re.sub(r"name: (\S+), newTag: latest", rf"name: \1, newName: {REGISTRY}/\1, newTag: new", overlay.read_text()))
    shell(guide_block("With kustomize"), workspace)
    network.wait_until_settled()
    pool, labels = network.get("deployment/worker"), {"zkp-network/pool": "idle"}
    pool["metadata"] = {"name": "worker-idle", "labels": labels}
    pool["spec"] |= {"replicas": 0, "selector": {"matchLabels": labels}}
    pool["spec"]["template"]["metadata"]["labels"] = labels
    network.apply(pool)
    return network.api()


def expect_refusals(network, api):
    reader = api.call("POST", "/api/v1/api-keys", json.dumps({"label": "reader", "role": "read"}).encode())["key"]
    for key, reason in {
        "": "answers 401 and",
        "hidden": "answers 401 to",
        reader: "answers 403",
        "hidden\nhidden": "has characters",
    }.items():
        done = deploy(network, "next", key)
        assert done.returncode == 1 and reason in done.stdout and "hidden" not in done.stdout + done.stderr
    with without_new_pods():
        network.kubectl("delete", "pod", "coordinator-1")
        assert "take away their majority: pod coordinator-1" in deploy(network, "next", api.key).stdout
    expect_only(network, "new")
    assert "nothing was changed" in deploy(network, "missing", api.key).stdout


@pytest.mark.parametrize("network", ["zkp-staging"], indirect=True)
def test_scripts_deploy_takes_back_broken_images(network, staging):
    expect_refusals(network, staging)
    with Load(staging, "scripts/deploy takes back broken images"):
        done = deploy(network, "stuck", staging.key, "--rollout-s=60")
        assert done.returncode == 1 and re.search("pod worker-.* runs, but is not ready.*; new serves again", done.stdout)
        # That worker ignores SIGTERM, so it would keep its share of the node for eleven minutes.
        network.kubectl("delete", "pod", "--force", *(name_of(pod) for pod in network.pods("worker") if not is_ready(pod)))
        done = deploy(network, "no-worker", staging.key)
        assert done.returncode == 1 and re.search("zkp-worker:no-worker.*; new serves again", done.stdout)
        for tag in ("broken", "broken-later"):
            done = deploy(network, tag, staging.key)
            assert done.returncode == 1 and "the last lines of the log of coordinator-3" in done.stdout
            assert re.search("pod coordinator-3: .*last exit code.*; new serves again", done.stdout.splitlines()[-1])
            expect_only(network, "new")


@pytest.mark.parametrize("network", ["zkp-staging"], indirect=True)
def test_scripts_deploy_rolls_and_stops_for_a_later_protocol(network, staging, workspace):
    overlay = workspace / "deployments/kubernetes/overlays/staging/kustomization.yaml"
    when_forwarded = "until zkp cluster status >status && ! grep -q unreachable status; do sleep 1; done; cat status"
    assert shell(guide_block("With kustomize", 1) + when_forwarded, workspace).count("follower") == 2
    for tag in ("next", "later"):
        with Load(staging, f"scripts/deploy to {tag}", may_pause=tag == "later"):
            overlay.write_text(re.sub(r"newTag: \w+", f"newTag: {tag}", overlay.read_text()))
            shell(guide_block("With kustomize", 2), workspace, ZKP_API_KEY=staging.key, TAG=tag)
            expect_only(network, tag)
        assert network.get("deployment/worker-idle")["spec"]["template"]["spec"]["containers"][0]["image"].endswith(f":{tag}")


@pytest.mark.parametrize("network", ["zkp-staging"], indirect=True)
def test_scripts_deploy_is_killed_after_each_change_and_repeated(network, staging, tmp_path):
    with Load(staging, "scripts/deploy is killed while it goes back"):
        done, changes = deploy_with_kills(network, "broken-later", staging.key, tmp_path / "back", '"type": "OnDelete"')
        assert done.returncode == 1 and "new serves again" in done.stdout and changes
        expect_only(network, "new")
    for tag, last_change in {"next": "deployment/api-gateway", "later": "delete pods api-gateway"}.items():
        with Load(staging, f"scripts/deploy to {tag} is killed after each change", may_pause=tag == "later"):
            done, changes = deploy_with_kills(network, tag, staging.key, tmp_path / tag, " (create|set|patch|delete (pods|replicasets)) ")
            assert done.returncode == 0 and last_change in changes.splitlines()[-1]
            expect_only(network, tag)


def test_helm_stops_old_coordinators_although_no_gateway_runs(network):
    network.create()
    network.install({"trial": True})
    network.kubectl("scale", "deployment/api-gateway", "--replicas=0")
    until("the gateways have ended", lambda: not network.pods("api-gateway"))
    assert "OK: the proof is valid" in shell(guide_block("Upgrade"), TAG="later")
    expect_only(network, "later")
