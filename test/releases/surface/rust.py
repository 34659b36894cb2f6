"""The crate for Rust, from its source as rustfmt prints it with one declaration on each line.

rustdoc would have to compile the dependencies. So types count as they are spelled, and Send and Sync are not seen.
"""

import itertools
import re
import tomllib
from dataclasses import dataclass

from harness import run

from .routes import words
from .sources import outline, require, variables

LAYOUT = "max_width=10000,use_small_heuristics=Max,hard_tabs=true"
DECLARATION = re.compile(r"(?:pub\S* )?(?:(?:const|async|unsafe) )*(fn|struct|enum|trait|type|const|static|mod) (\w+)")
IMPLEMENTATION = re.compile(r"(?:unsafe )?impl(?:<.*?>)? (?:(.+) for )?([\w:]+)")


@dataclass
class Item:
    """`features` has those that the item itself and all items around it need."""

    text: str
    attributes: str
    features: set[str]
    children: list["Item"]

    def __post_init__(self):
        found = DECLARATION.match(self.text)
        self.kind, self.name = found.groups() if found else ("", re.match(r"(?:pub\S* )?(\w*)", self.text)[1])
        self.is_public = self.text.startswith("pub ")

    def signature(self):
        """Leaves out the names of parameters, the private fields of a tuple, and the value of a constant."""
        text = re.sub(r"^pub |( \{\}?|[;,])$", "", self.text)
        if self.kind == "fn":
            head, _, rest = text.partition("(")
            return head + re.sub(r"(\(|, )(?:mut )?(?:\w+: )?", r"\1", f"({rest}")
        if self.kind == "struct" and "(pub " not in text:
            return text.partition("(")[0]
        return text.partition(" = ")[0] if self.kind in ("const", "static") else text


def items_of(lines, outer_features):
    attributes = ""
    for text, children in lines:
        if text.startswith("#"):
            attributes += text
        elif text != "}":
            features = outer_features | set(re.findall(r'feature = "(.*?)"', "".join(re.findall(r"#\[cfg\(.*?\]", attributes))))
            if "cfg(test)" not in attributes:
                yield Item(text, attributes, features, list(items_of(children, features)))
            attributes = ""


class Crate:
    """`modules` has the items of each module by its path, which is a tuple of names."""

    def __init__(self, folder, manifest):
        self.folder, self.edition, self.features, self.modules = folder, manifest["package"]["edition"], manifest["features"], {}
        self.add((), self.read(folder / "lib.rs", set()))

    def read(self, file, features):
        text = run("rustfmt", "--edition", self.edition, "--config", LAYOUT, input=file.read_text())
        # rustfmt gives a `where` clause lines of its own at any width.
        text = re.sub(r"\n\t*where\n[^{;]*", lambda clause: f" {' '.join(clause[0].split())} ", text)
        return list(items_of(outline(text), features))

    def add(self, module, items):
        self.modules[module] = items
        for item in items:
            if item.kind == "mod":
                stem = self.folder.joinpath(*module, item.name)
                file = stem / "mod.rs" if (stem / "mod.rs").exists() else stem.with_suffix(".rs")
                if path := re.search(r'#\[path = "(.*?)"', item.attributes):
                    file = self.folder.joinpath(*module[:-1], path[1])
                self.add((*module, item.name), self.read(file, item.features) if item.text.endswith(";") else item.children)

    def exports(self, module):
        """Yields the name, the item and the features of all that a module offers, also through `pub use`."""
        for item in self.modules.get(module, []):
            if item.is_public and item.kind:
                yield item.name, item, item.features
            elif use := re.fullmatch(r"pub use (?:self::)?(crate::)?([\w:]+)::\{?(.*?)\}?;", item.text):
                source = (*(() if use[1] else module), *use[2].split("::"))
                names = {entry.split()[0]: entry.split()[-1] for entry in use[3].split(", ")}
                for name, target, features in self.exports(source):
                    if name in names or "*" in names:
                        yield names.get(name, name), target, features | item.features

    def implementations(self, item):
        """Yields the traits and public methods of a type, or the types of a trait, each with its features."""
        for items in self.modules.values():
            if any(other.kind and other.name == item.name and other is not item for other in items):
                continue
            for block in items:
                if found := IMPLEMENTATION.match(block.text):
                    trait, target = re.sub(r"\w+::", "", found[1] or ""), found[2]
                    if trait == item.name and item.kind == "trait":
                        yield f"is implemented for {target}", block.features
                    elif target.split("::")[-1] == item.name:
                        if trait:
                            yield f"implements {trait}", block.features
                        yield from ((member.signature(), member.features) for member in block.children if member.is_public)

    def facts(self, item):
        yield item.signature(), set()
        if item.kind in ("struct", "enum", "trait"):
            yield from ((each.signature(), each.features) for each in item.children if each.is_public or item.kind != "struct")
            for traits in re.findall(r"derive\((.*?)\)", item.attributes):
                yield from ((f"implements {trait.split('::')[-1]}", set()) for trait in traits.split(", "))
            yield from self.implementations(item)

    def ways_to_get(self, features):
        others = self.features.keys() - {"default"}
        return [{needed, *(other for other in others if needed in self.features[other])} for needed in features]

    def lines(self, module=()):
        for name, item, features in self.exports(module):
            place = "::".join([*module, name])
            for fact, more in self.facts(item):
                # A feature also serves in place of those that it enables.
                ways = itertools.product(*self.ways_to_get(features | more))
                yield from (f"{place}: {fact}; with the features at most:{words(way)}" for way in ways)
            if members := members_that_users_list(item):
                yield f"{place} needs at most:{words(member.name for member in members)}"
            if item.kind == "mod":
                yield from self.lines((*module, name))


def members_that_users_list(item):
    """One more of these would break a literal, a `match` or an implementation outside the crate."""
    if item.kind == "trait":
        return [member for member in item.children if member.text.endswith(";") and not re.match("const .* = ", member.text)]
    is_open = item.kind == "enum" or (item.kind == "struct" and all(field.is_public for field in item.children))
    return item.children if is_open and "non_exhaustive" not in item.attributes else []


def rust(tree):
    require("rustfmt", "--version")
    folder = tree / "clients/rust"
    manifest = tomllib.loads((folder / "Cargo.toml").read_text())
    yield f"crate {manifest['package']['name']}"
    for feature, enabled in manifest["features"].items():
        yield f"feature {feature} enables at least:{words(manifest['features'].keys() & enabled)}"
    yield from variables(folder.glob("src/**/*.rs"))
    yield from Crate(folder / "src", manifest).lines()
