"""Reads the stream of a project's finished tasks with long polls."""

import collections
import inspect
import threading
from collections.abc import AsyncIterator, Callable, Iterator, Mapping
from typing import Any

from ._coroutines import CALLERS, in_thread
from ._gateway import Gateway
from ._stop import Stop
from ._tasks import FinishedTask, finished_task, warn_about

OnCursor = Callable[[str], object]


class Reader:
    """Holds the position in the stream, and the tasks that were fetched but not handed out."""

    def __init__(
        self,
        gateway: Gateway,
        cursor: str | None,
        start: str,
        labels: Mapping[str, str] | None,
        circuit: str | None,
        status: str | None,
        follow: bool,
        on_cursor: OnCursor | None,
    ) -> None:
        pairs = [f"{key}={value}" for key, value in (labels or {}).items()]
        self._query: dict[str, Any] = {"from": start, "label": pairs, "circuit_type": circuit, "status": status, "limit": 200}
        self._gateway, self._follow, self._on_cursor = gateway, follow, on_cursor
        self._next_cursor = self._reported = cursor or None
        self._is_open, self._has_more = False, True
        self._tasks: collections.deque[dict[str, Any]] = collections.deque()

    def _fetch(self, stop: Stop) -> None:
        """The first request does not wait, and so fixes the position before the caller submits its tasks."""
        waits = self._follow and self._is_open
        query = {**self._query, "cursor": self._next_cursor, "wait": "30s" if waits else None}
        page = self._gateway.call("GET", "/results", "results", stop, outlasts_outages=waits, params=query)
        self._tasks.extend(page["results"])
        self._is_open, self._next_cursor, self._has_more = True, page["next_cursor"], page["has_more"]

    def _take(self) -> FinishedTask:
        entry = self._tasks.popleft()
        warn_about(entry["task"], stacklevel=3)
        return finished_task(entry["task"], entry["cursor"])

    def open(self, stop: Stop) -> Iterator[FinishedTask]:
        def tasks() -> Iterator[FinishedTask]:
            while self._tasks or self._follow or self._has_more:
                if self._tasks:
                    stop.check()
                    task = self._take()
                    yield task
                    self._report(task)
                else:
                    self._fetch(stop)
                    self._report(None)

        self._fetch(stop)
        self._report(None)
        return tasks()

    async def open_async(self, stop: Stop) -> AsyncIterator[FinishedTask]:
        async def report(handled: FinishedTask | None) -> None:
            if inspect.isawaitable(storing := self._report(handled)):
                await storing

        def blocking_fetch(cancel: threading.Event, timeout: float, **_: object) -> None:
            self._fetch(Stop(cancel, timeout))

        async def fetch() -> None:
            await in_thread(CALLERS, blocking_fetch, on_progress=None, timeout=stop.timeout())
            await report(None)

        async def tasks() -> AsyncIterator[FinishedTask]:
            while self._tasks or self._follow or self._has_more:
                if self._tasks:
                    stop.check()
                    task = self._take()
                    yield task
                    await report(task)
                else:
                    await fetch()

        await fetch()
        return tasks()

    def _report(self, handled: FinishedTask | None) -> object:
        """Passes on the cursor before the first task that the caller has not handled, if that is known and new."""
        cursor = (handled and handled.cursor) if self._tasks else self._next_cursor
        if not self._on_cursor or not cursor or cursor == self._reported:
            return None
        self._reported = cursor
        return self._on_cursor(cursor)
