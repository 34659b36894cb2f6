"""A Prometheus with the files of deployments/monitoring, which watches the cluster of scripts/cluster."""

import re
import urllib.parse

import yaml
from harness import COORDINATORS, TOP, Service, wait_until

FILES = TOP / "deployments/monitoring"
FASTER = 30  # how many times shorter than in production the rules' durations are
SCRAPE_SECONDS = 2
TARGETS = {"zkp-gateway": ["api-gateway"], "zkp-coordinator": COORDINATORS, "zkp-worker": ["worker-1", "worker-2"]}


def faster(rules):
    """The rules with shorter durations: "5m", and "5 * 60" in a comparison with seconds."""
    rules = re.sub(r"\b(\d+)m\b", lambda minutes: f"{int(minutes[1]) * 60 // FASTER}s", rules)
    return rules.replace("* 60", f"* {60 // FASTER}")


def adapted(config, cluster, key_file):
    """The configuration for this cluster: other addresses, no TLS, and no Alertmanager."""
    del config["alerting"]
    config["global"].update(scrape_interval=f"{SCRAPE_SECONDS}s", evaluation_interval="1s")
    assert {job["job_name"] for job in config["scrape_configs"]} == set(TARGETS)
    for job in config["scrape_configs"]:
        job["static_configs"] = [{"targets": [cluster.address(node) for node in TARGETS[job["job_name"]]]}]
        if job.pop("scheme", "") == "https":
            del job["tls_config"]
            job["authorization"]["credentials_file"] = str(key_file)
    return config


class Prometheus(Service):
    def __init__(self, cluster):
        folder = cluster.scratch
        (folder / "api-key").write_text(cluster.api().key)
        (folder / "alerts.yaml").write_text(faster((FILES / "alerts.yaml").read_text()))
        config = adapted(yaml.safe_load((FILES / "prometheus.yml").read_text()), cluster, folder / "api-key")
        (folder / "prometheus.yml").write_text(yaml.safe_dump(config))
        super().__init__(
            folder / "prometheus.log", "prometheus", f"--config.file={folder}/prometheus.yml",
            f"--storage.tsdb.path={folder}/data", f"--web.listen-address={cluster.address('spare-1')}",
        )  # fmt: skip
        assert self.says("Server is ready"), self.log.read_text()
        self._api = cluster.api("spare-1")

    def query(self, expression):
        """The values of an expression now."""
        return self._api.get(f"/api/v1/query?query={urllib.parse.quote(expression, safe='')}")["data"]["result"]

    def firing(self):
        """The names of the alerts that fire."""
        return {alert["labels"]["alertname"] for alert in self._api.get("/api/v1/alerts")["data"]["alerts"] if alert["state"] == "firing"}

    def wait_for_alerts(self, names):
        try:
            wait_until(f"exactly {sorted(names)} fire", lambda: self.firing() == names, timeout_s=180)
        except AssertionError as error:
            error.add_note(f"these fire: {sorted(self.firing())}")
            raise
