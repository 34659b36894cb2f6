#include "prover/systems/groth16/formats/zkey_layout.h"

#include <bit>

#include <fmt/format.h>

#include "prover/circom/formats/generic/container.h"
#include "prover/systems/groth16/formats/arkworks_key.h"
#include "prover/systems/groth16/formats/compact_key.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {
namespace {

using math::Fq;

// The limit is enough for about 30,000 contributions. A loaded key keeps them in memory.
constexpr std::size_t kMaxContributionsBytes = 16 << 20;
// A record has the new delta, the public key (2 points of G1, 1 of G2), the transcript and the type
// (u32). The size of the parameters (u32) follows.
constexpr std::size_t kContributionBytes =
    3 * circom::kPointBytes<G1Affine> + circom::kPointBytes<G2Affine> + kCircuitHashBytes + 4;

}  // namespace

base::Result<ZkeyLayout> ZkeyLayout::parse(base::ByteView bytes) {
  if (is_arkworks_key(bytes)) {
    return fault_in(base::Subject::zkey, base::Reason::wrong_file,
                    "this is a key of arkworks, which proves but has no record of a ceremony: use "
                    "the .zkey that it was made from. `zkp zkey import arkworks` makes one for "
                    "proofs and exports, but not for a ceremony");
  }
  ZKP_TRY(circom::Container container, circom::Container::parse(bytes, circom::kZkeyFile));
  if (is_compact_key(bytes)) {
    return container.error(
        "this is a compact key, which has only what proofs need: use the .zkey that it was "
        "exported from",
        base::Reason::wrong_file);
  }
  ZkeyLayout layout(std::move(container));
  ZKP_CHECK(layout.parse_header());
  ZKP_CHECK(layout.find_sections());
  ZKP_CHECK(layout.check_contributions());
  return layout;
}

base::Result<ZkeyLayout> ZkeyLayout::parse_without_lists(circom::Container container) {
  ZkeyLayout layout(std::move(container));
  ZKP_CHECK(layout.parse_header());
  const std::uint64_t ic_count = std::uint64_t{layout.public_count} + 1;
  ZKP_TRY(layout.ic, layout.file.section(zkey_section::kIc, ic_count * sizeof(G1Affine)));
  ZKP_TRY(layout.contributions, layout.file.section(zkey_section::kContributions));
  ZKP_CHECK(layout.check_contributions());
  return layout;
}

base::Result<VerifyingKey> ZkeyLayout::read_excerpt(base::ByteView bytes) {
  ZKP_TRY(circom::Container container, circom::Container::parse(bytes, circom::kZkeyFile));
  ZkeyLayout layout(std::move(container));
  ZKP_CHECK(layout.parse_header(kMaxDomainLog2 + 1));  // snarkjs also makes keys of this size.
  const std::uint64_t ic_count = std::uint64_t{layout.public_count} + 1;
  ZKP_TRY(layout.ic, layout.file.section(zkey_section::kIc, ic_count * sizeof(G1Affine)));
  ZKP_TRY(ProvingKeyHeader header, layout.read_header(circom::PointChecks::none));
  const auto is_valid = [](const auto& p) { return !p.is_infinity() && math::is_in_subgroup(p); };
  if (!is_valid(header.verifying.alpha1) || !is_valid(header.verifying.beta2)) {
    return layout.file.error("alpha1 or beta2 is infinity, or is not a point of its group");
  }
  return std::move(header.verifying);
}

base::Status ZkeyLayout::parse_header(std::uint32_t max_domain_log2) {
  ZKP_CHECK(circom::check_zkey_protocol(file, circom::kGroth16Key));
  ZKP_TRY(const base::ByteView header,
          circom::header_section<Fq>(file, zkey_section::kHeader, kZkeyHeaderBytes));
  ZKP_CHECK(circom::check_prime<Fr>(file, header.subspan(circom::kPrimeBytes<math::Fq>)));
  wire_count = base::load_le<std::uint32_t>(&header[circom::kZkeyPrimesBytes]);
  public_count = base::load_le<std::uint32_t>(&header[circom::kZkeyPrimesBytes + 4]);
  const auto domain_size = base::load_le<std::uint32_t>(&header[circom::kZkeyPrimesBytes + 8]);
  header_points = header.subspan(kZkeyNumbersBytes);
  if (public_count >= wire_count) {
    return file.error(fmt::format("header has {} wires, want more than its {} public signals",
                                  wire_count, public_count));
  }
  if (!std::has_single_bit(domain_size) || domain_size >> max_domain_log2 > 1) {
    return file.error(fmt::format("header has a domain of {}, want a power of two, at most 2^{}",
                                  domain_size, max_domain_log2));
  }
  domain_log2 = static_cast<std::uint32_t>(std::countr_zero(domain_size));
  return {};
}

base::Status ZkeyLayout::find_sections() {
  constexpr std::uint64_t kG1 = circom::kPointBytes<G1Affine>, kG2 = circom::kPointBytes<G2Affine>;
  const std::uint64_t wires = wire_count, publics = std::uint64_t{public_count} + 1;
  ZKP_TRY(ic, file.section(zkey_section::kIc, publics * kG1));
  ZKP_TRY(a, file.section(zkey_section::kA, wires * kG1));
  ZKP_TRY(b1, file.section(zkey_section::kB1, wires * kG1));
  ZKP_TRY(b2, file.section(zkey_section::kB2, wires * kG2));
  ZKP_TRY(c, file.section(zkey_section::kC, (wires - publics) * kG1));
  ZKP_TRY(h, file.section(zkey_section::kH, kG1 << domain_log2));

  ZKP_TRY(coefficients, file.section(zkey_section::kCoefficients));
  if (coefficients.size() < 4) {
    return file.error(fmt::format("section 4 has {} bytes, want at least 4", coefficients.size()));
  }
  coefficient_count = base::load_le<std::uint32_t>(coefficients.data());
  ZKP_CHECK(file.section(zkey_section::kCoefficients,
                         4 + std::uint64_t{coefficient_count} * kZkeyTermBytes));
  coefficients = coefficients.subspan(4);
  ZKP_TRY(contributions, file.section(zkey_section::kContributions));
  return {};
}

base::Result<ProvingKeyHeader> ZkeyLayout::read_header(circom::PointChecks checks) const {
  ProvingKeyHeader header;
  header.wire_count = wire_count;
  header.public_count = public_count;
  header.domain_log2 = domain_log2;
  VerifyingKey& key = header.verifying;
  base::ByteView rest = header_points;
  ZKP_TRY(key.alpha1, circom::take_point<G1Affine>(file, rest, checks, "alpha1"));
  ZKP_TRY(header.beta1, circom::take_point<G1Affine>(file, rest, checks, "beta1"));
  ZKP_TRY(key.beta2, circom::take_point<G2Affine>(file, rest, checks, "beta2"));
  ZKP_TRY(key.gamma2, circom::take_point<G2Affine>(file, rest, checks, "gamma2"));
  ZKP_TRY(header.delta1, circom::take_point<G1Affine>(file, rest, checks, "delta1"));
  ZKP_TRY(key.delta2, circom::take_point<G2Affine>(file, rest, checks, "delta2"));
  ZKP_TRY(key.ic, circom::read_points<G1Affine>(file, ic, checks, "IC"));
  return header;
}

ZkeyTerm ZkeyLayout::term(std::size_t index) const {
  const std::uint8_t* from = &coefficients[index * kZkeyTermBytes];
  return {base::load_le<std::uint32_t>(from), base::load_le<std::uint32_t>(from + 4),
          base::load_le<std::uint32_t>(from + 8), from + 12};
}

base::Status ZkeyLayout::check_term(const ZkeyTerm& term, std::size_t index) const {
  const std::uint32_t row_count = 1U << domain_log2;
  if (term.matrix > 1 || term.row >= row_count || term.wire >= wire_count) {
    return file.error(
        fmt::format("coefficient {} is at matrix {}, row {}, wire {}, want below 2, {}, {}", index,
                    term.matrix, term.row, term.wire, row_count, wire_count));
  }
  if (!math::less_than(circom::load_limbs(term.coefficient), Fr::kModulus)) {
    return file.error(fmt::format("coefficient {} is not below the prime", index));
  }
  return {};
}

std::uint32_t ZkeyLayout::contribution_count() const {
  return base::load_le<std::uint32_t>(&contributions[kCircuitHashBytes]);
}

std::size_t ZkeyLayout::row_step() const {
  const bool has_moved_rows =
      has_mark_of_arkworks(contributions) && contributions[kMarkOfArkworks.size()] != 0;
  return has_moved_rows ? arkworks_steps(domain_log2).to_theirs : 1;
}

// Checks only that the records fill the section exactly. verify_contributions() checks the rest.
base::Status ZkeyLayout::check_contributions() const {
  if (contributions.size() < kCircuitHashBytes + 4) {
    return file.error(fmt::format("section 10 has {} bytes, want at least {}", contributions.size(),
                                  kCircuitHashBytes + 4));
  }
  if (contributions.size() > kMaxContributionsBytes) {
    return file.error(fmt::format("section 10 has {} bytes, want at most {}", contributions.size(),
                                  kMaxContributionsBytes));
  }
  const std::uint32_t count = contribution_count();
  base::ByteView rest = contributions.subspan(kCircuitHashBytes + 4);
  for (std::uint32_t i = 0; i < count; ++i) {
    if (rest.size() < kContributionBytes + 4) {
      return file.error(fmt::format("section 10 has {} bytes left for contribution {}, want {}",
                                    rest.size(), i, kContributionBytes + 4));
    }
    const auto parameters = base::load_le<std::uint32_t>(&rest[kContributionBytes]);
    rest = rest.subspan(kContributionBytes + 4);
    if (parameters > rest.size()) {
      return file.error(
          fmt::format("section 10 has {} bytes left for the parameters of contribution {}, want {}",
                      rest.size(), i, parameters));
    }
    rest = rest.subspan(parameters);
  }
  if (!rest.empty()) {
    return file.error(
        fmt::format("section 10 has {} bytes after its last contribution", rest.size()));
  }
  return {};
}

bool has_mark_of_arkworks(base::ByteView contributions) {
  return contributions.size() == kCircuitHashBytes + 4 &&
         base::as_text(contributions).starts_with(kMarkOfArkworks);
}

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
