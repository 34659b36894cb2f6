#pragma once

#include "prover/backend/addition_kernels.h"

// Miller loops, and scalar multiplications in G1, one in each lane of a vector.
// This header defines no inline functions: see field_kernels.h.
namespace zkp::prover::backend {

inline constexpr std::size_t kPairingLanes = 8;
inline constexpr std::size_t kMaxPairs = 128;  // of one call

// One pair of a Miller loop.
struct LanePair {
  PointWords<kFqWords> g1;           // infinity: the pair contributes 1
  PointWords<kFq2Words> addends[4];  // by Addend, of miller_steps.h
  std::uint64_t x[kFq2Words], y[kFq2Words],
      z[kFq2Words];  // out: the multiple of the point of G2 after the loop
};

// An element of Fq12, in the order of its coefficients in memory.
struct Fq12Words {
  std::uint64_t coefficient[6][kFq2Words];
};

// (x, y, z) = (first + second * lambda) * point, for lambda of curve/endomorphism.h.
struct LaneMultiplication {
  PointWords<kFqWords> point;  // not infinity
  std::uint64_t first, second;
  std::uint64_t x[kFqWords], y[kFqWords], z[kFqWords];  // out: Jacobian coordinates
};

struct PairingKernel {
  // values[i] = the product of the Miller loops of the pairs i, i + 8, i + 16 and so on; see
  // run_miller_loop().
  // three_b is 3 b of the twist. REQUIRES: `count` is a multiple of 8, and at most kMaxPairs.
  void (*miller_loop)(const signed char* digits, std::size_t digit_count,
                      const std::uint64_t* three_b, LanePair* pairs, std::size_t count,
                      Fq12Words* values);
  // Eight scalar multiplications. beta is the cube root of 1 of curve/endomorphism.h.
  void (*multiply)(const std::uint64_t* beta, LaneMultiplication* multiplications);
};

extern const PairingKernel kAvx512IfmaPairing;

}  // namespace zkp::prover::backend
