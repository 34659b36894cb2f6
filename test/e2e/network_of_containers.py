"""The cluster of deployments/docker/docker-compose-cluster.yml, with the names and ports of that file."""

import os
import shutil
import socket
import subprocess

from harness import COORDINATORS, TOP, Api, attempt, run
from running_network import Network

FILES = TOP / "deployments/docker"
TAG = os.environ.get("ZKP_TAG", "latest")
NETWORKS = ["zkp-cluster", "zkp-cluster-workers"]
ALL_COORDINATORS = ["--coordinators", ",".join(f"zkp-{node}:9090" for node in COORDINATORS)]


def container(node):
    return "zkp-postgres-cluster" if node == "postgres" else f"zkp-{node}"


def inspect(node, template):
    return run("docker", "inspect", "--format", template, container(node)).strip()


def has_image(name):
    return attempt("docker", "image", "inspect", name).returncode == 0


def compose_command(*files):
    command = ["docker-compose"] if shutil.which("docker-compose") else ["docker", "compose"]
    return command + [word for file in files for word in ("-f", FILES / file)]


class Containers(Network):
    def __init__(self):
        """Builds the images that are missing, which has no time limit, and starts the containers."""
        files = ["docker-compose-cluster.yml"]
        if not has_image("postgres:15") and subprocess.run(["docker", "pull", "--quiet", "postgres:15"], check=False).returncode != 0:
            files.append("docker-compose-no-registry.yml")
        self._compose = compose_command(*files)
        self._settings = {name: value for name, value in os.environ.items() if name.startswith("ZKP_")}
        if not has_image(f"zkp:{TAG}"):
            subprocess.run([*compose_command("docker-compose.yml"), "build"], check=True)
        subprocess.run([*self._compose, "up", "-d"], check=True)
        key = run("docker", "exec", container("api-gateway"), "zkp", "keys", "create", "--role", "admin", "--all-metrics")
        self.api = Api(self.api_of("api-gateway").url, key.strip())

    def _run_compose(self, *arguments):
        run(*self._compose, *arguments, settings=self._settings)

    def start(self, *nodes):
        for node in nodes:
            run("docker", "start", container(node))

    def stop(self, *nodes):
        for node in nodes:
            run("docker", "stop", container(node))

    def kill(self, *nodes, signal="KILL"):
        run("docker", "kill", "--signal", signal, *map(container, nodes))

    def disconnect(self, coordinator):
        for network in NETWORKS:
            run("docker", "network", "disconnect", network, container(coordinator))

    def connect(self, coordinator):
        connected = inspect(coordinator, "{{range $name, $_ := .NetworkSettings.Networks}}{{$name}} {{end}}").split()
        for network in NETWORKS:
            if network not in connected:
                run("docker", "network", "connect", network, container(coordinator))

    def repair(self):
        self._run_compose("up", "-d")
        for node in COORDINATORS:
            self.connect(node)
        super().repair()

    def heal(self, coordinator):
        """The coordinator starts without a list of members, and gets the settings of the file once it is a member."""
        name = container(coordinator)
        address = f"{name}:7000/{name}:9090/{name}:8090"
        self._run_compose("rm", "--stop", "--force", coordinator)
        run("docker", "volume", "rm", f"zkp-cluster-{coordinator}")
        removed = self.zkp("cluster", "remove", coordinator)
        assert removed.returncode == 0, removed.stderr
        self._run_compose("run", "-d", "--no-deps", "--name", name, "-e", "ZKP_CLUSTER=", "-e", f"ZKP_ADDRESS={address}", coordinator)
        added = self.zkp("cluster", "add", f"{coordinator}={address}")
        assert added.returncode == 0, added.stderr
        self.stop(coordinator)
        run("docker", "rm", name)
        self._run_compose("up", "-d", "--no-deps", coordinator)

    def is_running(self, node):
        return inspect(node, "{{.State.Running}}") == "true"

    def is_healthy(self, node):
        return inspect(node, "{{.State.Health.Status}}") == "healthy"

    def log(self, node):
        result = attempt("docker", "logs", container(node))
        assert result.returncode == 0, result.stderr
        return result.stdout + result.stderr

    def api_of(self, node):
        port = 8080 if node == "api-gateway" else 8090 + COORDINATORS.index(node)
        return Api(f"http://127.0.0.1:{port}")

    def sql(self, query):
        return run("docker", "exec", container("postgres"), "psql", "-U", "zkp_user", "-d", "zkp_network", "-AtXc", query).strip()

    def zkp(self, *arguments):
        docker = ["docker", "run", "--rm", "--network", "zkp-cluster", "--volume", "zkp-cluster-ca:/run/ca:ro", f"zkp:{TAG}"]
        return attempt(*docker, *arguments, "--certificates", "/run/ca/operator", *ALL_COORDINATORS)

    def zkp_as_stranger(self, *arguments):
        docker = ["docker", "run", "--rm", "--network", "zkp-cluster", "--entrypoint", "bash", f"zkp:{TAG}"]
        script = 'zkp certs init /tmp/other >/dev/null; zkp "$@" --certificates /tmp/other/operator'
        return attempt(*docker, "-euc", script, "-", *arguments, *ALL_COORDINATORS)

    def run_compromised_worker(self):
        build = ["docker", "build", "--network", "host", "--build-arg", f"TAG={TAG}", "--tag", "zkp-worker:compromised"]
        subprocess.run([*build, TOP / "test/escape"], check=True)
        database, host = inspect("postgres", "{{range .NetworkSettings.Networks}}{{.IPAddress}} {{.Gateway}}{{end}}").split()
        with socket.create_server(("", 0)) as on_host:
            targets = {
                "FOLDER": "/var/lib/zkp/worker",
                "FILE": "/usr/local/bin/health",
                "PROCESS": "1",
                # The coordinators' other ports are no targets: UDP reaches them, because the worker needs it to look up names.
                "SERVERS": f"{database}:5432 {host}:{on_host.getsockname()[1]}",
            }
            variables = [word for name, value in targets.items() for word in ("-e", f"ZKP_ESCAPE_{name}={value}")]
            command = [*self._compose, "run", "-T", "--rm", "--no-deps", *variables, "worker-1"]
            result = attempt(*command, settings={**self._settings, "ZKP_TAG": "compromised"})
        return result.stdout + result.stderr
