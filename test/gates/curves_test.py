"""The curve is a parameter: a second one needs its folder and two lines, and shares no code with the first by accident."""

import contextlib
import json
import re
import shutil

import pytest

pytestmark = pytest.mark.timeout(3600)
ZKP = "build/release/bin/zkp"
DATA = "src/prover/testdata"
INCLUDE = '#include "prover/curves/bn254/constants.h"'


@pytest.fixture(scope="module")
def two_curves(copy):
    """The copy, with zkp built for BN254 and for the same curve under the name `twin`."""
    curves = copy.folder / "src/prover/curves"
    shutil.copytree(curves / "bn254", curves / "twin")
    for header in (curves / "twin").glob("*.h"):
        header.write_text(header.read_text().replace("bn254", "twin").replace('"bn128"', '"twin"').replace('"BN128"', '"TWIN"'))
    with contextlib.ExitStack() as stack:
        stack.callback(shutil.rmtree, curves / "twin")
        stack.enter_context(copy.planted("CMakeLists.txt", "set(ZKP_CURVES bn254 twin)", instead_of="set(ZKP_CURVES bn254)"))
        both = f"{INCLUDE}\n{INCLUDE.replace('bn254', 'twin')}"
        stack.enter_context(copy.planted("src/prover/curves/curve_constants.h", both, instead_of=INCLUDE))
        copy.passes("scripts/ci", "build", "release", "zkp")
        yield copy


def test_the_second_curve_begins_a_ceremony(two_curves, tmp_path):
    for curve in ("bn128", "twin"):
        two_curves.passes(ZKP, "powersoftau", "new", curve, "3", tmp_path / curve)
    assert (tmp_path / "twin").read_bytes() == (tmp_path / "bn128").read_bytes()


@pytest.mark.parametrize(("system", "zkey"), [("groth16", "product"), ("plonk", "product_plonk"), ("fflonk", "product_fflonk")])
def test_the_second_curve_verifies_a_proof(two_curves, tmp_path, system, zkey):
    key, signals, proof = (tmp_path / f"{name}.json" for name in ("key", "public", "proof"))
    two_curves.passes(ZKP, system, "prove", f"{DATA}/{zkey}.zkey", f"{DATA}/product.wtns", proof, signals)
    two_curves.passes(ZKP, "zkey", "export", "verificationkey", f"{DATA}/{zkey}.zkey", key)
    key.write_text(json.dumps({**json.loads(key.read_text()), "curve": "twin"}))
    two_curves.passes(ZKP, system, "verify", key, signals, proof)
    # As in snarkjs, the key decides the curve. The proof's label only explains coordinates that are too large.
    proof.write_text(re.sub(r"\d{9,}", str(2**256 - 1), proof.read_text()))
    assert "want twin" in two_curves.fails(ZKP, system, "verify", key, signals, proof)


def test_the_second_curve_uses_no_code_of_the_first(two_curves):
    objects = list((two_curves.folder / "build/release/src/CMakeFiles").glob("*_twin.dir/**/*.o"))
    symbols = two_curves.passes("nm", "--demangle", *objects)
    assert "groth16::twin::Prover::add_msms" in symbols
    assert [line for line in symbols.splitlines() if "bn254" in line] == []
