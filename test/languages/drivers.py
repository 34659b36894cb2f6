"""Runs the drivers that scripts/jobs/clients/languages has built, and names the files that the cases use."""

import json

import pytest
from harness import TOP, run

BUILT = TOP / "build/languages"
PYTHON = BUILT / "python/bin/python"
HOSTS_PYTHON = BUILT / "hosts/bin/python"  # It also has the packages of hosts/requirements.txt.
REPOSITORY = "github.com/zkp-network/zkp-network"
COMMANDS = {
    "python": [PYTHON, TOP / "test/languages/python/driver.py"],
    "go": [BUILT / "go-driver"],
    "rust": [BUILT / "rust-driver", "--drive"],
}
DATA = TOP / "test/data"
PRODUCT = {"wasm": DATA / "product.wasm", "zkey": DATA / "product.zkey"}
WITNESS = DATA / "product.wtns"
INPUTS = '{"x": 5, "y": "7"}'
# With ENDLESS, this circuit's witness never ends. It has no public signals.
COUNT = {kind: TOP / f"src/bindings/c/testdata/count.{kind}" for kind in ("wasm", "zkey")}
ENDLESS = '{"n": -1, "index": 0}'
UNSATISFIED = '{"n": 1, "index": 2}'
# This program fits the key of PRODUCT, and has a loop that depends on an input.
WITH_LOOP = TOP / "src/bindings/c/testdata/skip.wasm"


class Driver:
    def __init__(self, language, **defaults):
        if not COMMANDS[language][0].exists():
            pytest.skip(f"scripts/ci clients languages has not built the driver for {language}")
        self.language, self.defaults = language, defaults

    def __call__(self, action, variables=None, **request):
        text = json.dumps({"action": action, **self.defaults, **request}, default=str)
        return json.loads(run(*COMMANDS[self.language], input=text, settings={"GORACE": "atexit_sleep_ms=0", **(variables or {})}))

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
