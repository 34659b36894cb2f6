"""The modules for Go and gnark in projects that have versions of their own."""

import json
import shutil
from pathlib import Path

import pytest
from drivers import PRODUCT, REPOSITORY, Driver
from harness import TOP, attempt, run

ACCELERATOR = f"{REPOSITORY}/clients/gnark"


@pytest.fixture
def go(tmp_path):
    Driver("go")
    (tmp_path / "go.mod").write_text("module example.test/application\n\ngo 1.19\n")
    return lambda *words, **settings: run("go", *words, cwd=tmp_path, settings=settings)


def add_client(go, name):
    go("mod", "edit", "-replace", f"{REPOSITORY}/clients/{name}={TOP}/clients/{name}")
    go("get", f"{REPOSITORY}/clients/{name}@v0.0.0")
    go("mod", "tidy")


def other_versions(go):
    module = json.loads(go("mod", "edit", "-json"))
    return module["Go"], module.get("Toolchain"), [each for each in module["Require"] if each["Path"] != ACCELERATOR]


@pytest.mark.parametrize("version", ["0.9.0", "0.10.0", "0.11.0", "0.12.0", "0.13.0", "0.14.0", "0.15.0", "0.16.3"])
def test_stored_keys_prove_after_the_changed_line(go, version, tmp_path):
    main = Path(shutil.copy(Path(__file__).with_name("gnark") / "main.go", tmp_path))
    go("get", f"github.com/consensys/gnark@v{version}")
    go("mod", "tidy")
    go("run", ".")
    before = other_versions(go)

    text = main.read_text().replace("groth16.Prove(", "zkpgnark.Prove(").replace("// The import goes here.", f'zkpgnark "{ACCELERATOR}"')
    main.write_text(text.replace("// The report goes here.", "fmt.Println(zkpgnark.Prover(system, pk))"))
    add_client(go, "gnark")
    assert other_versions(go) == before
    with_commitments = "gnark" if version in ("0.9.0", "0.10.0") else "libzkp"
    assert [line.split()[0] for line in go("run", ".").splitlines()] == ["libzkp", with_commitments] * 2 + ["gnark"] * 2
    go("test", "-vet=off", "-mod=mod", "-tags", "" if version == "0.9.0" else "gnark_options", ACCELERATOR)
    if version == "0.14.0":
        assert go("run", ".", CGO_ENABLED="0").count("gnark zkpgnark: libzkp needs cgo") == 6


def test_numbers_of_other_libraries_keep_their_values(go, tmp_path):
    shutil.copy(Path(__file__).with_name("numbers") / "main.go", tmp_path)
    go("get", "github.com/consensys/gnark-crypto@v0.21.0", "github.com/holiman/uint256@v1.3.2", "github.com/iden3/go-iden3-crypto@v0.0.17")
    add_client(go, "go")
    assert go("run", ".", *PRODUCT.values()) == ""
    assert "needs cgo" in attempt("go", "run", ".", *PRODUCT.values(), cwd=tmp_path, settings={"CGO_ENABLED": "0"}).stderr
