"""What programs can rely on in a built tree, as lines of text. A later tree must have all lines of a release.

Two kinds of lines end with a list of words, which may change in one direction:

    PLACE takes at least: integer string     later trees may have more words
    PLACE needs at most: circuit_type        later trees may have fewer words
"""

import re
from pathlib import Path

from .chart import chart
from .commands import commands
from .go import gnark, go
from .javascript import exports, types
from .library import library
from .network import CLUSTER_SETTINGS, circuits, messages, migrations, status_pages
from .python import python
from .routes import routes
from .rust import rust

__all__ = ["CLUSTER_SETTINGS", "PARTS", "broken", "migrations", "recorded", "status_pages"]

# Each is a function of a tree, and has a file in the folder of a release. So has status_pages, which needs a cluster.
PARTS = [commands, routes, messages, migrations, exports, types, library, circuits, python, go, gnark, rust, chart]
LIST = re.compile(r"(.* at (least|most)):(.*)")


def recorded(part, releases):
    files = [Path(__file__).resolve().parents[1] / str(release) / f"{part.__name__}.txt" for release in releases]
    return {line for file in files if file.exists() for line in file.read_text().splitlines()}


def broken(released, present):
    """The released lines that do not hold any more."""
    present = set(present)
    lists = {found[1]: set(found[3].split()) for found in map(LIST.fullmatch, present) if found}
    for line in sorted(set(released) - present):
        found = LIST.fullmatch(line)
        if not found or found[1] not in lists:
            yield line
            continue
        old, new = set(found[3].split()), lists[found[1]]
        if not (new >= old if found[2] == "least" else new <= old):
            yield f"{line} (now: {' '.join(sorted(new))})"
