#pragma once

#include "prover/math/kernels/addition_kernels.h"

// These kernels run Miller loops and scalar multiplications in G1, one in each lane of a vector. For
// a single pairing, they compute in Fq12 with one coefficient in each lane.
// This header defines no inline functions, so that files for specific CPUs can include it.
namespace zkp::prover::math::kernels::inline ZKP_CURVE {

inline constexpr std::size_t kPairingLanes = 8;
inline constexpr std::size_t kMaxPairs = 128;  // One call takes at most this many pairs.

// One pair (g1, Q) of a Miller loop. The kernel sets (x, y, z) to the loop's last multiple of Q.
struct LanePair {
  PointWords<kFqWords> g1;           // If this is infinity, the pair contributes 1.
  PointWords<kFq2Words> addends[4];  // Q, -Q, psi(Q) and -psi^2(Q), as in miller_steps.h.
  std::uint64_t x[kFq2Words], y[kFq2Words], z[kFq2Words];
};

// An element of Fq12, in the order of its coefficients in memory.
struct Fq12Words {
  std::uint64_t coefficient[6][kFq2Words];
};

// The value of a line function, like LineOf in field/extension.h.
struct LineWords {
  std::uint64_t constant[2][kFqWords], slope[2][kFqWords], offset[2][kFqWords];
};

// The kernel sets the Jacobian point (x, y, z) to (first + second * lambda) * point, where lambda
// is the cube root of 1 in Fr from points/endomorphism.h.
struct LaneMultiplication {
  PointWords<kFqWords> point;  // The point must not be infinity.
  std::uint64_t first, second;
  std::uint64_t x[kFqWords], y[kFqWords], z[kFqWords];
};

struct PairingKernel {
  // Sets values[i] to the product of the Miller loops of the pairs i, i + 8, i + 16 and so on.
  // `digits` is as for run_miller_loop(). `three_b` is 3 b for the twist y^2 = x^3 + b.
  // REQUIRES: `count` is a multiple of 8, and at most kMaxPairs.
  void (*miller_loop)(const signed char* digits, std::size_t digit_count,
                      const std::uint64_t* three_b, LanePair* pairs, std::size_t count,
                      Fq12Words* values);
  // Runs eight scalar multiplications. `beta` is the cube root of 1 from points/endomorphism.h.
  void (*multiply)(const std::uint64_t* beta, LaneMultiplication* multiplications);
  // Sets `value` to that of one Miller loop, up to a factor in Fq. Each step of the loop multiplies
  // by the next `per_step` lines.
  void (*multiply_lines)(const signed char* digits, std::size_t digit_count, const LineWords* lines,
                         std::size_t per_step, Fq12Words* value);
  // Replaces the value by its power_by_digits(), which is in field/extension.h.
  void (*cyclotomic_power)(const signed char* digits, std::size_t digit_count, Fq12Words* value);
};

extern const PairingKernel kAvx512IfmaPairing;

}  // namespace zkp::prover::math::kernels::inline ZKP_CURVE
