"""Runs `zkp dev` or a cluster with the programs of a release, or with today's."""

import json
import os
import re
import subprocess
import time
import urllib.error
import urllib.request
from pathlib import Path

HERE = Path(__file__).resolve().parent
TOP = HERE.parent.parent
RELEASES = sorted(int(file.parent.name) for file in HERE.glob("*/commit"))
COORDINATORS = ["coordinator-1", "coordinator-2", "coordinator-3"]
TIMEOUT_S = 120
# The finished tasks of the fixtures grow old.
ENVIRONMENT = {name: value for name, value in os.environ.items() if not name.startswith("ZKP_")}
ENVIRONMENT["ZKP_RETENTION_DAYS"] = "36500"


def program(name, tree=TOP):
    return tree / "build/release/bin" / name


def attempt(*command, settings=None, **options):
    environment = {**ENVIRONMENT, **(settings or {})}
    return subprocess.run(
        command, env=environment, capture_output=True, text=True, timeout=TIMEOUT_S, check=False, **options
    )


def run(*command, **options):
    """The output of a command that must succeed."""
    result = attempt(*command, **options)
    assert result.returncode == 0, f"{command}: {result.stdout}{result.stderr}"
    return result.stdout


def snarkjs(*arguments):
    return run(TOP / "test/interop/node_modules/.bin/snarkjs", *arguments)


def wait_until(what, find):
    """The first result of `find` that is true."""
    end = time.monotonic() + TIMEOUT_S
    while not (found := find()):
        assert time.monotonic() < end, f"waited in vain until {what}"
        time.sleep(0.02)
    return found


class Api:
    def __init__(self, url, key=""):
        self.url, self.key = url, key

    def send(self, method, path, body=None, headers=None):
        """The status and the text of the response."""
        headers = {"Content-Type": "application/json", **(headers or {})}
        if self.key:
            headers["Authorization"] = f"Bearer {self.key}"
        request = urllib.request.Request(self.url + path, body, headers, method=method)
        try:
            response = urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=TIMEOUT_S)
        except urllib.error.HTTPError as refusal:
            response = refusal
        with response:
            return response.status, response.read().decode()

    def call(self, *request):
        status, text = self.send(*request)
        assert status < 300, f"{request[:2]}: {status} {text}"
        return json.loads(text)

    def get(self, path):
        return self.call("GET", path)

    def submit(self, task, witness="", idempotency_key=""):
        """The id of the task. `witness` is hexadecimal."""
        body, headers = json.dumps(task).encode(), {"Idempotency-Key": idempotency_key} if idempotency_key else {}
        if witness:
            part = b'--limit\r\nContent-Disposition: form-data; name="%s"\r\n\r\n%s\r\n'
            body = part % (b"task", body) + part % (b"witness", bytes.fromhex(witness)) + b"--limit--\r\n"
            headers["Content-Type"] = "multipart/form-data; boundary=limit"
        return self.call("POST", "/api/v1/proof", body, headers)["task_id"]

    def status_of(self, task):
        return self.get(f"/api/v1/proof/{task}")["status"]

    def result_of(self, task):
        wait_until(f"{task} ends", lambda: "completed_at" in self.get(f"/api/v1/proof/{task}?wait=5s"))
        return self.get(f"/api/v1/proof/{task}")


class Service:
    """A process, which is killed at the end of a `with`."""

    def __init__(self, log, *command, settings=None):
        self.log = log
        with log.open("w") as out:
            environment = {**ENVIRONMENT, **(settings or {})}
            self.process = subprocess.Popen(command, stdout=out, stderr=out, env=environment)

    def says(self, pattern):
        """Waits for the pattern in its output, and returns the match. None if the process ends without it."""

        def find():
            return re.search(pattern, self.log.read_text())

        wait_until(f"{self.log.name} says {pattern}", lambda: find() or self.process.poll() is not None)
        return find()

    def api(self, key=""):
        url = self.says(r"(http://127\.0\.0\.1:\d+)/")
        assert url, self.log.read_text()
        return Api(url[1], key)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.process.kill()
        self.process.wait()


def dev(folder, *arguments, tree=TOP, settings=None):
    command = [program("zkp", tree), "dev", "--data-dir", folder, "--listen", "127.0.0.1:0", "--slots", "2"]
    return Service(folder.with_suffix(".log"), *command, *arguments, settings=settings)


class Cluster:
    """The cluster of a tree's scripts/cluster. PostgreSQL's user must be able to reach the folder."""

    def __init__(self, folder, tree=TOP, settings=None):
        self.folder, self.tree = folder, tree
        self.settings = {"ZKP_CLUSTER_DIR": str(folder), "ZKP_BIN_DIR": str(program("", tree)), **(settings or {})}
        self.database = f"host={folder}/postgres dbname=zkp_network user=zkp_user"

    def __call__(self, *arguments):
        return run(self.tree / "scripts/cluster", *arguments, settings=self.settings)

    def sql(self, statements, session=""):
        """`session`: what differs from the connection of the nodes."""
        return run("psql", "-AtXq", "-vON_ERROR_STOP=1", f"{self.database} {session}", input=statements).strip()

    def dump(self, *options, session=""):
        text = run("pg_dump", *options, f"{self.database} {session}")
        return re.sub(r"(?m)^(--|\\(un)?restrict ).*\n", "", text)

    def api(self):
        has_key = (self.folder / "api-key.header").exists()
        return Api("http://127.0.0.1:8080", self("key").strip() if has_key else "")

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self("down")
