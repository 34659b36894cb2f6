"""cmake/link-wasm, with a linker that joins its inputs and counts its runs."""

from harness import TOP, run

LINKER = """#!/bin/sh
[ "$1" = --version ] && exec cat ../version
echo >>../runs
cat main.o libwhole.a >out.wasm && echo script >out.cjs
"""


def test_it_links_again_only_after_a_change(tmp_path):
    linker = tmp_path / "linker"
    linker.write_text(LINKER)
    linker.chmod(0o755)

    def link(checkout, main="a", library="b", option="-O1", version="1"):
        """Returns how often the linker has run so far."""
        build = tmp_path / checkout
        build.mkdir()
        (tmp_path / "version").write_text(version)
        (build / "main.o").write_text(main)
        (build / "libwhole.a").write_text(library)
        arguments = [option, "main.o", f"-Wl,--whole-archive,{build}/libwhole.a", "-o", "out.cjs"]
        run(TOP / "cmake/link-wasm", build, linker, *arguments, cwd=build, settings={"XDG_CACHE_HOME": str(tmp_path)})
        assert (build / "out.wasm").read_text() == main + library
        assert (build / "out.cjs").exists()
        return len((tmp_path / "runs").read_text())

    assert link("first") == 1
    assert link("a second one") == 1
    assert link("object", main="c") == 2
    assert link("library", library="c") == 3
    assert link("option", option="-O2") == 4
    assert link("linker 2", version="2") == 5
    # A response file can name any input.
    assert link("response file", option="@inputs") == 6
    assert link("the same response file", option="@inputs") == 7
