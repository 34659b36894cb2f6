#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "prover/circuit/constraint_system.h"

// Circuits as PLONK and FFLONK see them (Gabizon, Williamson, Ciobotaru 2019, section 6). Each row of
// a table is a gate with three wires a, b and c:
//   ql a + qr b + qm a b + qo c + qc = the row's public signal, or 0
// Wire 0, the constant of an R1CS, has the value 0 here, and fills unused places.
namespace zkp::prover::plonkish {

using field::Fr;

// The polynomials that describe a circuit: five selectors, and for each column of wires the
// permutation that connects the places of one wire.
enum Fixed : std::uint8_t { kQl, kQr, kQm, kQo, kQc, kS1, kS2, kS3 };
inline constexpr std::size_t kSelectorCount = 5, kFixedCount = 8, kColumns = 3;

struct Gate {
  std::array<std::uint32_t, kColumns> wires;
  std::array<Fr, kSelectorCount> selectors;
};

// Defines a new wire as the sum of two multiples of earlier ones. A .zkey has these bytes.
struct Addition {
  std::array<std::uint32_t, 2> wires;
  std::array<Fr, 2> factors;
  friend bool operator==(const Addition&, const Addition&) = default;
};
static_assert(sizeof(Addition) == 72);

struct Gates {
  std::uint32_t wire_count = 0;  // of the R1CS; those of the additions follow
  std::uint32_t public_count = 0;
  std::vector<Addition> additions = {};
  std::vector<Gate> rows = {};  // those of the public signals come first
};

// A term with the coefficient 0 takes a place in snarkjs' PLONK keys, and none in its FFLONK keys.
enum class ZeroTerms : std::uint8_t { keep, drop };

// The same gates in the same order as snarkjs makes.
Gates gates_of(const circuit::ConstraintSystem& system, ZeroTerms zero_terms);

// For each place, numbered column * size + row: the previous place of its wire, row by row and in a
// cycle. The rows from `connected` on stay in their places. REQUIRES: gates <= connected <= size.
std::vector<std::uint32_t> copy_permutation(const Gates& gates, std::size_t connected,
                                            std::size_t size);

}  // namespace zkp::prover::plonkish
