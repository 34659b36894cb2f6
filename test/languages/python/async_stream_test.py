"""The stream of results with asyncio, and with Python's time-outs."""

import asyncio
import contextvars
import json
import threading

import pytest
from harness.server import Handler, Server

zkp_network = pytest.importorskip("zkp_network", reason="scripts/ci clients languages installs the wheel for these tests")


@pytest.fixture
def client():
    """Its gateway accepts any task. The stream has two tasks, then one that is left out, and then no answer."""
    results = [{"cursor": name, "task": {"task_id": name, "status": "cancelled", "circuit": "a@1"}} for name in "12"]
    pages, has_ended = [(results, "2"), ([], "3")], threading.Event()

    class Gateway(Handler):
        def do_GET(self):
            if not pages:
                has_ended.wait()
                return
            self.reply(dict(zip(("results", "next_cursor"), pages.pop(0), strict=True), has_more=False))

        def do_POST(self):
            self.reply({"task_id": json.loads(self.read_body())["labels"]["id"]})

        def reply(self, value):
            self.answer(200, body=json.dumps(value).encode())

    with Server(Gateway) as server:
        yield zkp_network.Client(server.url, "")
        has_ended.set()


def test_a_request_runs_in_the_context_of_its_caller(client, monkeypatch):
    requests, span, seen = pytest.importorskip("requests"), contextvars.ContextVar("span", default=None), []
    send = requests.Session.send

    def send_in_span(*arguments, **options):
        seen.append(span.get())
        return send(*arguments, **options)

    monkeypatch.setattr(requests.Session, "send", send_in_span)
    span.set("checkout")
    client.submit("a", {}, labels={"id": "1"})
    assert seen == ["checkout"]


def test_a_cursor_is_stored_after_its_task_and_a_coroutine_can_be_cancelled(client):
    events = []

    async def main():
        is_idle = asyncio.Event()

        async def store(cursor):
            await asyncio.sleep(0)
            events.append(f"store {cursor}")
            if cursor == "3":
                is_idle.set()

        async def read():
            async for task in await client.results_async(on_cursor=store):
                events.append(f"handle {task.task_id}")

        assert await client.submit_async("a", {"x": 1}, labels={"id": "7"}) == "7"
        reader = asyncio.create_task(read())
        await is_idle.wait()
        reader.cancel()
        with pytest.raises(asyncio.CancelledError):
            await reader

    asyncio.run(main())
    assert events == ["handle 1", "store 1", "handle 2", "store 2", "store 3"]


def test_the_cursor_stays_before_a_task_whose_handling_fails(client):
    cursors = []
    with pytest.raises(KeyError):
        for task in client.results(on_cursor=cursors.append):
            {"1": "handled"}.pop(task.task_id)
    assert cursors == ["1"]


def test_a_time_out_ends_the_loop(client):
    with pytest.raises(zkp_network.TimedOutError):
        list(client.results(timeout=0.1))
