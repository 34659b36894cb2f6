"""The C libraries, as `cmake --install` puts them into a prefix."""

import json
import re
import tempfile
from pathlib import Path

from harness import run

# Users name neither the files that have a full version in their names, nor those that CMake finds by itself.
NAMED_FILE = re.compile(r"(bin|include)/.*|lib/lib\w+\.(a|so(\.\d+)?)|lib/pkgconfig/.*")


def clang(header, *options):
    return run("clang-19", "-xc", "-std=c99", *options, header)


def children(node, kind):
    return [child for child in node.get("inner", []) if child.get("kind") == kind]


def value_of(node):
    """Of a constant expression, or of the first one below the node."""
    return int(node["value"]) if "value" in node else value_of(node["inner"][0])


def declaration(node):
    """The names of parameters are not a part of a type."""
    name = node.get("name", "")
    if node["kind"] in ("FunctionDecl", "TypedefDecl", "VarDecl"):
        yield f"{name} is {node['type']['qualType']}"
    if node["kind"] == "RecordDecl" and node.get("completeDefinition"):
        fields = [f"{field['type']['qualType']} {field.get('name')};" for field in children(node, "FieldDecl")]
        yield f"{node['tagUsed']} {name} {{ {' '.join(fields)} }}"
    value = -1
    for constant in children(node, "EnumConstantDecl"):
        value = value_of(constant) if "inner" in constant else value + 1
        yield f"enum {name} {constant['name']} = {value}"


def header_lines(header):
    text = header.read_text()
    tree = json.loads(clang(header, "-fsyntax-only", "-Xclang", "-ast-dump=json"))
    # Declarations of the standard headers have the header that includes them in their location.
    for node in tree["inner"]:
        location = node["loc"].get("expansionLoc", node["loc"])
        if location and "includedFrom" not in location:
            yield from declaration(node)
    for name, value in re.findall(r"(?m)^#define (\w+)(.*)", clang(header, "-E", "-dM")):
        if re.search(rf"#\s*define {name}\b", text):
            yield f"macro {name}"
            if re.fullmatch(r" [-(\d].*", value):
                yield f"macro {name} ={value}"


def binary_lines(file):
    is_shared = file.suffix == ".so"
    symbols = run("nm", "--defined-only", "--dynamic" if is_shared else "--extern-only", "--format=just-symbols", file)
    yield from (f"symbol {name}" for name in re.findall(r"(?m)^(?!zkp_js_)[\w@.]+$", symbols))  # zkp_js_ is for the addon
    if is_shared:
        yield from (f"soname {name}" for name in re.findall(r"\(SONAME\).*\[(.*)\]", run("readelf", "--dynamic", file)))
    yield from (f"variable {name.decode()}" for name in re.findall(rb"\0(ZKP_[A-Z0-9_]+)(?=\0)", file.read_bytes()))


def library(tree):
    with tempfile.TemporaryDirectory() as folder:
        prefix = Path(folder)
        run("cmake", "--install", tree / "build/release", "--prefix", prefix)
        names = [str(file.relative_to(prefix)) for file in prefix.rglob("*") if file.is_file()]
        yield from (f"file {name}" for name in names if NAMED_FILE.fullmatch(name))
        for header in prefix.glob("include/**/*.h"):
            yield from (f"{header.relative_to(prefix)}: {line}" for line in header_lines(header))
        for file in [*prefix.glob("lib/lib*.so"), *prefix.glob("lib/lib*.a")]:
            yield from (f"{file.relative_to(prefix)}: {line}" for line in binary_lines(file))
        for config in prefix.glob("lib/cmake/*/*.cmake"):
            for target, kind in re.findall(r"add_library\((\S+) (\w+) IMPORTED", config.read_text()):
                yield f"CMake package {config.parent.name}: {target} {kind}"
