"""scripts/notify sends messages to a chat, and scripts/deploy uses it."""

import http.server
import json
import re
import socket
import threading

import pytest
from deploying import Deployments
from harness import TOP, attempt
from versions import plant


class Webhook(http.server.BaseHTTPRequestHandler):
    """Answers 500 to the path /refused."""

    def do_POST(self):
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        self.server.posted.append((self.headers["Content-Type"], body))
        self.send_response(500 if self.path == "/refused" else 200)
        self.end_headers()


@pytest.fixture
def chat():
    with http.server.HTTPServer(("127.0.0.1", 0), Webhook) as server:
        server.posted, server.url = [], f"http://127.0.0.1:{server.server_port}"
        threading.Thread(target=server.serve_forever).start()
        yield server
        server.shutdown()


def notify(*words, **settings):
    """Returns the output. It never fails."""
    done = attempt(TOP / "scripts/notify", *words, settings=settings)
    assert done.returncode == 0, done.stderr
    return done.stdout + done.stderr


def test_nothing_happens_without_an_address():
    assert notify("hello") == ""


def test_the_format_of_slack(chat):
    notify("<a> & b", ZKP_WEBHOOK_URL=chat.url)
    assert chat.posted == [("application/json", {"text": "&lt;a&gt; &amp; b"})]


def test_the_format_of_discord(chat):
    notify('"a"', "b", ZKP_WEBHOOK_URL=chat.url, ZKP_WEBHOOK_FORMAT="discord")
    assert chat.posted == [("application/json", {"content": '"a" b', "allowed_mentions": {"parse": []}})]


def test_a_webhook_that_refuses_fails_nothing(chat):
    assert notify("hello", ZKP_WEBHOOK_URL=f"{chat.url}/refused")
    assert len(chat.posted) == 1


def test_a_webhook_that_is_away_fails_nothing():
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        assert notify("hello", ZKP_WEBHOOK_URL=f"http://127.0.0.1:{closed.getsockname()[1]}")


def test_an_unknown_format_fails_nothing(chat):
    assert notify("hello", ZKP_WEBHOOK_URL=chat.url, ZKP_WEBHOOK_FORMAT="x")
    assert chat.posted == []


def test_a_deployment_and_a_failure_are_told(chat, cluster):
    cluster.settings["ZKP_WEBHOOK_URL"] = chat.url
    deployments = Deployments(cluster)
    deployments.move_to("rolling", deployments.next_version())
    broken = deployments.next_version()
    plant("worker-exits", broken)
    deployments.take_back("rolling", broken, "cannot start")
    success, failure = (body["text"] for _, body in chat.posted)
    assert re.fullmatch(r"zkp-network: [0-9.]+ serves", success)
    assert "cannot start" in failure and "serves again" in failure
