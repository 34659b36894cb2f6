"""Each check of the job quality finds the kind of fault that it is there for."""

import contextlib

import pytest

SOURCE = "src/base/hex.cpp"
WORKFLOW = ".github/workflows/ci-cd.yml"
QUALITY = ["scripts/ci", "quality", "--only", "base"]


@pytest.mark.parametrize(
    ("check", "file", "fault", "finding"),
    [
        ("format", SOURCE, "int   planted ;", "clang-format"),
        ("prettier", "clients/js/src/planted.ts", "export const   planted = 1", "[warn] clients/js/src/planted.ts"),
        ("ruff-format", "test/planted", "#!/usr/bin/python3\nplanted   = 1", "test/planted:2"),
        ("layering", SOURCE, '#include "prover/math/field/field.h"', "may not include"),
        ("layering", "src/prover/job.h", '#include "prover/math/field/field.h"', "must end with ::inline ZKP_CURVE"),
        ("layering", "src/prover/math/field/field_test.cpp", '#include "prover/engine/prove.h"', "is not below prover/math"),
        ("layering", "src/ceremony/folder_test.cpp", '#include "cluster/task/ids.h"', "is not below ceremony"),
        ("layering", "src/ceremony/folder.h", "class Scheduler {};", "also has a class Scheduler"),
        ("layering", "src/prover/math/kernels/lanes/lanes.h", '#include "prover/math/kernels/avx2fma/vectors.h"', "each other"),
        ("layering", "src/cli/output/planted.h", "namespace zkp::apps {}", "does not follow its folder"),
        ("messages", SOURCE, 'bool planted(Error e) { return e.message.starts_with("zkey"); }', "not by its text"),
        ("messages", "clients/js/src/planted.ts", "export const is = (e: Error) => /full/.test(e.message);", "not by its text"),
        ("manifest", "package.json", " ", "is stale"),
        ("shellcheck", "scripts/setup", "echo $top", "SC2086"),
        ("workflows", WORKFLOW, "      - uses: actions/checkout@v4", "not pinned by commit"),
        ("workflows", WORKFLOW, "    runs-on: ubuntu-latest", "a runner is not pinned"),
        ("workflows", WORKFLOW, "env: {PLANTED: '${{ secrets.PLANTED }}'}", "more than one step"),
        ("flawfinder", SOURCE, "void planted(char* to, const char* from) { strcpy(to, from); }", "strcpy"),
        ("cppcheck", SOURCE, "int planted() { int numbers[2] = {1, 2}; return numbers[2]; }", "arrayIndexOutOfBounds"),
        ("eslint", "test/a planted.mjs", "const planted = 1;", "no-unused-vars"),
        ("eslint", "clients/js/src/planted.ts", "export let planted: any;", "no-explicit-any"),
        ("ruff", "test/planted", "#!/usr/bin/python3\nimport os", "F401"),
        ("tsc", "web/planted.js", "export const planted = (x) => x;", "TS7006"),
        ("mypy", "scripts/lib/planted.py", "def planted(x): return x", "no-untyped-def"),
    ],
)
def test_a_linter_finds(copy, check, file, fault, finding):
    with copy.planted(file, fault):
        assert finding in copy.fails(*QUALITY, check)


def test_cppcheck_remembers_its_findings_too(copy):
    with copy.planted("src/base/hex.h", "inline int planted() { int numbers[2] = {1, 2}; return numbers[2]; }"):
        for _ in range(2):
            assert "arrayIndexOutOfBounds" in copy.fails(*QUALITY, "cppcheck")


def test_the_linters_pass_without_a_fault(copy):
    copy.passes(*QUALITY, "format", "layering", "messages", "manifest", "workflows", "flawfinder", "cppcheck")
    copy.passes(*QUALITY, "prettier", "ruff-format", "eslint", "ruff", "tsc", "mypy")


def test_reformatting_skips_exempt_and_generated_files(copy):
    endings = {"test/a planted.mjs": "planted = 1;", "test/planted.py": "planted = 1"}
    endings |= dict.fromkeys(["web/api.js", "scripts/lib/processes.py", "test/generated.mjs"], "planted   = 1")
    with contextlib.ExitStack() as faults:
        faults.enter_context(copy.planted(".gitattributes", "test/generated.mjs linguist-generated"))
        for file in endings:
            faults.enter_context(copy.planted(file, "planted   = 1"))
        copy.passes("scripts/lint/run", "reformat")
        assert {file: (copy.folder / file).read_text().splitlines()[-1] for file in endings} == endings


def test_a_weak_symbol_in_a_kernel_is_found(copy):
    check = ["scripts/check-kernel-symbols", "build/release"]
    copy.passes("scripts/ci", "unit", "build", "release", "system_files")
    copy.passes(*check)
    fault = "inline int planted(int x) { return x + 1; }\nint (*planted_pointer)(int) = planted;"
    with copy.planted("src/prover/math/kernels/adx/field.cpp", fault):
        assert "weak symbols in" in copy.fails(*check)
