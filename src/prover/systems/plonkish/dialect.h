#pragma once

#include <algorithm>
#include <array>
#include <span>
#include <string_view>
#include <vector>

#include "prover/curve/point.h"
#include "prover/systems/plonkish/table.h"

// Keys and proofs of PLONK and of FFLONK, and a description of how their files differ.
namespace zkp::prover::plonkish {

struct VerifyingKey {
  Table table = {};
  curve::G2Affine tau = {};
  std::vector<curve::G1Affine> commitments = {};  // to the circuit, in the order of the files
};

// Whether tau is 1 or -1. A ceremony without contributions has tau = 1.
inline bool has_unit_tau(const VerifyingKey& key) { return key.tau.x == curve::g2_generator().x; }

// In the order of the files.
struct Proof {
  std::vector<curve::G1Affine> commitments;
  std::vector<Fr> values;
  bool is_before_snarkjs_0_7 = false;  // its file has a member that only those proofs have
};

// Of a verification key, after k1 and k2.
struct KeyMember {
  enum class Kind : std::uint8_t { commitment, tau, root, root_in_json_only };

  const char* name;
  Kind kind = Kind::commitment;
  Fr (*root)(const Table&) = nullptr;  // the only value that a root may have
};

struct Dialect {
  struct Place {
    Fixed polynomial;
    std::uint32_t section;
  };

  std::string_view name, title;  // in files, and in messages

  // The .zkey: see key.h.
  std::uint32_t zkey_protocol, section_count;
  bool begins_with_protocol;  // or that section is the last but one
  ZeroTerms zero_terms;
  std::size_t blinding_rows;              // the last ones, which no gate may use
  std::array<Place, kFixedCount> places;  // in the order of the file
  std::uint32_t lagrange_section, powers_section;
  std::size_t powers_per_row, more_powers;
  // The wires and the grand product are committed to at these powers of tau.
  std::array<std::size_t, 2> blinded_at;
  std::span<const KeyMember> key_members;

  // The JSON pointers of a proof, and a member at its top.
  std::span<const char* const> commitment_pointers, value_pointers;
  const char* proof_member;
  // What snarkjs prints around each word of calldata, and between proof and public signals.
  std::string_view calldata_quote, calldata_separator;

  // The field elements for each row that a proof holds at once, with the scalars of a commitment.
  std::size_t peak_elements;

  [[nodiscard]] std::size_t polynomials_in(std::uint32_t section) const {
    return static_cast<std::size_t>(std::ranges::count(places, section, &Place::section));
  }
  [[nodiscard]] std::size_t power_count(std::size_t rows) const {
    return powers_per_row * rows + more_powers;
  }
};

}  // namespace zkp::prover::plonkish
