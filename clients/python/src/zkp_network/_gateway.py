"""Sends requests to the HTTP API of a network, and repeats them after passing failures."""

from __future__ import annotations

import contextlib
import ipaddress
import itertools
import threading
from typing import Any
from urllib.parse import urlsplit

import requests

from ._errors import ZkpError, make_error

_PAUSES_SECONDS = (0.1, 0.3, 1.0, 2.0, 4.0, 8.0)
_MAX_PAUSE_SECONDS = 60
_PASSING_STATUSES = (408, 429, 502, 503, 504)
# These limits are for connecting and for an answer. The gateway checks a large key before it answers.
_TIMEOUTS_SECONDS = (10, 90)
REGISTRATION_TIMEOUTS_SECONDS = (10, 3600)


def _is_this_machine(host: str) -> bool:
    try:
        return ipaddress.ip_address(host).is_loopback
    except ValueError:
        return host == "localhost"


def _error_of(response: requests.Response) -> ZkpError:
    try:
        problem = response.json()
        code = problem["type"].removeprefix("urn:zkp:problem:")
        details = [f"{detail['pointer']}: {detail['detail']}" for detail in problem.get("errors", [])]
        error = make_error(code, "\n".join([problem["detail"], *details]), problem.get("reason"), problem.get("subject"))
    except (ValueError, LookupError, TypeError, AttributeError):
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
            if cancel.is_set():
                break
            pause = _PAUSES_SECONDS[min(attempt, len(_PAUSES_SECONDS) - 1)]
            try:
                response = self._send(method, path, **{"timeout": _TIMEOUTS_SECONDS, **request})
            except requests.RequestException as cause:
                if attempt >= self._retries or isinstance(cause, requests.exceptions.SSLError):
                    raise make_error("unreachable", f"{self._url} does not answer: {cause}") from None
            else:
                with contextlib.suppress(ValueError):
                    if response.status_code < 300 and isinstance(answer := response.json(), dict) and member in answer:
                        return answer
                if attempt >= self._retries or response.status_code not in _PASSING_STATUSES:
                    raise _error_of(response)
                with contextlib.suppress(ValueError):
                    pause = max(pause, min(int(response.headers.get("Retry-After", "")), _MAX_PAUSE_SECONDS))
            cancel.wait(pause)
        raise make_error("cancelled", "the call was cancelled")

    def discard(self, path: str) -> None:
        """Tries once to delete something that would otherwise run to its end or expire."""
        with contextlib.suppress(requests.RequestException):
            self._send("DELETE", path, timeout=5)

    def _send(self, method: str, path: str, **request: Any) -> requests.Response:
        # A redirect could lead the inputs elsewhere.
        return self._session.request(
            method, f"{self._url}/api/v1{path}", auth=self._authorize, allow_redirects=False, proxies=self._proxies, **request
        )

    def _authorize(self, request: requests.PreparedRequest) -> requests.PreparedRequest:
        if self._api_key:
            request.headers["Authorization"] = f"Bearer {self._api_key}"
        return request
