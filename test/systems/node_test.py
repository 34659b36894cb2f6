"""The npm packages of the target: its addon proves, and its program zkp runs the commands."""

import json
import os
import re
import shutil
import subprocess

import pytest
import registries
from harness import ENVIRONMENT, TIMEOUT_S, TOP, run
from harness.verifier import snarkjs_accepts
from target import SYSTEMS, TARGET, tool

NODE = shutil.which("node") if TARGET.is_native else os.environ.get("ZKP_NODE")
pytestmark = pytest.mark.skipif(not NODE, reason="this machine has no Node for the target")
DATA = TOP / "test/data"
PROVE = """
import { readFileSync, writeFileSync } from "node:fs";
import { isMainThread, Worker } from "node:worker_threads";
import { groth16, where, zKey } from "zkp-network";
const prove = () => groth16.fullProve({ x: 5, y: 7 }, "схема.wasm", "схема.zkey");
const { proof, publicSignals } = await prove();
if (isMainThread) {
  await new Promise((resolve, reject) => new Worker(new URL(import.meta.url)).on("error", reject).on("exit", resolve));
  await zKey.contribute(new Uint8Array(readFileSync("схема.zkey")), "次.zkey", "a name", "for a test");
  writeFileSync("result.json", JSON.stringify({ ...(await where()), proof, public_signals: publicSignals }));
  void prove();
  process.exit(0);
}
"""


@pytest.fixture(scope="module")
def project(tmp_path_factory):
    folder = tmp_path_factory.mktemp("node")
    (folder / "package.json").write_text("{}")
    (folder / "prove.mjs").write_text(PROVE)
    for kind in ("wasm", "zkey"):
        shutil.copy(DATA / f"product.{kind}", folder / f"схема.{kind}")
    npm = SYSTEMS[TARGET.system]["npm"]
    with registries.for_npm() as settings:
        settings["npm_config_cache"] = str(folder / "cache")
        run(tool("npm"), "install", "zkp-network", f"--os={npm['os']}", f"--cpu={npm['cpu']}", cwd=folder, settings=settings)
    return folder


def check_proof(project, node):
    (project / "result.json").unlink(missing_ok=True)
    with open(project / "output", "w+") as output:  # Under Wine, Node cannot write to a pipe.
        streams = {"stdin": subprocess.DEVNULL, "stdout": output, "stderr": output}
        ended = subprocess.run(
            [*TARGET.launcher, node, "prove.mjs"], cwd=project, env=ENVIRONMENT, timeout=TIMEOUT_S, check=False, **streams
        )
    assert ended.returncode == 0, (project / "output").read_text()
    result = json.loads((project / "result.json").read_text())
    assert (result["place"], result.get("reason"), result["public_signals"]) == ("native", None, ["178"])
    assert snarkjs_accepts(json.loads((DATA / "verification_key.json").read_text()), [result])


def test_the_addon_proves_also_in_a_worker_and_lets_the_process_exit(project):
    check_proof(project, NODE)
    assert len(list((project / "node_modules/@zkp-network").iterdir())) == 1


@pytest.mark.skipif(not TARGET.is_native, reason="Node's code is the same everywhere")
def test_electron_starts_no_program_from_its_archive(project, tmp_path):
    """Electron shows the archive as a folder, and so a folder stands in for it."""
    archive = shutil.copytree(project / "node_modules", tmp_path / "app.asar/node_modules").parent
    script = f"""process.versions.electron = "38.0.0";
        require("node:child_process").spawn = (program) => (console.log(program), process.exit());
        require("zkp-network").zKey.contribute({json.dumps(str(DATA / "product.zkey"))}, "next.zkey", "a name", "for a test");"""
    assert not re.search(r"app\.asar.*bin.zkp", run(NODE, "-e", script, cwd=archive))
    shutil.copytree(archive, tmp_path / "app.asar.unpacked")
    assert "app.asar.unpacked" in run(NODE, "-e", script, cwd=archive)


@pytest.mark.skipif(not TARGET.exe, reason="only on Windows does an addon name the program that loads it")
def test_the_addon_loads_in_a_program_with_another_name(project):
    check_proof(project, shutil.copy(NODE, project / "application.exe"))
