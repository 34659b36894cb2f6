"""Single processes that run beside a test."""

import re
import subprocess

from .api import Api
from .commands import ENVIRONMENT, TOP, program, wait_until


class Service:
    """A process, which is killed at the end of a `with`."""

    def __init__(self, log, *command, settings=None):
        self.log = log
        with log.open("w") as out:
            environment = {**ENVIRONMENT, **(settings or {})}
            self.process = subprocess.Popen(command, stdout=out, stderr=out, env=environment)

    def says(self, pattern):
        """Waits for the pattern in its output, and returns the match. None if the process ends without it."""

        def find():
            return re.search(pattern, self.log.read_text())

        wait_until(f"{self.log.name} says {pattern}", lambda: find() or self.process.poll() is not None)
        return find()

    def api(self, key=""):
        url = self.says(r"(http://127\.0\.0\.1:\d+)/")
        assert url, self.log.read_text()
        return Api(url[1], key)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.process.kill()
        self.process.wait()


def dev(folder, *arguments, tree=TOP, preset="release", settings=None):
    command = [program("zkp", tree, preset), "dev", "--data-dir", folder, "--listen", "127.0.0.1:0", "--slots", "2"]
    return Service(folder.with_suffix(".log"), *command, *arguments, settings=settings)
