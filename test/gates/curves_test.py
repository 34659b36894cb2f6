"""The curve is a parameter of the build, and the second one shares no code with the first by accident."""

import pytest

pytestmark = pytest.mark.timeout(3600)


def test_the_second_curve_uses_no_code_of_the_first(copy):
    copy.passes("scripts/ci", "unit", "build", "release", "zkp")
    objects = list((copy.folder / "build/release/src").glob("**/*_bls12_381.dir/**/*.o"))
    symbols = copy.passes("nm", "--demangle", *objects)
    assert "groth16::bls12_381::begin_proof" in symbols
    # The error for a JSON file of the other curve names that curve, so it needs the list of its names.
    names = "curves::bn254::kAcceptedNames"
    assert [line for line in symbols.splitlines() if "bn254" in line and not line.endswith(names)] == []
