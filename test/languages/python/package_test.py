"""What only the package for Python has. These tests run in the environment that has the wheel."""

import asyncio
import collections
import enum
import json
import multiprocessing
import os
import pickle
import shutil
import signal
import subprocess
import sys
import threading
import types

import pytest
from harness import TOP, run

zkp_network = pytest.importorskip("zkp_network", reason="scripts/ci clients languages installs the wheel for these tests")

DATA = TOP / "test/data"
PRODUCT = (DATA / "product.wasm", DATA / "product.zkey")
COUNT = [str(TOP / f"src/bindings/c/testdata/count.{kind}") for kind in ("wasm", "zkey")]


def test_the_functions_are_those_of_snarkjs():
    key = json.loads((DATA / "verification_key.json").read_text())
    in_memory = [bytearray(path.read_bytes()) for path in PRODUCT]
    for result in (
        zkp_network.full_prove({"x": 5, "y": 7}, *map(str, PRODUCT)),
        zkp_network.full_prove({"x": (5,), "y": range(7, 8)}, *in_memory),
        zkp_network.prove(PRODUCT[1], DATA / "product.wtns"),
    ):
        assert zkp_network.verify(key, result.public_signals, result.proof)
        assert zkp_network.verify(key, [178], result.proof)
        assert not zkp_network.verify(key, [179], result.proof)


@pytest.mark.filterwarnings("error")
@pytest.mark.parametrize("value", [2**200 + 1, -(2**52) - 1, 2**53 + 1])
def test_integers_keep_their_digits(value):
    r = 21888242871839275222246405745257275088548364400416034343698204186575808495617
    assert zkp_network.full_prove({"x": 1, "y": value}, *PRODUCT).public_signals == [str((value + 3) % r)]


def test_verifies_files():
    assert zkp_network.verify(*(DATA / name for name in ("verification_key.json", "public.json", "proof.json")))


@pytest.mark.parametrize(
    ("arguments", "advice"),
    [
        (("input.json", *PRODUCT), "pathlib.Path"),
        (({"x": b"98765", "y": 1}, *PRODUCT), "decode"),
        (({"x": {98765, 1}, "y": 1}, *PRODUCT), "set"),
        ((str(PRODUCT[0]), '{"x": 98765}', PRODUCT[1]), "got JSON"),
    ],
)
def test_mistaken_arguments_are_named_but_not_shown(arguments, advice):
    with pytest.raises(zkp_network.ZkpError, match=advice) as caught:
        zkp_network.full_prove(*arguments)
    assert "98765" not in str(caught.value)


def test_threads_must_be_an_integer():
    with pytest.raises(TypeError, match="integer"):
        zkp_network.Circuit(*PRODUCT, threads=2 / 2)


def test_a_key_is_loaded_again_only_if_it_has_changed(tmp_path):
    zkey = shutil.copy(DATA / "product_0000.zkey", tmp_path / "key.zkey")
    with pytest.warns(zkp_network.ZkpWarning) as loads:
        for _ in range(2):
            zkp_network.full_prove({"x": 5, "y": 7}, PRODUCT[0], zkey)
    assert len(loads) == 1
    shutil.copy(DATA / "product_plonk.zkey", zkey)
    assert zkp_network.full_prove({"x": 5, "y": 7}, PRODUCT[0], zkey).proof["protocol"] == "plonk"


def test_errors_have_classes_and_can_cross_processes():
    with pytest.raises(zkp_network.WrongInputError) as caught:
        zkp_network.full_prove({"x": 5}, *PRODUCT)
    copy = pickle.loads(pickle.dumps(caught.value))
    assert (type(copy), str(copy), copy.subject) == (zkp_network.WrongInputError, str(caught.value), "inputs")
    with pytest.raises(zkp_network.UnsatisfiedError):
        zkp_network.full_prove({"n": 1, "index": 2}, *COUNT)


def test_other_threads_run_during_a_call():
    started, cancel = threading.Event(), threading.Event()
    threading.Thread(target=lambda: started.wait() and sum(range(10**6)) and cancel.set()).start()
    with pytest.raises(zkp_network.CancelledError):
        zkp_network.full_prove({"n": -1, "index": 0}, *COUNT, cancel=cancel, on_progress=lambda *_: started.set())


def test_repeated_calls_share_their_threads():
    used = {zkp_network._jobs.run_job(lambda _job: threading.get_native_id(), 0, None, zkp_network._stop.Stop()) for _ in range(50)}
    assert len(used) < 25


@pytest.mark.parametrize("call", ["(zkp_network.full_prove", "asyncio.run(zkp_network.full_prove_async"])
def test_ctrl_c_ends_a_call_and_the_process(call):
    script = f"""if True:
        import asyncio, sys, zkp_network
        {call}(dict(n=-1, index=0), *sys.argv[1:], on_progress=lambda *_: print("started", flush=True)))"""
    with subprocess.Popen(
        [sys.executable, "-c", script, *COUNT],
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),
    ) as child:
        child.stdout.readline()
        os.kill(child.pid, signal.SIGINT)
        assert child.communicate()[1].endswith(b"KeyboardInterrupt\n")
    assert child.returncode == -signal.SIGINT


@pytest.mark.parametrize(
    ("setter", "arguments"), [("warning", "{'x': 2**255, 'y': 1}, reduce_inputs=True"), ("progress", "{'x': 5, 'y': 7}, on_progress=max")]
)
def test_python_exits_while_the_library_calls_back_in_a_daemon_thread(setter, arguments):
    """The exit begins during a slow callback, and a slower finalizer keeps the process alive until the callback goes on."""
    script = f"""if True:
        import sys, threading, time, zkp_network
        circuit, started = zkp_network.Circuit(*sys.argv[1:]), threading.Event()
        functions = zkp_network._library.functions()
        install = functions["job_set_{setter}"]
        slow = install.argtypes[1](lambda *_: started.is_set() or started.set() or time.sleep(0.3))
        functions["job_set_{setter}"] = lambda job, _callback, context: install(job, slow, context)
        class Finalizer:
            def __del__(self, sleep=time.sleep): sleep(0.6)
        sys.finalizer = Finalizer()
        threading.Thread(target=lambda: circuit.full_prove({arguments}), daemon=True).start()
        started.wait()"""
    assert run(sys.executable, "-c", script, *PRODUCT) == ""


@pytest.mark.parametrize("on_progress", ["None", "lambda *_: None"])
def test_the_exit_neither_waits_for_the_call_of_a_daemon_thread_nor_fails_it(on_progress):
    """The call never ends by itself. The script's own handler runs after that of the package, and waits until the call goes on."""
    script = """if True:
        import atexit, sys, threading
        calls = threading.Semaphore(0)
        atexit.register(lambda: print(calls.acquire(timeout=60)))
        import zkp_network
        circuit = zkp_network.Circuit(*sys.argv[1:])
        functions = zkp_network._library.functions()
        full_prove = functions["full_prove"]
        functions["full_prove"] = lambda *arguments: calls.release() or full_prove(*arguments)
        threading.Thread(target=lambda: circuit.full_prove({"n": -1, "index": 0}, on_progress=PROGRESS), daemon=True).start()
        calls.acquire()""".replace("PROGRESS", on_progress)
    assert run(sys.executable, "-c", script, *COUNT) == "True\n"


def test_the_exit_does_not_swallow_the_exception_of_a_callback():
    script = """if True:
        import atexit, sys, threading
        atexit.register(lambda: thread.join())
        import zkp_network
        started = threading.Event()
        def fail(*_):
            started.set()
            zkp_network._exit.has_begun.wait()
            raise ValueError("enough")
        threading.excepthook = lambda hook: print(hook.exc_value)
        thread = threading.Thread(target=lambda: zkp_network.full_prove({"x": 5, "y": 7}, *sys.argv[1:], on_progress=fail), daemon=True)
        thread.start()
        started.wait()"""
    assert run(sys.executable, "-c", script, *PRODUCT) == "enough\n"


def test_a_handler_of_the_exit_gets_progress():
    script = """if True:
        import atexit, sys
        stages = set()
        prove = lambda: zkp_network.full_prove({"x": 5, "y": 7}, *sys.argv[1:], on_progress=lambda stage, _: stages.add(stage))
        atexit.register(lambda: stages.clear() or prove() and print("proof" in stages))
        import zkp_network
        prove()"""
    assert run(sys.executable, "-c", script, *PRODUCT) == "True\n"


def test_ctrl_c_leaves_no_cycle_that_keeps_the_key():
    script = """if True:
        import gc, os, signal, sys, threading, weakref, zkp_network
        gc.disable()
        signal.signal(signal.SIGINT, signal.default_int_handler)
        circuit, freed, once = zkp_network.Circuit(*sys.argv[1:]), threading.Event(), threading.Lock()
        weakref.finalize(circuit._key, freed.set)
        try:
            circuit.full_prove({"n": -1, "index": 0}, on_progress=lambda *_: once.acquire(False) and os.kill(os.getpid(), signal.SIGINT))
        except KeyboardInterrupt:
            del circuit
        print(freed.wait(30))"""
    assert run(sys.executable, "-c", script, *COUNT) == "True\n"


def prove_product(x):
    return zkp_network.full_prove({"x": x, "y": 1}, *PRODUCT).public_signals


def test_a_forked_process_proves_with_the_circuit_of_its_parent():
    assert [prove_product(x) for x in (1, 2, 3)] == [["4"], ["7"], ["12"]]
    with multiprocessing.get_context("fork").Pool(2) as pool:
        assert pool.map(prove_product, (1, 2, 3)) == [["4"], ["7"], ["12"]]


def test_a_circuit_and_a_verifier_can_be_pickled(tmp_path):
    circuit = zkp_network.Circuit(PRODUCT[0], shutil.copy(PRODUCT[1], tmp_path))
    pickled = pickle.dumps((circuit, zkp_network.Verifier(circuit.verification_key(), strict=True)))
    copy, verifier = pickle.loads(pickled)
    proof = copy.full_prove({"x": 5, "y": 7}).proof
    assert verifier.verify(["178"], proof)
    with pytest.raises(zkp_network.ZkpError, match="leading zeros"):
        verifier.verify(["0178"], proof)
    shutil.copy(DATA / "product_plonk.zkey", tmp_path / "product.zkey")
    with pytest.raises(zkp_network.ZkpError, match="has changed"):
        pickle.loads(pickled)
    with pytest.raises(TypeError, match="from paths"):
        pickle.dumps(zkp_network.Circuit(None, PRODUCT[1].read_bytes()))


def test_verifies_any_mapping_and_any_sequence_and_json():
    key, proof = ((DATA / f"{name}.json").read_text() for name in ("verification_key", "proof"))
    assert zkp_network.verify(key, b'["178"]', proof)
    assert zkp_network.verify(key, '["178"]', proof, lenient=True)
    with pytest.raises(zkp_network.ZkpError, match="lenient"):
        zkp_network.verify(key, '["178"]', proof)
    assert zkp_network.verify(types.MappingProxyType(json.loads(key)), range(178, 179), collections.UserDict(json.loads(proof)))


@pytest.mark.parametrize("lenient", [False, True])
def test_a_string_names_no_file(lenient):
    paths = [DATA / name for name in ("verification_key.json", "public.json", "proof.json")]
    for named in paths:
        with pytest.raises(zkp_network.ZkpError, match="Path"):
            zkp_network.verify(*(str(path) if path == named else path for path in paths), lenient=lenient)


@pytest.mark.parametrize("option", ["lenient", "allow_insecure_setup", "allow_unsafe_key"])
def test_a_text_switches_no_protection_off(option):
    with pytest.raises(TypeError, match="True or False"):
        zkp_network.Verifier(DATA / "verification_key.json", **{option: "false"})


@pytest.mark.filterwarnings("error")
def test_a_large_negative_integer_gets_no_warning():
    assert zkp_network.Circuit(DATA / "product.wasm", DATA / "product.zkey").calculate_witness({"x": -(2**70), "y": 1})


def test_a_strict_verifier_opens_no_file_and_raises_only_its_own_error():
    verifier, proof = zkp_network.Verifier(DATA / "verification_key.json", strict=True), (DATA / "proof.json").read_text()
    assert verifier.verify(("178",), proof)
    deep = []
    for _ in range(100_000):
        deep = [deep]
    anything = [None, 1, 10**5000, float("nan"), "\ud800", "\0", {"178": 1}, {(): 1}, deep, object()]
    for signals in [
        *anything,
        *([each] for each in anything),
        [178],
        '["178"]',
        b'["178"]',
        DATA / "public.json",
        str(DATA / "public.json"),
    ]:
        with pytest.raises(zkp_network.ZkpError) as caught:
            verifier.verify(signals, proof)
        assert caught.value.subject == "public_signals"
    for other in [*anything, DATA / "proof.json", str(DATA / "proof.json")]:
        with pytest.raises(zkp_network.ZkpError) as caught:
            verifier.verify(["178"], other)
        assert caught.value.subject == "proof"


def test_a_flag_is_one_number():
    assert prove_product(enum.IntFlag("Rights", "READ WRITE RUN")(5)) == ["28"]


ENDLESS = {"n": -1, "index": 0}


def test_a_time_out_ends_a_call():
    with pytest.raises(TimeoutError) as caught:
        zkp_network.full_prove(ENDLESS, *COUNT, timeout=0.05)
    assert pickle.loads(pickle.dumps(caught.value)).code == "timeout"
    with pytest.raises(zkp_network.TimedOutError):
        asyncio.run(zkp_network.full_prove_async(ENDLESS, *COUNT, timeout=0.05))


def test_coroutines_get_their_own_proofs_and_report_in_their_tasks():
    circuit = zkp_network.Circuit(*PRODUCT)

    async def prove(x):
        tasks = set()
        witness = await circuit.calculate_witness_async({"x": x, "y": 1})
        result = await circuit.prove_async(witness, on_progress=lambda *_: tasks.add(asyncio.current_task()))
        assert tasks == {asyncio.current_task()}
        return int(result.public_signals[0])

    async def main():
        return await asyncio.gather(*map(prove, range(20)))

    assert asyncio.run(main()) == [x * x + 3 for x in range(20)]


def test_waiting_coroutines_keep_their_inputs_and_time_outs_and_take_no_threads():
    async def main():
        endless, circuit, inputs, waiting = zkp_network.Circuit(*COUNT), zkp_network.Circuit(*PRODUCT), {"y": 1}, []
        running = asyncio.gather(*(endless.full_prove_async(ENDLESS) for _ in range(4 + os.cpu_count())))
        for inputs["x"] in range(60):
            waiting.append(asyncio.create_task(circuit.full_prove_async(inputs)))
            await asyncio.sleep(0)
        with pytest.raises(TimeoutError):
            await circuit.full_prove_async(inputs, timeout=0.01)
        assert len(os.listdir("/proc/self/task")) < 50 + 3 * os.cpu_count()
        running.cancel()
        await asyncio.gather(running, return_exceptions=True)
        return [int((await task).public_signals[0]) for task in waiting]

    assert asyncio.run(main()) == [x * x + 3 for x in range(60)]


def test_a_cancelled_coroutine_has_stopped_its_proof():
    async def main():
        started = asyncio.Event()
        tasks = [asyncio.create_task(zkp_network.full_prove_async(ENDLESS, *COUNT, on_progress=lambda *_: started.set())) for _ in range(9)]
        await started.wait()
        assert zkp_network._exit.stoppers.get()
        for task in tasks:
            task.cancel()
        await asyncio.wait(tasks)
        assert all(task.cancelled() for task in tasks)
        assert not zkp_network._exit.stoppers.get()

    asyncio.run(main())


def test_a_fork_waits_until_another_thread_has_imported_requests():
    script = """if True:
        import os, sys, threading, zkp_network._connections as connections
        importing = threading.Event()
        sys.addaudithook(lambda event, details: event == "import" and details[0] == "urllib3" and importing.set())
        threading.Thread(target=connections._new_session).start()
        importing.wait()
        if os.fork() == 0: print(hasattr(sys.modules["requests"], "Session"))"""
    assert run(sys.executable, "-c", script) == "True\n"


def test_proves_during_an_exit_that_starts_no_threads():
    script = """if True:
        import _thread, atexit, sys, zkp_network
        def refuse(*_): raise PythonFinalizationError
        _thread.start_new_thread = refuse
        atexit.register(lambda: print(*zkp_network.full_prove({"x": 5, "y": 7}, *sys.argv[1:]).public_signals, "ssl" in sys.modules))"""
    assert run(sys.executable, "-c", script, *PRODUCT) == "178 False\n"


def test_kept_and_pickled_circuits_have_their_own_timing():
    arguments = ({"x": 5, "y": 7}, TOP / "src/bindings/c/testdata/skip.wasm", PRODUCT[1])
    zkp_network.full_prove(*arguments, timing="fastest")
    with pytest.warns(zkp_network.ZkpWarning, match="can reveal its inputs"):
        zkp_network.full_prove(*arguments)
    for timing, expected in ((None, "uniform"), ("fastest", "fastest")):
        circuit = zkp_network.Circuit(None, PRODUCT[1], timing=timing)
        assert pickle.loads(pickle.dumps(circuit)).timing == expected


@pytest.mark.parametrize(("call", "secret"), [("full_prove", {}), ("prove", b""), ("submit", {})])
def test_the_coroutines_of_a_client_pass_on_the_timing(call, secret):
    client, timings = zkp_network.Client("http://localhost:8080", ""), []
    setattr(client, call, lambda *_, timing=None, **__: timings.append(timing))
    asyncio.run(getattr(client, f"{call}_async")("vote", secret, timing="uniform"))
    assert timings == ["uniform"]
