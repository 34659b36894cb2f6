"""Checks that a lane of avx512f computes what one of avx2fma does, so that the proofs for avx2fma hold for both."""

import re
from collections.abc import Callable
from pathlib import Path

import pytest
from tracing import CURVES, SIGNED, Trace, trace

AVX512F = ("__AVX512F__",)
# AVX-512 has registers for masks, so these instructions have another form in AVX2.
WITH_MASKS: dict[str, Callable] = {
    "movepi64_mask": lambda call, a: call("cmpgt_epi64", call("setzero_si"), a),
    "mask_mov_epi64": lambda call, elsewhere, mask, where_set: call("blendv_epi8", elsewhere, where_set, mask),
    "_kor_mask8": lambda call, a, b: call("or_si", a, b),
    "maskz_mov_epi64": lambda call, mask, a: call("and_si", mask, a),
}


def calls_in_one_lane(traced: Trace) -> list[tuple]:
    """The calls without the width of their vectors. A result is the number of its call, as a string."""
    calls: list[tuple] = []
    results: list[str] = []

    def call(*name_and_arguments: object) -> str:
        calls.append(name_and_arguments)
        return str(len(calls) - 1)

    def renumbered(argument: object) -> object:
        if isinstance(argument, list):
            return [renumbered(each) for each in argument]
        return results[int(argument)] if isinstance(argument, str) else argument

    for intrinsic, *given in traced.calls:
        name, arguments = re.sub(r"^_mm(256|512)_|256|512|(?<=epi64)x", "", intrinsic), map(renumbered, given)
        results.append(WITH_MASKS[name](call, *arguments) if name in WITH_MASKS else call(name, *arguments))
    return calls


def differing_proofs(curve: str, backend: str, folder: Path, fault: tuple[str, str, str] | None = None) -> set[str]:
    narrow, wide = trace(curve, backend, folder / "narrow"), trace(curve, backend, folder / "wide", fault, AVX512F)
    assert any(name.startswith("_mm512_") for name, *_ in wide[-1].calls)
    return {a.proof for a, b in zip(narrow, wide, strict=True) if calls_in_one_lane(a) != calls_in_one_lane(b)}


@pytest.mark.parametrize("curve", CURVES)
@pytest.mark.parametrize("backend", ["avx2fma", SIGNED])
def test_avx512f_has_the_same_instructions_in_each_lane(curve: str, backend: str, tmp_path: Path) -> None:
    assert differing_proofs(curve, backend, tmp_path) == set()


def test_another_instruction_is_noticed(tmp_path: Path) -> None:
    assert "signed_lowered" in differing_proofs("bn254", SIGNED, tmp_path, ("avx512f/vectors.h", "_mm512_floor_pd", "_mm512_ceil_pd"))
