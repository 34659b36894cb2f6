"""Labels, the filters of `zkp proof list`, and `zkp proof results`, with `zkp dev`."""

import functools
import json
import signal
import subprocess
import uuid

import pytest
from harness import ENVIRONMENT, TIMEOUT_S, Service, dev, program, run, wait_until

ZKP = program("zkp")
# A shell, a query or a parser of lists could each damage this.
ODD_VALUE = '[a,b]=c&limit=1 "é" +%41#'


@pytest.fixture(scope="module")
def api(tmp_path_factory):
    with dev(tmp_path_factory.mktemp("stream") / "data") as service:
        yield service.api()


@pytest.fixture
def zkp(api):
    return functools.partial(run, ZKP, "proof", settings={"ZKP_URL": api.url})


@pytest.fixture
def label():
    """The option with a label that only the tasks of one test have."""
    return f"--label=test={uuid.uuid4()}"


@pytest.fixture
def prove(zkp, label):
    return lambda *more: json.loads(zkp("submit", label, *more, "test", "--public", "1", "--wait", "--json"))


def streamed(text):
    return [json.loads(line)["task"]["task_id"] for line in text.splitlines()]


def test_tasks_are_found_by_label_worker_and_time(zkp, prove, label):
    def listed(*filters):
        return [task["task_id"] for task in json.loads(zkp("list", label, *filters, "--json"))["tasks"]]

    first, second = prove("--label", f"note={ODD_VALUE}"), prove()
    both = [second["task_id"], first["task_id"]]
    assert first["labels"]["note"] == ODD_VALUE
    assert listed() == listed("--worker", first["worker_id"]) == both
    assert listed("--label", f"note={ODD_VALUE}") == listed("--created-before", second["created_at"]) == both[1:]
    assert listed("--created-after", second["created_at"].replace("Z", "+00:00")) == both[:1]
    assert listed("--created-after", first["created_at"][:19].replace("T", " ")) == both
    assert listed("--worker", "another") == listed("--created-before", first["created_at"][:10]) == []
    assert "created_after" in zkp("list", "--created-after", "yesterday", status=1)
    view = zkp("status", first["task_id"])
    assert first["trace_id"] in view
    assert f"note={json.dumps(ODD_VALUE, ensure_ascii=False)}" in view


def test_wrong_labels_are_named(zkp):
    assert "want KEY=VALUE" in zkp("submit", "test", "--public", "1", "--label", "order", status=1)
    refusal = zkp("submit", "test", "--public", "1", "--label", "a b=1", status=1)
    assert "/labels" in refusal and "zkp circuit show" not in refusal


def test_a_batch_can_be_waited_for(zkp):
    tasks = [{"circuit_type": "test", "public_inputs": [str(number)]} for number in range(3)]
    results = json.loads(zkp("batch", "-", "--wait", "--json", input=json.dumps({"tasks": tasks})))["results"]
    assert [(result["task"]["status"], result["task"]["result"]["verified"]) for result in results] == [("completed", True)] * 3
    false = {"circuit_type": "addition", "inputs": {"a": "2", "b": "1", "sum": "1"}}
    assert " failed: " in zkp("batch", "-", "--wait", input=json.dumps({"tasks": [tasks[0], false]}), status=1)


def test_a_batch_gets_labels_beside_its_own(zkp):
    task = {"circuit_type": "test", "public_inputs": ["1"]}
    batch = json.dumps({"tasks": [task, {**task, "labels": {"run": "own", "order": "2"}}]})
    results = json.loads(zkp("batch", "--label", "run=7", "-", "--json", input=batch))["results"]
    assert [result["task"]["labels"] for result in results] == [{"run": "7"}, {"run": "own", "order": "2"}]


def test_a_cursor_file_gives_each_result_once(zkp, prove, label, tmp_path):
    command = ["results", label, "--json", "--from", "now", "--cursor-file", tmp_path / "cursor"]
    earlier = prove()["task_id"]
    assert zkp(*command) == ""
    (tmp_path / "cursor").write_text((tmp_path / "cursor").read_text().strip() + " \r\n", encoding="utf-16")
    tasks = [prove()["task_id"] for _ in range(2)]
    text = zkp(*command)
    assert (streamed(text), zkp(*command)) == (tasks, "")
    assert streamed(zkp(*command, "--cursor", json.loads(text.splitlines()[0])["cursor"])) == tasks[1:]
    assert [line.split()[2:4] for line in zkp("results", label).splitlines()] == [[task, "completed"] for task in (earlier, *tasks)]
    assert zkp("results", label, "--status", "failed") == zkp("results", label, "--circuit", "addition") == ""


def test_the_cursor_passes_no_result_that_was_not_printed_or_saved(api, zkp, prove, label, tmp_path):
    tasks, folder = [prove()["task_id"] for _ in range(2)], tmp_path / "proofs"
    command = ["results", label, "--json", "--cursor-file", tmp_path / "cursor", "--output", folder]
    with open("/dev/full", "w") as full:
        assert subprocess.call([ZKP, "proof", *command, "--url", api.url], stdout=full, env=ENVIRONMENT, timeout=TIMEOUT_S) == 1
    assert not (tmp_path / "cursor").exists()
    (folder / tasks[1]).touch()
    assert tasks[1] in zkp(*command, status=1)
    (folder / tasks[1]).unlink()
    assert streamed(zkp(*command)) == tasks[1:]
    for task in tasks:
        run(ZKP, "groth16", "verify", "verification_key.json", "public.json", "proof.json", cwd=folder / task)


@pytest.mark.parametrize("content", ['{"x":5}', "zkp_1_secret\n", "a" * 1000], ids=["inputs", "key", "large"])
def test_another_file_is_not_taken_for_a_cursor_file(zkp, tmp_path, content):
    (tmp_path / "file").write_text(content)
    assert "want a file with a cursor" in zkp("results", "--cursor-file", tmp_path / "file", status=1)
    assert (tmp_path / "file").read_text() == content


def test_following_survives_a_kill_of_the_network(tmp_path, closed_port):
    address, cursor = f"127.0.0.1:{closed_port}", tmp_path / "cursor"
    network = [tmp_path / "dev.log", ZKP, "dev", "--data-dir", tmp_path / "data", "--listen", address]
    command = [ZKP, "proof", "results", "--follow", "--from", "now", "--cursor-file", cursor, "--url", f"http://{address}"]
    task = {"circuit_type": "test", "public_inputs": ["1"]}
    with Service(*network) as first:
        api = first.api()
        with Service(tmp_path / "follow.log", *command) as follower:
            wait_until("the cursor is written", cursor.exists)
            tasks = [api.submit(task)]
            assert follower.says(tasks[0])
            first.process.kill()
            assert follower.says("Waiting for the network")
            first.process.wait()
            with Service(*network) as second:
                tasks.append(second.api().submit(task))
                assert follower.says(tasks[1])
                follower.process.send_signal(signal.SIGTERM)
                assert follower.process.wait(TIMEOUT_S) == 0
                assert run(*[word for word in command if word != "--follow"]) == ""
    assert [follower.log.read_text().count(task) for task in tasks] == [1, 1]
