#include <algorithm>

#include <fmt/format.h>

#include "prover/ceremony/transcript.h"
#include "prover/formats/points.h"
#include "prover/formats/prime.h"
#include "prover/formats/ptau_layout.h"
#include "prover/systems/groth16/ceremony/new_key.h"
#include "prover/systems/groth16/ceremony/wasm_point.h"

// The circuit hash of snarkjs: the transcript of a key before its first contribution.
namespace zkp::prover::groth16 {
namespace {

using curve::Fq;
using curve::G1;
using field::Limbs;

constexpr std::size_t kPointsPerChunk = std::size_t{1} << 14;

// Hashes the key in the order of snarkjs. `add_h` adds the points of H.
template <class AddH>
base::Bytes contributions_with_hash(const ProvingKey& key, const AddH& add_h) {
  ceremony::Transcript hash;
  hash.add_point(key.verifying.alpha1);
  hash.add_point(key.beta1);
  hash.add_point(key.verifying.beta2);
  hash.add_point(key.verifying.gamma2);
  hash.add_point(key.delta1);
  hash.add_point(key.verifying.delta2);
  hash.add_list(key.verifying.ic);
  add_h(hash);
  hash.add_list(key.c);
  hash.add_list(key.a);
  hash.add_list(key.b1);
  hash.add_list(key.b2);
  const auto digest = hash.finish();
  base::Bytes section(digest.begin(), digest.end());
  section.resize(digest.size() + 4);  // no contributions
  return section;
}

const std::uint8_t* power_at(base::ByteView from_section_2, std::size_t exponent) {
  return &from_section_2[exponent * formats::kPointBytes<G1Affine>];
}
RawPoint load_raw(const std::uint8_t* from) {
  return {formats::load_limbs(from), formats::load_limbs(from + sizeof(Limbs))};
}
// Reduces the coordinates, because field arithmetic requires it. The
// point itself is not checked here.
G1Affine load_point(const std::uint8_t* from) {
  const auto reduced = [](const Limbs& any) { return Fq{Fq::montgomery_multiply(Fq::kR, any)}; };
  const RawPoint raw = load_raw(from);
  return {reduced(raw.x), reduced(raw.y)};
}

// Adds (tau^(n + i) - tau^i) G1 for i < n - 1: the points of H in monomial form, before the
// division by delta.
// snarkjs reads 2^14 points at a time and does not shorten the last read. For n > 2^14 it therefore
// hashes n points instead of n - 1. The extra one needs tau^(2n - 1). A ceremony of exactly this
// size does not have it, and snarkjs uses the bytes that follow section 2 instead.
// REQUIRES: from_section_2 has at least 2n * 64 bytes.
void add_monomial_h(ceremony::Transcript& hash, base::ByteView from_section_2,
                    std::size_t domain_size) {
  hash.add_u32(static_cast<std::uint32_t>(domain_size - 1));
  const std::size_t count = domain_size - 1 <= kPointsPerChunk ? domain_size - 1 : domain_size;
  std::vector<G1> differences;
  for (std::size_t first = 0; first < count; first += kPointsPerChunk) {
    const std::size_t end = std::min(count, first + kPointsPerChunk);
    differences.clear();
    for (std::size_t i = first; i < end; ++i) {
      const std::uint8_t* upper = power_at(from_section_2, domain_size + i);
      const G1Affine lower = load_point(power_at(from_section_2, i));
      differences.push_back(i == domain_size - 1 ? subtract_as_wasm(load_raw(upper), lower)
                                                 : G1::from_affine(load_point(upper)) + -lower);
    }
    const auto points = curve::to_affine_batch<curve::G1Params>(differences);
    hash.add_points(std::span<const G1Affine>(points));
  }
}

}  // namespace

base::Bytes initial_contributions(const ProvingKey& key) {
  return contributions_with_hash(key, [&](ceremony::Transcript& hash) { hash.add_list(key.h); });
}

base::Result<base::Bytes> initial_contributions(const ProvingKey& key, base::ByteView ptau) {
  if (key.delta1 != curve::g1_generator()) {
    return base::Error{base::ErrorCode::failed_precondition,
                       "zkey: delta is not the generator: the key has been contributed to"};
  }
  ZKP_TRY(const formats::PtauLayout layout, formats::PtauLayout::parse(ptau, key.domain_log));
  // Section 2 and the bytes after it. There are at least 64, because section 12 is elsewhere.
  const auto offset = static_cast<std::size_t>(layout.tau_g1.data() - ptau.data());
  const base::ByteView from_section_2 = ptau.subspan(offset);
  const std::size_t wanted = 2 * key.domain_size() * formats::kPointBytes<G1Affine>;
  if (from_section_2.size() < wanted) {
    return layout.file.error(fmt::format("section 2 and what follows have {} bytes, want {}",
                                         from_section_2.size(), wanted));
  }
  return contributions_with_hash(key, [&](ceremony::Transcript& hash) {
    add_monomial_h(hash, from_section_2, key.domain_size());
  });
}

}  // namespace zkp::prover::groth16
