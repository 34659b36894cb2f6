"""The fixtures of the tests with real pods. Each test has the whole node, because its cores hold little more than one network."""

import os
import re
import subprocess
from contextlib import ExitStack, contextmanager

import pytest
import yaml
from harness import TOP, run
from kube import CHART, REGISTRY, Namespace, Network


@contextmanager
def network_for(request, name):
    """If a test fails meanwhile, the pods' logs are kept in build/ci/pod-logs."""
    assert "NODE_FOLDER" in os.environ, "these tests change the Kubernetes that they find; run them with scripts/ci deploy kubernetes"
    network, failures = Network(name), request.session.testsfailed
    yield network
    if request.session.testsfailed > failures:
        network.keep_logs(TOP / "build/ci/pod-logs" / re.sub(r"\W+", "-", request.node.nodeid))
    network.delete()


@pytest.fixture
def network(request):
    """Its namespace does not exist yet."""
    with network_for(request, getattr(request, "param", "zkp")) as made:
        yield made


@pytest.fixture(scope="module")
def module_network(request):
    """Like `network`, but the tests of a file share it."""
    with network_for(request, "zkp") as made:
        yield made


@pytest.fixture
def workspace(tmp_path):
    """A folder in which the guide's paths work."""
    for name in ("deployments", "scripts"):
        (tmp_path / name).symlink_to(TOP / name)
    return tmp_path


@pytest.fixture
def database(request, workspace):
    """A PostgreSQL in another namespace. The workspace gets the guide's files database-url and ca.crt."""
    certificate, key = workspace / "ca.crt", workspace / "server.key"
    name = ["-subj", "/CN=postgres.db", "-addext", "subjectAltName=DNS:postgres.db"]
    run("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", *name, "-out", certificate, "-keyout", key)
    options = "sslmode=verify-full&sslrootcert=/run/secrets/database/ca.crt"
    (workspace / "database-url").write_text(f"postgresql://zkp_user:test@postgres.db/zkp_network?{options}")
    with network_for(request, "db"):
        namespace = Namespace("db")
        namespace.create()
        files = [f"--from-file={certificate}", f"--from-file={key}", "--from-literal=password=test"]
        namespace.kubectl("create", "secret", "generic", "trial-database", *files)
        values = f"trial=true,image.registry={REGISTRY},networkPolicies.enabled=false"
        namespace.apply(*yaml.safe_load_all(run("helm", "template", CHART, "--set", values, "--show-only=templates/trial-database.yaml")))
        namespace.kubectl("rollout", "status", "statefulset/postgres")
        yield namespace


@pytest.fixture(scope="module")
def start():
    """A function that starts a program on the node, until the tests of the file have ended."""
    with ExitStack() as stack:

        def start_program(name, *arguments):
            log = stack.enter_context((TOP / f"build/ci/kubernetes-node/{name}.log").open("w"))
            stack.callback(stack.enter_context(subprocess.Popen([name, *arguments], stdout=log, stderr=log)).kill)

        yield start_program
