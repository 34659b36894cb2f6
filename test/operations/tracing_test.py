"""The leader exports the spans of tasks as the OTEL_ variables say.

Neither Debian nor conda-forge has the OpenTelemetry Collector. Its tests are skipped unless `otelcol` is on the PATH.
"""

import json
import secrets
import shutil
import socket
from collections.abc import Iterator
from typing import Any

import pytest
from harness import COORDINATORS, Api, Cluster, Service, run, wait_until
from harness.operated import TINY
from harness.server import Handler, Server

Span = dict[str, Any]
TOKEN = "c2VjcmV0IHRva2Vu=="
PRIVATE = "918273645546372819"
FALSE = {"circuit_type": "addition", "inputs": {"a": PRIVATE, "b": "1", "sum": "1"}}
SETTINGS = {"OTEL_BSP_SCHEDULE_DELAY": "50", "OTEL_EXPORTER_OTLP_HEADERS": f"Authorization=Basic%20{TOKEN}"}


def attributes_of(message: dict[str, Any]) -> dict[str, Any]:
    return {entry["key"]: next(iter(entry["value"].values())) for entry in message.get("attributes", [])}


class Backend(Server):
    """Keeps the spans that it gets as OTLP's JSON. Each span gains the attributes of its resource."""

    class Receiver(Handler):
        server: Backend

        def do_POST(self) -> None:
            request = json.loads(self.read_body())
            self.server.credentials.add(self.headers["Authorization"])
            self.server.spans += [
                span | {"attributes": attributes_of(group["resource"]) | attributes_of(span)}
                for group in request["resourceSpans"]
                for scope in group["scopeSpans"]
                for span in scope["spans"]
            ]
            self.answer(200)

    def __init__(self) -> None:
        super().__init__(self.Receiver)
        self.spans: list[Span] = []
        self.credentials: set[str] = set()

    def spans_of(self, task: str) -> list[Span]:
        return [span for span in self.spans if span["attributes"].get("zkp.task.id") == task]

    def tree_of(self, task: str) -> tuple[Span, list[Span]]:
        """Waits for a task's span, and returns it with its children."""
        (top,) = wait_until(f"the span of {task} arrives", lambda: self.spans_of(task))
        return top, [span for span in self.spans if span.get("parentSpanId") == top["spanId"]]


@pytest.fixture
def backend() -> Iterator[Backend]:
    with Backend() as server:
        yield server


def submit(api: Api, task: dict[str, Any], traceparent: str) -> str:
    return str(api.call("POST", "/api/v1/proof", json.dumps(task).encode(), {"traceparent": traceparent})["task_id"])


def leader_of(api: Api) -> str:
    return str(wait_until("somebody leads", lambda: api.get("/api/v1/cluster")["leader_id"]))


def check_spans_of_tasks(api: Api, backend: Backend) -> None:
    trace, parent = secrets.token_hex(16), secrets.token_hex(8)
    unsampled = submit(api, TINY, f"00-{secrets.token_hex(16)}-{parent}-00")
    api.result_of(unsampled)
    completed, failed = submit(api, TINY, f"00-{trace}-{parent}-01"), api.submit(FALSE)

    top, children = backend.tree_of(completed)
    assert (top["traceId"], top["parentSpanId"], top["name"], top["kind"]) == (trace, parent, "zkp.task", 5)
    assert top["attributes"].items() >= {"zkp.task.status": "completed", "zkp.task.priority": "5"}.items()
    assert not top.get("status")
    assert [child["name"] for child in children[:2]] == ["zkp.wait", "zkp.attempt"]
    assert children[-1]["attributes"]["zkp.worker.id"] == api.result_of(completed)["worker_id"]
    times = [int(span[edge]) for span in children for edge in ("startTimeUnixNano", "endTimeUnixNano")]
    assert times == sorted(times)
    assert (times[0], times[-1]) == (int(top["startTimeUnixNano"]), int(top["endTimeUnixNano"]))
    stages = {span["name"] for span in backend.spans if span.get("parentSpanId") == children[-1]["spanId"]}
    assert stages >= {"zkp.proof", "zkp.verification"}

    top, children = backend.tree_of(failed)
    assert not top.get("parentSpanId")
    assert top["status"] == children[-1]["status"] == {"code": 2, "message": "unsatisfied"}
    assert not backend.spans_of(unsampled)
    assert PRIVATE not in json.dumps(backend.spans)


@pytest.mark.skipif(not shutil.which("otelcol"), reason="it needs otelcol, the OpenTelemetry Collector, on the PATH")
@pytest.mark.parametrize(
    ("protocol", "scheme", "compression"),
    [
        ("http/protobuf", "http", "none"),
        ("http/protobuf", "https", "gzip"),
        ("http/json", "http", "gzip"),
        ("grpc", "http", "none"),
        ("grpc", "https", "gzip"),
    ],
)
def test_a_real_collector_accepts_the_spans(cluster: Cluster, backend: Backend, protocol: str, scheme: str, compression: str) -> None:
    address = cluster.address("spare-1")
    receiver: dict[str, Any] = {"endpoint": address}
    options = {"ENDPOINT": f"{scheme}://{address}", "PROTOCOL": protocol, "COMPRESSION": compression}
    if scheme == "https":
        key, certificate = str(cluster.scratch / "key.pem"), str(cluster.scratch / "certificate.pem")
        subject = ["-subj", "/CN=collector", "-addext", "subjectAltName=IP:127.0.0.1"]
        run("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-keyout", key, "-out", certificate, *subject)
        receiver["tls"] = {"cert_file": certificate, "key_file": key, "client_ca_file": certificate}
        options |= {"CERTIFICATE": certificate, "CLIENT_CERTIFICATE": certificate, "CLIENT_KEY": key}
    configuration = {
        "receivers": {"otlp": {"protocols": {protocol.partition("/")[0]: receiver}}},
        "exporters": {"otlp_http": {"endpoint": backend.url, "encoding": "json", "compression": "none"}},
        "service": {
            "pipelines": {"traces": {"receivers": ["otlp"], "exporters": ["otlp_http"]}},
            "telemetry": {"metrics": {"level": "none"}},
        },
    }
    (cluster.scratch / "collector.yaml").write_text(json.dumps(configuration))
    with Service(cluster.scratch / "collector.log", "otelcol", "--config", cluster.scratch / "collector.yaml") as collector:
        assert collector.says("Everything is ready"), collector.log.read_text()
        exporter = {f"OTEL_EXPORTER_OTLP_{name}": value for name, value in options.items()}
        api = cluster.up(**SETTINGS, **exporter, OTEL_SERVICE_NAME="proofs", OTEL_RESOURCE_ATTRIBUTES="stage=a%2Cb")
        check_spans_of_tasks(api, backend)
    assert backend.spans[0]["attributes"].items() >= {"service.name": "proofs", "stage": "a,b"}.items()


def test_only_the_leader_exports_and_its_successor_goes_on(cluster: Cluster, backend: Backend) -> None:
    api = cluster.up(**SETTINGS, OTEL_EXPORTER_OTLP_ENDPOINT=backend.url, OTEL_EXPORTER_OTLP_PROTOCOL="http/json")
    check_spans_of_tasks(api, backend)
    assert backend.credentials == {f"Basic {TOKEN}"}

    first = leader_of(api)
    cluster("kill", first)
    top, _ = backend.tree_of(api.submit(TINY))
    assert top["attributes"]["service.instance.id"] in set(COORDINATORS) - {first}

    for worker in ("worker-1", "worker-2"):
        cluster("stop", worker)
    cancelled = api.submit(TINY)
    api.call("DELETE", f"/api/v1/proof/{cancelled}")
    top, children = backend.tree_of(cancelled)
    assert (top["attributes"]["zkp.task.status"], [child["name"] for child in children]) == ("cancelled", ["zkp.wait"])
    assert len({span["spanId"] for span in backend.spans}) == len(backend.spans)


def test_a_silent_collector_holds_up_no_task_and_no_stop(cluster: Cluster) -> None:
    with socket.create_server(("127.0.0.1", 0)) as silent:
        url = f"http://127.0.0.1:{silent.getsockname()[1]}"
        no_limits = {"OTEL_EXPORTER_OTLP_TIMEOUT": "0", "OTEL_BSP_EXPORT_TIMEOUT": "0"}
        api = cluster.up(**SETTINGS, **no_limits, OTEL_EXPORTER_OTLP_ENDPOINT=url, OTEL_BSP_MAX_QUEUE_SIZE="8")
        for _ in range(20):
            assert api.result_of(api.submit(TINY))["status"] == "completed"
        for node in COORDINATORS:
            cluster("stop", node)
    log = "".join(cluster("logs", node) for node in COORDINATORS)
    assert "Spans were dropped: the queue of OTEL_BSP_MAX_QUEUE_SIZE is full" in log
    assert "Spans were dropped: the program stops" in log
    assert TOKEN not in log


def test_a_wrong_setting_is_logged_and_stops_no_task(cluster: Cluster, backend: Backend) -> None:
    api = cluster.up(OTEL_EXPORTER_OTLP_ENDPOINT=backend.url, OTEL_EXPORTER_OTLP_HEADERS=f"Authorization: Basic {TOKEN}")
    assert api.result_of(api.submit(TINY))["status"] == "completed"
    log = cluster("logs", "coordinator-1")
    assert "No spans are exported: OTEL_EXPORTER_OTLP_HEADERS: entry 1 " in log
    assert TOKEN.rstrip("=") not in log
