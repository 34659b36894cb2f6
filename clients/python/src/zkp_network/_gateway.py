"""Sends requests to the HTTP API of a network, and repeats them after passing failures."""

from __future__ import annotations

import contextlib
import ipaddress
import itertools
import ssl
import threading
from concurrent.futures import Future, wait
from typing import Any
from urllib.parse import urlsplit

import requests

from ._errors import ZkpError, make_error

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


def _is_untrusted(error: BaseException | None) -> bool:
    return error is not None and (isinstance(error, ssl.SSLCertVerificationError) or _is_untrusted(error.__context__))


def _json_of(response: requests.Response) -> dict[str, Any]:
    try:
        answer = response.json()
    except ValueError:
        return {}
    return answer if isinstance(answer, dict) else {}


def _error_of(response: requests.Response) -> ZkpError:
    problem = _json_of(response)
    if str(problem.get("type")).startswith(_PROBLEM_PREFIX):
        message = problem["detail"]
        for wrong in problem.get("errors", []):
            line = f"{wrong['pointer']}: {wrong['detail']}"
            if wrong["detail"] == message:
                message = line
            elif line != problem["detail"]:
                message += f"\n{line}"
        error = make_error(problem["type"].removeprefix(_PROBLEM_PREFIX), message, problem.get("reason"), problem.get("subject"))
    else:
        error = make_error("unreachable", f"{response.url}: the answer with status {response.status_code} is not from a gateway")
    error.status = response.status_code
    return error


class Gateway:
    def __init__(self, url: str, api_key: str | None, allow_http: bool, retries: int, session: requests.Session) -> None:
        parts = urlsplit(url)
        if parts.scheme not in ("http", "https") or not parts.hostname or "@" in parts.netloc or "\\" in url:
            raise make_error("invalid_argument", "the URL must begin with https:// or http://, and a host", "wrong_arguments")
        is_local = _is_this_machine(parts.hostname)
        if parts.scheme == "http" and not is_local and not allow_http:
            message = f"others could read the inputs on their way to {parts.hostname}: use https://"
            raise make_error("invalid_argument", message, "wrong_arguments")
        self._api_key = (api_key or "").strip()
        if not all("!" <= character <= "~" for character in self._api_key):
            raise make_error("invalid_argument", "the API key has a character that no key has", "wrong_arguments")
        self._url, self._retries, self._session = url.rstrip("/"), retries, session
        self._proxies = dict.fromkeys(("http", "https", "all"), "") if is_local else None

    def call(self, method: str, path: str, member: str, cancel: threading.Event, **request: Any) -> dict[str, Any]:
        """Returns the answer, which must have this member. Requests may be repeated, because submissions have an Idempotency-Key."""
        for attempt in itertools.count():
            pause = _PAUSES_SECONDS[min(attempt, len(_PAUSES_SECONDS) - 1)]
            try:
                response = self._send_until_cancelled(method, path, cancel, {"timeout": _ANSWER_SECONDS, **request})
            except requests.RequestException as cause:
                if attempt >= self._retries or _is_untrusted(cause):
                    raise make_error("unreachable", f"{self._url} does not answer: {cause}") from None
            else:
                if response.status_code < 300 and member in (answer := _json_of(response)):
                    break
                if attempt >= self._retries or response.status_code not in _PASSING_STATUSES:
                    raise _error_of(response)
                with contextlib.suppress(ValueError):
                    pause = max(pause, min(int(response.headers.get("Retry-After", "")), _MAX_PAUSE_SECONDS))
            cancel.wait(pause)
        return answer

    def discard(self, path: str) -> None:
        """Tries once to delete something that would otherwise run to its end or expire."""
        with contextlib.suppress(requests.RequestException):
            self._send("DELETE", path, {"timeout": _CLEANUP_SECONDS})

    def _send_until_cancelled(self, method: str, path: str, cancel: threading.Event, request: dict[str, Any]) -> requests.Response:
        """requests cannot be interrupted, so it runs in a thread that a cancelled call leaves behind."""
        outcome: Future[requests.Response] = Future()

        def send() -> None:
            try:
                outcome.set_result(self._send(method, path, request))
            except Exception as failure:
                outcome.set_exception(failure)

        if cancel.is_set():
            raise make_error("cancelled", "the call was cancelled")
        try:
            threading.Thread(target=send, name="zkp-network", daemon=True).start()
            while not wait([outcome], _POLL_SECONDS).done:
                if cancel.is_set():
                    raise make_error("cancelled", "the call was cancelled")
        except BaseException:
            is_submission = (method, path) == ("POST", "/proof")
            if is_submission and wait([outcome], _CLEANUP_SECONDS).done and not outcome.exception() and outcome.result().status_code == 202:
                self.discard(f"/proof/{_json_of(outcome.result()).get('task_id')}")
            raise
        return outcome.result()

    def _send(self, method: str, path: str, request: dict[str, Any]) -> requests.Response:
        # A redirect could lead the inputs elsewhere.
        return self._session.request(
            method, f"{self._url}/api/v1{path}", auth=self._authorize, allow_redirects=False, proxies=self._proxies, **request
        )

    def _authorize(self, request: requests.PreparedRequest) -> requests.PreparedRequest:
        if self._api_key:
            request.headers["Authorization"] = f"Bearer {self._api_key}"
        return request
