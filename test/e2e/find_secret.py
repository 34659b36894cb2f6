#!/usr/bin/env python3
"""Searches files and the memory of processes for a secret. Prints where it is.

  test/e2e/find_secret.py SECRET [--process PID]... [PATH]...

Finds the text of the secret, also in hexadecimal and in base64. Of a number, it also finds the 32 bytes of the field
element and of its Montgomery form, in either order. Does not look into compressed files.
Prints nothing if it is nowhere. Needs root for the memory of other processes."""

import argparse
import array
import base64
import itertools
import mmap
import os
import re
import subprocess
import sys

FIELD = 21888242871839275222246405745257275088548364400416034343698204186575808495617
LONGEST, SHORTEST = 24, 8  # bytes


def forms_of(secret):
    """The byte strings that reveal the secret."""
    plain = [secret.encode()]
    if secret.isdigit():
        for value in (int(secret), int(secret) * 2**256 % FIELD):
            plain += [value.to_bytes(32, "little"), value.to_bytes(32, "big")]
    for form in plain:
        yield from (form, form.hex().encode(), form.hex().upper().encode())
        for before in range(3):  # bytes in front of it; they and those behind it change the first and last digits
            digits = base64.b64encode(bytes(before) + form).rstrip(b"=")[4 if before else 0:-1]
            yield from (digits, digits.translate(bytes.maketrans(b"+/", b"-_")))


def pattern_of(form):
    """A part of the form that grep can search for: its patterns contain no newline, and its lines no zero. The middle,
    because a number can have more or fewer zeros in front."""
    part = max(re.split(rb"[\n\0]", form), key=len)
    part = part[max(0, len(part) - LONGEST) // 2:][:LONGEST]
    if len(part) < SHORTEST:
        sys.exit(f"find_secret: want a longer secret: {len(part)} bytes would be found everywhere")
    return part


def read_mapped(memory, start, end):
    """The memory from start to end. Pages that the process has unmapped meanwhile are zero."""
    pieces = []
    while start < end:
        memory.seek(start)
        try:
            piece = memory.read(end - start)  # up to the first such page
        except OSError:
            piece = b""
        pieces.append(piece or bytes(mmap.PAGESIZE))
        start += len(pieces[-1])
    return b"".join(pieces)


def touched_ranges(pagemap, start, end):
    """The (start, end) of each run of pages that are in memory or in swap space."""
    pagemap.seek(start // mmap.PAGESIZE * 8)
    entries = array.array("Q", pagemap.read((end - start) // mmap.PAGESIZE * 8))
    for is_touched, pages in itertools.groupby(entry >> 62 != 0 for entry in entries):
        size = len(list(pages)) * mmap.PAGESIZE
        if is_touched:
            yield start, start + size
        start += size


def memory_of(pid):
    """The readable memory of a process, one mapping after the other."""
    with (open(f"/proc/{pid}/maps", encoding="utf8") as maps, open(f"/proc/{pid}/mem", "rb", 0) as memory,
          open(f"/proc/{pid}/pagemap", "rb", 0) as pagemap):
        for line in maps.readlines():
            addresses, access, _, _, inode = line.split()[:5]
            start, end = (int(address, 16) for address in addresses.split("-"))
            if access[0] == "r" and "[v" not in line:  # [vvar] and [vsyscall] are the kernel's
                # Without a file, untouched pages are zero. Threads' stacks have gigabytes of them.
                for piece in touched_ranges(pagemap, start, end) if inode == "0" else [(start, end)]:
                    yield read_mapped(memory, *piece)


def main():
    """Searches the given places."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("secret")
    parser.add_argument("paths", nargs="*", metavar="PATH")
    parser.add_argument("--process", type=int, action="append", default=[], metavar="PID")
    options = parser.parse_args()
    os.environ["LC_ALL"] = "C"  # grep searches bytes, not characters
    grep = ["grep", "--text", "--null-data", "--fixed-strings"]
    grep += [b"--regexp=" + pattern for pattern in sorted(set(map(pattern_of, forms_of(options.secret))))]
    if options.paths:
        # Its status says nothing: PostgreSQL and the workers remove files all the time.
        subprocess.run([*grep, "--recursive", "--no-messages", "--files-with-matches", "--", *options.paths], check=False)
    for pid in options.process:
        if subprocess.run([*grep, "--quiet"], input=b"\0".join(memory_of(pid)), check=False).returncode == 0:
            print("the memory of process", pid)


if __name__ == "__main__":
    main()
