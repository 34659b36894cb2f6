"""The way of one task through a cluster, in seven steps."""

import re
import secrets
import time
from types import SimpleNamespace

import pytest
from harness import COORDINATORS, TOP, WORKERS, wait_until
from harness.verifier import snarkjs_accepts

BODY = {"circuit_type": "merkle_tree", "public_inputs": ["1", "2", "3"], "private_inputs": ["secret1", "secret2"]}
PROMISED_S = 30


@pytest.fixture(scope="module")
def task(module_network):
    """A task that has ended, and what its client has seen on the way."""
    trace = secrets.token_hex(16)
    start = time.monotonic()
    task_id = module_network.submit(BODY, {"traceparent": f"00-{trace}-{secrets.token_hex(8)}-01"})
    stored_circuit = module_network.sql(f"SELECT circuit_type FROM tasks WHERE id = '{task_id}'")
    result = module_network.result_of(task_id)
    return SimpleNamespace(id=task_id, trace=trace, stored_circuit=stored_circuit, result=result, seconds=time.monotonic() - start)


def lines_with(network, nodes, text):
    return [line for node in nodes for line in network.log(node).splitlines() if text in line]


def first_attempt(task):
    return f"task_id={task.id} attempt=1 trace_id={task.trace}"


def test_step_1_the_gateway_accepts_the_task_and_logs_its_trace(network, task):
    assert lines_with(network, ["api-gateway"], f"Task submitted task_id={task.id} trace_id={task.trace}")


def test_step_2_the_database_has_the_accepted_task(task):
    assert task.stored_circuit == "merkle_tree"


def test_step_3_the_leader_schedules_it(network, task):
    assert lines_with(network, COORDINATORS, f"Scheduling task {first_attempt(task)}")


def test_step_4_the_leader_assigns_it_to_a_worker(network, task):
    assert any("Task assigned to worker" in line for line in lines_with(network, COORDINATORS, first_attempt(task)))


def test_step_5_a_worker_executes_it(network, task):
    assert lines_with(network, WORKERS, f"Executing task {first_attempt(task)}")


def test_step_6_the_client_reads_a_verified_result(task):
    assert task.result["status"] == "completed"
    assert task.result["result"]["verified"] is True


def test_step_7_the_metrics_count_what_the_database_counts(network, task):
    def counted():
        return re.findall(r'^zkp_tasks\{status="completed"\} (.*)$', network.api.send("GET", "/metrics")[1], re.MULTILINE)

    completed = network.sql("SELECT count(*) FROM tasks WHERE status = 'completed'")
    wait_until(f"the metrics count {completed} completed tasks", lambda: counted() == [completed])


def test_the_way_takes_less_than_the_promised_time(task, record_property):
    record_property("the first task of a cluster, with the setup of its key", f"{task.seconds:.1f} s")
    assert task.seconds < PROMISED_S


def test_each_line_about_the_task_has_its_trace(network, task):
    lines = lines_with(network, COORDINATORS + WORKERS, task.id)
    assert lines
    assert [line for line in lines if f"trace_id={task.trace}" not in line] == []


@pytest.mark.skipif(not (TOP / "test/interop/node_modules/snarkjs").is_dir(), reason="snarkjs is missing; run scripts/setup")
def test_snarkjs_accepts_the_proof(network, task):
    assert snarkjs_accepts(network.api.get(task.result["verification_key"]), [task.result["result"]])


def test_the_private_inputs_are_deleted_from_the_database(network, task):
    assert network.sql(f"SELECT count(*) FROM task_inputs WHERE task_id = '{task.id}'") == "0"


def test_no_log_shows_a_private_input(network, task):
    assert lines_with(network, [*COORDINATORS, *WORKERS, "api-gateway"], BODY["private_inputs"][0]) == []
