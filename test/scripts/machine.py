"""A copy of scripts/ on a pretended machine, where a few lines of shell stand for each program that would change something."""

import pathlib
import shutil
import subprocess
import tempfile
import unittest

top = pathlib.Path(__file__).resolve().parents[2]
harmless = "awk bash cat chmod cksum date dirname echo env grep gzip jq mkdir mktemp mv rm sed sha256sum sort tail tar tee true uname xargs"


class MachineTest(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="zkp scripts ")))
        shutil.copytree(top / "scripts", self.root / "scripts", ignore=shutil.ignore_patterns("node_modules"))
        (self.root / "bin").mkdir()
        for name in harmless.split():
            (self.root / "bin" / name).symlink_to(shutil.which(name))

    def write(self, name, text=""):
        file = self.root / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.unlink(missing_ok=True)  # may be a link to a real program
        file.write_text(text)
        return file

    def program(self, name, body=""):
        self.write(f"bin/{name}", f'#!/bin/bash\necho "{name} $*" >>"$HOME/calls"\n{body}\n').chmod(0o755)

    def calls(self, start):
        """Those of the last run."""
        return [line for line in (self.root / "calls").read_text().splitlines() if line.startswith(start)]

    def run_script(self, command, status=0, **settings):
        self.write("calls")
        environment = {"PATH": self.root / "bin", "HOME": self.root, "TMPDIR": self.root, "ZKP_ETC": self.root / "etc"}
        done = subprocess.run(
            command.split(),
            cwd=self.root,
            env=environment | settings,
            text=True,
            check=False,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
        )
        self.assertEqual(done.returncode, status, done.stdout)
        return done.stdout
