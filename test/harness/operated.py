"""A cluster for each test, and what operators and clients do with it."""

import contextlib
import functools
import json
import os
import shutil
import socket
import struct
import tempfile
import threading
import unittest
from pathlib import Path

import pytest

from . import TOP, Api, Service, attempt, program, run, wait_until

ZKP = program("zkp")
TINY = {"circuit_type": "test", "public_inputs": ["1"]}
AS_POSTGRES = ["setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"] if os.geteuid() == 0 else []
FILES = tempfile.TemporaryDirectory()


def vote(rounds=1, name="vote", **options):
    """A task. Many rounds keep a worker busy."""
    return {"circuit_type": name, "inputs": {"a": "2", "b": "3", "rounds": str(rounds)}, "options": options}


@functools.cache
def compiled():
    work = Path(FILES.name)
    shutil.copy(TOP / "test/releases/vote.circom", work)
    run("node", TOP / "test/interop/node_modules/circom2/cli.js", "vote.circom", "--r1cs", "--wasm", cwd=work)
    return work


@functools.cache
def circuit_files(key):
    """The arguments of `zkp circuit add`. Each name has another key."""
    work = compiled()
    run(ZKP, "groth16", "setup", work / "vote.r1cs", work / f"{key}.zkey")
    return ["--wasm", work / "vote_js/vote.wasm", "--zkey", work / f"{key}.zkey"]


def padded(witness, size):
    """Readers ignore the further section. See Operated.allow_padded_witnesses."""
    return witness[:8] + bytes([witness[8] + 1]) + witness[9:] + struct.pack("<IQ", 3, size) + bytes(size)


@functools.cache
def large_witness():
    """4.8 MB, of which most is padding."""
    work = compiled()
    (work / "input.json").write_text(json.dumps(vote()["inputs"]))
    run(ZKP, "wtns", "calculate", "vote_js/vote.wasm", "input.json", "large.wtns", cwd=work)
    (work / "large.wtns").write_bytes(padded((work / "large.wtns").read_bytes(), 4_800_000))
    return work / "large.wtns"


def listens(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


@contextlib.contextmanager
def relay(connect, pause=lambda _bytes: None):
    """Listens on a port, and passes each client on to connect(client). Calls `pause` after each piece."""

    def copy(source, target):
        with contextlib.suppress(OSError):
            while piece := source.recv(16384):
                target.sendall(piece)
                pause(len(piece))
        with contextlib.suppress(OSError):
            target.shutdown(socket.SHUT_RDWR)
        source.close()

    def accept():
        with contextlib.suppress(OSError):
            while True:
                client = listener.accept()[0]
                server = connect(client)
                for way in ((client, server), (server, client)):
                    threading.Thread(target=copy, args=way, daemon=True).start()

    with socket.create_server(("127.0.0.1", 0)) as listener:
        threading.Thread(target=accept, daemon=True).start()
        yield listener.getsockname()[1]
        listener.shutdown(socket.SHUT_RDWR)


class Operated(unittest.TestCase):
    @pytest.fixture(autouse=True)
    def use_cluster(self, cluster):
        cluster.settings.update(ZKP_BIN_DIR=str(ZKP.parent), ZKP_IDLE_GRACE_MS="0")
        self.cluster, self.folder = cluster, cluster.scratch

    def up(self, **settings):
        self.api = self.cluster.up(**settings)

    def up_without_workers(self, **settings):
        self.up(**settings)
        self.each("stop", "worker-1", "worker-2")

    def restart(self, *nodes, programs="", **settings):
        for node in nodes:
            self.cluster("stop", node)
            self.cluster("start", node, programs, **settings)
            wait_until(f"{node} is ready", self.cluster.api(node).is_ready)

    def each(self, command, *nodes):
        for node in nodes:
            self.cluster(command, node)

    def sql(self, statements, server="postgres"):
        return self.cluster.sql(statements, f"user=postgres host={self.cluster.folder / server}")

    def operator(self, *command):
        return run(ZKP, *command, "--database", self.cluster.database).strip()

    def project(self, name):
        return Api(self.api.url, self.operator("keys", "create", "--project", name, "--role", "admin", "--max-pending", "0"))

    def zkp(self, api, *command, **settings):
        return attempt(ZKP, *command, settings={"ZKP_URL": api.url, "ZKP_API_KEY": api.key, **settings})

    def zkp_ok(self, api, *command, **settings):
        """The output of a command that must succeed."""
        return run(ZKP, *command, settings={"ZKP_URL": api.url, "ZKP_API_KEY": api.key, **settings})

    def register(self, api, name="vote", key="first"):
        self.zkp_ok(api, "circuit", "add", name, *circuit_files(key))

    def allow_padded_witnesses(self):
        """The circuits become large old ones, whose number of wires is not known."""
        self.sql("UPDATE circuits SET wire_count = 0, memory_bytes = 64 << 20 WHERE version IS NOT NULL")

    def post(self, task=TINY, key=""):
        status, text = self.api.send("POST", "/api/v1/proof", json.dumps(task).encode(), {"Idempotency-Key": key} if key else {})
        return status, json.loads(text)

    def accepted(self, task=TINY, key=""):
        """Repeats a submission while it gets 503."""
        return wait_until("a task is accepted", lambda: self.post(task, key)[1].get("task_id"))

    def completes(self, task, api=None):
        api = api or self.api
        wait_until("the gateway answers", lambda: api.send("GET", f"/api/v1/proof/{task}")[0] != 503)
        result = api.result_of(task)
        self.assertEqual(result["status"], "completed", result)
        return result

    def waits_for(self, task, code):
        def says_so():
            found = self.api.get(f"/api/v1/proof/{task}")
            self.assertNotIn("error", found)
            return found.get("waiting", {}).get("code") == code and found

        return wait_until(f"the task waits with {code}", says_so)

    def leader(self):
        return wait_until("somebody leads", lambda: self.api.get("/api/v1/cluster")["leader_id"])

    def port_of_leader(self):
        return self.cluster.port(self.leader(), "grpc")

    def worker(self, *arguments, port=None, coordinators=None, before=(), **settings):
        """Starts worker-1, which the cluster must have stopped."""
        coordinators = f"127.0.0.1:{port}" if port else coordinators or self.cluster.address("coordinators")
        command = [*before, program("zkp-worker"), "--id", "worker-1", "--coordinators", coordinators, *arguments]
        command += ["--certificates", self.cluster.folder / "certificates/worker-1", "--data-dir", self.folder / "worker"]
        command += ["--http-listen", self.cluster.address("worker-1")]
        return self.enterContext(Service(self.folder / "worker.log", *command, settings=settings))

    def after_mounting(self, commands):
        namespace = ["unshare", "--map-root-user", "--mount"]
        if attempt(*namespace, "true").returncode != 0:
            self.skipTest("this user cannot make namespaces")
        return [*namespace, "sh", "-ec", f'{commands}; exec "$@"', "-"]

    def certificate(self, name):
        """Self-signed."""
        files = self.folder / "proofs.crt", self.folder / "proofs.key"
        request = f"req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN={name} -days 1"
        run("openssl", *request.split(), "-addext", f"subjectAltName=DNS:{name},DNS:localhost", "-out", files[0], "-keyout", files[1])
        return files
