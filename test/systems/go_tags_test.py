"""A release pushes the tags of the modules for Go, and `go get` then takes them from git. Only a local repository is touched."""

import os
import shutil

from harness import TOP, run
from registries import REPOSITORY
from target import PACKAGES

DATA = TOP / "test/data"


def test_the_tags_have_the_libraries_and_no_branch_has_them(tmp_path):
    origin, clone, project = tmp_path / "origin", tmp_path / "clone", tmp_path / "project"
    tag = "v" + run(TOP / "scripts/version").strip()
    run("git", "clone", "--quiet", "--bare", "--no-tags", TOP, origin)
    run("git", "clone", "--quiet", origin, clone)
    run("git", "tag", tag, cwd=clone)
    branches = run("git", "for-each-ref", "refs/heads", cwd=origin)
    (clone / "build").mkdir()
    os.symlink(PACKAGES, clone / "build/packages")
    for _ in range(2):
        run("scripts/jobs/deploy/publish", tag, "go", cwd=clone)
    assert run("git", "tag", cwd=origin).split() == [f"clients/gnark/{tag}", f"clients/go/{tag}"]
    assert run("git", "for-each-ref", "refs/heads", cwd=origin) == branches
    assert run("git", "status", "--porcelain", cwd=clone) == ""
    changed = run("git", "diff", "--name-only", "HEAD", f"clients/go/{tag}", cwd=origin).split()
    assert all(name.startswith(("clients/go/", "clients/gnark/")) for name in changed)

    project.mkdir()
    shutil.copy(TOP / "clients/go/examples/prove/main.go", project)
    (project / "input.json").write_text('{"x": 5, "y": 7}')
    settings = {"GOPRIVATE": REPOSITORY, "GOMODCACHE": str(tmp_path / "modules"), "GOFLAGS": "-modcacherw", "PKG_CONFIG": "false"}
    settings |= {
        "GIT_CONFIG_COUNT": "1",
        "GIT_CONFIG_KEY_0": f"url.file://{origin}.insteadOf",
        "GIT_CONFIG_VALUE_0": f"https://{REPOSITORY}",
    }
    run("go", "mod", "init", "example.test/application", cwd=project)
    run("go", "get", f"{REPOSITORY}/clients/go", cwd=project, settings=settings)
    assert "pi_a" in run("go", "run", ".", "input.json", DATA / "product.wasm", DATA / "product.zkey", cwd=project, settings=settings)
