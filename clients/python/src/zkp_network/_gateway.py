"""Sends requests to the HTTP API of a network, and repeats them after transient failures."""

import contextlib
import contextvars
import ipaddress
import itertools
import threading
import uuid
import warnings
from concurrent.futures import Future, wait
from typing import Any
from urllib.parse import urlsplit

lazy import requests

from ._connections import Connections, is_untrusted
from ._errors import LostCursorError, ZkpError, ZkpWarning, make_error
from ._stop import Stop

_PAUSES_SECONDS = (0.1, 0.3, 1.0, 2.0, 4.0, 8.0)
_MAX_PAUSE_SECONDS = 60
_PASSING_STATUSES = (408, 429, 502, 503, 504)
_ANSWER_SECONDS = 90
_CLEANUP_SECONDS = 2  # A cancelled call waits this long to learn the id of its task, and as long to cancel the task.
_POLL_SECONDS = 0.05
_PROBLEM_PREFIX = "urn:zkp:problem:"


def _is_this_machine(host: str) -> bool:
    try:
        return ipaddress.ip_address(host).is_loopback
    except ValueError:
        return host == "localhost"


def _json_of(response: requests.Response) -> dict[str, Any]:
    try:
        answer = response.json()
    except ValueError:
        return {}
    return answer if isinstance(answer, dict) else {}


def _is_for_another(response: requests.Response, key: str, task_id: str | None = None) -> bool:
    """A gateway repeats the Idempotency-Key of each request. An answer about a task also names that."""
    if response.headers.get("Idempotency-Key", key) != key:
        return True
    return task_id is not None and _json_of(response).get("task_id", task_id) != task_id


def _timing_refusal(status: int, problem: dict[str, Any]) -> ZkpError | None:
    """Returns the error for a task that was refused because of its member `timing`."""
    for wrong in problem.get("errors", []):
        if wrong["pointer"] == "/timing" and status == 409:
            return make_error("unsupported", f'the timing "uniform" is not available: {wrong["detail"]}')
    return None


def _error_of(response: requests.Response, is_submission: bool) -> ZkpError:
    problem = _json_of(response)
    if not str(problem.get("type")).startswith(_PROBLEM_PREFIX):
        error = make_error("unreachable", f"{response.url}: the answer with status {response.status_code} is not from a gateway")
    elif is_submission and (refusal := _timing_refusal(response.status_code, problem)):
        error = refusal
    else:
        message = problem["detail"]
        for wrong in problem.get("errors", []):
            line = f"{wrong['pointer']}: {wrong['detail']}"
            if wrong["detail"] == message:
                message = line
            elif line.removeprefix("/") != problem["detail"].removeprefix("/"):
                message += f"\n{line}"
        error = make_error(problem["type"].removeprefix(_PROBLEM_PREFIX), message, problem.get("reason"), problem.get("subject"))
        if isinstance(error, LostCursorError):
            error.next_cursor = problem["next_cursor"]
    error.status = response.status_code
    return error


def _is_passing(error: ZkpError) -> bool:
    """Some proxies, such as Traefik, answer 404 while no gateway is ready."""
    return error.code == "unreachable" if error.status == 404 else error.status in _PASSING_STATUSES and error.reason != "over_quota"


class Gateway:
    def __init__(self, url: str, api_key: str | None, allow_http: bool, retries: int, session: requests.Session | None) -> None:
        try:
            parts = urlsplit(url)
            is_valid = parts.scheme in ("http", "https") and parts.port != 0 and "@" not in parts.netloc and not set(url) & set("\\?#")
        except ValueError:
            is_valid = False
        if not is_valid or not parts.hostname:
            message = "want a URL like https://HOST:PORT/PATH, or with http://, and without a user, ? or #"
            raise make_error("invalid_argument", message, "wrong_arguments")
        is_local = _is_this_machine(parts.hostname)
        if parts.scheme == "http" and not is_local and not allow_http:
            message = f"others could read the inputs on their way to {parts.hostname}: use https://"
            raise make_error("invalid_argument", message, "wrong_arguments")
        api_key = (api_key or "").strip()
        if not all("!" <= character <= "~" for character in api_key):
            raise make_error("invalid_argument", "the API key has a character that no key has", "wrong_arguments")
        self._url, self._retries, self._connections = url.rstrip("/"), retries, Connections(session, api_key, is_local)

    def call(
        self, method: str, path: str, member: str, stop: Stop, task_id: str | None = None, *, outlasts_outages: bool = False, **request: Any
    ) -> dict[str, Any]:
        """Returns the answer, which must have this member. Requests may be repeated, because they have an Idempotency-Key.

        With `outlasts_outages`, the retries never end.
        """
        headers = {"Idempotency-Key": str(uuid.uuid4()), **request.pop("headers", {})}
        for attempt in itertools.count():
            pause = _PAUSES_SECONDS[min(attempt, len(_PAUSES_SECONDS) - 1)]
            try:
                response = self._send_until_stopped(method, path, stop, {"timeout": _ANSWER_SECONDS, "headers": headers, **request})
            except requests.RequestException as cause:
                error, is_passing = make_error("unreachable", f"{self._url} does not answer: {cause}"), not is_untrusted(cause)
            else:
                if _is_for_another(response, headers["Idempotency-Key"], task_id):
                    self._connections.close()
                    error, is_passing = make_error("unreachable", f"{self._url} has sent the answer to another request"), True
                elif response.status_code < 300 and member in (answer := _json_of(response)):
                    break
                else:
                    error = _error_of(response, (method, path) == ("POST", "/proof"))
                    is_passing = _is_passing(error)
                    with contextlib.suppress(ValueError):
                        pause = max(pause, min(int(response.headers.get("Retry-After", "")), _MAX_PAUSE_SECONDS))
            if outlasts_outages and is_passing:
                if attempt == self._retries:
                    warnings.warn(f"still waiting for the network: {error}", ZkpWarning, stacklevel=1)
            elif attempt >= self._retries or not is_passing:
                raise error
            stop.sleep(pause)
        return answer

    def discard(self, path: str) -> None:
        """Tries once to delete something that would otherwise run to its end or expire."""
        with contextlib.suppress(OSError):  # The errors of requests are among these.
            self._send("DELETE", path, {"timeout": _CLEANUP_SECONDS, "headers": {"Idempotency-Key": str(uuid.uuid4())}})

    def _send_until_stopped(self, method: str, path: str, stop: Stop, request: dict[str, Any]) -> requests.Response:
        """requests cannot be interrupted, so it runs in a thread that a stopped call leaves behind. Under gevent, that is a greenlet."""
        outcome: Future[requests.Response] = Future()
        request["timeout"] = min(request["timeout"], max(stop.seconds_left(), 0) + _CLEANUP_SECONDS)

        def send() -> None:
            try:
                outcome.set_result(self._send(method, path, request))
            except Exception as failure:
                outcome.set_exception(failure)

        stop.check()
        try:
            try:
                # OpenTelemetry finds the caller's span in the context.
                threading.Thread(target=contextvars.copy_context().run, args=[send], name="zkp-network", daemon=True).start()
            except PythonFinalizationError:
                send()
            while not wait([outcome], _POLL_SECONDS).done:
                stop.check()
        except BaseException:
            if (method, path) == ("POST", "/proof") and wait([outcome], _CLEANUP_SECONDS).done and not outcome.exception():
                response = outcome.result()
                if response.status_code == 202 and not _is_for_another(response, request["headers"]["Idempotency-Key"]):
                    self.discard(f"/proof/{_json_of(response).get('task_id')}")
            raise
        return outcome.result()

    def _send(self, method: str, path: str, request: dict[str, Any]) -> requests.Response:
        return self._connections.send(method, f"{self._url}/api/v1{path}", request)
