"""What the parts share that read a package's source instead of building it."""

import re
import shutil

import pytest
from harness import attempt


def require(tool, *arguments):
    """Skips the test unless the command works. rustup has programs on the PATH even without a toolchain."""
    if not shutil.which(tool) or attempt(tool, *arguments).returncode != 0:
        pytest.skip(f"there is no {tool}")


def outline(text):
    """Returns the lines of formatted code as a tree of (line, children), without comments. Tabs give the depth."""
    levels = [[]]
    code = re.sub(r'("(?:\\.|[^"\\\n])*")|//.*', r"\1", text)
    for tabs, line in re.findall(r"(?m)^(\t*)(\S.*)", code):
        del levels[len(tabs) + 1 :]
        children = []
        levels[-1].append((" ".join(line.split()), children))
        levels.append(children)
    return levels[0]


def variables(files):
    return [f"variable {name}" for file in files for name in re.findall(r'"(ZKP_[A-Z0-9_]+)"', file.read_text())]
