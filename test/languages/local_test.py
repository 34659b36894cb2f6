"""Proofs and verification in the application's process: the same cases for each language."""

import gzip
import json
import re

import pytest
from drivers import COUNT, DATA, ENDLESS, INPUTS, LOCAL_COMMANDS, PRODUCT, UNSATISFIED, WITH_LOOP, ZKP, Driver, blame, has_driver, stages
from harness import run
from harness.verifier import snarkjs_accepts

R = 21888242871839275222246405745257275088548364400416034343698204186575808495617
KEY = DATA / "verification_key.json"
FOR_TESTS = {"ZKP_ALLOW_INSECURE_SETUP": "true"}
FASTEST = {"variables": {"ZKP_TIMING": "fastest"}}
EMPTY = DATA / "empty"
PROOF = json.loads((DATA / "proof.json").read_text())


@pytest.fixture(params=LOCAL_COMMANDS)
def drive(request):
    return Driver(request.param, **PRODUCT, inputs=INPUTS)


@pytest.mark.parametrize(
    ("wasm", "zkey", "key"),
    [
        ("product.wasm", "product.zkey", "verification_key.json"),
        ("product.wasm", "product_plonk.zkey", "plonk_verification_key.json"),
        ("product.wasm", "product_fflonk.zkey", "fflonk_verification_key.json"),
        ("bls12381/product.wasm", "bls12381/product.zkey", "bls12381/verification_key.json"),
        ("graphs/product.wcd", "arkworks/product.arks.zkey", "verification_key.json"),
    ],
)
def test_snarkjs_accepts_the_proofs(wasm, zkey, key):
    expected_key, results = json.loads((DATA / key).read_text()), []
    for language in filter(has_driver, LOCAL_COMMANDS):
        drive = Driver(language, zkey=DATA / zkey)
        results.append(drive.result("full_prove", wasm=DATA / wasm, inputs=INPUTS))
        results.append(drive.result("prove", witness=(DATA / key).with_name("product.wtns")))
        assert drive.result("key") == expected_key
        assert drive.result("verify", key=DATA / key, **results[-1]) is True
    assert all(result["public_signals"] == ["178"] for result in results)
    assert snarkjs_accepts(expected_key, results)


def test_the_witness_is_that_of_snarkjs(drive):
    assert drive.result("witness", in_memory=True) == (DATA / "product.wtns").read_bytes().hex()


def test_a_circuit_may_have_no_public_signals(drive, tmp_path):
    result = drive.result("full_prove", **COUNT, inputs='{"n": 3, "index": 1}')
    assert result["public_signals"] == []
    (tmp_path / "key.json").write_text(json.dumps(drive.result("key", **COUNT)))
    assert drive.result("verify", key=tmp_path / "key.json", **result) is True


@pytest.mark.parametrize(
    ("inputs", "z"),
    [
        ({"values": {"x": 1, "y": str(R - 4)}}, R - 1),
        ({"values": {"x": [True], "y": -1}}, 2),
        ({"values": {"x": 1.0, "y": "0xff"}}, 258),
        ({"inputs": f'\ufeff{{"x": 1,\r\n "y": {2**200 + 1}}}\r\n'}, 2**200 + 4),
    ],
)
def test_inputs_keep_their_values(drive, inputs, z):
    assert drive.result("full_prove", **inputs)["public_signals"] == [str(z)]


@pytest.mark.parametrize(
    ("arguments", "expected"),
    [
        ({"inputs": '{"x": 987654321}'}, "invalid_argument wrong_input inputs"),
        ({"inputs": '{"x": 1, "y": "987654321z"}'}, "invalid_argument wrong_input inputs"),
        ({"values": {"x": 1, "y": 9876543210987654321.0}}, "invalid_argument wrong_input inputs"),
        ({"values": {"x": 1, "y": [987654321.5]}}, "invalid_argument wrong_input inputs"),
        ({"values": {"x": 987654321, "y": None}}, "invalid_argument wrong_input inputs"),
        ({"inputs": '{"x": 987654321,'}, "invalid_argument wrong_input inputs"),
        ({"inputs": '{"x": 1, "y": 987654321.00000000001}'}, "invalid_argument wrong_input inputs"),
        ({"values": {"x": 1, "y": str(R + 987654321)}}, "invalid_argument wrong_input inputs"),
        ({"inputs_file": EMPTY}, "invalid_argument wrong_file inputs"),
        ({**COUNT, "inputs": UNSATISFIED}, "unsatisfied unsatisfied inputs"),
        ({"wasm": None}, "invalid_argument missing_file wasm"),
        ({"wasm": "absent.wasm"}, "not_found missing_file wasm"),
        ({"zkey": "absent.zkey"}, "not_found missing_file zkey"),
        ({"zkey": DATA / "product.ptau"}, "invalid_argument wrong_file zkey"),
        ({"zkey": EMPTY, "in_memory": True}, "invalid_argument wrong_file zkey"),
        ({"zkey": DATA / "bls12381/product.zkey"}, "invalid_argument unsupported_curve wasm"),
    ],
)
def test_errors_have_reasons_and_no_secrets(drive, arguments, expected):
    if drive.language == "c" and ("inputs_file" in arguments or arguments == {"wasm": None}):
        pytest.skip("C takes inputs only as text, and has no circuit without a program")
    error = drive.error("full_prove", **arguments)
    assert blame(error) == expected
    assert "98765" not in error["message"]


@pytest.mark.parametrize("choice", [{"reduce_inputs": True}, {"variables": {"ZKP_REDUCE_INPUTS": "on"}}])
def test_an_input_is_reduced_only_on_request(drive, choice):
    values = {"x": str(R + 5), "y": 7}
    assert "ZKP_REDUCE_INPUTS" in drive.error("full_prove", values=values)["message"]
    answer = drive("full_prove", values=values, **choice)
    assert answer["results"][0]["public_signals"] == ["178"]
    assert [warning.strip() for warning in answer["warnings"]] == ["/x: the value is outside the field, and was reduced modulo its prime"]


def test_a_wrong_witness_gives_no_proof(drive, tmp_path):
    (tmp_path / "wrong.wtns").write_bytes((DATA / "product.wtns").read_bytes()[:-32] + bytes([9] + [0] * 31))
    assert blame(drive.error("prove", witness=tmp_path / "wrong.wtns")) == "unsatisfied unsatisfied wtns"


def test_takes_packed_files_with_any_name(drive, tmp_path):
    zkey = tmp_path / "Schlüssel 1.zkey.gz"
    zkey.write_bytes(gzip.compress(PRODUCT["zkey"].read_bytes()))
    assert drive.result("full_prove", zkey=zkey)["public_signals"] == ["178"]


def test_rejects_proofs(drive):
    assert drive.result("verify", key=KEY, proof=PROOF, public_signals=["179"]) is False
    for wrong in ({"public_signals": [str(R + 178)]}, {"public_signals": []}, {"proof": {}}):
        answer = drive("verify", key=KEY, **{"proof": PROOF, "public_signals": ["178"], **wrong})
        assert True not in answer.get("results", [])


def test_a_strict_verifier_takes_one_spelling(drive):
    claim = {"key": KEY, "proof": PROOF}
    assert [drive.result("verify", **claim, public_signals=[signal], strict=True) for signal in ("178", "179")] == [True, False]
    for signal in ("0xb2", "0178", str(R + 178)):
        assert blame(drive.error("verify", **claim, public_signals=[signal], strict=True)) == "invalid_argument malformed public_signals"


@pytest.mark.parametrize("signal", ["0xb2", "0178", " 178", "+178"])
def test_only_a_lenient_verifier_takes_other_spellings(drive, signal):
    claim = {"key": KEY, "proof": PROOF, "public_signals": [signal]}
    error = drive.error("verify", **claim)
    assert blame(error) == "invalid_argument malformed public_signals" and "lenient" in error["message"]
    assert drive.result("verify", **claim, lenient=True) is True


@pytest.mark.parametrize(("system", "selector"), [("", "43753b4d"), ("fflonk_", "9121da8a")])
def test_calldata_has_the_words_of_snarkjs(drive, system, selector):
    text = (DATA / f"{system}calldata.txt").read_text().strip()
    call = drive.result("calldata", proof=json.loads((DATA / f"{system}proof.json").read_text()), public_signals=["178"])
    words = re.findall(r"0x(\w+)", text)
    assert (call["text"], call["words"], call["data"]) == (text, words, selector + "".join(words))


def test_exports_what_the_command_does(drive):
    proof, files = {"proof": PROOF, "public_signals": ["178"]}, [DATA / "proof.json", DATA / "public.json"]
    for given, paths in (({"key": KEY}, [KEY]), (proof, files), ({"key": KEY, **proof}, [KEY, *files])):
        assert drive.result("export", target="solana", **given) == json.loads(run(*ZKP, "export", "--for", "solana", *paths))
    assert drive.error("export", target="sui", key=KEY, proof=PROOF, public_signals=["179"])["code"] == "invalid_proof"
    assert drive.error("export", target="ethereum", key=KEY)["reason"] == "wrong_arguments"


def test_a_panic_of_the_logger_does_not_abort_rust():
    assert (
        Driver("rust", **PRODUCT).error("full_prove", values={"x": str(R), "y": 7}, reduce_inputs=True, fail="warning")["code"]
        == "callback"
    )


def test_an_unsafe_key_warns_and_verifies_nothing_unasked(drive, tmp_path):
    assert drive("full_prove")["warnings"] == []
    unsafe = {"zkey": DATA / "product_0000.zkey"}
    answer = drive("full_prove", **unsafe)
    assert "forge" in answer["warnings"][0]
    (tmp_path / "key.json").write_text(json.dumps(drive.result("key", **unsafe)))
    verification = {"key": tmp_path / "key.json", **answer["results"][0]}
    for error in (drive.error("verify", **verification), drive.error("export", target="sui", **verification)):
        assert error["code"] == "unsafe_key" and "ZKP_ALLOW_INSECURE_SETUP" in error["message"]
    assert drive.result("verify", **verification, allow_unsafe_key=True) is True
    assert drive.result("verify", **verification, variables=FOR_TESTS) is True
    assert "forge" in drive("export", target="sui", **verification, variables=FOR_TESTS)["warnings"][0]


def test_a_verification_key_shows_that_its_key_had_only_a_beacon(drive, tmp_path):
    zkey, key = tmp_path / "beacon.zkey", tmp_path / "key.json"
    run(*ZKP, "zkey", "beacon", DATA / "product_0000.zkey", zkey, "5eed", "10")
    key.write_text(json.dumps(drive.result("key", zkey=zkey)))
    assert drive.error("verify", key=key, **drive.result("full_prove", zkey=zkey))["code"] == "unsafe_key"


def test_a_development_key_verifies_but_is_not_exported(drive, tmp_path):
    zkey, key = DATA / "arkworks/own.arkzkey", tmp_path / "key.json"
    key.write_text(json.dumps(drive.result("key", zkey=zkey)))
    assert drive.result("verify", key=key, **drive.result("full_prove", zkey=zkey, wasm=DATA / "graphs/product.wcd")) is True
    assert drive.error("export", target="sui", key=key)["reason"] == "unsafe_key"
    assert "verification_key" in drive.result("export", target="sui", key=key, variables=FOR_TESTS)


def test_a_damaged_cache_warns(drive, tmp_path):
    (tmp_path / "key.zkey").write_bytes(PRODUCT["zkey"].read_bytes())
    (tmp_path / "key.zkey.prepared").write_text("damaged")
    answer = drive("full_prove", zkey=tmp_path / "key.zkey")
    assert answer["results"] and "key.zkey.prepared" in answer["warnings"][0]


def test_reports_progress(drive):
    assert stages(drive("full_prove")["progress"]) == ["witness", "proof"]


@pytest.mark.parametrize("when", ["before", "witness"])
def test_cancels_an_endless_witness(drive, when):
    assert drive.error("full_prove", **COUNT, inputs=ENDLESS, cancel=when)["code"] == "cancelled"


def test_a_failure_of_the_callback_ends_the_call(drive):
    if drive.language == "c":
        pytest.skip("a callback of C cannot fail")
    assert drive.error("full_prove", **COUNT, inputs=ENDLESS, fail="witness")["code"] == "callback"


def test_threads_share_a_circuit(drive):
    results = drive("full_prove", at_once=4, repeat=4)["results"]
    assert len({json.dumps(result["proof"]) for result in results}) == 16
    assert snarkjs_accepts(json.loads(KEY.read_text()), results)


@pytest.mark.parametrize("choice", [{}, {"timing": "default", **FASTEST}, {"is_uniform": True, **FASTEST}])
def test_uniform_proofs_verify_and_a_program_with_a_loop_warns_once(drive, choice):
    answer = drive("full_prove", **choice)
    assert answer["warnings"] == [] and drive.result("verify", key=KEY, **answer["results"][0]) is True
    (warning,) = drive("witness", wasm=WITH_LOOP, repeat=2, **choice)["warnings"]
    assert "can reveal its inputs" in warning


@pytest.mark.parametrize("choice", [{"timing": "fastest"}, FASTEST])
def test_the_timing_fastest_does_not_warn_of_a_loop(drive, choice):
    answer = drive("full_prove", wasm=WITH_LOOP, **choice)
    assert answer["warnings"] == [] and drive.result("verify", key=KEY, **answer["results"][0]) is True


def test_the_default_timing_is_uniform_and_no_cache_changes_the_timing(drive, tmp_path):
    zkey = tmp_path / "key.zkey"
    zkey.write_bytes(PRODUCT["zkey"].read_bytes())
    assert drive.result("timing", zkey=zkey) == "uniform"
    for timing in ("fastest", "uniform"):
        run(*ZKP, "zkey", "prepare", zkey, "--timing", timing)
        assert [drive.result("timing", zkey=zkey, **choice) for choice in ({}, FASTEST)] == ["uniform", "fastest"]
        assert any("can reveal its inputs" in warning for warning in drive("full_prove", wasm=WITH_LOOP, zkey=zkey)["warnings"])


@pytest.mark.parametrize("choice", [{"timing": "unifrom"}, {"variables": {"ZKP_TIMING": "unifrom"}}])
def test_an_unknown_timing_is_an_error(drive, choice):
    assert blame(drive.error("full_prove", **choice)) == "invalid_argument wrong_arguments"
