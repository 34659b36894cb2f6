"""A client of the HTTP API."""

import json
import urllib.error
import urllib.request

from .commands import TIMEOUT_S, wait_until

# It ignores the proxies of the environment.
OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))
FORM = {"Content-Type": "multipart/form-data; boundary=the-limit-of-a-part"}


def form(**parts):
    """A body with the type FORM. A list stands for several parts with the same name."""
    part = b'--the-limit-of-a-part\r\nContent-Disposition: form-data; name="%s"\r\n\r\n%s\r\n'
    pairs = [(name.encode(), each) for name, content in parts.items() for each in (content if isinstance(content, list) else [content])]
    return b"".join(part % pair for pair in pairs) + b"--the-limit-of-a-part--\r\n"


class Api:
    def __init__(self, url, key="", timeout_s=TIMEOUT_S):
        self.url, self.key, self.timeout_s = url, key, timeout_s

    def send(self, method, path, body=None, headers=None):
        """The status and the text of the response."""
        headers = {"Content-Type": "application/json", **(headers or {})}
        if self.key:
            headers["Authorization"] = f"Bearer {self.key}"
        request = urllib.request.Request(self.url + path, body, headers, method=method)
        try:
            response = OPENER.open(request, timeout=self.timeout_s)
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

    def is_ready(self):
        try:
            return self.send("GET", "/ready")[0] == 200
        except OSError:
            return False

    def submit(self, task, witness="", idempotency_key=""):
        """The id of the task. `witness` is hexadecimal."""
        body, headers = json.dumps(task).encode(), {"Idempotency-Key": idempotency_key} if idempotency_key else {}
        if witness:
            body, headers = form(task=body, witness=bytes.fromhex(witness)), headers | FORM
        return self.call("POST", "/api/v1/proof", body, headers)["task_id"]

    def status_of(self, task):
        return self.get(f"/api/v1/proof/{task}")["status"]

    def result_of(self, task):
        wait_until(f"{task} ends", lambda: "completed_at" in self.get(f"/api/v1/proof/{task}?wait=5s"))
        return self.get(f"/api/v1/proof/{task}")
