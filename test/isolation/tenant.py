"""A project's client, which keeps its connections open, and the files that it sends."""

import contextlib
import functools
import hashlib
import http.client
import json
import struct
import threading
import time
import urllib.parse
from typing import Any, NamedTuple

from harness import TIMEOUT_S, run
from harness.api import FORM, form
from harness.operated import ZKP, circuit_files, compiled

BINARY = {"Content-Type": "application/octet-stream"}


class Answer(NamedTuple):
    status: int
    body: Any
    seconds: float


@functools.cache
def files_of(key):
    arguments = circuit_files(key)
    return {"wasm": arguments[1].read_bytes(), "zkey": arguments[3].read_bytes()}


@functools.cache
def witness_of(number):
    work = compiled()
    (work / f"{number}.json").write_text(json.dumps({"a": str(number), "b": "3", "rounds": "1"}))
    run(ZKP, "wtns", "calculate", "vote_js/vote.wasm", f"{number}.json", f"{number}.wtns", cwd=work)
    return (work / f"{number}.wtns").read_bytes()


def witness_with_values(count):
    """It is well-formed, and continues a witness of `vote` with zeros."""
    small = witness_of(2)
    values = small[76:].ljust(32 * count, b"\0")
    return small[:60] + struct.pack("<IIQ", count, 2, len(values)) + values


def tree(leaves):
    """The gateway hashes all leaves of this task."""
    return {"circuit_type": "merkle_tree", "public_inputs": ["1"] * (leaves - 1), "private_inputs": ["1"]}


class Tenant:
    def __init__(self, url, key, headers=None):
        self.url, self.key = url, key
        self._headers = {"Authorization": f"Bearer {key}", "Content-Type": "application/json", **(headers or {})}
        self._idle, self._lock = [], threading.Lock()

    def close(self):
        for connection in self._idle:
            connection.close()

    def ask(self, method, path, body=None, headers=None):
        """`path` follows /api/v1, unless it begins with a slash."""
        with self._lock:
            connection = self._idle.pop() if self._idle else None
        connection = connection or http.client.HTTPConnection(urllib.parse.urlsplit(self.url).netloc, timeout=4 * TIMEOUT_S)
        content = body if body is None or isinstance(body, bytes) else json.dumps(body).encode()
        start = time.monotonic()
        with contextlib.suppress(ConnectionError):  # The gateway may refuse a request before it has read all of it.
            connection.request(method, path if path[0] == "/" else f"/api/v1/{path}", content, {**self._headers, **(headers or {})})
        with connection.getresponse() as response:
            text = response.read()
        seconds = time.monotonic() - start
        with self._lock:
            self._idle.append(connection)
        is_json = "json" in response.headers.get("Content-Type", "")
        return Answer(response.status, json.loads(text) if is_json else text.decode(), seconds)

    def call(self, *request):
        answer = self.ask(*request)
        assert answer.status < 300, f"{request[:2]}: {answer}"
        return answer.body

    def register(self, name, key="first", mark=""):
        """A custom section with the mark makes the program unlike all others."""
        files = files_of(key)
        section = bytes([0, len(mark) + 1, len(mark)]) + mark.encode() if mark else b""
        return self.ask("PUT", f"circuits/{name}", form(wasm=files["wasm"] + section, zkey=files["zkey"]), FORM)

    def submit(self, task, key=""):
        return self.ask("POST", "proof", task, {"Idempotency-Key": key} if key else {})

    def submit_batch(self, tasks, key=""):
        return self.ask("POST", "proofs", {"tasks": tasks}, {"Idempotency-Key": key} if key else {})

    def submit_witness(self, name, witness):
        return self.ask("POST", "proof", form(task=json.dumps({"circuit_type": name}).encode(), witness=witness), FORM)

    def begin(self, content, name=None, kind="witness"):
        wanted = {"kind": kind, "size_bytes": len(content), "sha256": hashlib.sha256(content).hexdigest()}
        return self.ask("POST", "uploads", {**wanted, "circuit_type": name} if name else wanted)

    def put(self, upload, number, part):
        return self.ask("PUT", f"uploads/{upload}/parts/{number}", part, BINARY)

    def upload(self, content, name=None, kind="witness"):
        """Returns the id of a complete upload."""
        begun = self.begin(content, name, kind)
        assert begun.status < 300, begun
        upload, size = begun.body["upload_id"], begun.body["part_bytes"]
        for number in begun.body["missing_parts"]:
            sent = self.put(upload, number, content[number * size : (number + 1) * size])
            assert sent.status == 200, sent
        return upload

    def ended(self, task):
        for _ in range(TIMEOUT_S // 5):
            found = self.call("GET", f"proof/{task}?wait=5s")
            if "completed_at" in found:
                break
        return found

    def prove(self, task, key=""):
        accepted = self.submit(task, key)
        assert accepted.status < 300, accepted
        result = self.ended(accepted.body["task_id"])
        assert result["status"] == "completed", result
        return result
