#pragma once

#include "prover/math/points/point.h"

namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {

// Arbitrary bytes interpreted as a point of G1. Coordinates may be unreduced and off the curve.
struct RawPoint {
  math::Fq::Integer x, y;
};

// Computes from - point with the same result as the WebAssembly code of ffjavascript, bit for bit.
// That code loses carries if coordinates are not below the modulus, and snarkjs hashes such results
// (see circuit_hash.cpp). For reduced coordinates the result is the correct difference.
// REQUIRES: neither point is infinity, and the points differ.
math::G1 subtract_as_wasm(const RawPoint& from, const math::G1Affine& point);

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
