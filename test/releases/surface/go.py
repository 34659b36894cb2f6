"""The modules for Go and gnark, from `go doc`, which prints the exported declarations and compiles nothing."""

import re

from harness import run

from .routes import words
from .sources import outline, require, variables

# Without modules, Go looks for neither dependencies nor another toolchain. Without cgo, it would leave out files.
SETTINGS = {"GO111MODULE": "off", "GOTOOLCHAIN": "local", "GOFLAGS": "", "CGO_ENABLED": "1"}
NAME = re.compile(r"(?!chan )\w+ ")


def types_of(parameters):
    """Turns ["a", "b int"] into ["int", "int"]. Either all parameters of a list have names, or none has."""
    if not any(map(NAME.match, parameters)):
        return parameters
    types = []
    for parameter in reversed(parameters):
        types.insert(0, parameter.partition(" ")[2] or types[0])
    return types


def without_names(declaration):
    """Removes the names of receivers, parameters and results, on which no caller depends."""
    lists = [[""]]
    for token in re.split(r"([][(),])", declaration):
        if token in ("(", "["):
            lists.append([""])
        elif token in (")", "]"):
            entries = [entry.strip() for entry in lists.pop() if entry.strip()]
            lists[-1][-1] += f"({', '.join(types_of(entries))})" if token == ")" else f"[{', '.join(entries)}]"
        elif token == ",":
            lists[-1].append("")
        else:
            lists[-1][-1] += token
    return re.sub(r"\) \(([^(),]+)\)$", r") \1", ",".join(lists[0]))


def values(kind, entries):
    """The value of a variable may change. That of a constant may not, and with iota it depends on the position."""
    for position, entry in enumerate(entries):
        if kind == "var":
            yield f"var {entry.partition(' =')[0]}"
        else:
            yield f"const {entry}" + (f" at {position}" if "iota" in entry or "=" not in entry else "")


def members(owner, entries):
    for entry in entries:
        names, rest = re.fullmatch(r"((?:\w+, )*\w*)(.*)", entry).groups()
        yield from (f"{owner}: {name}{without_names(rest)}" for name in names.split(", "))
    if owner.endswith("interface"):
        yield f"{owner} needs at most:{words(entry.partition('(')[0] for entry in entries)}"


def declarations(folder):
    text = run("go", "doc", "-all", cwd=folder, settings=SETTINGS)
    yield re.match(r"package \w+", text)[0]
    code = re.split(r"(?m)^(?:CONSTANTS|VARIABLES|FUNCTIONS|TYPES)$", text, maxsplit=1)[-1]
    # A type that is not exported may get another name.
    for file in folder.glob("*.go"):
        for name in re.findall(r"(?m)^type ([a-z]\w*)", file.read_text()):
            code = re.sub(rf"\*{name}\b(?!\.)", "*unexported", code)
    for line, children in outline(re.sub(r"(?:(?<=,)|(?<=\w\())\n\t*", " ", code)):
        kind, _, rest = line.partition(" ")
        entries = [entry for entry, _ in children]
        if kind in ("const", "var"):
            yield from values(kind, entries if rest == "(" else [rest])
        elif composite := re.fullmatch(r"(type .*? (?:struct|interface)) ?\{ ?(.*?) ?\}?", line):
            yield composite[1]
            yield from members(composite[1], [composite[2]] if composite[2] else entries)
        elif kind in ("func", "type"):
            yield without_names(line)


def module(root):
    require("go", "version")
    yield re.search(r"(?m)^module .*", (root / "go.mod").read_text())[0]
    files = [file for file in root.rglob("*.go") if not file.name.endswith("_test.go")]
    yield from variables(files)
    for folder in {file.parent.relative_to(root) for file in files}:
        if not {"internal", "examples"} & set(folder.parts):
            yield from (f"{root.name / folder}: {line}" for line in declarations(root / folder))


def go(tree):
    return module(tree / "clients/go")


def gnark(tree):
    return module(tree / "clients/gnark")
