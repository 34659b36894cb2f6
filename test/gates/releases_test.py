"""The job compatibility finds a broken promise."""

import pytest

pytestmark = pytest.mark.timeout(3600)


def releases(part):
    return ["scripts/ci", "compatibility", "releases", f"test_nothing_is_gone[{part}]"]


def test_an_edited_migration(copy):
    copy.passes(*releases("migrations"))
    with copy.planted("api/sql/postgres/0005_access.sql", "-- planted"):
        assert "migration api/sql/postgres/0005_access.sql" in copy.fails(*releases("migrations"), ZKP_BUILT="release")


def test_a_removed_flag(copy):
    copy.passes(*releases("commands"))
    program = copy.folder / "build/release/bin/zkp-coordinator"
    program.write_bytes(program.read_bytes().replace(b"heartbeats-missed", b"heartbeats-absent"))
    try:
        assert "flag zkp-coordinator --heartbeats-missed" in copy.fails(*releases("commands"), ZKP_BUILT="release")
    finally:
        program.unlink()  # the next build links it again
