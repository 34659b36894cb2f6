#pragma once

#include <algorithm>
#include <array>
#include <span>
#include <string_view>
#include <vector>

#include "prover/math/points/point.h"
#include "prover/systems/plonkish/table.h"

// This header defines the keys and proofs of PLONK and FFLONK, and how their files differ.
namespace zkp::prover::systems::plonkish::inline ZKP_CURVE {

struct VerifierKey {
  GateTable table = {};
  math::G2Affine tau = {};
  std::vector<math::G1Affine> commitments = {};  // The circuit's commitments, in file order.
};

// Returns whether tau is 1 or -1. A ceremony without contributions has tau = 1.
inline bool has_unit_tau(const VerifierKey& key) { return key.tau.x == math::g2_generator().x; }

// With tau = 1, a proof shows the wires of the first row, and the blinding hides all others. That
// row holds the first public signal, if there is one.
inline bool shows_only_public_signal(const VerifierKey& key) {
  return key.tau == math::g2_generator() && key.table.public_count > 0;
}

// The parts of a proof, in the order of its file.
struct ProofParts {
  std::vector<math::G1Affine> commitments;
  std::vector<Fr> values;
  bool is_before_snarkjs_0_7 = false;  // The file has a member that only such old proofs have.
};

// Describes one of the members of a verification key that follow k1 and k2.
struct KeyMember {
  enum class Kind : std::uint8_t { commitment, tau, root, root_in_json_only };

  const char* name;
  Kind kind = Kind::commitment;
  Fr (*root)(const GateTable&) = nullptr;  // A root must have the value that this returns.
};

// Holds everything in which the files of PLONK and FFLONK differ.
struct Dialect {
  struct Place {
    Fixed polynomial;
    std::uint32_t section;
  };

  std::string_view name, title;  // Files use the name, and messages use the title.
  bool has_this_curve = true;    // Whether snarkjs defines the system over this curve.

  // These members describe the .zkey; see key.h.
  std::uint32_t zkey_protocol, section_count;
  bool begins_with_protocol;  // Otherwise the protocol section is the last but one.
  ZeroTerms zero_terms;
  std::size_t blinding_rows;              // This many rows at the end must be free of gates.
  std::array<Place, kFixedCount> places;  // Each fixed polynomial's section, in file order.
  std::uint32_t lagrange_section, powers_section;
  std::size_t powers_per_row, more_powers;  // They give the number of powers of tau in a key.
  // The commitments evaluate the wires at tau^blinded_at[0], and the grand product at
  // tau^blinded_at[1].
  std::array<std::size_t, 2> blinded_at;
  std::span<const KeyMember> key_members;

  // The locations of the parts of a proof in JSON. `proof_member` is one of its top-level members.
  std::span<const char* const> commitment_pointers, value_pointers;
  const char* proof_member;
  // snarkjs prints these around each word of calldata, and between proof and public signals.
  std::string_view calldata_quote, calldata_separator;

  // The prover's peak memory, in field elements per row. It includes the scalars of a commitment.
  std::size_t peak_elements;

  base::Status check_curve(base::Subject subject) const {
    if (has_this_curve) return {};
    return fault_in(subject, base::Reason::unsupported_curve,
                    std::string(title) + " exists only for the curve BN254, but this file is for " +
                        math::curve_constants::kTitle + ". Use Groth16 or PLONK");
  }
  [[nodiscard]] std::size_t polynomials_in(std::uint32_t section) const {
    return static_cast<std::size_t>(std::ranges::count(places, section, &Place::section));
  }
  [[nodiscard]] std::size_t power_count(std::size_t rows) const {
    return powers_per_row * rows + more_powers;
  }
};

}  // namespace zkp::prover::systems::plonkish::inline ZKP_CURVE
