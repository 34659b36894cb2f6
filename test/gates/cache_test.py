"""The compiler's cache serves every checkout, and never hides a change."""

import os
import re

import pytest
from harness import TOP

pytestmark = pytest.mark.timeout(3600)


def compiled(log):
    """The sources that ccache's log of statistics does not call a hit."""
    entries = re.findall(r"(?m)^# (.*)\n((?:\w+\n)+)", log.read_text())
    assert entries
    return [os.path.basename(source) for source, counters in entries if "direct_cache_hit" not in counters]


def test_another_checkout_compiles_nothing_but_its_own_path(copy, tmp_path):
    target = ["unit", "build", "release", "base_os_test"]
    copy.passes(TOP / "scripts/ci", *target)
    copy.passes("scripts/ci", *target, CCACHE_STATSLOG=tmp_path / "log", LC_MESSAGES="POSIX")
    assert set(compiled(tmp_path / "log")) <= {"source_path.cpp"}
    assert f"{TOP}/src/base".encode() not in (copy.folder / "build/release/bin/base_os_test").read_bytes()


def test_a_system_header_changes_and_keeps_its_time_stamp(copy):
    """The precompiled header contains this one. Its new version has the same size."""
    header = copy.folder / "build/system/pthread.h"
    header.parent.mkdir()
    settings = {"CPLUS_INCLUDE_PATH": header.parent}

    def library_with(version):
        header.write_text(f'#include_next <pthread.h>\n__attribute__((used)) static const char kPlanted[] = "version {version}";\n')
        os.utime(header, (1e9, 1e9))
        copy.passes("cmake", "--build", "build/updated", "--target", "zkp_base", **settings)
        return (copy.folder / "build/updated/src/libzkp_base.a").read_bytes()

    copy.passes("cmake", "--preset", "release", "-B", "build/updated", **settings)
    assert b"version 1" in library_with(1)
    assert b"version 2" in library_with(2)
    assert "Building" not in copy.passes("cmake", "--build", "build/updated", "--target", "zkp_base", **settings)


def test_clang_tidy_remembers_what_has_passed_until_it_changes(copy, tmp_path):
    tidy = ["quality", "--only", "base/json", "tidy"]
    copy.passes(TOP / "scripts/ci", *tidy)
    copy.passes("scripts/ci", *tidy, CCACHE_STATSLOG=tmp_path / "log")
    assert compiled(tmp_path / "log") == []
    with copy.planted("src/base/result.h", "inline int* planted() { return 0; }"):
        assert "modernize-use-nullptr" in copy.fails("scripts/ci", *tidy)
    with copy.planted(".clang-tidy", "  readability-magic-numbers,\n  bugprone-*,", instead_of="  bugprone-*,"):
        assert "readability-magic-numbers" in copy.fails("scripts/ci", *tidy)
