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
          console.log(await (await import("snarkjs"))[key.protocol].verify(key, public_signals, proof));
        }
        process.exit();"""
    command = ["node", "--input-type=module", "-e", script]
    return subprocess.Popen(command, cwd=TOP / "test/interop", stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)


def snarkjs_accepts(key, results):
    process = snarkjs_process()
    for result in results:
        print(json.dumps([key, result]), file=process.stdin, flush=True)
    return {process.stdout.readline() for _ in results} == {"true\n"}
