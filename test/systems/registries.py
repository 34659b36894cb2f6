"""Stand-ins for the registries, made from a release's files. Each gives the settings that point a package manager at it."""

import base64
import contextlib
import hashlib
import json
import shutil
import sys
import tarfile
import urllib.parse
import zipfile

from harness import TOP, run
from harness.server import Handler, Server
from target import PACKAGES

REPOSITORY = "github.com/zkp-network/zkp-network"


def for_pip(folder):
    run(sys.executable, "-m", "pip", "download", "--quiet", "--only-binary=:all:", "--dest", folder, "requests")
    for file in PACKAGES.glob("zkp_network-*"):
        shutil.copy(file, folder)
    return {"PIP_NO_INDEX": "1", "PIP_FIND_LINKS": folder.as_uri()}


def for_go(folder):
    """Other modules, such as gnark, come from this machine's proxy."""
    (archive,) = PACKAGES.glob("zkp-network-go-*.tar.gz")
    version = "v" + archive.name.removeprefix("zkp-network-go-").removesuffix(".tar.gz")
    with tarfile.open(archive) as modules:
        for client in ("clients/go", "clients/gnark"):
            versions = folder / REPOSITORY / client / "@v"
            versions.mkdir(parents=True)
            (versions / "list").write_text(version)
            (versions / f"{version}.info").write_text(json.dumps({"Version": version}))
            (versions / f"{version}.mod").write_bytes(modules.extractfile(f"{client}/go.mod").read())
            with zipfile.ZipFile(versions / f"{version}.zip", "w", zipfile.ZIP_DEFLATED, compresslevel=1) as module:
                for member in modules:
                    if member.isfile() and member.name.startswith(f"{client}/") and "/internal/benchmark/" not in member.name:
                        name = f"{REPOSITORY}/{client}@{version}{member.name.removeprefix(client)}"
                        module.writestr(name, modules.extractfile(member).read())
    return {"GOPROXY": f"{folder.as_uri()},{run('go', 'env', 'GOPROXY').strip()}", "GONOSUMDB": REPOSITORY, "GOFLAGS": "-modcacherw"}


def for_cargo(folder):
    """The setting is a CARGO_HOME. The crates that ours depend on come from this machine's registry."""
    crates, home = folder / "crates", folder / "home"
    run("cargo", "vendor", "--quiet", "--versioned-dirs", "--manifest-path", TOP / "clients/rust/Cargo.toml", crates)
    for file in PACKAGES.glob("*.crate"):
        shutil.unpack_archive(file, crates, "gztar")
        checksums = {"files": {}, "package": hashlib.sha256(file.read_bytes()).hexdigest()}
        (crates / file.stem / ".cargo-checksum.json").write_text(json.dumps(checksums))
    home.mkdir()
    (home / "config.toml").write_text(f"[source.crates-io]\nreplace-with = 'here'\n[source.here]\ndirectory = '{crates}'\n", "utf-8")
    return {"CARGO_HOME": str(home)}


class _NpmRegistry(Handler):
    def do_GET(self):
        body = self.server.answers.get(urllib.parse.unquote(self.path))
        self.answer(404 if body is None else 200, body=body or b"{}")


@contextlib.contextmanager
def for_npm():
    with Server(_NpmRegistry) as server:
        url, server.answers = server.url, {}
        for file in PACKAGES.glob("zkp-network-*.tgz"):
            with tarfile.open(file) as package:
                if "package/package.json" not in package.getnames():
                    continue
                manifest = json.load(package.extractfile("package/package.json"))
            assert manifest["name"] != "zkp-network" or "optionalDependencies" in manifest, "scripts/package needs --registry"
            content = server.answers[f"/{file.name}"] = file.read_bytes()
            integrity = "sha512-" + base64.b64encode(hashlib.sha512(content).digest()).decode()
            versions = {manifest["version"]: {**manifest, "dist": {"tarball": f"{url}/{file.name}", "integrity": integrity}}}
            listing = {"name": manifest["name"], "dist-tags": {"latest": manifest["version"]}, "versions": versions}
            server.answers[f"/{manifest['name']}"] = json.dumps(listing).encode()
        yield {"npm_config_registry": url, "npm_config_audit": "false", "npm_config_update_notifier": "false"}
