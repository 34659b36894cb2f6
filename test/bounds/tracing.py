"""Compiles the kernels' headers with the intrinsics of traced.h, and reads what trace.cpp prints."""

import json
import re
import subprocess
from dataclasses import dataclass
from pathlib import Path

HERE = Path(__file__).parent
SOURCE = HERE.parents[1] / "src"

CURVES = ["bn254", "bls12_381"]
# The macros by which lanes.h chooses a backend. simd128 has no NTT of its own.
BACKENDS = {
    "avx2fma": ["TRACE_NTT"],
    "avx512ifma": ["TRACE_NTT", "__AVX512IFMA__", "__x86_64__"],
    "relaxed": ["TRACE_NTT", "__wasm__", "__wasm_relaxed_simd__"],
    "simd128": ["__wasm__"],
}
SIGNED = "signed"  # the signed limbs of avx2fma
MACROS = {**BACKENDS, SIGNED: ["TRACE_SIGNED"]}
VECTORS = {
    "avx512f": "avx512f/vectors.h",
    "avx512ifma": "avx512ifma/vectors.h",
    "relaxed": "relaxed/halves.h",
    "simd128": "simd128/products.h",
}

# Nothing else is changed. Assembly that is not listed here does not compile.
REWRITES = [
    (r"#include <(immintrin|wasm_simd128)\.h>", '#include "traced.h"'),
    (r"gnu::always_inline, |__attribute__\(\(always_inline\)\)", ""),  # to compile in a fraction of the time
    (r'__asm__( volatile)?\("" :[^;]*;', ""),
    (r'__asm__ volatile\("ldmxcsr %0" : : "m"\((\w+)\)[^;]*;', r"_mm_setcsr(\1);"),
    (r'__asm__\("local.get %1\\n(\w+)\.(\w+)\\nlocal.set %0"\s*: "=r"\((\w+)\)\s*: "r"\((\w+)\)\);', r"\3 = wasm_\1_\2(\4);"),
    (
        r'__asm__\("local.get %1\\nlocal.get %2\\n(\w+)\.(\w+)\\nlocal.set %0"\s*: "=r"\((\w+)\)\s*: "r"\((\w+)\), "r"\((\w+)\)\);',
        r"\3 = wasm_\1_\2(\4, \5);",
    ),
    (r"__m\d+d\{(\w+)(, \1)+\}", r"traced::constant(\1)"),
    (r"__asm__", "unknown_assembly"),
    (r"_mm256_testz_si256\((\w+), \1\) == 0|wasm_v128_any_true\((\w+)\)", r"traced::any(\1\2)"),
    (r"return lanes != 0;", "return traced::any(Traced{lanes, lanes});"),
    (r"\b(_mm\d*_\w+|_k\w+_mask8|wasm_\w+)\(", r'traced::Intrinsic{"\1"}('),
]


@dataclass
class Trace:
    proof: str
    modulus: list[int]  # its limbs
    limb_mask: int
    loan: int
    signed_carries: bool
    arguments: list[int]
    calls: list[list]  # the name of an intrinsic, and its arguments


def trace(curve: str, backend: str, folder: Path, fault: tuple[str, str, str] | None = None, macros: tuple[str, ...] = ()) -> list[Trace]:
    """`folder` gets the changed headers and the program. `fault` is a file, a text in it, and its replacement."""
    copies = folder / "prover/math/kernels"
    kernels = SOURCE / "prover/math/kernels"
    for file in kernels.rglob("*.h"):
        text = file.read_text()
        if fault and file.match(fault[0]):
            assert fault[1] in text, f"{file.name} no longer has {fault[1]}"
            text = text.replace(*fault[1:])
        for pattern, replacement in REWRITES:
            text = re.sub(pattern, replacement, text)
        copy = copies / file.relative_to(kernels)
        copy.parent.mkdir(parents=True, exist_ok=True)
        copy.write_text(text)
    program = folder / "trace"
    options = [f"-D{macro}" for macro in (f"ZKP_CURVE={curve}", *MACROS[backend], *macros)]
    vectors = VECTORS.get("avx512f" if "__AVX512F__" in macros else backend, "avx2fma/vectors.h")
    options += [f'-DTRACE_VECTORS="prover/math/kernels/{vectors}"']
    options += [f"-I{path}" for path in (folder, HERE, SOURCE)]
    subprocess.run(["clang++-19", "-std=c++23", *options, HERE / "trace.cpp", "-o", program], check=True)
    lines = subprocess.run([program], check=True, stdout=subprocess.PIPE, text=True).stdout.splitlines()
    return [Trace(**json.loads(line)) for line in lines]
