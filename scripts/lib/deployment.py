"""Brings a running cluster to another version, and back to the old one if a step fails.

A target has an old and a new version for each kind of node, and replaces all nodes of one kind with
roll_out(). Going back is the same operation with the old versions. Programs of different protocols
cannot run side by side, so then a target replaces all nodes at once.

The process may be killed at any moment. So each step can be repeated, and a target finds the old
versions of an upgrade that has not ended.
"""

import http.client
import json
import os
import pathlib
import re
import subprocess
import sys
import time
import urllib.error
import urllib.request

TOP = pathlib.Path(__file__).resolve().parents[2]
# The order of a rolling upgrade. Gateways come last, so that they accept nothing that the others do not know yet.
KINDS = ("worker", "coordinator", "api-gateway")


class Failed(Exception):
    """A step failed. The message says why."""


class KeyRefused(Failed):
    """ZKP_API_KEY does not allow the request."""


def run(*command, **options):
    """The output of a command that must succeed. Ctrl-C does not reach it."""
    try:
        done = subprocess.run(command, capture_output=True, text=True, check=False,
                              start_new_session=True, **options)
    except OSError as error:
        raise Failed(str(error)) from error
    if done.returncode:
        lines = (done.stderr.strip() or done.stdout.strip() or f"{command[0]} failed").splitlines()
        raise Failed(next((line for line in lines if line.startswith("FAILED ")), lines[-1]))
    return done.stdout


def protocol_in(version):
    """The protocol in the output of a service's --version; 0 if it has none."""
    found = re.search(r"^protocol (\d+)$", version, re.MULTILINE)
    return int(found[1]) if found else 0


def call(address, path, body=None):
    """The gateway's answer."""
    request = urllib.request.Request(f"http://{address}/api/v1/{path}", body and json.dumps(body).encode(),
                                     {"Content-Type": "application/json"})
    if key := os.environ.get("ZKP_API_KEY", "").strip():
        if not (key.isascii() and key.isprintable()):  # Python's own error would show the key.
            raise KeyRefused("ZKP_API_KEY has characters that no API key has")
        request.add_header("Authorization", f"Bearer {key}")
    try:
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=60) as response:
            return json.load(response)
    except (OSError, ValueError, http.client.HTTPException) as error:
        if isinstance(error, urllib.error.HTTPError) and error.code in (401, 403):
            raise KeyRefused(f"ZKP_API_KEY must hold an API key with the role admin, but the gateway answers {error.code} "
                             + ("to this key" if key else "and the variable is not set")) from error
        raise Failed(f"{path}: {error}") from error


def require_admin_key(address):
    """Raises if the gateway refuses ZKP_API_KEY. Other faults are left to the smoke test."""
    try:
        call(address, "cluster")
    except KeyRefused:
        raise
    except Failed:
        pass


def wait_until_ready(address):
    """Fails if the gateway at this address is not ready within 30 s."""
    run("curl", "-fsS", "--retry", "30", "--retry-delay", "1", "--retry-all-errors",
        f"http://{address}/ready")


def smoke_test(address):
    """Is the gateway at this address ready, and does it serve?"""
    wait_until_ready(address)
    require_admin_key(address)
    run(f"{TOP}/test/e2e/smoke.sh", f"http://{address}")


class Steps:
    """Prints the steps of a deployment. A signal ends the deployment before its next step."""

    def __init__(self):
        self.current = ""
        self.is_interrupted = self.is_going_back = self.has_stopped = self.is_resumed = False

    def interrupt(self, *_):
        """Handles a signal."""
        self.is_interrupted = True

    def say(self, text):
        """Prints a line with the time. The deployment outlasts a terminal or a pipe that closes."""
        try:
            print(f"{time.strftime('%H:%M:%S')} deploy: {text}", flush=True)
        except OSError:
            os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())

    def begin(self, what):
        """Names the step that begins."""
        self.check()
        self.current = what
        self.say(what)

    def check(self):
        """Raises if the upgrade was interrupted. Neither going back nor a stop is interrupted."""
        if self.is_interrupted and not (self.is_going_back or self.has_stopped):
            raise Failed("interrupted")


def deploy(steps, target, prepare=lambda: None):
    """Rolls out the target's new versions after `prepare`. Returns the exit status of scripts/deploy,
    and what to tell the operators."""
    old, new = target.old, target.new
    if steps.is_resumed:
        steps.say("continuing an upgrade that has not ended")
    else:
        target.check()
    old_name, new_name = (target.name_of(versions["api-gateway"]) for versions in (old, new))
    old_protocol, protocol = (target.protocol_of(versions["api-gateway"]) for versions in (old, new))
    if protocol < old_protocol:
        raise Failed(f"{new_name} has an older protocol than {old_name}, and cannot use its database")
    needs_stop = protocol > old_protocol
    try:
        if needs_stop:
            steps.say(f"{new_name} has protocol {protocol}, so the old programs must stop first")
            target.try_out(new)
            steps.check()
            target.begin()
            steps.has_stopped = True
            target.replace_all(new)
        else:
            target.begin()
            if steps.is_resumed:
                target.resume()
            prepare()
            for kind in KINDS:
                target.roll_out(kind, new[kind])
        target.verify()
        target.end()
        return 0, f"{new_name} serves"
    except Exception as error:  # pylint: disable=broad-exception-caught # the cluster must serve
        failure = f"{new_name} failed at '{steps.current}': {error}"
    steps.say(failure)
    steps.is_going_back = True
    try:
        if needs_stop and target.has_migrated_to(protocol):
            return 3, (f"{failure}; the database may have been migrated, and then {old_name} needs a backup of it. "
                       "Somebody must look at the cluster")
        if needs_stop:
            target.restore_all(old)
        else:
            for kind in reversed(KINDS):
                target.roll_out(kind, old[kind])
        target.verify()
        target.end()
        return 1, f"{failure}; {old_name} serves again"
    except Exception as error:  # pylint: disable=broad-exception-caught
        return 3, (f"{failure}; going back to {old_name} failed at '{steps.current}': {error}. "
                   "Somebody must look at the cluster")
