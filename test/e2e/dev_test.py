"""The whole network in one process: what it proves, what survives kill -9, and what stays secret."""

import contextlib
import json
import sqlite3
import stat
import statistics
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime

import pytest
from harness import TIMEOUT_S, Api, Service, attempt, dev, memory_mib, program, run, wait_until
from running_network import tiny_task

ZKP = program("zkp")


@pytest.fixture
def data(tmp_path):
    return tmp_path / "data"


@pytest.fixture
def service(data):
    """After each test, SIGTERM must end it with the status 0."""
    with dev(data) as started:
        yield started
        assert stop(started) == 0


@pytest.fixture
def api(service):
    return service.api()


def stop(service):
    """Sends SIGTERM, and returns the exit status."""
    service.process.terminate()
    return service.process.wait(TIMEOUT_S)


def prove(api, body):
    status, text = api.send("POST", "/api/v1/proof", json.dumps(body).encode())
    assert status == 202, text
    task = api.result_of(json.loads(text)["task_id"])
    assert task["status"] == "completed", task
    return task


def column(data, query):
    with contextlib.closing(sqlite3.connect(data / "zkp.db")) as database:
        return [value for (value,) in database.execute(query)]


def files_with(text, folder):
    return attempt("grep", "--recursive", "--no-messages", "--files-with-matches", "--fixed-strings", "-e", text, folder).stdout


def test_tiny_tasks_get_their_inputs_as_public_signals(api, record_property):
    tasks = [prove(api, tiny_task(number)) for number in range(1, 22)]
    assert [task["result"]["public_signals"] for task in tasks] == [[str(number)] for number in range(1, 22)]
    times = [datetime.fromisoformat(task["completed_at"]) - datetime.fromisoformat(task["created_at"]) for task in tasks]
    record_property("from submission to completion, median of 21", f"{statistics.median(times).total_seconds() * 1000:.0f} ms")


def test_other_websites_cannot_use_the_api(api):
    assert api.send("GET", "/api/v1/proof", None, {"Host": "evil.example"})[0] == 421
    assert api.send("GET", "/health", None, {"Host": "evil.example"})[0] == 200  # Probes use any name.
    form = b'--limit\r\nContent-Disposition: form-data; name="task"\r\n\r\nx\r\n--limit--\r\n'
    headers = {"Origin": "https://evil.example", "Content-Type": "multipart/form-data; boundary=limit"}
    assert api.send("POST", "/api/v1/proof", form, headers)[0] == 403


def test_private_inputs_are_encrypted_deleted_and_never_shown(api, data, service):
    secret = "the-marker-7261548893"
    task = prove(api, {"circuit_type": "merkle_tree", "public_inputs": ["1"], "private_inputs": [secret]})
    assert task["result"]["verified"] is True
    assert secret not in json.dumps([task, api.get("/api/v1/proof")])
    assert secret not in service.log.read_text()
    assert files_with(secret, data) == ""
    assert files_with(task["task_id"], data) != ""
    assert column(data, "SELECT count(*) FROM task_inputs") == [0]


def test_only_the_owner_can_read_the_keys(api, data):
    for key in ("inputs-private.pem", "fingerprint.key", "ca.key", "receipt.key"):
        assert stat.S_IMODE((data / key).stat().st_mode) == 0o600, key


def test_a_submission_waits_for_a_network_that_starts(data, tmp_path, closed_port):
    address = f"127.0.0.1:{closed_port}"
    submit = [ZKP, "proof", "submit", "test", "--public", "1", "--url", f"http://{address}", "--wait"]
    with Service(tmp_path / "client.log", *submit) as client:
        assert client.says("(?m)^Waiting for the network"), client.log.read_text()
        with Service(tmp_path / "dev.log", ZKP, "dev", "--data-dir", data, "--listen", address) as service:
            assert client.process.wait(TIMEOUT_S) == 0, client.log.read_text()
            assert stop(service) == 0


def test_one_command_replaces_the_key_of_a_built_in_circuit(data):
    with dev(data) as service:
        api, keys = service.api(), set()
        for _ in range(2):
            task = prove(api, tiny_task(1))
            assert task["result"]["verified"]
            keys.add(api.send("GET", "/api/v1/circuits/test/1/verification_key.json")[1])
            run(ZKP, "cluster", "replace-key", "test/1", "--data-dir", data)
            task = api.get(f"/api/v1/proof/{task['task_id']}")
            assert task["key_revoked"] and not task["result"]["verified"]
        assert len(keys) == 2


def test_each_accepted_task_completes_once_after_kill_9(data):
    with dev(data) as service:
        api = service.api()
        with ThreadPoolExecutor(16) as clients:
            tasks = list(clients.map(api.submit, map(tiny_task, range(200))))
        # This one needs a new key, so it is unfinished however fast the others are.
        tasks.append(api.submit({"circuit_type": "merkle_tree", "public_inputs": ["1"] * 31, "private_inputs": ["2"]}))
        service.process.kill()
    assert column(data, "SELECT id FROM tasks WHERE status IN ('pending', 'assigned', 'running')") != []

    with dev(data) as service:
        api = service.api()
        assert {api.result_of(task)["status"] for task in tasks} == {"completed"}
        assert sorted(column(data, "SELECT id FROM tasks WHERE status = 'completed'")) == sorted(tasks)
        assert sorted(column(data, "SELECT task_id FROM attempts WHERE outcome = 'completed'")) == sorted(tasks)
        assert stop(service) == 0


def test_without_tls_it_listens_on_loopback_only(data):
    result = attempt(ZKP, "dev", "--data-dir", data, "--listen", "0.0.0.0:0")
    assert result.returncode != 0
    assert "--allow-http" in result.stderr


def test_a_dashboard_that_stays_open_takes_no_memory(api, service):
    def memory_kib_after_2000_requests():
        run("curl", "--fail", "--silent", "--show-error", "--noproxy", "*", f"{api.url}/api/v1/cluster?[1-2000]")
        return 1024 * memory_mib(service.process.pid)

    before = memory_kib_after_2000_requests()
    assert memory_kib_after_2000_requests() - before < 3000


@pytest.mark.parametrize("option", ["--public-url=http://proofs.example", "--require-api-keys"])
def test_a_public_api_needs_api_keys_which_zkp_creates_and_revokes(data, option):
    with dev(data, option) as service:
        url = service.api().url

        def status_with(key):
            return Api(url, key).send("GET", "/api/v1/proof")[0]

        assert status_with("none") == 401
        key = run(ZKP, "keys", "create", "--data-dir", data, "--role", "read").strip()
        _, key_id, secret = key.split("_", 2)
        assert status_with(key) == 200

        run(ZKP, "keys", "revoke", "--data-dir", data, key_id)
        wait_until("the revoked key is refused", lambda: status_with(key) == 401, timeout_s=10)
        assert f"revoked API key {key_id}" in run(ZKP, "keys", "log", "--data-dir", data)
        assert files_with(secret, data) == ""
        assert secret not in service.log.read_text()
        assert stop(service) == 0
