// Writes a key for PLONK or FFLONK.
#include <algorithm>
#include <bit>

#include <fmt/format.h>

#include "prover/circom/formats/points.h"
#include "prover/circom/formats/prime.h"
#include "prover/circom/formats/ptau_layout.h"
#include "prover/math/ntt/domain.h"
#include "prover/systems/plonkish/fixed_values.h"
#include "prover/systems/plonkish/json.h"
#include "prover/systems/plonkish/system.h"

namespace zkp::prover::systems::plonkish::inline ZKP_CURVE {
namespace {

template <class T>
base::ByteView bytes_of_value(const T& value) {
  return {reinterpret_cast<const std::uint8_t*>(&value), sizeof value};
}

// Anybody can publish a ceremony file, so the points that a key uses are checked completely.
base::Result<ReferenceString> read_reference_string(base::ByteView ptau, std::size_t count,
                                                    const FixedValues& circuit, const Job& job) {
  ZKP_TRY(const auto layout, circom::PtauLayout::parse_powers(ptau));
  const auto all = base::UnalignedSpan<G1Affine>::from_bytes(layout.tau_g1);
  if (all.size() < count) {  // A ceremony of 2^p has 2^(p + 1) - 1 powers.
    return layout.file.error(
        fmt::format("a ceremony of 2^{}, the circuit has {} gates and needs 2^{}", layout.power,
                    circuit.gates.rows.size(), std::bit_width(count) - 1),
        base::Reason::too_few_powers);
  }
  ReferenceString srs{.powers = all.subspan(0, count), .tau = {}};
  base::ByteView tau = layout.tau_g2.subspan(sizeof(G2Affine));
  ZKP_TRY(srs.tau, circom::take_point<G2Affine>(layout.file, tau, circom::PointChecks::subgroup,
                                                "section 3[1]"));
  ZKP_CHECK(
      circom::check_points(layout.file, srs.powers, circom::PointChecks::subgroup, "section 2"));
  ZKP_TRY(const bool are_powers, are_powers_of_tau(srs, job));
  if (!are_powers || srs.tau.is_infinity()) {
    return layout.file.error("sections 2 and 3 do not have the powers of one tau");
  }
  return srs;
}

base::Status write_wires(const Gates& gates, circom::ContainerStream& file) {
  ZKP_CHECK(file.write_section(kAdditionsSection,
                               base::UnalignedSpan<Addition>(gates.additions).bytes()));
  std::vector<std::uint32_t> wires(gates.rows.size());
  for (std::uint32_t column = 0; column < kColumns; ++column) {
    std::ranges::transform(gates.rows, wires.begin(),
                           [&](const Gate& gate) { return gate.wires[column]; });
    ZKP_CHECK(file.write_section(kFirstWiresSection + column,
                                 base::UnalignedSpan<std::uint32_t>(wires).bytes()));
  }
  return {};
}

// Writes the sections of the fixed polynomials, and returns their coefficients.
base::Result<std::array<Polynomial, kFixedCount>> write_polynomials(const FixedValues& circuit,
                                                                    const Dialect& dialect,
                                                                    const Job& job,
                                                                    circom::ContainerStream& file) {
  const std::size_t n = circuit.table.size();
  const std::uint64_t each_bytes = std::uint64_t{n} * (1 + kExtension) * sizeof(Fr);
  const std::size_t lagrange_count = std::max(1U, circuit.table.public_count);
  const math::Domain rows(circuit.table.domain_log2, job.kernels);
  const math::Domain extended(circuit.table.domain_log2 + 2, job.kernels);
  ProgressMeter meter(job.progress, static_cast<double>(kFixedCount + lagrange_count));
  const auto write = [&](Polynomial p) -> base::Result<Polynomial> {
    ZKP_CHECK(rows.inverse(p.span(), job.stop));
    Polynomial values(extended.size());
    std::ranges::copy(p.span(), values.span().begin());
    ZKP_CHECK(extended.forward(values.span(), job.stop));
    ZKP_CHECK(file.write(Elements(p).bytes()));
    ZKP_CHECK(file.write(Elements(values).bytes()));
    meter.add(1, "polynomials");
    return p;
  };
  std::array<Polynomial, kFixedCount> coefficients;
  std::uint32_t open_section = 0;
  for (const auto& [polynomial, section] : dialect.places) {
    if (std::exchange(open_section, section) != section) {
      ZKP_CHECK(file.begin_section(section, dialect.polynomials_in(section) * each_bytes));
    }
    ZKP_TRY(coefficients[polynomial], write(circuit.column(polynomial)));
  }
  ZKP_CHECK(file.begin_section(dialect.lagrange_section, lagrange_count * each_bytes));
  for (std::size_t row = 0; row < lagrange_count; ++row) {
    Polynomial unit(n);
    unit[row] = Fr::one();
    ZKP_CHECK(write(std::move(unit)));
  }
  return coefficients;
}

base::Bytes header_of(const Gates& gates, const VerifierKey& key, const Dialect& dialect) {
  base::Bytes header;
  const auto append = [&](const auto& value) {
    std::ranges::copy(bytes_of_value(value), std::back_inserter(header));
  };
  append(std::uint32_t{math::Fq::kBytes});
  append(math::Fq::kModulus);
  append(std::uint32_t{Fr::kBytes});
  append(Fr::kModulus);
  const auto additions = static_cast<std::uint32_t>(gates.additions.size());
  append(HeaderNumbers{.all_wires = gates.wire_count + additions,
                       .public_count = gates.public_count,
                       .rows = static_cast<std::uint32_t>(key.table.size()),
                       .addition_count = additions,
                       .gate_count = static_cast<std::uint32_t>(gates.rows.size())});
  append(key.table.k1);
  append(key.table.k2);
  auto commitment = key.commitments.begin();
  for (const KeyMember& member : dialect.key_members) {
    if (member.kind == KeyMember::Kind::commitment) append(*commitment++);
    if (member.kind == KeyMember::Kind::tau) append(key.tau);
    if (member.kind == KeyMember::Kind::root) append(member.root(key.table));
  }
  return header;
}

// Returns a job whose progress is mapped to the part of `job` that begins at `from`.
Job part_of(const Job& job, double from, double length) {
  Job part = job;
  part.progress = [&job, from, length](double fraction, const char* stage) {
    if (job.progress) job.progress(from + length * fraction, stage);
  };
  return part;
}

}  // namespace

base::Result<GeneratedKey> System::setup(const circom::ConstraintSystem& constraints,
                                         base::ByteView ptau, const Job& job,
                                         const base::Append& out) const {
  ZKP_TRY(const FixedValues circuit, FixedValues::from_constraints(constraints, dialect_));
  const std::size_t n = circuit.table.size();
  ZKP_TRY(const ReferenceString srs,
          read_reference_string(ptau, dialect_.power_count(n), circuit, job));

  circom::ContainerStream file(out);
  const auto write_protocol = [&] {
    return file.write_section(kProtocolSection, bytes_of_value(dialect_.zkey_protocol));
  };
  ZKP_CHECK(file.begin(circom::kZkeyFile, dialect_.section_count));
  if (dialect_.begins_with_protocol) ZKP_CHECK(write_protocol());
  ZKP_CHECK(write_wires(circuit.gates, file));
  ZKP_TRY(const auto polynomials, write_polynomials(circuit, dialect_, part_of(job, 0, 0.4), file));
  ZKP_CHECK(file.write_section(dialect_.powers_section, srs.powers.bytes()));
  FixedCoefficients fixed;
  std::ranges::copy(polynomials, fixed.begin());
  ZKP_CHECK(write_own_sections(fixed, file));
  if (!dialect_.begins_with_protocol) ZKP_CHECK(write_protocol());

  VerifierKey key{.table = circuit.table, .tau = srs.tau};
  ZKP_TRY(key.commitments, circuit_commitments(fixed, srs, part_of(job, 0.4, 0.6)));
  ZKP_CHECK(file.write_section(kHeaderSection, header_of(circuit.gates, key, dialect_)));
  return GeneratedKey{circuit.gates.rows.size(), n, write_verification_key_json(key, dialect_)};
}

}  // namespace zkp::prover::systems::plonkish::inline ZKP_CURVE
