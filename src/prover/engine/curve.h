#pragma once

#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "prover/circom/witness.h"
#include "prover/engine/witness_program.h"
#include "prover/systems/proof_system.h"

namespace zkp::prover::engine {

// An elliptic curve with everything that proofs over it need. Code that is compiled once for all
// curves reaches a curve through this interface, and engine/systems.h finds the curve of a file.
// What only the commands need is in tools/curve_tools.h, so that libzkp does not link it.
//
// Each reader refuses a file of another curve with the reason `unsupported_curve`, and a malformed
// file with invalid_argument. A curve has no state, and is thread-safe.
class Curve {
 public:
  virtual ~Curve() = default;

  // Returns the name that JSON files have in their member "curve", such as "bn128".
  [[nodiscard]] virtual std::string_view name() const = 0;
  // Returns the name in messages, such as "BN254".
  [[nodiscard]] virtual std::string_view title() const = 0;
  // Returns the name that `snarkjs r1cs info` prints, such as "bn-128".
  [[nodiscard]] virtual std::string_view hyphenated_name() const = 0;
  // Returns whether snarkjs takes `text` for a name of this curve.
  [[nodiscard]] virtual bool has_name(std::string_view text) const = 0;
  // Returns whether `prime`, a little-endian number, is the modulus of Fq or of Fr.
  [[nodiscard]] virtual bool has_prime(base::ByteView prime) const = 0;
  // Returns whether the file begins like a proving key of arkworks, which names no prime.
  [[nodiscard]] virtual bool has_arkworks_key(base::ByteView file) const = 0;
  // Groth16 is the first.
  [[nodiscard]] virtual std::span<const systems::ProofSystem* const> proof_systems() const = 0;

  // Reads a .wasm of circom or a witness graph. Fails like circom::witness::Program::read().
  virtual base::Result<std::unique_ptr<const WitnessProgram>> read_program(
      base::ByteView wasm, const WitnessProgram::Options& options) const = 0;
  // Reads circom's input.json, like circom::witness::read_inputs_json().
  virtual base::Result<circom::Inputs> read_inputs(std::string_view json,
                                                   const circom::InputOptions& options) const = 0;
  // Reads a .wtns. Its public signals must be below r, and its other values are taken modulo r.
  virtual base::Result<circom::Witness> read_witness(base::ByteView wtns,
                                                     std::size_t public_count) const = 0;
  [[nodiscard]] virtual base::SecretBytes write_witness(const circom::Witness& witness) const = 0;
  // Reads public signals in any notation, and returns them as snarkjs writes them.
  virtual base::Result<std::string> normalize_public_signals(std::string_view json) const = 0;
};

}  // namespace zkp::prover::engine
