"""Proofs on a cluster: the same cases for each language."""

import contextlib
import json
import socketserver
import ssl
import struct
import threading
import time

import pytest
from drivers import DATA, ENDLESS, INPUTS, PRODUCT, UNSATISFIED, blame, stages
from faulty_proxy import LOSE_ANSWER
from harness import ENVIRONMENT, program, run
from harness.verifier import snarkjs_accepts

SUBMISSION, PART = "POST /api/v1/proof", r"PUT .*/parts/\d+"
LOST_UPLOAD = (409, {}, json.dumps({"type": "urn:zkp:problem:conflict", "detail": "", "reason": "upload_lost"}).encode())


def newest_task(api):
    return api.get("/api/v1/proof?limit=1")["tasks"][0]


def open_witnesses(api):
    return [upload for upload in api.get("/api/v1/uploads")["uploads"] if upload["kind"] == "witness"]


def test_snarkjs_accepts_the_proofs(drive, api):
    answers = [drive("full_prove", priority=9, deadline_s=600), drive("prove", priority=0)]
    assert [stages(answer["progress"]) for answer in answers] == [["proof"], ["upload", "proof"]]
    results = [answer["results"][0] for answer in answers]
    for result in results:
        assert (result["circuit"], result["public_signals"]) == ("product@1", ["178"])
        assert result["named_signals"] == {"z": "178"}
        assert api.get(f"/api/v1/proof/{result['task_id']}")["result"]["proof"] == result["proof"]
    assert snarkjs_accepts(drive.result("key", circuit="product@1"), results)


def test_inputs_keep_their_values(drive):
    inputs = f'\ufeff{{"x": 1,\r\n "y": {2**200 + 1}}}\r\n'
    assert drive.result("full_prove", inputs=inputs)["public_signals"] == [str(2**200 + 4)]
    large = {"x": 1, "y": str(2**256)}
    assert drive.error("full_prove", values=large)["reason"] == "wrong_input"
    for choice in ({"reduce_inputs": True}, {"variables": {"ZKP_REDUCE_INPUTS": "1"}}):
        assert "reduced" in drive("full_prove", values=large, **choice)["warnings"][0]
    assert drive.error("full_prove", inputs='{"x": 1, "y": 3.0000000000000001}')["reason"] == "wrong_input"


def test_registers_an_unsafe_key_only_for_tests(drive):
    files = {"circuit": f"first_{drive.language}", "wasm": PRODUCT["wasm"], "zkey": DATA / "product_0000.zkey"}
    assert drive.error("register", **files)["reason"] == "unsafe_key"
    assert drive.result("register", **files, variables={"ZKP_ALLOW_INSECURE_SETUP": "true"}) == f"{files['circuit']}@1"


def test_warns_of_a_key_that_was_revoked_while_the_call_waited(drive, proxy):
    task = {"task_id": "t", "status": "pending", "circuit": "product@1", "progress": 0}
    revoked = {"key_revoked": True, "warnings": [{"pointer": "/circuit_type", "detail": "revoked"}], "expires_at": "2030-01-02T03:04:05Z"}
    completed = {**task, **revoked, "status": "completed", "result": {"proof": {}, "public_signals": []}}
    proxy.faults = [(SUBMISSION, (202, {}, json.dumps(task).encode())), ("GET /api/v1/proof/.*", (200, {}, json.dumps(completed).encode()))]
    answer = drive("full_prove")
    assert [warning.strip() for warning in answer["warnings"]] == ["/circuit_type: revoked"]
    assert (answer["results"][0]["key_revoked"], answer["results"][0]["expires_at"]) == (True, revoked["expires_at"])


@pytest.mark.parametrize("encoding", ["utf-16-le", "utf-16-be"])
def test_takes_inputs_as_windows_saves_them(drive, tmp_path, encoding):
    (tmp_path / "input.json").write_text(f"\ufeff{INPUTS}\r\n", encoding)
    assert drive.result("full_prove", inputs_file=tmp_path / "input.json")["public_signals"] == ["178"]


def test_an_error_names_its_place_once(drive):
    assert "line 3" in drive.error("full_prove", inputs='{"x": 5,\n"y": 7\n"z": 1}')["message"]
    assert drive.error("full_prove", priority=10)["message"].count("/options/priority") == 1
    assert drive.error("full_prove", circuit="absent")["message"] == "/circuit_type: there is no circuit of this name"


def test_registers_a_large_key_and_continues_its_upload(drive, proxy, tmp_path):
    key, padding = PRODUCT["zkey"].read_bytes(), drive.language.encode().ljust(9 << 20)
    (tmp_path / "large.zkey").write_bytes(key[:8] + bytes([key[8] + 1]) + key[9:] + struct.pack("<IQ", 99, len(padding)) + padding)
    files = {"circuit": f"large_{drive.language}", "wasm": PRODUCT["wasm"], "zkey": tmp_path / "large.zkey"}
    proxy.faults = [(r"PUT .*/parts/2", (503, {}, b""))]
    assert drive.error("register", **files, retries=0)["status"] == 503
    proxy.requests.clear()
    assert drive.result("register", **files) == f"{files['circuit']}@1"
    assert len(proxy.headers_of(PART)) == 1
    assert drive.result("full_prove", circuit=files["circuit"])["public_signals"] == ["178"]


@pytest.mark.parametrize("action", ["full_prove", "prove"])
def test_a_lost_answer_makes_no_second_task(drive, proxy, api, action):
    before = drive.result(action)["task_id"]
    proxy.requests.clear()
    proxy.faults = [(SUBMISSION, LOSE_ANSWER), (SUBMISSION, (502, {}, b"<html>")), (SUBMISSION, (404, {}, b'{"type": "about:blank"}'))]
    task = drive.result(action)["task_id"]
    keys = [headers["Idempotency-Key"] for headers in proxy.headers_of(SUBMISSION)]
    assert len(keys) == 4 and len(set(keys)) == 1
    assert [each["task_id"] for each in api.get("/api/v1/proof?limit=2")["tasks"]] == [task, before]


@pytest.mark.parametrize("action", ["full_prove", "prove"])
def test_an_idempotency_key_finds_its_task_again(drive, api, action):
    key = {"idempotency_key": f"{drive.language}-{action}"}
    assert drive.result(action, **key) == drive.result(action, **key)
    assert drive.error("full_prove", **key, inputs='{"x": 1, "y": 1}')["status"] == 409
    assert open_witnesses(api) == []


def test_an_idempotency_key_compares_values(drive):
    key = {"idempotency_key": f"{drive.language}-values"}
    assert drive.result("full_prove", **key) == drive.result("full_prove", **key, inputs='{"y": 7, "x": "0x05"}')


def mix_up(proxy):
    """Answers the next submission, and then the next question about its task, with the last answer that another call has got."""
    status, headers, body = proxy.answers[-1]
    assert json.loads(body)["status"] == "completed"
    # The second answer has lost its headers, so only its body shows the mistake.
    proxy.faults = [(SUBMISSION, (status, headers, body)), ("GET /api/v1/proof/.*", (status, {}, body))]


def test_takes_no_answer_of_another_call(drive, proxy):
    drive.result("full_prove", inputs='{"x": 1, "y": 1}')
    mix_up(proxy)
    assert drive.result("full_prove")["public_signals"] == ["178"]


@pytest.mark.parametrize("action", ["full_prove", "prove", "key"])
def test_says_that_an_answer_is_for_another_request(drive, proxy, action):
    drive.result(action)
    proxy.faults = [(".*", proxy.answers[0])]
    error = drive.error(action, retries=0)
    assert error == {"code": "unreachable", "message": f"{proxy.url} has sent the answer to another request"}


def test_zkp_takes_no_answer_of_another_call(proxy, api):
    command = [program("zkp"), "proof", "submit", "product", "--inputs", "-", "--calldata", "--url", proxy.url]
    run(*command, input='{"x": 1, "y": 1}', settings={"ZKP_API_KEY": api.key})
    mix_up(proxy)
    assert f"{178:064x}" in run(*command, input=INPUTS, settings={"ZKP_API_KEY": api.key})


def test_waits_as_long_as_the_gateway_asks(drive, proxy):
    proxy.faults, start = [(SUBMISSION, (429, {"Retry-After": 1}, b""))], time.monotonic()
    assert drive.result("full_prove")["public_signals"] == ["178"]
    assert time.monotonic() - start >= 1


def test_repeats_a_part_and_a_lost_upload(drive, proxy):
    proxy.faults = [(PART, LOSE_ANSWER), (SUBMISSION, LOST_UPLOAD)]
    assert drive.result("prove")["public_signals"] == ["178"]


def test_uploads_a_lost_key_again_but_not_for_ever(drive, proxy):
    proxy.faults = [("PUT /api/v1/circuits/.*", LOST_UPLOAD)] * 64
    assert drive.error("register", **PRODUCT)["reason"] == "upload_lost"
    assert proxy.faults == []


def test_calls_with_one_witness_get_a_task_each(drive):
    assert len({result["task_id"] for result in drive("prove", at_once=6)["results"]}) == 6


def test_gives_up_after_its_retries(drive, proxy):
    proxy.faults = [(SUBMISSION, (504, {}, b"<html>"))] * 3
    assert drive.error("full_prove", retries=2)["code"] == "unreachable"


def test_does_not_wait_for_room_in_a_quota(drive, proxy):
    problem = {"type": "urn:zkp:problem:resource_exhausted", "detail": "", "reason": "over_quota"}
    proxy.faults = [(SUBMISSION, (429, {}, json.dumps(problem).encode()))]
    assert drive.error("full_prove")["reason"] == "over_quota"


@pytest.mark.parametrize("answer", [(307, {"Location": "/elsewhere"}, b""), (200, {}, b"<html>"), (200, {}, b"{}")])
def test_another_server_is_not_taken_for_a_gateway(drive, proxy, answer):
    proxy.faults = [(".*", answer)] * 2
    assert [drive.error(action)["code"] for action in ("full_prove", "key")] == ["unreachable"] * 2
    assert len(proxy.requests) == 2


def test_a_broken_handshake_is_repeated_but_not_an_untrusted_one(drive, certificate):
    files, handshakes = certificate[1:], []
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(*files)
    answers = [b"", bytes.fromhex("15 0303 0002 02 50")]  # The second is the alert internal_error.

    class Handler(socketserver.BaseRequestHandler):
        def handle(self):
            handshakes.append(self)
            if len(handshakes) <= len(answers):
                self.request.recv(1 << 16)
                self.request.sendall(answers[len(handshakes) - 1])
                return
            with contextlib.suppress(OSError):
                context.wrap_socket(self.request, server_side=True).close()

    with socketserver.TCPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, args=[0.01], daemon=True).start()
        error = drive.error("full_prove", url=f"https://127.0.0.1:{server.server_address[1]}")
        server.shutdown()
    assert (error["code"], len(handshakes)) == ("unreachable", 3)
    assert "certificate" in error["message"]


def test_plain_http_needs_no_certificates(drive, monkeypatch, tmp_path):
    monkeypatch.setitem(ENVIRONMENT, "SSL_CERT_FILE", "/dev/null")
    monkeypatch.setitem(ENVIRONMENT, "SSL_CERT_DIR", str(tmp_path))
    assert drive.result("key")["protocol"] == "groth16"


@pytest.mark.parametrize(
    ("action", "arguments", "expected", "status"),
    [
        ("full_prove", {"api_key": "zkp_987654321"}, "unauthenticated", 401),
        ("full_prove", {"circuit": "absent"}, "not_found", 404),
        ("full_prove", {"inputs": '{"x": 987654321}'}, "invalid_argument wrong_input inputs", 422),
        ("full_prove", {"priority": 10}, "invalid_argument", 422),
        ("prove", {"witness": DATA / "bls12381/product.wtns"}, "invalid_argument unsupported_curve wtns", 422),
    ],
)
def test_a_refusal_is_not_repeated(drive, proxy, api, action, arguments, expected, status):
    error = drive.error(action, **arguments)
    assert (blame(error), error["status"]) == (expected, status)
    assert "98765" not in error["message"]
    assert len(proxy.headers_of(SUBMISSION)) <= 1
    assert open_witnesses(api) == []


@pytest.mark.parametrize(
    ("action", "arguments", "reason"),
    [
        ("full_prove", {"inputs": '{"x": 987654321, "y": 1}, "options": {"priority": 9}'}, "wrong_input"),
        ("full_prove", {"api_key": "987654321\r\nHost: other"}, "wrong_arguments"),
        ("full_prove", {"idempotency_key": "one\r\nHost: other"}, "wrong_arguments"),
        ("full_prove", {"idempotency_key": ""}, "wrong_arguments"),
        ("full_prove", {"url": "localhost:8080"}, "wrong_arguments"),
        ("key", {"circuit": "../api-keys"}, "wrong_arguments"),
        ("register", {"circuit": "my circuit", **PRODUCT}, "wrong_arguments"),
        ("key", {"circuit": "product?x="}, "wrong_arguments"),
    ],
)
def test_wrong_arguments_are_not_sent(drive, proxy, action, arguments, reason):
    error = drive.error(action, **arguments)
    assert error["reason"] == reason
    assert "98765" not in error["message"]
    assert proxy.requests == []


@pytest.mark.parametrize("ending", ["/#/tasks", "/?a=1", "99999"])
def test_a_url_with_a_wrong_ending_is_refused(drive, proxy, ending):
    assert drive.error("full_prove", url=proxy.url + ending)["reason"] == "wrong_arguments"


def test_plain_http_is_only_for_loopback(drive, proxy):
    """This address is not one of loopback, but Linux takes it for this machine, so a broken check would reach the proxy."""
    assert drive.error("full_prove", url=proxy.url.replace("127.0.0.1", "0.0.0.0"))["reason"] == "wrong_arguments"
    assert proxy.requests == []


def test_a_failed_task_has_its_reason(drive, api):
    error = drive.error("full_prove", circuit="count", inputs=UNSATISFIED)
    assert error["reason"] == "unsatisfied"
    assert api.status_of(error["task_id"]) == "failed"


def test_a_deadline_ends_the_task(drive):
    assert drive.error("full_prove", circuit="count", inputs=ENDLESS, deadline_s=1)["code"] == "deadline_exceeded"


def test_cancelling_cancels_the_task(drive, proxy, api):
    assert drive.error("full_prove", cancel="before")["code"] == "cancelled"
    assert proxy.requests == []
    assert drive.error("full_prove", circuit="count", inputs=ENDLESS, cancel="proof")["code"] == "cancelled"
    assert newest_task(api)["status"] == "cancelled"


def test_cancelling_during_the_submission_cancels_the_task(drive, proxy, api, tmp_path):
    def cancel_and_delay():
        (tmp_path / "cancel").touch()
        time.sleep(0.2)  # The outcome is the same without the delay, but the test would not reach its case.

    proxy.faults = [(SUBMISSION, cancel_and_delay)]
    assert drive.error("full_prove", circuit="count", inputs=ENDLESS, cancel=tmp_path / "cancel")["code"] == "cancelled"
    assert newest_task(api)["status"] == "cancelled"


def test_a_cancelled_call_does_not_send_its_inputs_again(drive, proxy, tmp_path):
    proxy.faults = [(SUBMISSION, lambda: (tmp_path / "cancel").touch() or (503, {"Retry-After": 1}, b""))]
    assert drive.error("full_prove", cancel=tmp_path / "cancel")["code"] == "cancelled"
    assert len(proxy.requests) == 1


def test_cancelling_does_not_wait_for_a_registration(drive, proxy, tmp_path):
    has_ended = threading.Event()
    proxy.faults = [("PUT /api/v1/circuits/.*", lambda: (tmp_path / "cancel").touch() or (has_ended.wait() and (503, {}, b"")))]
    try:
        assert drive.error("register", **PRODUCT, cancel=tmp_path / "cancel")["code"] == "cancelled"
    finally:
        has_ended.set()


def test_a_failure_of_the_callback_leaves_nothing_behind(drive, api):
    assert drive.error("full_prove", circuit="count", inputs=ENDLESS, fail="proof")["code"] == "callback"
    assert newest_task(api)["status"] == "cancelled"
    assert drive.error("prove", fail="upload")["code"] == "callback"
    assert open_witnesses(api) == []


@pytest.mark.parametrize(
    ("name", "choice", "timing"),
    [
        ("plain", {}, "uniform"),
        ("variable", {"variables": {"ZKP_TIMING": "fastest"}}, "uniform"),
        ("option", {"timing": "fastest"}, "fastest"),
    ],
)
def test_registers_a_uniform_circuit_unless_the_call_asks_for_fastest(drive, name, choice, timing):
    files = {"circuit": f"timing_{drive.language}_{name}", **PRODUCT}
    assert blame(drive.error("register", **files, timing="unifrom")) == "invalid_argument wrong_arguments"
    assert drive.result("timing", circuit=drive.result("register", **files, **choice)) == timing
