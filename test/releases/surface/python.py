"""The package for Python, from its syntax trees. An import would need its dependencies."""

import ast
import tomllib

from .routes import words
from .sources import variables


def definitions(body):
    """Yields the names that the statements of a module or class define, each with its statement."""
    for node in body:
        match node:
            case ast.FunctionDef(name) | ast.AsyncFunctionDef(name) | ast.ClassDef(name):
                yield name, node
            case ast.Assign([ast.Name(name)]) | ast.AnnAssign(ast.Name(name)):
                yield name, node


class Package:
    """`offered` has the definitions that __init__.py has or imports. `names` also has the others of all modules."""

    def __init__(self, folder):
        bodies = {file.stem: ast.parse(file.read_text()).body for file in sorted(folder.glob("*.py"))}
        self.offered = dict(definitions(bodies["__init__"]))
        for node in bodies["__init__"]:
            if isinstance(node, ast.ImportFrom) and node.level == 1:
                source = dict(definitions(bodies.get(node.module, [])))
                self.offered.update({each.asname or each.name: source[each.name] for each in node.names if each.name in source})
        self.names = dict(each for body in bodies.values() for each in definitions(body)) | self.offered

    def types(self, annotation):
        """Returns one word for each alternative of a type. Aliases are spelled out."""
        match annotation:
            case ast.BinOp(left, ast.BitOr(), right):
                return self.types(left) | self.types(right)
            case ast.Subscript(ast.Name("Union"), ast.Tuple(alternatives)):
                return set().union(*map(self.types, alternatives))
            case ast.Constant(str(text)):
                return self.types(ast.parse(text, mode="eval").body)
            case ast.Name(name) if isinstance(self.names.get(name), ast.Assign):
                return self.types(self.names[name].value)
        return {ast.unparse(annotation).replace(" ", "")}

    def function(self, place, node):
        arguments = node.args
        kinds = {"property", "staticmethod", "classmethod"} & set(map(ast.unparse, node.decorator_list))
        yield f"{'async def' if isinstance(node, ast.AsyncFunctionDef) else 'def'} {place}{words(kinds)}"
        yield f"{place}() is at most:{words(self.types(node.returns))}"
        positional = arguments.posonlyargs + arguments.args
        required = positional[: len(positional) - len(arguments.defaults)]
        required += [each for each, default in zip(arguments.kwonlyargs, arguments.kw_defaults, strict=True) if not default]
        yield f"{place} needs at most:{words(each.arg for each in required)}"
        yield f"{place} has the positions at least:{words(f'{i}={each.arg}' for i, each in enumerate(positional, 1))}"
        for each in arguments.args + arguments.kwonlyargs:
            if each.annotation:
                yield f"{place}({each.arg}) takes at least:{words(self.types(each.annotation))}"

    def ancestors(self, name):
        """Returns the names of a class's bases, the most distant one first, and then its own."""
        bases = self.names[name].bases if name in self.names else []
        return [*(each for base in bases for each in self.ancestors(ast.unparse(base))), name]

    def class_lines(self, name):
        ancestors = self.ancestors(name)
        yield f"class {name} is at least:{words(each for each in ancestors if not each.startswith('_'))}"
        members = dict(member for each in ancestors if each in self.names for member in definitions(self.names[each].body))
        for member, node in members.items():
            if not member.startswith("_") or member.endswith("__"):
                yield from self.lines(f"{name}.{member}", node)
        if any("dataclass" in ast.unparse(each) for each in self.names[name].decorator_list):
            fields = [member for member, node in members.items() if isinstance(node, ast.AnnAssign)]
            yield f"{name} needs at most:{words(field for field in fields if not members[field].value)}"
            yield f"{name} has the positions at least:{words(f'{i}={field}' for i, field in enumerate(fields, 1))}"

    def lines(self, place, node):
        match node:
            case ast.ClassDef():
                return self.class_lines(place)
            case ast.AnnAssign():
                return [f"{place} is at most:{words(self.types(node.annotation))}"]
            case ast.Assign():
                return [f"{place} takes at least:{words(self.types(node.value))}"]
        return self.function(place, node)


def python(tree):
    project = tomllib.loads((tree / "clients/python/pyproject.toml").read_text())["project"]
    yield f"project {project['name']} for Python {project['requires-python']}"
    folder = tree / "clients/python/src/zkp_network"
    yield from (f"file {folder.name}/{file.name}" for file in folder.glob("py.typed"))
    yield from variables(folder.glob("*.py"))
    package = Package(folder)
    for name in package.offered.keys() & ast.literal_eval(package.offered["__all__"].value):
        yield from package.lines(name, package.offered[name])
