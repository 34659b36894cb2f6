#pragma once

#include <array>
#include <functional>

#include "prover/circom/formats/generic/container.h"
#include "prover/systems/plonkish/dialect.h"
#include "prover/systems/plonkish/kzg.h"

// The .zkey files of PLONK and FFLONK have these sections in common, for a table of n rows:
//   1       the proof system
//   2       q, r; the numbers of wires (with the additions' wires), public signals, rows, additions
//           and gates (u32 each); k1, k2; and the other members of the verification key
//   3       additions                  4, 5, 6   the wires a, b, c of each gate (u32)
//   7 ...   the fixed polynomials, then the Lagrange polynomials of the public signals' rows. Each
//           has n coefficients, and its values at the 4n-th roots of unity.
//   then    tau^i G1
// Field elements are in Montgomery form.
namespace zkp::prover::systems::plonkish::inline ZKP_CURVE {

inline constexpr std::uint32_t kProtocolSection = 1, kHeaderSection = 2, kAdditionsSection = 3,
                               kFirstWiresSection = 4;
// A key has this many values per fixed polynomial and row.
inline constexpr std::size_t kExtension = 4;

struct HeaderNumbers {
  std::uint32_t all_wires, public_count, rows, addition_count, gate_count;
};

struct FixedPolynomial {
  Elements coefficients, values;
};

using FixedCoefficients = std::array<Elements, kFixedCount>;

// A proving key, which holds views into the bytes of its file.
struct Key {
  // Reads the header and checks the size of each section. The only error is invalid_argument.
  static base::Result<Key> parse(base::ByteView zkey, const Dialect& dialect);
  // Reads only sections 1 and 2, which contain the verification key.
  static base::Result<VerifierKey> read_excerpt(base::ByteView zkey, const Dialect& dialect);
  // Validates each number and point on the threads of the calling oneTBB arena, and checks that
  // proofs will hide their witness. It calls `evict` with parts of the file that it has read, to
  // release their memory. Errors are invalid_argument.
  [[nodiscard]] base::Status check_elements(
      const Dialect& dialect, const std::function<void(base::ByteView)>& evict = {}) const;

  // Returns whether proofs would show the value of a private wire.
  [[nodiscard]] bool reveals_witness(const Dialect& dialect) const;

  [[nodiscard]] const GateTable& table() const { return verifying.table; }
  [[nodiscard]] ReferenceString srs() const { return {powers, verifying.tau}; }
  [[nodiscard]] FixedCoefficients coefficients() const;
  // Returns the size of the sections that proofs read.
  [[nodiscard]] std::uint64_t used_bytes() const;
  [[nodiscard]] std::size_t gate_count() const { return wires[0].size(); }
  // Returns the polynomial's values on the rows of the table, or on coset 1, 2 or 3 (see cosets.h).
  [[nodiscard]] Block values(Fixed polynomial, const RowRange& rows, std::size_t coset = 0) const {
    return {rows, fixed[polynomial].values, kExtension, coset};
  }

  circom::Container file;
  VerifierKey verifying = {};
  std::uint32_t wire_count = 0;  // A witness has this many values.
  base::UnalignedSpan<Addition> additions = {};
  std::array<base::UnalignedSpan<std::uint32_t>, kColumns> wires = {};
  std::array<FixedPolynomial, kFixedCount> fixed = {};
  base::UnalignedSpan<G1Affine> powers = {};
};

// Returns whether proofs with these powers tau^i G1 would reveal wire values. That happens if tau
// is a root of unity for which a commitment evaluates its polynomial at a row of the table.
bool cancels_blinding(base::UnalignedSpan<G1Affine> powers, const GateTable& table,
                      const Dialect& dialect);

}  // namespace zkp::prover::systems::plonkish::inline ZKP_CURVE
