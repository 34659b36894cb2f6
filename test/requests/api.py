"""api/openapi.yaml: its operations, values that fit its schemas, and what does not fit."""

import re
from dataclasses import dataclass

import yaml

PYTHON_TYPES = {
    "object": dict,
    "array": list,
    "string": str,
    "boolean": bool,
    "integer": int,
    "number": (int, float),
    "null": type(None),
}


def has_type(value, kind):
    """Whether a value has this type of JSON Schema. In Python, True is also an int."""
    return isinstance(value, PYTHON_TYPES[kind]) and isinstance(value, bool) == (kind == "boolean")


@dataclass
class Operation:
    """One method of one path."""

    name: str
    method: str
    path: str  # with parameters: /api/v1/proof/{id}
    parameters: list
    contents: dict  # of the request: content type -> {schema, examples}
    responses: dict  # status -> {content type -> {schema}}


class Api:
    """The file, read once."""

    def __init__(self, path):
        with open(path, encoding="utf-8") as file:
            self.document = yaml.safe_load(file)
        self.operations = [
            self.operation(path, shared, method, described)
            for path, shared in self.document["paths"].items()
            for method, described in shared.items()
            if method != "parameters"
        ]

    def operation(self, path, shared, method, described):
        """The operation with all references to parameters and responses followed."""
        parameters = shared.get("parameters", []) + described.get("parameters", [])
        responses = {int(status): self.follow(response) for status, response in described["responses"].items()}
        return Operation(
            name=described["operationId"],
            method=method.upper(),
            path=path,
            parameters=[self.follow(parameter) for parameter in parameters],
            contents=self.follow(described.get("requestBody", {})).get("content", {}),
            responses={status: response.get("content", {}) for status, response in responses.items()},
        )

    def follow(self, node):
        """What a $ref refers to."""
        while "$ref" in node:
            keys = node["$ref"].removeprefix("#/").split("/")
            node = self.document
            for key in keys:
                node = node[key]
        return node

    def problem(self, schema, value, place="body"):
        """Why the value does not fit the schema, or None. Knows the keywords that the file uses."""
        schema = self.follow(schema)
        if "const" in schema and value != schema["const"] or "enum" in schema and value not in schema["enum"]:
            return f"{place} is {value!r}"
        if "oneOf" in schema and all(self.problem(choice, value, place) for choice in schema["oneOf"]):
            return f"{place} fits no choice of oneOf: {value!r}"
        kinds = schema.get("type", [])
        kinds = [kinds] if isinstance(kinds, str) else kinds
        if kinds and not any(has_type(value, kind) for kind in kinds):
            return f"{place} is not of type {' or '.join(kinds)}: {value!r}"
        if isinstance(value, str) and not re.search(schema.get("pattern", ""), value):
            return f"{place} does not match {schema['pattern']}: {value!r}"
        if isinstance(value, (int, float)) and (
            value < schema.get("minimum", value) or value > schema.get("maximum", value)
        ):
            return f"{place} is out of range: {value}"
        problems = [self.problem(part, value, place) for part in schema.get("allOf", [])]
        if isinstance(value, list):
            problems += [self.problem(schema.get("items", {}), item, f"{place}[{i}]") for i, item in enumerate(value)]
        if isinstance(value, dict):
            known, others = schema.get("properties", {}), schema.get("additionalProperties", {})
            problems += [f"{place} has no {name}" for name in schema.get("required", []) if name not in value]
            if others is False:
                problems += [f"{place} has an unknown member {name}" for name in value if name not in known]
            problems += [self.problem(known.get(name, others or {}), value[name], f"{place}.{name}") for name in value]
        return next(filter(None, problems), None)


class Values:
    """Draws values that fit a schema. Learns from answers, so that requests refer to tasks and circuits that exist."""

    # A member or parameter of requests: the members of answers whose values it takes.
    SOURCES = {
        "id": ["task_id"],
        "key_id": ["id"],
        "task_ids": ["remaining"],
        "Last-Event-ID": ["next_cursor"],
        "type": ["circuit_type", "circuit"],
        "shape": ["circuit"],
        "circuit_type": ["circuit_type", "circuit"],
        "digest": ["key_digest"],
        "cursor": ["next_cursor"],
    }

    def __init__(self, api, draw, known):
        self.api = api
        self.draw = draw  # a random.Random
        self.known = known  # name of a member -> list of values; shared by all clients

    def learn(self, answer):
        """Keeps the value of each member, at any depth."""
        if isinstance(answer, list):
            for item in answer:
                self.learn(item)
        elif isinstance(answer, dict):
            for name, value in answer.items():
                values = self.known.setdefault(name, [])
                if value not in values:
                    values.append(value)
                if len(values) > 32:
                    del values[16]  # keeps the oldest and the latest
                self.learn(value)

    def of_parameter(self, parameter):
        """A value for a parameter of an operation."""
        examples = {"examples": [parameter["example"]]} if "example" in parameter else {}
        return self.of(self.api.follow(parameter["schema"]) | examples, parameter["name"])

    def of_content(self, content):
        """A body."""
        examples = [example["value"] for example in content.get("examples", {}).values()]
        if examples and self.draw.random() < 0.7:
            return self.draw.choice(examples)
        return self.of(content["schema"], "body")

    def of(self, schema, name):
        """A value for this member."""
        schema = self.api.follow(schema)
        known = [value for source in self.SOURCES.get(name, [name]) for value in self.known.get(source, [])]
        known = [value for value in known if isinstance(value, bytes) or not self.api.problem(schema, value)]
        # The latest values of different members often belong together, such as a proof and its signals.
        choices = [schema.get("enum"), schema.get("examples"), known, known[:1] + known[-1:]]
        choices = [values for values in choices if values]
        if choices and self.draw.random() < 0.95:
            return self.draw.choice(self.draw.choice(choices))
        if "oneOf" in schema:
            return self.of(self.draw.choice(schema["oneOf"]), name)
        return self.of_type(schema, name)

    def of_type(self, schema, name):
        """A value of the schema's type."""
        kind = schema.get("type")
        if kind == "object":
            required = schema.get("required", [])
            members = schema.get("properties", {}).items()
            return {key: self.of(part, key) for key, part in members if key in required or self.draw.random() < 0.3}
        if kind == "array":
            return [self.of(schema.get("items", {}), name) for _ in range(self.draw.randrange(4))]
        if kind == "boolean":
            return self.draw.random() < 0.5
        if kind in ("integer", "number"):
            least = schema.get("minimum", 0)
            return self.draw.randint(least, min(schema.get("maximum", least + 9), least + 9))
        return self.draw.choice(["1", "2", "abc"])
