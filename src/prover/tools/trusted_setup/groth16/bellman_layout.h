#pragma once

#include <string_view>
#include <vector>

#include "prover/tools/trusted_setup/groth16/delta.h"

// The parameters of phase 2 in bellman's format (.mpcparams), for contributors with other programs.
// Points and numbers are encoded as in a Transcript:
//   alpha1, beta1, beta2, gamma2, delta1, delta2
//   the lists IC, H, L, A, B1, B2; H is in monomial form, and L is the list C of a .zkey
//   the circuit hash, and the list of contributions, which have no names
namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {

// The parts of such a file, as views into its bytes. Errors are invalid_argument, and begin with
// "mpcparams: ".
struct BellmanLayout {
  static constexpr std::uint32_t kMaxContributions = 30'000;  // A .zkey holds no more.

  // Checks the sizes of the lists, and the points of delta and of the contributions.
  static base::Result<BellmanLayout> parse(base::ByteView bytes);

  base::ByteView constants;  // The points from alpha1 to gamma2.
  Delta delta;
  base::ByteView ic, h, l, a, b1, b2;  // The lists of points, without their lengths.
  KeyContributions contributions;
};

// Decodes the verification key, and checks that its points are in their groups.
base::Result<systems::groth16::VerifyingKey> read_bellman_key(const BellmanLayout& layout);

// Decodes `count` points of a list of G1 from `first` on, and checks that they are in G1.
base::Result<std::vector<G1Affine>> read_bellman_points(base::ByteView list, std::size_t first,
                                                        std::size_t count, std::string_view name);

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
