"""Runs the project's programs, and waits for what they do."""

import contextlib
import os
import subprocess
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

TOP = Path(__file__).resolve().parents[2]
# These limits only end a test that hangs.
TIMEOUT_S = 120
COMMAND_TIMEOUT_S = 600
# The settings of whoever runs the tests do not reach the programs.
ENVIRONMENT = {name: value for name, value in os.environ.items() if not name.startswith(("ZKP_", "AWS_", "OTEL_"))}
# The finished tasks in the stored data of releases grow old.
ENVIRONMENT["ZKP_RETENTION_DAYS"] = "36500"
# Debian's /usr/bin/psql is a Perl script, which needs four times as much CPU time as the query of a test.
for folder in sorted(Path("/usr/lib/postgresql").glob("*/bin")):
    ENVIRONMENT["PATH"] = f"{folder}:{ENVIRONMENT['PATH']}"


def program(name, tree=TOP, preset="release"):
    return tree / "build" / preset / "bin" / name


def attempt(*command, settings=None, **options):
    environment = {**ENVIRONMENT, **(settings or {})}
    return subprocess.run(command, env=environment, capture_output=True, text=True, timeout=COMMAND_TIMEOUT_S, check=False, **options)


def run(*command, status=0, **options):
    """The output of a command that must have this exit status. After a failure, it includes the standard error."""
    result = attempt(*command, **options)
    assert result.returncode == status, f"{command}: {result.stdout}{result.stderr}"
    return result.stdout if status == 0 else result.stdout + result.stderr


def snarkjs(*arguments):
    return run("node", TOP / "test/interop/node_modules/snarkjs/build/cli.cjs", *arguments)


def wait_until(what, find, timeout_s=TIMEOUT_S, pause_s=None):
    """The first result of `find` that is true. Without `pause_s`, the pauses grow with the time that has passed."""
    start = time.monotonic()
    while not (found := find()):
        waited_s = time.monotonic() - start
        assert waited_s < timeout_s, f"waited {timeout_s} s in vain until {what}"
        time.sleep(pause_s or min(0.02 + waited_s / 10, 0.25))
    return found


@contextlib.contextmanager
def repeatedly(action, pause_s=0):
    """Repeats an action in the background, at least once, and yields the list of its results. The action gets an event that is set
    at the end of the `with`. If the action fails, the `with` raises that exception at its end."""
    results, ended = [], threading.Event()

    def repeat():
        results.append(action(ended))
        while not ended.wait(pause_s):
            results.append(action(ended))

    with ThreadPoolExecutor(1) as pool:
        thread = pool.submit(repeat)
        try:
            yield results
        finally:
            ended.set()
        thread.result()


def memory_mib(pid, field="VmRSS"):
    """The resident memory of a process. The field VmHWM is its peak."""
    return int(Path(f"/proc/{pid}/status").read_text().split(f"{field}:")[1].split()[0]) / 1024
