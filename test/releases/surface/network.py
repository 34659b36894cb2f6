"""What the programs of a network say to each other and to operators, and what their stored data depends on."""

import hashlib
import re
import tempfile
from pathlib import Path

from harness import COORDINATORS, dev

# Some metrics exist only with these settings.
CLUSTER_SETTINGS = {"ZKP_POOLS": "small=4096"}
BUILT_IN = {
    "test": {"public_inputs": ["2", "3"]},
    "addition": {"inputs": {"a": "2", "b": "3"}},
    "merkle_tree": {"public_inputs": ["1", "2"], "private_inputs": ["a text"]},
    "merkle_proof": {"inputs": {"leaf": "1", "siblings": ["2", "3"], "leaf_index": "2"}},
    "range_proof": {"inputs": {"value": "42", "salt": "7", "min": "18", "max": "99"}},
    "poseidon_preimage": {"inputs": {"preimage": ["1", "2"]}},
}


def messages(tree):
    for file in (tree / "api/zkp").rglob("*.proto"):
        text = re.sub(r"//.*", "", file.read_text())
        package = re.search(r"package (.*);", text)[1]
        yield from (f"service {package}.{name}" for name in re.findall(r"(?m)^service (\w+)", text))
        for name, body in re.findall(r"(?ms)^(?:message|service|enum) (\w+) \{$(.*?)^\}", text):
            yield from (f"message {name}: {' '.join(line.split())}" for line in re.findall(r"(.+);", body))


def migrations(tree):
    """The folders format_1 below them have no migrations, but a conversion, which may be corrected."""
    for file in (tree / "api/sql").glob("*/[0-9]*.sql"):
        yield f"migration {file.relative_to(tree)} {hashlib.sha256(file.read_bytes()).hexdigest()}"


def circuits(tree):
    """Stored keys of built-in circuits fit only the same constraints."""
    with tempfile.TemporaryDirectory() as folder, dev(Path(folder, "data"), tree=tree) as service:
        api = service.api()
        for name, inputs in BUILT_IN.items():
            task = api.result_of(api.submit({"circuit_type": name, **inputs}))
            yield f"circuit {name} {task['circuit_digest']} {' '.join(task['result']['public_signals'])}"


def places(value, place):
    yield place
    if isinstance(value, dict):
        for name, member in value.items():
            yield from places(member, f"{place}.{name}")


def status_pages(cluster):
    """Of a running cluster with CLUSTER_SETTINGS that has made a proof."""
    nodes = [("gateway", "api-gateway"), ("worker", "worker-1"), ("worker", "worker-2"), *(("coordinator", node) for node in COORDINATORS)]
    for role, name in nodes:
        node = cluster.api(name)
        for path in ("/health", "/ready"):
            yield from places(node.get(path), f"status {role} {path}")
        metrics = cluster("curl", name, "/metrics")
        yield from (f"status {role} metric {metric}" for metric in re.findall(r"# TYPE (.*)", metrics))
        for metric, labels in re.findall(r"(?m)^(\w+)\{(.*)\}", metrics):
            yield from (f"status {role} label {metric} {label}" for label in re.findall(r'(\w+)="', labels))
