#pragma once

#include <array>
#include <functional>

#include "prover/formats/generic/container.h"
#include "prover/systems/plonkish/dialect.h"
#include "prover/systems/plonkish/kzg.h"

// What the .zkey files of PLONK and FFLONK have in common, for a table of n rows:
//   1       the proof system
//   2       q, r; wires with those of additions, public signals, n, additions, gates (u32 each); k1,
//           k2; and the other members of the verification key
//   3       additions                  4, 5, 6   the wires a, b, c of each gate (u32)
//   7 ...   the fixed polynomials, then the Lagrange polynomials of the public signals' rows. Each
//           has n coefficients, and its values at the 4n-th roots of unity.
//   then    tau^i G1
// Field elements are in Montgomery form.
namespace zkp::prover::plonkish {

inline constexpr std::uint32_t kProtocolSection = 1, kHeaderSection = 2, kAdditionsSection = 3,
                               kFirstWiresSection = 4;
inline constexpr std::size_t kExtension = 4;  // values of a fixed polynomial for each row

struct HeaderNumbers {
  std::uint32_t all_wires, public_count, rows, addition_count, gate_count;
};

struct FixedPolynomial {
  Elements coefficients, values;
};

using FixedCoefficients = std::array<Elements, kFixedCount>;

// A proving key. Holds views into the bytes of its file.
struct Key {
  // Reads the header, and checks the size of each section. invalid_argument.
  static base::Result<Key> parse(base::ByteView zkey, const Dialect& dialect);
  // Checks each number and point by itself, on the threads of the calling tbb arena, and that proofs
  // will hide their witness. `forget`: see KeyFiles. invalid_argument.
  [[nodiscard]] base::Status check_elements(
      const Dialect& dialect, const std::function<void(base::ByteView)>& forget = {}) const;

  [[nodiscard]] const Table& table() const { return verifying.table; }
  [[nodiscard]] ReferenceString srs() const { return {powers, verifying.tau}; }
  [[nodiscard]] FixedCoefficients coefficients() const;
  // Of the sections that proofs read.
  [[nodiscard]] std::uint64_t used_bytes() const;
  [[nodiscard]] std::size_t gate_count() const { return wires[0].size(); }
  // The polynomial's values at the rows of the table, or of its coset 1, 2 or 3 (see cosets.h).
  [[nodiscard]] Block values(Fixed polynomial, const Rows& rows, std::size_t coset = 0) const {
    return {rows, fixed[polynomial].values, kExtension, coset};
  }

  formats::Container file;
  VerifyingKey verifying = {};
  std::uint32_t wire_count = 0;  // of a witness
  base::UnalignedSpan<Addition> additions = {};
  std::array<base::UnalignedSpan<std::uint32_t>, kColumns> wires = {};
  std::array<FixedPolynomial, kFixedCount> fixed = {};
  base::UnalignedSpan<G1Affine> powers = {};
};

// Whether these powers tau^i G1 show that a commitment is the value of a polynomial in one row.
bool cancels_blinding(base::UnalignedSpan<G1Affine> powers, const Table& table,
                      const Dialect& dialect);

}  // namespace zkp::prover::plonkish
