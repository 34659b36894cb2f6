#!/usr/bin/env python3
"""The zkp program as people use it: tables, terminals, Ctrl-C, and completion in real shells.

    ZKP=build/release/bin/zkp test/e2e/command_line.py
"""
import fcntl
import json
import os
import pty
import re
import select
import shutil
import signal
import struct
import subprocess
import sys
import tempfile
import termios
import time

ZKP = os.path.abspath(os.environ.get("ZKP", "build/release/bin/zkp"))
PATIENCE = 120  # seconds; only reached if something is broken


def fail(what):
    print("FAILED", what)
    sys.exit(1)


def check(what, condition, details=""):
    if not condition:
        fail(f"{what}: {details}")
    print("ok", what)


def zkp(*words, status=0):
    """What the program prints, on standard output and standard error."""
    done = subprocess.run([ZKP, *words], capture_output=True, text=True, timeout=PATIENCE)
    if done.returncode != status:
        fail(f"zkp {' '.join(words)}: status {done.returncode}, want {status}: {done.stdout}{done.stderr}")
    return done.stdout if status == 0 else done.stdout + done.stderr


class Terminal:
    """A program on a terminal of its own."""

    def __init__(self, *words):
        self.output = ""
        self.pid, self.terminal = pty.fork()
        if self.pid == 0:
            os.execvp(words[0], words)
        fcntl.ioctl(self.terminal, termios.TIOCSWINSZ, struct.pack("HHHH", 40, 120, 0, 0))

    def type(self, text):
        os.write(self.terminal, text.encode())

    def read_until(self, pattern):
        """Reads until the output has the pattern, or until the program ends if that is None."""
        end = time.monotonic() + PATIENCE
        while pattern is None or not re.search(pattern, self.output):
            if not select.select([self.terminal], [], [], max(0, end - time.monotonic()))[0]:
                fail(f"no {pattern!r} on the terminal: {self.output!r}")
            try:
                self.output += os.read(self.terminal, 65536).decode(errors="replace")
            except OSError:  # the program has ended
                if pattern is None:
                    break
                fail(f"ended without {pattern!r}: {self.output!r}")

    def end(self):
        """The exit status."""
        self.read_until(None)
        return os.waitstatus_to_exitcode(os.waitpid(self.pid, 0)[1])


def test_answers():
    check("tables for people", zkp("circuit", "list").startswith("CIRCUIT "))
    circuits = json.loads(zkp("circuit", "list", "--json"))["circuits"]
    check("JSON for programs", any(one["circuit_type"] == "test" for one in circuits))
    task = json.loads(zkp("proof", "submit", "test", "--public", "7", "--wait", "--json"))
    check("a proof", task["status"] == "completed")
    calldata = zkp("proof", "calldata", task["task_id"])
    in_one_step = zkp("proof", "submit", "test", "--public", "7", "--calldata")
    signals = f',["0x{7:064x}"]\n'
    check("calldata in one step", calldata.endswith(signals) and in_one_step.endswith(signals), calldata + in_one_step)
    with tempfile.NamedTemporaryFile("w", suffix=".json") as file:
        file.write(json.dumps(task))
        file.flush()
        check("calldata of a task file", zkp("zkey", "export", "soliditycalldata", file.name) == calldata)
    check("a suggestion for a circuit", "Did you mean 'test'?" in zkp("proof", "submit", "tset", status=1))
    check("a suggestion for a command", "Did you mean proof?" in zkp("prof", status=2))


def test_ctrl_c():
    """A circuit of this size needs a new key first, which takes longer than the rest of this test."""
    terminal = Terminal(ZKP, "proof", "submit", "merkle_tree", "--wait",
                        *[word for i in range(1000) for word in ("--public", str(i))])
    terminal.read_until(r"task [0-9a-f-]{36} +\[")
    task = re.search(r"task ([0-9a-f-]{36})", terminal.output)[1]
    terminal.output = ""
    terminal.type("\x03")
    status = terminal.end()
    check("Ctrl-C leaves the task's id", status == 1 and f"`zkp proof wait {task}`" in terminal.output, terminal.output)
    zkp("proof", "cancel", task)


def test_top():
    check("zkp top in a pipe", "tasks wait" in zkp("top"))
    terminal = Terminal(ZKP, "top")
    terminal.read_until("tasks wait")
    terminal.type("q")
    status = terminal.end()
    check("zkp top ends with q, and restores the terminal", status == 0 and terminal.output.endswith("\x1b[?1049l"),
          terminal.output[-100:])


def test_doctor():
    text = zkp("doctor")
    check("zkp doctor finds a network that works", "error" not in text, text)
    text = zkp("doctor", "--url", "http://127.0.0.1:1", status=1)
    check("zkp doctor says how to repair a connection", "Connection refused" in text and "`zkp dev`" in text, text)


def test_completion():
    """Types a part of a word, then TAB, and then Enter: the shell shows or uses the whole word."""
    start = {
        "bash": (["bash", "--norc", "-i"], f"PATH='{os.path.dirname(ZKP)}':$PATH; source <(zkp completion bash)"),
        "zsh": (["zsh", "-f", "-i"], f"PATH='{os.path.dirname(ZKP)}':$PATH; autoload -U compinit; compinit -u -D; "
                "source <(zkp completion zsh)"),
    }
    for shell, (words, preparation) in start.items():
        if not shutil.which(shell):
            print("SKIPPED completion in", shell, "- it is not installed")
            continue
        terminal = Terminal(*words)
        terminal.type(f"{preparation}; echo pre''pared\n")
        terminal.read_until("prepared")
        for typed, whole in (("zkp powers", "powersoftau"), ("zkp worker dr", "drain"),
                             ("zkp proof list --lim", "--limit"), ("zkp proof submit merkle_t", "merkle_tree")):
            terminal.output = ""
            terminal.type(f"{typed}\t")
            terminal.read_until(re.escape(whole.removeprefix(typed.split()[-1])))
            terminal.type("\x15")  # deletes the line
        terminal.type("exit\n")
        terminal.end()
        print("ok completion in", shell)
    if not shutil.which("fish"):
        print("SKIPPED completion in fish - it is not installed")
        return
    answer = subprocess.run(
        ["fish", "--no-config", "-c",
         f"fish_add_path -gP '{os.path.dirname(ZKP)}'; zkp completion fish | source; complete -C 'zkp proof s'"],
        capture_output=True, text=True, timeout=PATIENCE)
    check("completion in fish", "submit\tSubmit a task" in answer.stdout, answer.stdout + answer.stderr)


def main():
    if len(sys.argv) > 1:
        print(__doc__)
        return
    with tempfile.TemporaryDirectory() as folder:
        network = subprocess.Popen([ZKP, "dev", "--data-dir", folder, "--listen", "127.0.0.1:0"],
                                   stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)
        try:
            os.environ["ZKP_URL"] = re.search(r"http://[^ /]+", network.stdout.readline())[0]
            for test in (test_answers, test_ctrl_c, test_top, test_doctor, test_completion):
                test()
        finally:
            network.send_signal(signal.SIGTERM)
            network.wait(PATIENCE)


if __name__ == "__main__":
    main()
