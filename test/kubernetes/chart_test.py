"""What the chart makes of its values, and that the kustomize folders agree with it. This needs no cluster."""

import functools
import itertools
import json
import os
import re
from collections.abc import Callable
from pathlib import Path

import pytest
import yaml
from harness import TOP, run
from kube import CHART, guide_block, name_of
from policies import Peer, allows
from rendering import DATABASE, MANIFESTS, Object, find, objects_for, overlay, template

Render = Callable[..., list[Object]]
IDS = {"runAsUser": 1000680000, "runAsGroup": 0, "fsGroup": 1000680001}
LISTENER = {"name": "public", "namespace": "gateways", "sectionName": "https"}
BUCKET = {"url": "https://s3.example/zkp", "region": "us-east-1", "to": [{"ipBlock": {"cidr": "192.0.2.0/24"}}]}
EVERYTHING = {
    "trial": True,
    "image": {"registry": "registry.example:5000/zkp/", "pullSecrets": ["login"], "pullPolicy": "Always"},
    "certificates": {"source": "cert-manager"},
    "coordinator": {"replicas": 5, "scheduling": {"nodeSelector": {"kind": "small"}}},
    "pools": {"large": {"memory": "32Gi"}},
    "autoscaler": {"kind": "keda"},
    "ingress": {"host": "proofs.example", "controller": "f5-nginx"},
    "objectStorage": {**BUCKET, "credentials": "injected", "caConfigMap": "ca"},
    "monitoring": {"prometheusOperator": True, "apiKeySecret": "metrics", "dashboard": True},
}


@pytest.fixture
def render(tmp_path):
    return functools.partial(objects_for, folder=tmp_path)


def published(**ingress: object) -> Object:
    return {"ingress": {"host": "proofs.example", **ingress}}


def from_secret(name: str) -> Object:
    return {"valueFrom": {"secretKeyRef": {"name": name, "key": "value"}}}


def pods_of(objects):
    """The template of each pod, by its label for the name."""
    pods = [one if one["kind"] == "Pod" else one.get("spec", {}).get("template") for one in objects]
    return {pod["metadata"]["labels"]["app.kubernetes.io/name"]: pod for pod in pods if pod}


def variables_of(objects, container):
    """The values from ConfigMaps are filled in."""
    maps = {name_of(one): one["data"] for one in objects if one["kind"] == "ConfigMap"}
    variables = {}
    for source in container.get("envFrom", []):
        variables |= maps.get(source["configMapRef"]["name"], {})
    for variable in container["env"]:
        if reference := variable.get("valueFrom", {}).get("configMapKeyRef"):
            variables[variable["name"]] = maps[reference["name"]][reference["key"]]
        else:
            variables[variable["name"]] = variable.get("value", variable.get("valueFrom"))
    return variables


def settings_of(objects, name):
    return variables_of(objects, pods_of(objects)[name]["spec"]["containers"][0])


def test_the_generated_files_are_current():
    run(MANIFESTS / "generate", "--check")


def test_the_chart_has_the_version_of_the_programs():
    version = re.search(r"^project\(.* VERSION (\S+)", (TOP / "CMakeLists.txt").read_text(), re.MULTILINE)[1]
    chart = yaml.safe_load((CHART / "Chart.yaml").read_text())
    assert chart["version"] == chart["appVersion"] == version


def test_both_versions_of_helm_make_the_same_objects(render):
    assert render(EVERYTHING, helm=os.environ["HELM_3"]) == render(EVERYTHING)
    assert "WARNING" not in run("helm", "lint", "--strict", CHART, "--values=-", input=json.dumps(EVERYTHING))


@pytest.mark.parametrize("heading", ["Production", "Other settings", "Pools", "Object storage"])
def test_the_values_of_the_guide_are_accepted(render, heading):
    assert render(DATABASE, yaml.safe_load(guide_block(heading, language="yaml"))) != render(DATABASE)


STAGING = {
    "image": {"tag": "latest"},
    "coordinator": {"nodes": "shared", "resources": {"requests": {"cpu": "100m", "memory": "128Mi"}, "limits": {"memory": "512Mi"}}},
    "worker": {"cpu": "500m", "cpuLimit": 2, "memory": "1Gi", "keyDisk": "4Gi", "minReplicas": 1},
}
PRODUCTION = {
    "coordinator": {"nodes": "separate"},
    "gateway": {"replicas": 3},
    "worker": {"cpu": 4, "threads": 2, "memory": "12Gi", "keyMemory": "4Gi"},
}
LARGE = {"cpu": 8, "cpuLimit": 8, "threads": 8, "slots": 1, "memory": "32Gi", "keyMemory": "16Gi", "keyDisk": "32Gi"}
LARGE |= {"drainSeconds": 7200, "scaleDownSeconds": 900, "maxReplicas": 4, "rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}}
LARGE["annotations"] = {"cluster-autoscaler.kubernetes.io/safe-to-evict": "false", "karpenter.sh/do-not-disrupt": "true"}
FLEET = {
    "autoscaler": {"kind": "keda"},
    "worker": {"minReplicas": 0, "maxReplicas": 20},
    "pools": {"large": LARGE},
    "objectStorage": BUCKET,
}
COMPONENTS = {
    "ingress": {"ingress": {"host": "proofs.example", "tlsSecret": "proofs-tls", "controller": "traefik", "className": "traefik"}},
    "storage-identity": {"objectStorage": {"credentials": "injected"}},
    "worker-volumes": {"worker": {"volume": "ephemeral"}},
}


def comparable(objects):
    """The specs by kind and name. Neither the order of variables and volumes matters, nor where variables come from."""
    specs = {(one["kind"], name_of(one)): one["spec"] for one in objects if "spec" in one}
    for pod in pods_of(objects).values():
        # Only the chart has the job `upgrade`, which reads this label and this container.
        if pod["metadata"]["labels"].pop("zkp-network/image", None):
            pod["spec"]["initContainers"] = [one for one in pod["spec"]["initContainers"] if one["name"] != "version"]
        container = pod["spec"]["containers"][0]
        container["env"] = variables_of(objects, container)
        container.pop("envFrom", None)
        if "ZKP_POOLS" in container["env"]:
            container["env"]["ZKP_POOLS"] = sorted(container["env"]["ZKP_POOLS"].split(","))
        if "serviceAccountName" in pod["spec"]:  # The component `object-storage` names a secret that need not exist.
            container["env"] = {name: value for name, value in container["env"].items() if not name.startswith("AWS_")}
        pod["spec"]["volumes"].sort(key=lambda volume: volume["name"])
    return specs


@pytest.mark.parametrize(
    ("name", "components", "values"),
    [
        ("staging", [], [STAGING]),
        ("production", [], [PRODUCTION]),
        ("fleet", [], [PRODUCTION, FLEET]),
        ("fleet", list(COMPONENTS), [PRODUCTION, FLEET, *COMPONENTS.values()]),
    ],
)
def test_an_overlay_has_the_objects_of_the_chart(render, tmp_path, name, components, values):
    objects = overlay(tmp_path, name, *components)
    order = [variable["name"] for variable in pods_of(objects)["api-gateway"]["spec"]["containers"][0]["env"]]
    assert order.index("NAMESPACE") < order.index("ZKP_PUBLIC_URL"), "a variable can only refer to an earlier one"
    of_overlay = comparable(objects)
    of_overlay.pop(("HorizontalPodAutoscaler", "worker"), None)  # Only the base counts tasks, because older adapters know no pools.
    of_chart = comparable(render(yaml.safe_load((MANIFESTS / "base/values.yaml").read_text()), *values))
    if components:  # With an Ingress, the chart lets all pods reach the gateways, and the component needs a label on the controller's.
        assert of_overlay["NetworkPolicy", "api-gateway"]["ingress"][0].pop("from")
    for key, spec in of_overlay.items():
        assert spec == of_chart[key], key
    missing_policies = [policy for kind, policy in of_chart.keys() - of_overlay.keys() if kind == "NetworkPolicy"]
    assert [policy for policy in missing_policies if not re.search("zkp-|toolbox|test-", policy)] == []


def test_the_autoscaler_of_the_base_wants_a_slot_for_each_task(tmp_path: Path) -> None:
    objects = overlay(tmp_path, "staging")
    (metric,) = find(objects, "HorizontalPodAutoscaler", "worker")["spec"]["metrics"]
    assert metric["external"]["target"]["averageValue"] == settings_of(objects, "worker")["ZKP_SLOTS"]


def test_an_autoscaler_wants_the_work_of_its_pool_done_in_a_minute(render: Render) -> None:
    objects = render(EVERYTHING, {"pools": {"large": {"slots": 3}}})
    trigger = find(objects, "ScaledObject", "worker-large")["spec"]["triggers"][0]["metadata"]
    assert 'pool="large"' in trigger["query"] and trigger["threshold"] == "180"
    assert pods_of(objects)["worker-large"]["spec"]["containers"][0]["resources"]["requests"]["memory"] == "32Gi"
    assert "large=32768" in settings_of(objects, "api-gateway")["ZKP_POOLS"].split(",")


def test_the_programs_are_confined_more_than_pod_security_demands(render: Render) -> None:
    pods = pods_of(render(EVERYTHING))
    for spec in (pods[name]["spec"] for name in ("coordinator", "api-gateway", "worker", "worker-large")):
        assert spec["automountServiceAccountToken"] is False
        assert all(one["securityContext"]["readOnlyRootFilesystem"] for one in spec["containers"] + spec["initContainers"])


def test_both_ways_begin_with_the_same_members(render):
    members = yaml.safe_load((MANIFESTS / "bootstrap.yaml").read_text())["data"]["ZKP_CLUSTER"]
    objects = render(DATABASE)
    assert settings_of(objects, "setup")["MEMBERS"] == members
    assert "coordinator-2=" + settings_of(objects, "coordinator")["ZKP_ADDRESS"].replace("$(ZKP_ID)", "coordinator-2") in members.split(",")


@pytest.mark.parametrize(
    ("values", "message"),
    [
        ({"database": {"existingSecret": ""}}, "There is no database"),
        ({"trail": True}, "trail"),
        ({"trial": "false"}, "trial"),
        ({"worker": None}, "worker"),
        ({"ingress": {"tlsSecret": "tls"}}, "needs ingress.host"),
        ({"ingress": {"controller": "traefik"}}, "needs ingress.host"),
        (published(), "ingress.host needs ingress.controller"),
        (published(controller="other"), "ingress.streamsRequests=true"),
        (published(controller="nginx"), "controller"),
        (published(controller="envoy-gateway"), "envoy-gateway reads no Ingress"),
        (published(controller="f5-nginx", parentRefs=[LISTENER]), "f5-nginx reads no HTTPRoute"),
        (published(parentRefs=[LISTENER]), "needs ingress.controller"),
        (published(controller="traefik", parentRefs=[{"name": "public"}]), "would also serve plain HTTP"),
        (published(controller="traefik", parentRefs=[LISTENER], tlsSecret="tls"), "the Gateway has the class and the certificate"),
        (published(controller="f5-nginx", annotations={"nginx.ingress.kubernetes.io/auth-url": "a"}), "f5-nginx would ignore"),
        (published(controller="traefik", parentRefs=[LISTENER], annotations={"traefik.ingress.kubernetes.io/a": "a"}), "would ignore"),
        (published(controller="f5-nginx", annotations={"nginx.org/location-snippets": "proxy_request_buffering on;"}), "must stay off"),
        (published(controller="f5-nginx", annotations={"nginx.org/location-snippets": "# proxy_request_buffering off;"}), "must stay off"),
        (published(controller="ingress-nginx", annotations={"nginx.ingress.kubernetes.io/proxy-request-buffering": "on"}), "must stay off"),
        ({"podSecurityContext": {"runAsUser": 0}}, "runAsUser"),
        ({"networkPolicies": {"nameServerPort": 1053}}, "needs networkPolicies.nameServers"),
        ({"networkPolicies": {"gatewayEgress": [{}]}}, "gatewayEgress"),
        ({"networkPolicies": {"gatewayEgress": [{"to": []}]}}, "gatewayEgress"),
        ({"networkPolicies": {"coordinatorEgress": [{"ipBlock": {"cidr": "192.0.2.0/24"}}]}}, "ipBlock"),
        ({"gateway": {"env": {"A": {"secretKeyRef": {"name": "a", "key": "a"}}}}}, "secretKeyRef"),
        ({"coordinator": {"env": {"ZKP_DATABASE": from_secret("a")}}}, "the chart sets ZKP_DATABASE itself"),
        ({"certificates": {"issuerRef": {"name": "ca"}}}, "needs certificates.source"),
        ({"image": {"registry": "https://registry.example"}}, "registry"),
        ({"image": {"tag": 1.10}}, "image.tag must be in quotes"),
        ({"coordinator": {"env": {"ZKP_CLUSTER": "a"}}}, "would start a cluster again"),
        ({"gateway": {"resources": {"requests": {"memory": "4Gi"}}}}, "requests.memory is above limits.memory"),
        ({"worker": {"cpuLimit": 4}, "pools": {"large": {"cpu": "4500m"}}}, "pools.large: cpu is above cpuLimit"),
        ({"objectStorage": {"webIdentity": {"roleArn": "role"}}}, "set credentials=webIdentity"),
        ({"objectStorage": {"credentials": "webIdentity"}}, "webIdentity.roleArn"),
        ({"coordinator": {"replicas": 2}}, "replicas"),
        ({"worker": {"memory": "4G"}}, "memory"),
        ({"worker": {"memoryLimit": "4Gi"}}, "memoryLimit must be above memory"),
        ({"worker": {"keyMemory": "5Gi"}}, "keyMemory is a part of memory"),
        ({"worker": {"minReplicas": 11}}, "minReplicas is above maxReplicas"),
        ({"worker": {"env": {"ZKP_SLOTS": 4}}}, "the chart sets ZKP_SLOTS itself"),
        ({"gateway": {"env": {"ZKP_DATABASE": "x"}}}, "the chart sets ZKP_DATABASE itself"),
        ({"gateway": {"publicUrls": ['https://a"\nb']}}, "publicUrls"),
        ({"pools": {"Large": {}}}, "Large"),
        ({"pools": {"small": None}}, "there must be at least one"),
        ({"pools": {"large": {"memory": "4096Mi"}}, "autoscaler": {"kind": "hpa"}}, "large and small have the same memory"),
        ({"monitoring": {"prometheusOperator": True}}, "monitoring.apiKeySecret"),
    ],
)
def test_a_mistake_is_named(tmp_path, values, message):
    done = template(DATABASE, values, folder=tmp_path)
    assert done.returncode and message in done.stderr, done.stderr


def test_a_value_that_is_left_empty_is_missed_or_changes_nothing_else(tmp_path):
    """Helm removes such a value together with its default."""
    defaults = yaml.safe_load((CHART / "values.yaml").read_text())
    for section, values in defaults.items():
        for key in values if isinstance(values, dict) else []:
            done = template(EVERYTHING, {section: {key: None}}, folder=tmp_path)
            assert not re.search("executing|YAML parse error|<nil>|: null", done.stderr + done.stdout.split("zkp-network.json")[0]), (
                section,
                key,
            )


def test_texts_and_numbers_reach_the_programs_unchanged(render):
    text = 'a: "b" $(HOME) $$ #\n---\n{{ fail }}'
    objects = render(DATABASE, {"worker": {"drainSeconds": 604800, "env": {"TEXT": text, "SIZE": 1 << 30}}})
    settings = settings_of(objects, "worker")
    assert (settings["TEXT"].replace("$$", "$"), settings["SIZE"], settings["ZKP_DRAIN_GRACE_S"]) == (text, "1073741824", "604800")
    assert "$(" not in settings["TEXT"].replace("$$", "")
    assert "image: zkp-worker:20261229\n" in run("helm", "template", CHART, "--set=trial=true,image.tag=20261229")


def test_a_value_wins_over_the_sizes_of_a_trial_and_over_the_worker(render):
    values = {"trial": True, "worker": {"replicas": 3, "cpu": 2.5}, "pools": {"idle": {"replicas": 0, "memory": "1.5Gi"}}}
    objects = render(values, {"gateway": {"resources": {"limits": {"memory": "3Gi"}}}})
    assert [find(objects, "Deployment", name)["spec"]["replicas"] for name in ("worker", "worker-idle")] == [3, 0]
    assert [settings_of(objects, "worker-idle")[name] for name in ("ZKP_THREADS", "ZKP_KEY_MEMORY_MIB")] == ["2", "384"]
    resources = pods_of(objects)["api-gateway"]["spec"]["containers"][0]["resources"]
    assert resources == {"requests": {"cpu": "50m", "memory": "64Mi"}, "limits": {"memory": "3Gi"}}


def test_all_images_come_from_the_registry(render):
    for pod in pods_of(render(EVERYTHING)).values():
        assert pod["spec"]["imagePullSecrets"] == [{"name": "login"}]
        for container in pod["spec"]["containers"] + pod["spec"].get("initContainers", []):
            assert re.fullmatch(r"registry\.example:5000/zkp/(zkp-[a-z-]+:0\.\d+\.\d+|postgres:15)", container["image"])


def test_an_upgrade_tells_old_pods_from_new_ones_by_registry_and_tag(render: Render) -> None:
    images = [{"registry": registry, "tag": tag} for registry in ("a.example", "b.example") for tag in ("1", "2")]
    assert len({pods_of(render(DATABASE, {"image": image}))["worker"]["metadata"]["labels"]["zkp-network/image"] for image in images}) == 4


@pytest.mark.parametrize("memory", ["1Gi", "4Gi", "5Gi", "32Gi"])
def test_a_worker_has_room_for_its_keys_but_no_more_of_its_nodes_disk_than_autopilot_allows(render, memory):
    objects = render(DATABASE, {"worker": {"memory": memory}})
    spec, settings = pods_of(objects)["worker"]["spec"], settings_of(objects, "worker")
    limit = spec["containers"][0]["resources"]["limits"].get("ephemeral-storage")
    volume = next(volume for volume in spec["volumes"] if volume["name"] == "data")
    assert int(limit.removesuffix("Gi")) <= 10 if "emptyDir" in volume else limit is None
    if limit:  # The keys of running proofs fit into the memory, and are on the disk before old ones are removed.
        needed_mib = int(settings["ZKP_KEY_DISK_MIB"]) + (int(memory.removesuffix("Gi")) << 10)
        assert all(int(size.removesuffix("Gi")) << 10 > needed_mib for size in (limit, volume["emptyDir"]["sizeLimit"]))


@pytest.mark.parametrize("credentials", ["secret", "webIdentity", "injected"])
def test_workers_get_no_credentials(render, credentials):
    identity = {"roleArn": "role"} if credentials == "webIdentity" else {}
    pods = pods_of(render(DATABASE, {"objectStorage": {**BUCKET, "credentials": credentials, "webIdentity": identity}}))
    for name, expected in {"worker": False, "coordinator": True, "api-gateway": True}.items():
        assert bool(re.search("AWS_|zkp-storage", json.dumps(pods[name]))) == expected


def test_the_ingress_has_each_path_of_the_api_but_the_metrics(render):
    paths = find(render(EVERYTHING), "Ingress", "api-gateway")["spec"]["rules"][0]["http"]["paths"]

    def is_published(path):
        return any(path == one["path"] or (one["pathType"] == "Prefix" and path.startswith(one["path"] + "/")) for one in paths)

    assert [path for path in yaml.safe_load((TOP / "api/openapi.yaml").read_text())["paths"] if not is_published(path)] == ["/metrics"]


@pytest.mark.parametrize("controller", ["envoy-gateway", "traefik", "nginx-gateway-fabric", "other"])
def test_a_route_replaces_the_ingress_and_has_no_time_limit(render: Render, controller: str) -> None:
    objects = render(DATABASE, published(controller=controller, parentRefs=[LISTENER], streamsRequests=True))
    assert "Ingress" not in [one["kind"] for one in objects]
    route = find(objects, "HTTPRoute", "api-gateway")["spec"]
    assert (route["parentRefs"], route["hostnames"]) == ([LISTENER], ["proofs.example"])
    assert settings_of(objects, "api-gateway")["ZKP_PUBLIC_URL"].endswith(",https://proofs.example")
    (rule,) = route["rules"]
    paths = find(render(EVERYTHING), "Ingress", "api-gateway")["spec"]["rules"][0]["http"]["paths"]
    kinds = {"Exact": "Exact", "Prefix": "PathPrefix"}
    assert rule["matches"] == [{"path": {"type": kinds[one["pathType"]], "value": one["path"]}} for one in paths]
    if controller == "nginx-gateway-fabric":
        reference = rule["filters"][0]["extensionRef"]
        assert "proxy_read_timeout 1h;" in find(objects, reference["kind"], reference["name"])["spec"]["snippets"][0]["value"]
    else:
        assert rule["timeouts"] == {"request": "0s"}


def test_a_snippet_of_the_user_keeps_the_buffering_off(render: Render) -> None:
    objects = render(DATABASE, published(controller="f5-nginx", annotations={"nginx.org/location-snippets": "deny 192.0.2.1;"}))
    snippet = find(objects, "Ingress", "api-gateway")["metadata"]["annotations"]["nginx.org/location-snippets"]
    assert snippet.splitlines() == ["proxy_request_buffering off;", "deny 192.0.2.1;"]


@pytest.mark.parametrize(
    ("values", "warning", "is_tested"),
    [
        (published(controller="other", streamsRequests=True), "The chart has no settings", True),
        (published(controller="ingress-nginx"), "ingress-nginx has had no security fixes", True),
        (published(controller="f5-nginx", test={"enabled": False}), "The controller rejects this Ingress unless", False),
    ],
)
def test_the_notes_say_what_the_chart_cannot_know(render: Render, values: Object, warning: str, is_tested: bool) -> None:
    notes = run("helm", "install", "zkp", CHART, "--dry-run=client", "--values=-", input=json.dumps(DATABASE | values)).split("NOTES:")[1]
    assert f"WARNING: {warning}" in notes
    assert ("test-ingress" in pods_of(render(DATABASE, values))) == is_tested == ("does not check the Ingress" not in notes)


def test_the_claims_keep_their_defaults(render: Render) -> None:
    """Kubernetes refuses an upgrade that changes the claims of a StatefulSet."""
    claims = [find(render({"trial": True}), "StatefulSet", name)["spec"]["volumeClaimTemplates"][0] for name in ("coordinator", "postgres")]
    assert [claim["spec"] for claim in claims] == [
        {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": size}}} for size in ("2Gi", "2Gi")
    ]


def test_each_claim_takes_a_size_and_a_class(render: Render) -> None:
    values = {name: {"disk": "20Gi", "storageClass": "fast"} for name in ("coordinator", "gateway")}
    values["gateway"]["volume"] = "ephemeral"
    objects = render(values, {"trial": True, "database": {"trialDisk": "20Gi"}, "worker": {"keyDisk": "18Gi", "storageClass": "fast"}})
    claims = [claim for one in objects for claim in one.get("spec", {}).get("volumeClaimTemplates", [])]
    volumes = [volume for pod in pods_of(objects).values() for volume in pod["spec"]["volumes"]]
    claims += [volume["ephemeral"]["volumeClaimTemplate"] for volume in volumes if "ephemeral" in volume]
    assert [(one["spec"]["resources"]["requests"]["storage"], one["spec"]["storageClassName"]) for one in claims] == [("20Gi", "fast")] * 4


@pytest.mark.parametrize(
    ("values", "ids"),
    [
        ({"openShift": True}, {}),
        ({"openShift": True, "podSecurityContext": {"runAsGroup": 0}}, {"runAsGroup": 0}),
        ({"podSecurityContext": IDS}, IDS),
    ],
)
def test_all_pods_take_the_ids_that_the_cluster_allows(render: Render, values: Object, ids: Object) -> None:
    for name, pod in pods_of(render(EVERYTHING, values)).items():
        others = {"runAsNonRoot": True, "fsGroupChangePolicy": "OnRootMismatch", "seccompProfile": {"type": "RuntimeDefault"}}
        assert pod["spec"]["securityContext"] == others | ids, name
        assert not re.search("runAsUser|runAsGroup", json.dumps([pod["spec"]["containers"], pod["spec"].get("initContainers")]))


def test_each_container_takes_the_limit_that_a_quota_needs(render: Render) -> None:
    limit = {"limits": {"cpu": "3"}}
    values = {"auxiliaryResources": limit, "database": {"trialResources": limit}, "worker": {"cpuLimit": 3}}
    for pod in pods_of(render(EVERYTHING, values, {name: {"resources": limit} for name in ("gateway", "coordinator")})).values():
        for container in pod["spec"]["containers"] + pod["spec"].get("initContainers", []):
            assert container["resources"]["limits"]["cpu"] == "3" and "memory" in container["resources"]["limits"], container["name"]


def test_gateways_know_their_name_in_another_cluster_domain(render: Render) -> None:
    urls = settings_of(render(DATABASE, {"clusterDomain": "k8s.example"}), "api-gateway")["ZKP_PUBLIC_URL"]
    domains = ["", ".$(NAMESPACE)", ".$(NAMESPACE).svc", ".$(NAMESPACE).svc.k8s.example"]
    assert urls.split(",") == [f"http://api-gateway{domain}:8080" for domain in domains]


def test_a_tainted_node_does_not_count_for_the_spread_of_coordinators(render: Render) -> None:
    constraints = pods_of(render(DATABASE, {"coordinator": {"nodes": "spread"}}))["coordinator"]["spec"]["topologySpreadConstraints"]
    assert [one.get("nodeTaintsPolicy") for one in constraints if one["whenUnsatisfiable"] == "DoNotSchedule"] == ["Honor"]


def test_variables_come_from_secrets(render: Render) -> None:
    from_field = {"valueFrom": {"fieldRef": {"fieldPath": "status.hostIP"}}}
    values = {name: {"env": {"A": from_secret(name)}} for name in ("gateway", "coordinator", "worker")}
    objects = render(DATABASE, values, {"pools": {"field": {"env": {"A": from_field}}, "plain": {"env": {"A": "text"}}}})
    for pod, name in {"api-gateway": "gateway", "coordinator": "coordinator", "worker": "worker"}.items():
        assert settings_of(objects, pod)["A"] == from_secret(name)["valueFrom"]
    assert [settings_of(objects, pool)["A"] for pool in ("worker-field", "worker-plain")] == [from_field["valueFrom"], "text"]


def test_further_egress_rules_open_only_what_they_name(render: Render) -> None:
    def rules(cidr: str, port: int) -> list[Object]:
        return [{"to": [{"ipBlock": {"cidr": cidr}}], "ports": [{"port": port}]}]

    policies = {"gatewayEgress": rules("192.0.2.1/32", 443), "coordinatorEgress": rules("192.0.2.2/32", 4318)}
    objects = render(DATABASE, {"networkPolicies": policies})
    jobs = ("setup", "end-bootstrap", "upgrade")  # They call Kubernetes, whose address the chart does not know.
    pods = {name: Peer(pod["metadata"]["labels"]) for name, pod in pods_of(objects).items() if name not in jobs}
    connections = itertools.product(pods, ("192.0.2.1", "192.0.2.2"), (443, 4318))
    allowed = {(name, address, port) for name, address, port in connections if allows(objects, pods[name], Peer(address=address), port)}
    assert allowed == {("api-gateway", "192.0.2.1", 443), ("coordinator", "192.0.2.2", 4318)}


def test_name_servers_with_other_labels_and_ports_can_be_reached(render: Render) -> None:
    peers = [{"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "dns"}}}]
    choices = {
        ("openshift-dns", 5353): {"openShift": True},
        ("dns", 1053): {"networkPolicies": {"nameServers": peers, "nameServerPort": 1053}},
        ("dns", 53): {"networkPolicies": {"nameServers": peers}},
    }
    for chosen, values in choices.items():
        objects = render(DATABASE, values)
        worker = Peer(pods_of(objects)["worker"]["metadata"]["labels"])
        for name, port in choices:
            assert allows(objects, worker, Peer(namespace={"kubernetes.io/metadata.name": name}), port) == ((name, port) == chosen)


def test_the_policies_allow_these_connections_and_no_others(render):
    objects = render(EVERYTHING, {"monitoring": {"openMetrics": True}})
    pods = {name: Peer(pod["metadata"]["labels"]) for name, pod in pods_of(objects).items()}
    jobs = ["setup", "end-bootstrap", "upgrade", "test-ingress"]
    others = {
        "neighbour": Peer({"app": "other"}),
        "stranger": Peer(namespace={}),
        "client": Peer(namespace={"zkp-network/client": "true"}),
        "monitoring": Peer(namespace={"kubernetes.io/metadata.name": "monitoring"}),
        "storage": Peer(address="192.0.2.1"),
        "internet": Peer(address="203.0.113.1"),
    }
    peers = {name: peer for name, peer in (pods | others).items() if name not in jobs}
    allowed = {
        (source, target, port)
        for source, target, port in itertools.product(peers, peers, (443, 5432, 7000, 8080, 8090, 8100, 9090))
        if {source, target} & pods.keys() and allows(objects, peers[source], peers[target], port)
    }
    servers, workers = ["api-gateway", "coordinator"], ["worker", "worker-large"]
    assert allowed == {
        *itertools.product([*servers, *workers, "toolbox"], ["coordinator"], [9090]),
        *itertools.product([*servers, "test-proof"], ["postgres"], [5432]),
        *itertools.product(["client", "monitoring", "test-proof"], ["api-gateway"], [8080]),
        *itertools.product(["monitoring"], workers, [8100]),
        *itertools.product(pods.keys() - jobs, ["storage"], [443]),
        *itertools.product(servers, others, [443]),  # The token service may be anywhere.
        ("coordinator", "coordinator", 7000),
        ("monitoring", "coordinator", 8090),
    }
    assert all(allows(objects, pods[name], others["internet"], 6443) for name in jobs)
    caches = [Peer({"k8s-app": "node-local-dns"}, {"kubernetes.io/metadata.name": "kube-system"}), Peer(address="34.118.224.10")]
    assert all(allows(objects, pods["worker"], cache, 53) for cache in caches)
    assert allows(objects, others["neighbour"], others["internet"], 443), "other pods of the namespace are not ours to restrict"


def test_workers_reach_a_storage_only_if_its_addresses_are_named(render):
    objects = render(DATABASE, {"objectStorage": {"url": "http://minio.storage:9000/zkp"}})
    pods, storage = pods_of(objects), Peer(namespace={})
    assert [allows(objects, Peer(pods[name]["metadata"]["labels"]), storage, 9000) for name in ("coordinator", "worker")] == [True, False]
    assert "ZKP_S3_URL" not in settings_of(objects, "worker")
