"""What programs can rely on in a built tree, as lines of text. A later tree must have all lines of a release."""

import hashlib
import re
import tempfile
from pathlib import Path

import yaml
from harness import Api, dev, program, run

HERE = Path(__file__).resolve().parent
RELEASES = sorted(int(file.parent.name) for file in HERE.glob("*/commit"))
PROGRAMS = ["zkp", "zkp-api-gateway", "zkp-coordinator", "zkp-worker"]
SCRIPTS = ["run", "test", "setup", "deploy"]
BUILT_IN = {
    "test": {"public_inputs": ["2", "3"]},
    "addition": {"inputs": {"a": "2", "b": "3"}},
    "merkle_tree": {"public_inputs": ["1", "2"], "private_inputs": ["a text"]},
    "merkle_proof": {"inputs": {"leaf": "1", "siblings": ["2", "3"], "leaf_index": "2"}},
    "range_proof": {"inputs": {"value": "42", "salt": "7", "min": "18", "max": "99"}},
    "poseidon_preimage": {"inputs": {"preimage": ["1", "2"]}},
}


def command(tree, words):
    """From --help. The names of flags are also those of settings in a file."""
    name = " ".join(words)
    yield f"command {name}"
    text = run(program(words[0], tree), *words[1:], "--help")
    yield from (f"variable {name} {variable}" for variable in re.findall(r"Env:(\w+)", text))
    for title, section in re.findall(r"(?m)^(\S.*):\n((?: .*\n)+)", text):
        for position, entry in enumerate(re.findall(r"(?m)^  (\S+)", section), 1):
            if entry.startswith("-"):
                yield from (f"flag {name} {flag}" for flag in entry.split(","))
            elif title in ("Arguments", "Positionals"):
                yield f"argument {name} {position}"
            elif re.search(r"Usage: .*COMMAND", text) and not title.startswith("Example"):
                yield from command(tree, [*words, entry])


def commands(tree):
    for name in PROGRAMS:
        yield from command(tree, [name])
        named = re.findall(rb"\0(ZKP_[A-Z0-9_]+)(?=\0)", program(name, tree).read_bytes())
        yield from (f"variable {name} {variable.decode()}" for variable in named)
    for name in SCRIPTS:
        flags = re.findall(r"--[a-z][a-z-]+", run(tree / "scripts" / name, "--help"))
        yield from (f"flag scripts/{name} {flag}" for flag in flags)
    words = re.findall(r"(?m)^  scripts/cluster (\w+)", run(tree / "scripts/cluster", "--help"))
    yield from (f"command scripts/cluster {word}" for word in words)


def routes(tree):
    """From the OpenAPI description, with which `scripts/ci requests` compares the gateway."""
    api = yaml.safe_load((tree / "api/openapi.yaml").read_text())

    def resolve(node):
        if "$ref" not in node:
            return node
        *_, kind, name = node["$ref"].split("/")
        return api["components"][kind][name]

    def fields(schema, place, above=()):
        if schema in above:
            return
        schema, above = resolve(schema), (*above, schema)
        yield from (f"{place} = {value}" for value in schema.get("enum", []))
        for name, member in schema.get("properties", {}).items():
            yield f"{place}.{name}"
            yield from fields(member, f"{place}.{name}", above)
        if "items" in schema:
            yield from fields(schema["items"], f"{place}[]", above)
        for part in schema.get("oneOf", []) + schema.get("anyOf", []) + schema.get("allOf", []):
            yield from fields(part, place, above)

    def message(node, place):
        for content in resolve(node).get("content", {}).values():
            yield from fields(content.get("schema", {}), place)

    for path, item in api["paths"].items():
        for method in item.keys() & {"get", "put", "post", "delete"}:
            operation, route = item[method], f"route {method.upper()} {path}"
            yield route
            for parameter in map(resolve, item.get("parameters", []) + operation.get("parameters", [])):
                yield f"{route} {parameter['in']} {parameter['name']}"
            yield from message(operation.get("requestBody", {}), f"{route} request")
            for status, response in operation["responses"].items():
                yield from message(response, f"{route} {status}" if str(status) < "400" else "route error")


def messages(tree):
    for file in (tree / "api/zkp").rglob("*.proto"):
        text = re.sub(r"//.*", "", file.read_text())
        for name, body in re.findall(r"(?ms)^(?:message|service) (\w+) \{$(.*?)^\}", text):
            yield from (f"message {name}: {' '.join(line.split())}" for line in re.findall(r"(.+);", body))


def migrations(tree):
    for file in (tree / "api/sql").rglob("*.sql"):
        yield f"migration {file.relative_to(tree)} {hashlib.sha256(file.read_bytes()).hexdigest()}"


def exports(tree):
    client = tree / "clients/js"
    if client.exists():
        yield from run("node", HERE / "exports.mjs", client).splitlines()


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


def status_pages(gateway):
    """Of a running cluster that has made a proof."""
    nodes = [("gateway", gateway), ("worker", Api("http://127.0.0.1:8101")), ("worker", Api("http://127.0.0.1:8102"))]
    nodes += [("coordinator", Api(f"http://127.0.0.1:{port}")) for port in (8090, 8091, 8092)]
    for role, node in nodes:
        for path in ("/health", "/ready"):
            yield from places(node.get(path), f"status {role} {path}")
        metrics = node.send("GET", "/metrics")[1]
        yield from (f"status {role} metric {metric}" for metric in re.findall(r"# TYPE (.*)", metrics))
        for name, labels in re.findall(r"(?m)^(\w+)\{(.*)\}", metrics):
            yield from (f"status {role} label {name} {label}" for label in re.findall(r'(\w+)="', labels))


# Each has a file in the folder of a release.
PARTS = [commands, routes, messages, migrations, exports, circuits]


def recorded(part, releases):
    files = [HERE / str(release) / f"{part.__name__}.txt" for release in releases]
    return {line for file in files if file.exists() for line in file.read_text().splitlines()}
