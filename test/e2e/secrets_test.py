"""Only workers can read private inputs."""

import secrets
from pathlib import Path

import pytest
from harness import COORDINATORS, TOP, WORKERS, Service, attempt, run, wait_until
from network_of_processes import Processes
from running_network import long_task, tiny_task


@pytest.fixture
def network(network):
    if not isinstance(network, Processes):
        pytest.skip("these tests look into processes, which have the same programs as the containers")
    return network


def random_number():
    """It has 75 digits, so it is an element of the field."""
    return str(10**74 + secrets.randbelow(10**74))


def false_statement(secret):
    return {"circuit_type": "addition", "inputs": {"a": secret, "b": "1", "sum": "1"}}


def find(secret, *places):
    """The places that have the secret, in any of its encodings."""
    return run(TOP / "test/e2e/find_secret.py", secret, *places).splitlines()


class Observer:
    """Sees all of a cluster except the memory of workers and gateways, and the requests of clients."""

    def __init__(self, network, folder):
        self.network, self.folder, self.traffic = network, folder, folder / "traffic.pcap"

    def record(self):
        """Starts tcpdump on the ports of the nodes. Its buffer has 64 MiB, because a busy machine reads it late."""
        addresses = [self.network.address(node, kind) for node in COORDINATORS for kind in ("http", "grpc", "raft")]
        addresses += [self.network.address(node) for node in WORKERS]
        ports = " or ".join(f"port {address.rpartition(':')[2]}" for address in addresses)
        return Service(self.folder / "tcpdump.log", "tcpdump", "-i", "lo", "-B", "65536", "-U", "-Z", "root", "-w", self.traffic, ports)

    def wait_for_traffic(self):
        """Waits until all packets so far are recorded. The kernel hands them over with a delay of up to a second."""
        marker = secrets.token_hex(16)
        self.network.api_of("coordinator-1").send("GET", "/health", None, {"X-Marker": marker})
        wait_until("the traffic is recorded", lambda: marker.encode() in self.traffic.read_bytes())

    def places_with(self, secret, task, workers=()):
        """Searches answers, metrics, traffic, the database, all files of the cluster, and the memory of the coordinators.

        `workers` are those that run, and so can be asked for their metrics.
        """
        network, answers, dump = self.network, self.folder / "answers", self.folder / "database"
        questions = [(network.api, path) for path in ("/metrics", "/api/v1/proof", f"/api/v1/proof/{task}")]
        questions += [(network.api_of(node), "/metrics") for node in [*COORDINATORS, *workers]]
        responses = [api.send("GET", path) for api, path in questions]
        assert {status for status, _ in responses} == {200}
        answers.write_text("".join(text for _, text in responses))
        # PostgreSQL compresses long values in its own files. The files of circuits are large, and no secret.
        database = f"host={network.folder}/postgres dbname=zkp_network user=zkp_user"
        run("pg_dump", database, "--exclude-table-data=artifact*", "--file", dump)
        self.wait_for_traffic()
        memory = [f"--process={network.pid(node)}" for node in COORDINATORS]
        return find(secret, answers, self.traffic, dump, network.folder, *memory)


@pytest.fixture
def observer(network, tmp_path):
    try:
        Path(f"/proc/{network.pid('coordinator-1')}/mem").open("rb").close()
    except PermissionError:
        pytest.skip("reading the memory of the coordinators needs root and CAP_SYS_PTRACE")
    if attempt("tcpdump", "-i", "lo", "-L").returncode != 0:
        pytest.skip("tcpdump needs root and CAP_NET_RAW")
    observer = Observer(network, tmp_path)
    with observer.record() as tcpdump:
        assert tcpdump.says("listening on lo"), tcpdump.log.read_text()
        yield observer
        tcpdump.process.terminate()
        assert tcpdump.says(r"(?m)^0 packets dropped by kernel"), tcpdump.log.read_text()


def test_the_search_finds_what_is_public(network, observer):
    public = random_number()
    task = network.submit(tiny_task(public))
    network.assert_completed_once(task)
    places = observer.places_with(public, task, workers=WORKERS)
    assert {"answers", "database"} <= {Path(place).name for place in places}
    assert any(place.startswith(str(network.folder)) for place in places)
    assert any(place.startswith("the memory of process") for place in observer.places_with(task, task))


def test_a_private_input_is_nowhere_while_its_task_waits_or_after_it_has_completed(network, observer):
    secret = random_number()
    network.stop(*WORKERS)
    task = network.submit(long_task(secret))
    assert observer.places_with(secret, task) == []

    network.start(*WORKERS)
    network.assert_completed_once(task)
    assert observer.places_with(secret, task, workers=WORKERS) == []


def test_a_private_input_is_nowhere_while_its_task_runs(network, observer):
    secret = random_number()
    task, _ = network.freeze_workers_in_mid_proof(long_task(secret))
    assert observer.places_with(secret, task) == []
    network.thaw(*WORKERS)
    network.assert_completed_once(task)


def test_a_private_input_is_nowhere_after_its_task_has_failed(network, observer):
    secret = random_number()
    task = network.submit(false_statement(secret))
    assert network.result_of(task)["status"] == "failed"
    assert observer.places_with(secret, task, workers=WORKERS) == []


def test_the_traffic_between_nodes_does_not_show_the_id_of_a_task(network, observer):
    network.stop(*WORKERS)
    network.start(*WORKERS)
    task = network.submit(false_statement(random_number()))
    assert network.result_of(task)["status"] == "failed"
    observer.wait_for_traffic()
    assert find("coordinator.zkp.internal", observer.traffic)  # The workers name the server before they encrypt.
    assert find(task, observer.traffic) == []


def test_the_key_for_private_inputs_is_replaced_while_a_task_waits(network):
    """These are the steps of docs/PRODUCTION_DEPLOYMENT.md#certificates."""
    certificates = network.folder / "certificates"
    key_file = certificates / "inputs-private.pem"

    def distribute(private_keys):
        key_file.write_text(private_keys)
        renewed = network.zkp("certs", "renew", certificates)
        assert renewed.returncode == 0, renewed.stderr

    def keys_in_use():
        return set(network.sql("SELECT encode(substr(sealed, 1, 8), 'hex') FROM task_inputs").split())

    network.stop(*WORKERS)
    with_old_key = network.submit(tiny_task(1))
    old = keys_in_use()
    new_key = run("openssl", "genpkey", "-algorithm", "X25519")
    distribute(new_key + key_file.read_text())
    network.stop("api-gateway")
    network.start("api-gateway")
    with_new_key = network.submit(tiny_task(2))
    assert len(keys_in_use() - old) == 1

    network.start(*WORKERS)
    network.assert_completed_once(with_old_key, with_new_key)
    assert keys_in_use() == set()

    distribute(new_key)
    network.stop(*WORKERS)
    network.start(*WORKERS)
    network.assert_completed_once(network.submit(tiny_task(3)))
