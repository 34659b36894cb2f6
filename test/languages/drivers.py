"""Runs the drivers that scripts/jobs/clients/languages has built, and names the files that the cases use."""

import json
import os
from pathlib import Path

import c_driver
import pytest
from harness import TOP, program, run

BUILT = TOP / "build/languages"
PYTHON = BUILT / "python/bin/python"
HOSTS_PYTHON = BUILT / "hosts/bin/python"  # It also has the packages of hosts/requirements.txt.
REPOSITORY = "github.com/zkp-network/zkp-network"
COMMANDS = {
    "python": [PYTHON, TOP / "test/languages/python/driver.py"],
    "go": [BUILT / "go-driver"],
    "rust": [BUILT / "rust-driver", "--drive"],
}
# C has no client for networks.
LOCAL_COMMANDS = {**COMMANDS, "c": [BUILT / "c-driver"]}
ZKP, DATA = [program("zkp")], TOP / "test/data"
# test/systems/run names what it has installed from a release's packages.
if INSTALLED := json.loads(os.environ.get("ZKP_INSTALLED", "null")):
    LOCAL_COMMANDS, ZKP, DATA = INSTALLED["commands"], INSTALLED["zkp"], Path(INSTALLED["data"])
PRODUCT = {"wasm": DATA / "product.wasm", "zkey": DATA / "product.zkey"}
WITNESS = DATA / "product.wtns"
INPUTS = '{"x": 5, "y": "7"}'
# With ENDLESS, this circuit's witness never ends. It has no public signals.
COUNT = {kind: TOP / f"src/bindings/c/testdata/count.{kind}" for kind in ("wasm", "zkey")}
ENDLESS = '{"n": -1, "index": 0}'
UNSATISFIED = '{"n": 1, "index": 2}'
# This program fits the key of PRODUCT, and has a loop that depends on an input.
WITH_LOOP = TOP / "src/bindings/c/testdata/skip.wasm"


def has_driver(language):
    return language in LOCAL_COMMANDS and (INSTALLED is not None or LOCAL_COMMANDS[language][0].exists())


class Driver:
    def __init__(self, language, **defaults):
        if not has_driver(language):
            pytest.skip(f"the driver for {language} has not been built")
        self.language, self.defaults = language, defaults

    def __call__(self, action, variables=None, **request):
        request, is_c = {"action": action, **self.defaults, **request}, self.language == "c"
        text = c_driver.encode(request) if is_c else json.dumps(request, default=str)
        output = run(*LOCAL_COMMANDS[self.language], input=text, settings={"GORACE": "atexit_sleep_ms=0", **(variables or {})})
        return c_driver.decode(request, output) if is_c else json.loads(output)

    def result(self, action, **request):
        answer = self(action, **request)
        assert "error" not in answer, answer["error"]
        return answer["results"][-1]

    def error(self, action, **request):
        """Members that are unknown are left out."""
        answer = self(action, **request)
        assert "error" in answer, answer
        return {name: value for name, value in answer["error"].items() if value}


def blame(error):
    return " ".join(error[name] for name in ("code", "reason", "subject") if name in error)


def stages(progress):
    """Checks that each stage rises to 1, and returns their names in order."""
    fractions = {}
    for stage, fraction in progress:
        fractions.setdefault(stage, []).append(fraction)
    assert all(values == sorted(values) and values[0] >= 0 and values[-1] == 1 for values in fractions.values()), progress
    return list(fractions)
