"""Proves the bounds of the vector kernels for all inputs. docs/SECURITY.md says what that does and does not show."""

from pathlib import Path

import gappa
import pytest
from contracts import PROOFS, prove
from integers import NotProved
from signed_contracts import SIGNED_PROOFS, SignedProof
from tracing import BACKENDS, CURVES, SIGNED, Trace, trace

# `lowered` is for the pairing, which only AVX-512 IFMA has.
CASES = [
    (backend, proof)
    for backend, macros in BACKENDS.items()
    for proof in PROOFS
    if ("TRACE_NTT" in macros or not proof.startswith("ntt_")) and (backend == "avx512ifma" or proof != "lowered")
]


@pytest.fixture(scope="module", params=CURVES)
def traces(request, tmp_path_factory):
    return {backend: trace(request.param, backend, tmp_path_factory.mktemp(backend)) for backend in BACKENDS}


def of_proof(traces, proof):
    found = [each for each in traces if each.proof == proof]
    assert found, f"trace.cpp has no {proof}"
    return found


def skip_if_too_slow(traces, backend, proof):
    if (backend, proof) == ("simd128", "fq2_product") and len(traces[backend][-1].modulus) > 5:
        pytest.skip("Z3 takes too long for three products of 16 by 16 halves of limbs")


@pytest.mark.parametrize(("backend", "proof"), CASES)
def test_holds_for_all_inputs(traces, backend, proof):
    skip_if_too_slow(traces, backend, proof)
    for each in of_proof(traces[backend], proof):
        prove(each)


@pytest.mark.parametrize(("backend", "proof"), CASES)
def test_fails_for_larger_inputs(traces, backend, proof):
    skip_if_too_slow(traces, backend, proof)
    with pytest.raises(NotProved):
        prove(of_proof(traces[backend], proof)[-1], is_control=True)


@pytest.mark.parametrize(("rounding", "minuend"), [("zr", 2**104 + 2**52), ("ne", 2**104 - 3 * 2**51)])
def test_gappa_fails_for_limbs_of_53_bits(rounding, minuend):
    gappa.prove(rounding, 2**104, minuend)
    with pytest.raises(NotProved):
        gappa.prove(rounding, 2**104, minuend, max_limb=2**53 - 1)


@pytest.mark.parametrize(
    ("fault", "proof"),
    [
        (("halves_x86.h", "_MM_ROUND_TOWARD_ZERO", "_MM_ROUND_NEAREST"), "wide_product"),
        (("lanes.h", "broadcast(kTop + Step)", "broadcast(kTop - 1)"), "canonical"),
    ],
)
def test_fails_for_a_fault_in_the_source(tmp_path, fault, proof):
    with pytest.raises(NotProved):
        prove(of_proof(trace("bn254", "avx2fma", tmp_path, fault), proof)[-1])


@pytest.fixture(scope="module", params=CURVES)
def signed_traces(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> list[Trace]:
    return trace(request.param, SIGNED, tmp_path_factory.mktemp(SIGNED))


@pytest.mark.parametrize("proof", SIGNED_PROOFS)
def test_signed_limbs_are_exact_up_to_their_bounds(signed_traces: list[Trace], proof: str) -> None:
    for each in of_proof(signed_traces, proof):
        prove(each, False, SIGNED_PROOFS, SignedProof)
        with pytest.raises(NotProved):
            prove(each, True, SIGNED_PROOFS, SignedProof)


@pytest.mark.parametrize(
    ("fault", "proof"),
    [
        (("signed_columns.h", "size + more > kRoom", "size + more > kRoom + 1"), "signed_product"),
        (("signed_slopes.h", "all(zero(i))", "all(0 * zero(i))"), "signed_x"),
    ],
)
def test_signed_limbs_fail_for_a_fault_in_the_source(tmp_path: Path, fault: tuple[str, str, str], proof: str) -> None:
    with pytest.raises(NotProved):
        prove(of_proof(trace("bn254", SIGNED, tmp_path, fault), proof)[-1], False, SIGNED_PROOFS, SignedProof)
