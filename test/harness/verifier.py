"""Lets snarkjs verify proofs."""

import functools
import json
import subprocess

from .commands import TOP


@functools.cache
def snarkjs_process():
    """One process verifies all proofs, because snarkjs takes long to start. It ends with its standard input."""
    script = """
        for await (const line of (await import("readline")).createInterface(process.stdin)) {
          const [key, { public_signals, proof }] = JSON.parse(line);
          console.log(await (await import("snarkjs"))[key.protocol].verify(key, public_signals, proof).catch(console.error));
        }
        process.exit();"""
    command = ["node", "--input-type=module", "-e", script]
    return subprocess.Popen(command, cwd=TOP / "test/interop", stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)


def verdict_of_snarkjs(key, result):
    """For a verification key and the result of a task. An error of snarkjs is printed, and counts as a refusal."""
    process = snarkjs_process()
    print(json.dumps([key, result]), file=process.stdin, flush=True)
    return process.stdout.readline() == "true\n"


def snarkjs_accepts(key, results):
    return {verdict_of_snarkjs(key, result) for result in results} == {True}
