"""Metrics, dashboard and alerts fit together, on a cluster with a real Prometheus."""

import json
import re
import shutil
from pathlib import Path

import pytest
import yaml
from alert_faults import FAULTS, prove
from harness import TOP, dev, repeatedly, run, wait_until
from harness.server import Handler, Server
from prometheus import FILES, Prometheus

RULES = yaml.safe_load((FILES / "alerts.yaml").read_text())["groups"][0]["rules"]
ALERTS = {rule["alert"]: rule for rule in RULES if "alert" in rule}


class Receiver(Handler):
    def do_POST(self):
        self.read_body()
        self.answer(self.server.status)


@pytest.fixture(scope="module")
def watched(module_cluster):
    """A cluster that has made a proof, and has a webhook."""
    module_cluster("proxies")
    with Server(Receiver) as receiver:
        module_cluster.receiver, receiver.status = receiver, 200
        api = module_cluster.up(ZKP_POOLS="small=1024,large=4096", ZKP_WEBHOOK_DESTINATIONS=receiver.url)
        body = {"url": f"{receiver.url}/hook", "labels": {"hook": "yes"}}
        receiver.webhook = api.call("POST", "/api/v1/webhooks", json.dumps(body).encode())["webhook_id"]
        assert prove(api) == 200
        yield module_cluster


@pytest.fixture(scope="module")
def prometheus(watched):
    with Prometheus(watched) as server:
        yield server


def expect_valid_metrics(api):
    """promtool checks names, types and help texts."""
    status, metrics = api.send("GET", "/metrics")
    assert status == 200
    run("promtool", "check", "metrics", input=metrics)


def test_each_alert_has_a_fault():
    assert set(ALERTS) == set(FAULTS)


def test_each_alert_links_to_its_instructions():
    headings = re.findall(r"(?m)^#+ (.*)$", (TOP / "docs/guides/troubleshooting.md").read_text())
    for name, alert in ALERTS.items():
        assert name in headings
        assert alert["annotations"]["runbook_url"].endswith(f"/docs/troubleshooting.html#{name.lower()}")


def test_the_configuration_is_valid_with_the_files_of_its_operator(tmp_path):
    files = shutil.copytree(FILES, tmp_path / "monitoring")
    for name in ("api-key", "ca.crt"):
        (files / name).touch()
    run("promtool", "check", "config", files / "prometheus.yml")


def test_the_rules_pass_their_unit_tests():
    run("promtool", "test", "rules", Path(__file__).with_name("alerts_test.yaml"))


@pytest.mark.parametrize("node", ["coordinator-1", "worker-1", "api-gateway"])
def test_the_metrics_of_a_node_are_valid(watched, node):
    expect_valid_metrics(watched.api(node))


def test_the_metrics_of_zkp_dev_are_valid(tmp_path):
    with dev(tmp_path / "dev") as service:
        assert prove(service.api()) == 200
        expect_valid_metrics(service.api())


def test_the_queries_of_the_dashboard_the_alerts_and_the_autoscaler_have_results(watched, prometheus):
    panels = json.loads((FILES / "dashboard.json").read_text())["panels"]
    queries = [target["expr"].replace("$__rate_interval", "20s") for panel in panels for target in panel.get("targets", [])]
    queries += sorted(set(re.findall(r"\bzkp_\w+", " ".join(alert["expr"] for alert in ALERTS.values()))))
    api = watched.api()
    autoscaler = yaml.safe_load((TOP / "deployments/kubernetes/base/worker-autoscaler.yaml").read_text())
    metric = autoscaler["spec"]["metrics"][0]["external"]["metric"]
    (label,) = metric["selector"]["matchExpressions"]
    queries += [f'{metric["name"]}{{{label["key"]}="{value}"}}' for value in label["values"]]
    with repeatedly(lambda _: prove(api)):
        for query in queries:
            wait_until(f"{query} has a result", lambda query=query: prometheus.query(query), timeout_s=180)


@pytest.mark.parametrize("alert", ALERTS)
def test_a_fault_fires_its_alert_and_no_other(watched, prometheus, alert):
    """First, the cluster must have recovered from the fault before, and its alert must have ended."""
    watched.up()
    prometheus.wait_for_alerts(set())
    with FAULTS[alert](watched):
        prometheus.wait_for_alerts({alert})
