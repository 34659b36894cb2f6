"""The npm package, as clients/js/assemble.mjs puts it together."""

import json
import re
import tempfile
from pathlib import Path

from harness import TOP, run

HERE = Path(__file__).resolve().parent
# Pages and scripts name these files by their paths.
NAMED_FILE = re.compile(r"cli\.js|(build|templates|dist/templates)/.*|dist/(browser|ejs|snarkjs\.min|zkp-.*)\.js|dist/cjs/cli\.cjs")


def entries(node, conditions):
    """Each file of `exports`, after the path and the conditions that lead to it."""
    if isinstance(node, str):
        yield " ".join(conditions), node
    else:
        for condition, inner in node.items():
            yield from entries(inner, [*conditions, condition])


def manifest_lines(manifest, package):
    yield f"name {manifest['name']}"
    yield f"engine node {manifest['engines']['node']}"
    files = [(name, manifest[name]) for name in ("main", "module", "types") if name in manifest]
    files += [*entries(manifest["exports"], ["exports"]), *entries(manifest["bin"], ["bin"])]
    yield from (entry for entry, file in files if (package / file).is_file())


def exports(tree):
    client = tree / "clients/js"
    yield from run("node", HERE / "exports.mjs", client).splitlines()
    with tempfile.TemporaryDirectory() as folder:
        package = Path(folder)
        run("node", client / "assemble.mjs", package)
        (package / "package.json").write_text((client / "package.json").read_text())
        names = [str(file.relative_to(package)) for file in package.rglob("*") if file.is_file()]
        yield from (f"file {name}" for name in names if NAMED_FILE.fullmatch(name))
        # npm reads the second manifest when it installs from a git URL.
        for kind, home in [("package", client), ("git", tree)]:
            yield from (f"{kind} {line}" for line in manifest_lines(json.loads((home / "package.json").read_text()), package))
        command = package / json.loads((package / "package.json").read_text())["bin"]["zkp-network"]
        usage = run("node", command, "--help")
    for name, flags in re.findall(r"(?m)^  zkp-network (\w+)((?: \[--[\w-]+\])*)", usage):
        yield f"command npx zkp-network {name}"
        yield from (f"flag npx zkp-network {name} {flag}" for flag in re.findall(r"--[\w-]+", flags))
    for names in re.findall(r"(?m)^  (\w+(?:, \w+)+)$", usage):
        yield from (f"command npx zkp-network {name}" for name in names.split(", "))


def types(tree):
    return run("node", HERE / "types.mjs", tree / "clients/js", TOP / "clients/js").splitlines()
