#pragma once

#include <span>
#include <vector>

#include "base/os/new_file.h"
#include "prover/circom/formats/generic/container_stream.h"
#include "prover/systems/plonkish/rounds.h"
#include "prover/systems/proof_system.h"

namespace zkp::prover::systems::plonkish::inline ZKP_CURVE {

struct GeneratedKey {
  std::size_t gate_count, row_count;
  std::string verification_key_json;
};

// A proof system for tables of gates, with one reference string for all circuits. PLONK and FFLONK
// add their rounds. Long functions run on the threads of the calling TBB arena, and can be
// cancelled.
class System : public ProofSystem {
 public:
  explicit System(const Dialect& dialect) : dialect_(dialect) {}
  [[nodiscard]] const Dialect& dialect() const { return dialect_; }

  // Writes the same .zkey as snarkjs. The .ptau need not be ready for phase 2. Fails with
  // invalid_argument, whose subject is the r1cs or the ptau, or with an error of `out`.
  base::Result<GeneratedKey> setup(const circom::ConstraintSystem& constraints, base::ByteView ptau,
                                   const Job& job, const base::Append& out) const;

  // Checks the Lagrange polynomials of a key, and FFLONK's C0. Only snarkjs' prover reads them.
  // REQUIRES: The key has passed check_key().
  base::Status check_spare_sections(base::ByteView zkey, const Job& job) const;

  // Fails with failed_precondition and the reason if the proof is invalid.
  [[nodiscard]] base::Status verify(const VerifierKey& key, std::span<const Fr> public_signals,
                                    const ProofParts& proof) const;

  [[nodiscard]] std::string_view name() const final { return dialect_.name; }
  [[nodiscard]] bool is_available() const final { return dialect_.has_this_curve; }
  [[nodiscard]] std::uint32_t zkey_protocol() const final { return dialect_.zkey_protocol; }
  base::Result<std::unique_ptr<const LoadedKey>> load_key(base::ByteView zkey) const final;
  base::Result<KeyFacts> check_key(const KeyFiles& files, const Job& job) const final;
  base::Status check_made_for(base::ByteView r1cs, base::ByteView zkey, const Job& job) const final;
  base::Result<std::string> verification_key_json(base::ByteView zkey) const final;
  base::Result<std::string> verification_key_json_from_excerpt(base::ByteView zkey) const final;
  base::Result<std::uint32_t> public_count(base::ByteView zkey) const final;
  base::Result<Flaws> find_flaws(const KeyEvidence& evidence) const final;
  base::Result<std::string> normalize_verification_key(std::string_view json) const final;
  base::Result<std::shared_ptr<const ProofVerifier>> verifier(
      std::string_view verification_key_json, const VerifierOptions& options) const final;
  base::Status check_proof_points(std::string_view proof_json) const final;
  base::Result<std::string> solidity_calldata(const statement::JsonProof& proof) const final;

  // REQUIRES: `key` and `job` outlive the result.
  virtual std::unique_ptr<Rounds> rounds(const Key& key, Assignment assignment,
                                         const Job& job) const = 0;

 private:
  // REQUIRES: the number of signals is the key's, and the points are on the curve.
  virtual base::Status check_equation(const VerifierKey& key, std::span<const Fr> public_signals,
                                      const ProofParts& proof) const = 0;
  // Returns the polynomials that a verification key commits to, each as its interleaved parts.
  [[nodiscard]] virtual std::vector<std::vector<Elements>> circuit_polynomials(
      const FixedCoefficients& fixed) const = 0;
  base::Result<std::vector<G1Affine>> circuit_commitments(const FixedCoefficients& fixed,
                                                          const ReferenceString& srs,
                                                          const Job& job) const;
  // Writes the sections of a .zkey that follow the powers of tau.
  virtual base::Status write_own_sections(const FixedCoefficients& /*fixed*/,
                                          circom::ContainerStream& /*file*/) const {
    return {};
  }

  const Dialect& dialect_;
};

// Returns the error for a well-formed proof that fails the verifier's pairing equation.
base::Error wrong_equation();

}  // namespace zkp::prover::systems::plonkish::inline ZKP_CURVE
