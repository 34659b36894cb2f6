#pragma once

#include <span>
#include <vector>

#include "cluster/catalogue/builder.h"
#include "cluster/catalogue/poseidon_parameters.h"

// The constraints of one Poseidon hash.
//
// Each S-box x -> x^5 has three constraints: x * x = x2, x2 * x2 = x4 and x4 * x = x5. The usual
// choice makes x5 a wire and x a linear combination. That combination grows by one term with each
// partial round, and appears in the matrices A and B, whose terms cost time in every proof.
//
// Here x is a wire, and x5 is a linear combination of later x, found by inverting the linear
// layers. So A and B contain almost only single wires, and the long combinations are in C, which
// the prover does not read. This is an invertible linear change of variables, so the statement and
// the number of constraints stay the same.
namespace zkp::cluster::catalogue::inline ZKP_CURVE {

// The wires of an S-box. x is set only if has_input_wire(), and x5 only if has_output_wire().
struct SboxWires {
  Wire x, x2, x4, x5;
};

// The constraints for a state of t elements. S-boxes are numbered in order of execution: t in each
// full round, and one in each partial round. S-box 0 has no wires, because its input is a constant.
// The object is immutable and thread-safe.
class PoseidonRows {
 public:
  explicit PoseidonRows(const PoseidonParameters& parameters);

  [[nodiscard]] std::size_t sbox_count() const { return last_round_ + width_; }
  // Returns whether x has a wire. It has none in the first round, where it is a linear combination
  // of the hash's inputs, and in S-box t, where it follows from the others as S-box 0 is constant.
  [[nodiscard]] bool has_input_wire(std::size_t sbox) const { return sbox > width_; }
  // Returns whether x5 has a wire. It has one only in the last round, which has no later x, except
  // in that round's first S-box, whose output follows from the wire of the hash.
  [[nodiscard]] bool has_output_wire(std::size_t sbox) const { return sbox > last_round_; }

  // REQUIRES: wires.size() == sbox_count() and inputs.size() == width - 1.
  void constrain(Builder& builder, std::span<const Linear> inputs, std::span<const SboxWires> wires,
                 Wire hash) const;

 private:
  [[nodiscard]] std::vector<Linear> sbox_inputs(std::span<const Linear> inputs,
                                                std::span<const SboxWires> wires) const;
  [[nodiscard]] std::vector<Linear> sbox_outputs(std::span<const Linear> x,
                                                 std::span<const SboxWires> wires, Wire hash) const;
  void derive_partial_rounds();
  [[nodiscard]] std::size_t first_sbox(std::size_t round) const;

  const PoseidonParameters& parameters_;
  std::size_t width_, partial_rounds_;
  std::size_t last_round_;  // The number of the first S-box of the last round.
  Matrix matrix_inverse_;
  // The coefficients of linear combinations of the constant 1, the S-box inputs of the partial
  // rounds, and the S-box inputs of the next full round. `partial_output_` gives the S-box output
  // of each partial round. `partial_start_` gives the state before these rounds, without its first
  // element.
  std::vector<Vector> partial_output_, partial_start_;
};

// Returns the cached rows. This function is thread-safe. REQUIRES: 1 <= input_count <= 16.
const PoseidonRows& poseidon_rows(std::size_t input_count);

}  // namespace zkp::cluster::catalogue::inline ZKP_CURVE
