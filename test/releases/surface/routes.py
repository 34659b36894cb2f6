"""The HTTP API, from the OpenAPI description. `scripts/ci integration requests` compares the gateway with that."""

import yaml

METHODS = {"get", "head", "put", "post", "patch", "delete"}
TYPES = {bool: "boolean", int: "integer", float: "number", str: "string", type(None): "null"}
ANY = {*TYPES.values(), "array", "object"}


def values_of(schema):
    return [schema["const"]] if "const" in schema else schema.get("enum", [])


def types_of(schema):
    named = schema.get("type") or [TYPES[type(value)] for value in values_of(schema)] or ANY
    types = {named} if isinstance(named, str) else set(named)
    return types | {"integer"} if "number" in types else types


def required_of(variant):
    return {name for schema in variant for name in schema.get("required", [])}


def words(found):
    return "".join(f" {word}" for word in sorted(found))


class Description:
    def __init__(self, file):
        self.api = yaml.safe_load(file.read_text())

    def resolve(self, node):
        if "$ref" not in node:
            return node
        target = self.api
        for name in node["$ref"].split("/")[1:]:
            target = target[name]
        return self.resolve(target)

    def variants(self, schema):
        """The forms that a value may have. Each is a list of schemas that all apply."""
        schema = self.resolve(schema)
        found = [[schema]]
        for choices in [*([part] for part in schema.get("allOf", [])), schema.get("oneOf"), schema.get("anyOf")]:
            if choices:
                found = [first + second for first in found for choice in choices for second in self.variants(choice)]
        return found

    def value(self, variants, place, is_request, above=()):
        """The lines of a value and of everything in it."""
        if variants in above:
            return
        schemas = [schema for variant in variants for schema in variant]
        yield from (f"{place} = {value}" for schema in schemas for value in values_of(schema))
        types = [ANY.intersection(*map(types_of, variant)) for variant in variants]
        yield f"{place} {'takes at least' if is_request else 'is at most'}:{words(set.union(*types))}"

        objects = [variant for variant, its in zip(variants, types, strict=True) if "object" in its]
        required = [required_of(variant) for variant in objects]
        if required and is_request:
            yield f"{place} needs at most:{words(set.intersection(*required))}"
        elif any(required):
            yield f"{place} has at least:{words(set.union(*required))}"

        inner = {}
        for schema in schemas:
            members = {f".{name}": member for name, member in schema.get("properties", {}).items()}
            yield from (place + name for name in members)
            members.update({"[]": schema.get("items"), ".*": schema.get("additionalProperties")})
            for name, member in members.items():
                if isinstance(member, dict):
                    inner.setdefault(name, []).extend(self.variants(member))
        for name, its in inner.items():
            yield from self.value(its, place + name, is_request, (*above, variants))

    def body(self, message, place, is_request):
        content = self.resolve(message).get("content", {})
        for media_type, each in content.items():
            yield f"{place} as {media_type}"
            if is_request and len(content) > 1:
                yield f"{place} as {media_type} needs at most:{words(set.intersection(*map(required_of, self.variants(each['schema']))))}"
        if variants := [variant for each in content.values() for variant in self.variants(each.get("schema", {}))]:
            yield from self.value(variants, place, is_request)

    def operation(self, route, operation, parameters):
        yield route
        for parameter in parameters:
            place = f"{route} {parameter['in']} {parameter['name']}"
            yield place
            yield from self.value(self.variants(parameter["schema"]), place, is_request=True)
        yield f"{route} needs at most:{words(each['name'] for each in parameters if each.get('required'))}"
        yield from self.body(operation.get("requestBody", {}), f"{route} request", is_request=True)
        for status, response in operation["responses"].items():
            yield from (f"{route} {status} header {name}" for name in self.resolve(response).get("headers", {}))
            if str(status) < "400":
                yield f"{route} {status}"
                yield from self.body(response, f"{route} {status}", is_request=False)

    def lines(self):
        errors = []
        for path, item in self.api["paths"].items():
            for method in item.keys() & METHODS:
                operation = item[method]
                parameters = [self.resolve(each) for each in item.get("parameters", []) + operation.get("parameters", [])]
                yield from self.operation(f"route {method.upper()} {path}", operation, parameters)
                errors += [self.resolve(response) for status, response in operation["responses"].items() if str(status) >= "400"]
        schemas = [each.get("schema", {}) for error in errors for each in error.get("content", {}).values()]
        yield from self.value([variant for schema in schemas for variant in self.variants(schema)], "route error", is_request=False)


def routes(tree):
    return Description(tree / "api/openapi.yaml").lines()
