"""A program on a terminal of its own."""

import fcntl
import os
import pty
import re
import select
import struct
import subprocess
import termios

from harness import ENVIRONMENT, TIMEOUT_S

ROWS, COLUMNS = 40, 120


class Terminal:
    """The program is killed at the end of a `with`. `output` has what was read from it."""

    def __init__(self, *command, settings):
        self.output = ""
        self._terminal, program_side = pty.openpty()
        fcntl.ioctl(self._terminal, termios.TIOCSWINSZ, struct.pack("HHHH", ROWS, COLUMNS, 0, 0))
        # Ctrl-C only sends a signal on a controlling terminal.
        self._process = subprocess.Popen(
            ["setsid", "--ctty", *command], stdin=program_side, stdout=program_side, stderr=program_side, env={**ENVIRONMENT, **settings}
        )
        os.close(program_side)

    def type(self, text):
        """Forgets the output so far, and presses keys."""
        self.output = ""
        os.write(self._terminal, text.encode())

    def read_until(self, pattern):
        """Returns the match."""
        while not (match := re.search(pattern, self.output)):
            assert self._read(), f"the program has ended without printing {pattern!r}: {self.output!r}"
        return match

    def wait(self):
        """Reads until the program ends, and returns its exit status."""
        while self._read():
            pass
        return self._process.wait(TIMEOUT_S)

    def _read(self):
        """False if the program has ended."""
        assert select.select([self._terminal], [], [], TIMEOUT_S)[0], f"the program prints no more than {self.output!r}"
        try:
            self.output += os.read(self._terminal, 65536).decode(errors="replace")
        except OSError:
            return False
        return True

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self._process.kill()
        self._process.wait()
        os.close(self._terminal)
