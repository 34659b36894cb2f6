"""`zkp webhooks`, with `zkp dev` and a receiver on this machine."""

import base64
import functools
import hmac
import json
import queue
import re

import pytest
from harness import TIMEOUT_S, dev, program, run, wait_until
from harness.server import Handler, Server


class Receiver(Handler):
    def do_POST(self):
        delivery, status = (self.headers, self.read_body()), self.server.status
        self.answer(status)
        if status == 200:
            self.server.deliveries.put(delivery)


@pytest.fixture
def receiver():
    with Server(Receiver) as server:
        server.url, server.status, server.deliveries = f"{server.url}/hooks", 410, queue.Queue()
        yield server


@pytest.fixture
def zkp(tmp_path, receiver):
    with dev(tmp_path / "data", "--webhook-destinations", receiver.url) as service:
        run_zkp = functools.partial(run, program("zkp"), settings={"ZKP_URL": service.api().url})
        run_zkp.log = service.log
        yield run_zkp


def is_signed(delivery, secret):
    headers, body = delivery
    content = f"{headers['webhook-id']}.{headers['webhook-timestamp']}.".encode() + body
    signature = hmac.digest(base64.b64decode(secret.removeprefix("whsec_")), content, "sha256")
    return f"v1,{base64.b64encode(signature).decode()}" in headers["webhook-signature"].split()


def test_a_webhook_is_added_rotated_resumed_and_removed(zkp, receiver):
    assert "--webhook-destinations" in zkp("webhooks", "add", receiver.url.replace("hooks", "other"), status=1)
    filters = ["--circuit", "test", "--event", "task.completed", "--label", "shop=7"]
    added = json.loads(zkp("webhooks", "add", *filters, receiver.url, "--json"))
    webhook = added["webhook_id"]
    assert (added["circuit_type"], added["event_types"], added["labels"]) == ("test", ["task.completed"], {"shop": "7"})

    assert json.loads(zkp("webhooks", "add", *filters, receiver.url, "--json")) == added

    zkp("proof", "submit", "test", "--public", "1", "--label", "shop=7")
    wait_until("the answer 410 has disabled the webhook", lambda: "disabled" in zkp("webhooks", "list"))
    wait_until("the log says so", lambda: f"Project default: The webhook {webhook} was disabled" in zkp.log.read_text())
    assert "#webhook_stopped" in zkp("doctor")
    row = zkp("webhooks", "list").splitlines()[1]
    assert row.split()[:8] == [webhook, receiver.url, "task.completed", "test", "shop=7", "disabled", "0", "1"]
    assert "410" in row.split(" UTC: ")[1]

    secret = re.search(r"Secret +(\S+)", zkp("webhooks", "rotate", webhook))[1]
    receiver.status = 200
    zkp("webhooks", "resume", webhook)
    delivery = receiver.deliveries.get(timeout=TIMEOUT_S)
    assert secret != added["secret"] and is_signed(delivery, secret) and is_signed(delivery, added["secret"])

    assert zkp("webhooks", "remove", webhook).split()[:2] == ["Removed", webhook]
    assert zkp("webhooks", "list") == "There are no webhooks.\n"
    zkp("webhooks", "resume", webhook, status=1)


def test_a_receiver_with_https_needs_a_trusted_certificate(tmp_path):
    certificate, key = tmp_path / "receiver.crt", tmp_path / "receiver.key"
    names = ["-subj", "/CN=receiver", "-addext", "subjectAltName=IP:127.0.0.1"]
    run("openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", *names, "-keyout", key, "-out", certificate)
    with Server(Receiver, (certificate, key)) as server:
        url, server.status, server.deliveries = f"{server.url}/hooks", 200, queue.Queue()

        def zkp(*arguments):
            return run(program("zkp"), *arguments, "--url", service.api().url)

        with dev(tmp_path / "data", "--webhook-destinations", url) as service:
            added = json.loads(zkp("webhooks", "add", url, "--json"))
            zkp("proof", "submit", "test", "--public", "1")
            wait_until("the certificate is refused", lambda: "SSL_CERT_FILE" in zkp("webhooks", "list", "--json"))
        with dev(tmp_path / "data") as service:
            wait_until("the log warns", lambda: "delivers no webhooks" in service.log.read_text())
        assert server.deliveries.empty()
        with dev(tmp_path / "data", "--webhook-destinations", url, settings={"SSL_CERT_FILE": str(certificate)}) as service:
            zkp("webhooks", "resume", added["webhook_id"])
            assert is_signed(server.deliveries.get(timeout=TIMEOUT_S), added["secret"])
