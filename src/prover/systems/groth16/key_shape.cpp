#include "prover/systems/groth16/key_shape.h"

#include <algorithm>
#include <bit>
#include <limits>

#include <fmt/format.h>

#include "prover/math/ntt/domain.h"
#include "prover/math/parallel/sort.h"
#include "prover/systems/groth16/memory.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {
namespace {

using base::Error;
using base::ErrorCode;

base::Status check_system(const circom::ConstraintSystem& system) {
  const std::uint64_t named =
      std::uint64_t{1} + system.public_output_count + system.public_input_count;
  if (named > system.wire_count) {
    return Error{ErrorCode::invalid_argument,
                 fmt::format("constraint system: has {} wires, want at least {} for the constant "
                             "and the public signals",
                             system.wire_count, named)};
  }
  if (system.b.row_count() != system.a.row_count() ||
      system.c.row_count() != system.a.row_count()) {
    return Error{ErrorCode::invalid_argument,
                 fmt::format("constraint system: want as many rows in A, B and C; they have {}, {} "
                             "and {}",
                             system.a.row_count(), system.b.row_count(), system.c.row_count())};
  }
  for (const auto* matrix : {&system.a, &system.b, &system.c}) {
    for (const circom::Term& term : matrix->terms) {
      if (term.wire >= system.wire_count) {
        return Error{ErrorCode::invalid_argument,
                     fmt::format("constraint system: a term names wire {}, but there are only {}",
                                 term.wire, system.wire_count)};
      }
    }
  }
  return {};
}

// Counts the terms of A and B, including the extra rows for the constant and the public signals.
std::size_t term_count_of(const circom::ConstraintSystem& system) {
  return system.a.terms.size() + system.b.terms.size() + system.public_count() + 1;
}

// Lists the terms by row, with A before B, as snarkjs does. The rows of the constraints are
// followed by one row 1 * wire i for the constant and for each public signal.
base::Result<std::vector<KeyTerm>> key_terms(const circom::ConstraintSystem& system) {
  const std::uint32_t named = system.public_count() + 1;
  const std::size_t term_count = term_count_of(system);
  if (term_count > std::numeric_limits<std::uint32_t>::max()) {
    return Error{
        ErrorCode::invalid_argument,
        fmt::format("constraint system: A and B have {} terms, want fewer than 2^32", term_count)};
  }
  std::vector<KeyTerm> terms;
  terms.reserve(term_count);
  const std::size_t constraints = system.constraint_count();
  for (std::size_t row = 0; row < constraints; ++row) {
    for (const circom::Term& term : system.a.row(row)) terms.push_back(key_term(0, row, term));
    for (const circom::Term& term : system.b.row(row)) terms.push_back(key_term(1, row, term));
  }
  for (std::uint32_t wire = 0; wire < named; ++wire) {
    terms.push_back(key_term(0, constraints + wire, {wire, Fr::one()}));
  }
  return terms;
}

}  // namespace

KeyTerm key_term(std::uint32_t matrix, std::size_t row, const circom::Term& term) {
  const math::Uint256 r2 = Fr::from_standard(term.coefficient.limb).limb;
  return {matrix, static_cast<std::uint32_t>(row), term.wire,
          std::bit_cast<std::array<std::uint32_t, 8>>(r2)};
}

void sort_by_rows(std::vector<KeyTerm>& terms) {
  math::parallel::sort(terms, [](const KeyTerm& a, const KeyTerm& b) {
    return std::pair(a.row, a.matrix) < std::pair(b.row, b.matrix);
  });
}

// Computes floor(log2(constraints + public_count)) + 1 with log2(0) = 0, like snarkjs' zkey_new.js.
base::Result<std::uint32_t> domain_log2_of(std::uint64_t constraint_count,
                                           std::uint32_t public_count) {
  const std::uint64_t last_row = constraint_count + public_count;
  const auto log = std::max(1U, static_cast<std::uint32_t>(std::bit_width(last_row)));
  // The odd coset is part of the domain of twice the size.
  if (log >= math::Domain::kMaxLog) {
    return Error{ErrorCode::invalid_argument,
                 fmt::format("constraint system: {} constraints and {} public signals, want fewer "
                             "than 2^{} together",
                             constraint_count, public_count, math::Domain::kMaxLog - 1)};
  }
  return log;
}

base::Result<std::uint32_t> domain_log2_of(const circom::ConstraintSystem& system) {
  return domain_log2_of(system.constraint_count(), system.public_count());
}

base::Result<KeySizes> key_sizes_of(const circom::ConstraintSystem& system) {
  ZKP_TRY(const std::uint32_t domain_log2, domain_log2_of(system));
  return KeySizes{.wire_count = system.wire_count,
                  .public_count = system.public_count(),
                  .domain_size = std::uint64_t{1} << domain_log2,
                  .coefficient_count = term_count_of(system)};
}

base::Result<ProvingKey> key_without_points(const circom::ConstraintSystem& system) {
  ZKP_CHECK(check_system(system));
  ProvingKey key;
  key.wire_count = system.wire_count;
  key.public_count = system.public_count();
  ZKP_TRY(key.domain_log2, domain_log2_of(system));
  ZKP_TRY(key.terms, key_terms(system));
  return key;
}

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
