"""Tasks that ask a network for the timing uniform: the same cases for each language."""

import json

import pytest
from drivers import PRODUCT, WITH_LOOP, blame
from harness import program, run

SUBMISSION = "POST /api/v1/proof"
ACTIONS = ["full_prove", "prove", "submit", "submit_witness"]
VARIABLE = {"variables": {"ZKP_TIMING": "uniform"}}
FASTEST = ["--timing", "fastest"]
CHOICES = [{"timing": "uniform"}, VARIABLE]


@pytest.fixture(scope="module", autouse=True)
def circuits(api):
    for name, wasm, options in (("steady", PRODUCT["wasm"], []), ("varying", WITH_LOOP, []), ("quick", PRODUCT["wasm"], FASTEST)):
        command = ["circuit", "add", name, "--wasm", wasm, "--zkey", PRODUCT["zkey"], *options]
        run(program("zkp"), *command, settings={"ZKP_URL": api.url, "ZKP_API_KEY": api.key})


def refusal(status, code, pointer):
    problem = {"type": f"urn:zkp:problem:{code}", "detail": "refused", "errors": [{"pointer": pointer, "detail": "refused"}]}
    return status, {}, json.dumps(problem).encode()


def timing_warnings(answer):
    assert "error" not in answer, answer["error"]
    return [warning for warning in answer["warnings"] if "can reveal its inputs" in warning]


@pytest.mark.parametrize("choice", CHOICES)
@pytest.mark.parametrize("action", ACTIONS)
def test_a_uniform_task_needs_a_uniform_circuit(drive, proxy, api, action, choice):
    error = drive.error(action, circuit="quick", **choice)
    assert (error["code"], error["status"]) == ("unsupported", 409)
    assert "quick@1" in error["message"]
    assert len(proxy.headers_of(SUBMISSION)) == 1
    assert [upload for upload in api.get("/api/v1/uploads")["uploads"] if upload["kind"] == "witness"] == []
    assert timing_warnings(drive(action, circuit="steady", **choice)) == []
    assert proxy.headers_of("GET /api/v1/circuits/.*") == []


def test_other_timings_ask_for_nothing(drive):
    for choice in ({}, {"timing": "default", **VARIABLE}, {"timing": "fastest"}, {"variables": {"ZKP_TIMING": "fastest"}}):
        assert drive.result("full_prove", circuit="quick", **choice)["public_signals"] == ["178"]


@pytest.mark.parametrize("action", ACTIONS)
def test_a_misspelt_timing_sends_nothing(drive, proxy, action):
    for choice in ({"timing": "unifrom"}, {"variables": {"ZKP_TIMING": "unifrom"}}):
        assert blame(drive.error(action, **choice)) == "invalid_argument wrong_arguments"
    assert proxy.requests == []


def test_a_refusal_of_the_timing_is_known_by_its_status_and_pointer(drive, proxy):
    for status, code, pointer, expected in (
        (409, "conflict", "/timing", "unsupported"),
        (409, "conflict", "/circuit_type", "conflict"),
        (422, "invalid_argument", "/timing", "invalid_argument"),
    ):
        proxy.faults = [(SUBMISSION, refusal(status, code, pointer))]
        assert drive.error("full_prove", timing="uniform")["code"] == expected
    proxy.faults = [("PUT /api/v1/circuits/.*", refusal(422, "invalid_argument", "/timing"))]
    assert drive.error("register", **PRODUCT, timing="uniform")["code"] == "invalid_argument"


@pytest.mark.parametrize("choice", [{}, *CHOICES])
def test_a_program_with_a_loop_warns_once_and_says_why(drive, choice):
    (warning,) = timing_warnings(drive("full_prove", circuit="varying", repeat=2, at_once=2, **choice))
    assert "varying@1" in warning
    assert "how often a loop runs" in warning
