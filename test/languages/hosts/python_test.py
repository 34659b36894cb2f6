"""The package for Python in servers that fork or have greenlets, and with the numbers and sessions of other libraries."""

import contextlib
import json
import sysconfig
import urllib.request
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from drivers import HOSTS_PYTHON
from faulty_proxy import FaultyProxy
from harness import TIMEOUT_S, TOP, Service, run

pytestmark = pytest.mark.skipif(not HOSTS_PYTHON.exists(), reason="scripts/ci clients languages python installs the hosts")


@pytest.fixture
def settings(api):
    return {"ZKP_URL": api.url, "ZKP_API_KEY": api.key, "PYTHONPATH": str(Path(__file__).parent), "PYTHONDONTWRITEBYTECODE": "1"}


@pytest.fixture
def script(settings):
    return lambda text, **more: run(HOSTS_PYTHON, "-c", "if True:" + text, settings={**settings, **more}).strip()


@contextlib.contextmanager
def server(log, *command, settings):
    """Only a server that ends in order also ends its workers."""
    with Service(log, HOSTS_PYTHON, "-m", *command, settings=settings) as service:
        try:
            yield service
        finally:
            service.process.terminate()
            service.process.wait(TIMEOUT_S)
            print(log.read_text())


def signals_of(count):
    return [[x * x + 3] * 2 for x in range(count)]


@pytest.mark.parametrize(
    ("options", "is_https"),
    [
        ("--preload", False),
        ("--preload --threads 3", False),
        ("-k gevent", False),
        ("-k gevent --preload", False),
        ("-k gevent --preload", True),
    ],
)
def test_gunicorn(options, is_https, settings, over_https, tmp_path):
    settings |= {"HOME": str(tmp_path)} | (over_https | {"REQUESTS_CA_BUNDLE": over_https["CA_FILE"]} if is_https else {})
    command = ["gunicorn", "--workers", "3", "--bind", "127.0.0.1:0", *options.split(), "service"]
    with server(tmp_path / "log", *command, settings=settings) as gunicorn, ThreadPoolExecutor(8) as callers:
        url = gunicorn.says(r"Listening at: (\S+)")[1]
        answers = callers.map(lambda name: json.load(urllib.request.urlopen(f"{url}/{name}", timeout=TIMEOUT_S)), ["cancel", *range(100)])
        assert list(answers) == ["cancelled", *signals_of(100)]


def test_each_of_2000_calls_in_forked_children_gets_its_own_proof(script):
    printed = script("""
        import multiprocessing, service
        with multiprocessing.get_context("fork").Pool(8, maxtasksperchild=50) as pool:
            print(pool.map(service.prove, range(2000), chunksize=1))""")
    assert json.loads(printed) == signals_of(2000)


def test_a_fork_without_pythons_hooks_and_with_the_users_session(script):
    """uWSGI forks like this."""
    printed = script("""
        import ctypes, os, requests, service, zkp_network
        service.client = zkp_network.Client(session=requests.Session(), retries=0)
        service.prove(0)
        for first in range(0, 120, 30):
            if ctypes.PyDLL(None).fork() == 0:
                os._exit(any(service.prove(x) != [x * x + 3] * 2 for x in range(first, first + 30)))
        print([os.wait()[1] for _ in range(4)], service.prove(1))""")
    assert printed == "[0, 0, 0, 0] [4, 4]"


def test_idle_threads_do_not_harm_the_threads_of_such_a_child(script):
    printed = script("""
        import ctypes, os, signal, threading, zkp_network
        all_run = threading.Barrier(17)
        for _ in range(16):
            zkp_network._threads.start(all_run.wait)
        all_run.wait()
        while len(zkp_network._threads._idle.get()) < 16:
            os.sched_yield()
        if ctypes.PyDLL(None).fork() == 0:
            signal.alarm(120)
            locks = [threading.Lock() for _ in range(2000)]
            for lock in locks:
                lock.acquire()
                thread = threading.Thread(target=lock.acquire)
                thread.start()
                lock.release()
                thread.join()
            os._exit(0)
        print(os.wait()[1])""")
    assert printed == "0"


def test_celery(script, settings, tmp_path):
    (tmp_path / "queue").mkdir()
    (tmp_path / "tasks.py").write_text(f"""if True:
        import celery, service
        app = celery.Celery(broker="filesystem://", backend="file://{tmp_path}", worker_prefetch_multiplier=0)
        app.conf.broker_transport_options = dict.fromkeys(("data_folder_in", "data_folder_out", "control_folder"), "{tmp_path}/queue")
        prove = app.task(service.prove)""")
    settings["PYTHONPATH"] += f":{tmp_path}"
    # This broker can read a message before it is written, so the worker starts afterwards.
    ids = script(" import tasks; print([tasks.prove.delay(x).id for x in range(100)])")
    with server(tmp_path / "log", "celery", "--app", "tasks", "worker", "--pool", "prefork", "--concurrency", "4", settings=settings):
        assert json.loads(script(f" import tasks; print([tasks.app.AsyncResult(id).get() for id in {ids}])")) == signals_of(100)


@pytest.mark.parametrize("patch", ["import gevent.monkey; gevent.monkey.patch_all()", "import eventlet; eventlet.monkey_patch()"])
@pytest.mark.parametrize("before", ["pass", "import zkp_network"])
def test_other_greenlets_run_during_a_proof(script, patch, before):
    assert script(f" {before}; {patch}; import service; print(service.cancel_from_beside(), service.prove(2))") == "cancelled [7, 7]"


def test_asyncio_cancels_the_task_before_it_exits(script, api):
    printed = script("""
        import asyncio, service
        async def main():
            results = await asyncio.gather(*(service.client.full_prove_async("product", {"x": x, "y": 1}) for x in range(50)))
            print([[int(result.public_signals[0])] * 2 for result in results])
            assert await service.client.verification_key_async("product") == service.circuit.verification_key()
            started = asyncio.Event()
            endless = service.client.full_prove_async("count", {"n": -1, "index": 0}, on_progress=lambda *_: started.set())
            task = asyncio.create_task(endless)
            await started.wait()
        asyncio.run(main())""")
    assert json.loads(printed) == signals_of(50)
    assert api.get("/api/v1/proof?limit=1")["tasks"][0]["status"] == "cancelled"


def test_a_time_out_ends_a_task_and_the_wait_for_a_silent_gateway(script, api):
    printed = script("""
        import socket, zkp_network
        silent = socket.create_server(("127.0.0.1", 0))
        for url in (None, f"http://127.0.0.1:{silent.getsockname()[1]}"):
            try:
                zkp_network.Client(url, timeout=3).full_prove("count", {"n": -1, "index": 0})
            except TimeoutError as error:
                print(error.code)""")
    assert printed.split() == ["timeout"] * 2
    assert api.get("/api/v1/proof?limit=1")["tasks"][0]["status"] == "cancelled"


def test_a_sessions_ca_and_proxy_come_before_the_environment(script, api, over_https):
    text = """
        import os, requests, zkp_network
        session = requests.Session()
        session.verify, session.proxies = os.environ["CA_FILE"], {"all": os.environ.get("OWN_PROXY")}
        print(zkp_network.Client(session=session, allow_http=True, retries=0).verification_key("product")["protocol"])"""
    assert script(text, **over_https, REQUESTS_CA_BUNDLE="/dev/null") == "groth16"
    with FaultyProxy(api.url) as own, FaultyProxy(api.url) as other:
        own.faults = [(".*", (200, {}, b'{"protocol": "own"}'))]
        # The client takes this address for that of another machine, and Linux for this one.
        remote = {"ZKP_URL": other.url.replace("127.0.0.1", "0.0.0.0"), "http_proxy": other.url, "no_proxy": "", "NO_PROXY": ""}
        assert script(text, **over_https | remote, OWN_PROXY=own.url) == "own"


def test_numbers_of_other_libraries_keep_their_values_or_are_named(script):
    printed = script("""
        import decimal, fractions, gmpy2, numpy, pandas, py_ecc.bn128, service, zkp_network
        large = 2**63 + 5
        for value in (gmpy2.mpz(large), gmpy2.xmpz(large), py_ecc.bn128.FQ(large), numpy.uint64(large), numpy.array(large, object),
                      numpy.matrix([[large]], "uint64"), pandas.Series([large]), pandas.DataFrame([[large]])):
            result = service.circuit.full_prove({"x": 1, "y": value})
            assert zkp_network.verify(service.circuit.verification_key(), numpy.array([large + 3], "uint64"), result.proof), type(value)
        for value in (decimal.Decimal(5), fractions.Fraction(5, 2), gmpy2.mpfr(5), numpy.float32(5), pandas.Series([5], dtype="float32"),
                      py_ecc.bn128.FQ2([5, 0])):
            try:
                service.circuit.full_prove({"x": 1, "y": value})
            except zkp_network.WrongInputError as error:
                print(str(error).split()[-1])""")
    assert printed.split() == ["Decimal", "Fraction", "mpfr", "float32", "float32", "bn128_FQ2"]


def test_pyinstaller_packs_the_prover(tmp_path):
    if not Path(*sysconfig.get_config_vars("LIBDIR", "INSTSONAME")).exists():
        pytest.skip("PyInstaller needs Python's shared library, which this Python lacks")
    files = [str(TOP / f"test/data/product.{kind}") for kind in ("zkey", "wtns")]
    (tmp_path / "app.py").write_text(f"import zkp_network\nprint(*zkp_network.prove(*{files}).public_signals)")
    run(HOSTS_PYTHON, "-m", "PyInstaller", "app.py", cwd=tmp_path)
    assert run(tmp_path / "dist/app/app") == "178\n"
