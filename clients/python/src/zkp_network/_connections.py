"""The connections to a gateway. requests is imported at the first request, because it imports ssl, which gevent must patch before."""

import os
import threading
from typing import Any
lazy import ssl

lazy import requests

from ._forks import PerProcess

_OWNER = "_zkp_network_process"  # This attribute of a user's session names the process that has opened its connections.


# A fork waits for the import of requests, because the child would inherit the import's lock without its thread.
_importing = threading.Lock()
if hasattr(os, "register_at_fork"):
    os.register_at_fork(before=_importing.acquire, after_in_parent=_importing.release, after_in_child=_importing.release)


def _new_session() -> requests.Session:
    with _importing:
        return requests.Session()


def _close_connections(session: requests.Session) -> None:
    """Closes only the connections, because Session.close() of a subclass may close more, such as a cache."""
    for adapter in list(session.adapters.values()):
        adapter.close()


def is_untrusted(error: BaseException | None) -> bool:
    return error is not None and (isinstance(error, ssl.SSLCertVerificationError) or is_untrusted(error.__context__))


class Connections:
    """Sends requests through the user's session, or through its own. Two processes never share a connection."""

    def __init__(self, session: requests.Session | None, api_key: str, is_local: bool) -> None:
        self._given, self._own, self._api_key, self._is_local = session, PerProcess(_new_session), api_key, is_local

    def send(self, method: str, url: str, request: dict[str, Any]) -> requests.Response:
        session = self._session()
        # requests prefers the environment to a session's CA and proxy, but not to those of a request.
        proxy = "" if self._is_local else requests.utils.select_proxy(url, session.proxies)
        proxies = None if proxy is None else dict.fromkeys(("http", "https", "all"), proxy)
        # A redirect could send the inputs to another server.
        return session.request(method, url, auth=self._authorize, allow_redirects=False, proxies=proxies, verify=session.verify, **request)

    def close(self) -> None:
        """Closes the connections. Later requests open new connections."""
        _close_connections(self._session())

    def _session(self) -> requests.Session:
        if self._given is None:
            return self._own.get()
        if getattr(self._given, _OWNER, None) != os.getpid():
            _close_connections(self._given)  # This sends nothing, so the parent's copies of the sockets go on working.
            setattr(self._given, _OWNER, os.getpid())
        return self._given

    def _authorize(self, request: requests.PreparedRequest) -> requests.PreparedRequest:
        if self._api_key:
            request.headers["Authorization"] = f"Bearer {self._api_key}"
        return request
