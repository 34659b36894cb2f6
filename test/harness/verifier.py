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


def verdicts_of_snarkjs(claims):
    """For each pair of a verification key and the result of a task."""
    process = snarkjs_process()
    for claim in claims:
        print(json.dumps(claim), file=process.stdin, flush=True)
    return [process.stdout.readline() == "true\n" for _ in claims]


def snarkjs_accepts(key, results):
    return set(verdicts_of_snarkjs([(key, result) for result in results])) == {True}
