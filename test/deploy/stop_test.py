"""Programs of two protocols refuse each other, so scripts/deploy stops the old ones before it starts the new ones."""

import signal
from pathlib import Path

import pytest
from deploying import Deployments
from harness import Service, repeatedly, wait_until
from harness.cluster import Cluster
from versions import plant


@pytest.fixture
def deployments(cluster: Cluster) -> Deployments:
    return Deployments(cluster)


@pytest.fixture
def later(deployments: Deployments) -> Path:
    return Path(deployments.next_version(has_next_protocol=True))


def test_a_later_protocol_never_runs_beside_the_old_one(deployments: Deployments, later: Path) -> None:
    def programs(_: object) -> set[Path]:
        return {folder for kind in ("api-gateway", "coordinator", "worker") for folder in deployments.processes(kind)}

    with deployments.under_load(), repeatedly(programs, 0.1) as seen:
        status, output = deployments.deploy("canary 50", later)
        assert status == 0, output
    deployments.expect_only(later)
    assert {frozenset(moment) for moment in seen if moment} == {frozenset([deployments.present]), frozenset([later.resolve()])}

    status, output = deployments.deploy("rolling", deployments.present)
    assert status == 1 and "nothing was changed" in output and "older protocol" in output


def test_a_killed_stop_is_repeated(deployments: Deployments, later: Path, cluster: Cluster) -> None:
    for step in ("all nodes stop", "all nodes start", "smoke test"):
        assert deployments.deploy("rolling", later, (signal.SIGKILL, step))[0] == -signal.SIGKILL
    gateway = cluster.pid("api-gateway")
    status, output = deployments.deploy("rolling", later)
    assert (status, cluster.pid("api-gateway")) == (0, gateway) and "a cluster of their own" not in output
    deployments.expect_only(later)
    cluster("heal", "coordinator-2")
    assert f"{cluster('add', 'worker').strip()} {later.resolve()}" in cluster("nodes")


def test_programs_of_a_later_protocol_wait_or_are_refused(deployments: Deployments, later: Path, cluster: Cluster) -> None:
    worker = cluster("add", "worker", later).strip()
    wait_until("the worker is refused", lambda: "Upgrade the coordinator" in cluster("logs", worker))
    assert "Upgrade the coordinator" in cluster.attempt("zkp", "worker", "drain", "worker-1", ZKP_BIN_DIR=str(later)).stderr
    with Service(cluster.scratch / "keys.log", later / "zkp", "keys", "list", "--database", cluster.database) as command:
        assert command.says("programs of an older protocol still have")
    cluster("remove", worker)
    deployments.expect_only(deployments.present)


def test_broken_programs_of_a_later_protocol_stop_nothing(deployments: Deployments, later: Path, cluster: Cluster) -> None:
    plant("coordinator-exits", later)
    gateway = cluster.pid("api-gateway")
    assert deployments.deploy("rolling", later, (signal.SIGKILL, "in a cluster of their own"))[0] == -signal.SIGKILL
    deployments.take_back("rolling", later, "in a cluster of their own.*cannot start")
    assert cluster.pid("api-gateway") == gateway


def test_the_old_programs_return_if_the_migration_fails(deployments: Deployments, later: Path, cluster: Cluster) -> None:
    cluster.sql("ALTER FUNCTION fence OWNER TO postgres", "user=postgres")
    deployments.take_back("rolling", later, "must be owner of function fence")
