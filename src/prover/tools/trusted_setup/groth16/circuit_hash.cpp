#include "prover/tools/trusted_setup/groth16/circuit_hash.h"

#include <vector>

#include <fmt/format.h>

#include "prover/circom/formats/points.h"
#include "prover/systems/groth16/formats/zkey.h"
#include "prover/tools/trusted_setup/groth16/wasm_point.h"

namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {
namespace {

using math::Fq;
using math::G1;

const std::uint8_t* power_at(base::ByteView powers, std::size_t exponent) {
  return &powers[exponent * circom::kPointBytes<math::G1Affine>];
}
RawPoint load_raw(const std::uint8_t* from) { return base::load_le<RawPoint>(from); }
// Reduces the coordinates, because field arithmetic requires it. The
// point itself is not checked here.
math::G1Affine load_point(const std::uint8_t* from) {
  const auto reduced = [](const Fq::Integer& any) {
    return Fq{Fq::montgomery_multiply(Fq::kR, any)};
  };
  const RawPoint raw = load_raw(from);
  return {reduced(raw.x), reduced(raw.y)};
}

template <class Point>
base::Status add_list(Transcript& hash, const systems::groth16::ZkeyLayout& key,
                      base::ByteView section, HashedInfinity infinity) {
  constexpr std::uint8_t kInfinityFlag = 0x40;
  hash.add_u32(static_cast<std::uint32_t>(section.size() / sizeof(Point)));
  base::Bytes bytes;
  while (!section.empty()) {
    ZKP_TRY(const auto point,
            circom::take_point<Point>(key.file, section, circom::PointChecks::none, "a point"));
    bytes.clear();
    append_uncompressed(bytes, point);
    if (point.is_infinity() && infinity == HashedInfinity::flag) bytes[0] = kInfinityFlag;
    hash.add(bytes);
  }
  return {};
}

}  // namespace

void add_header_points(Transcript& hash, const systems::groth16::ProvingKeyHeader& key) {
  hash.add_point(key.verifying.alpha1);
  hash.add_point(key.beta1);
  hash.add_point(key.verifying.beta2);
  hash.add_point(key.verifying.gamma2);
  hash.add_point(key.delta1);
  hash.add_point(key.verifying.delta2);
}

std::size_t hashed_h_count(std::size_t domain_size) {
  return domain_size <= std::size_t{1} << 14 ? domain_size - 1 : domain_size;
}

void add_monomial_h(Transcript& hash, base::ByteView powers, std::size_t first, std::size_t count) {
  const std::size_t domain_size = powers.size() / circom::kPointBytes<math::G1Affine> / 2;
  std::vector<G1> differences;
  differences.reserve(count);
  for (std::size_t i = first; i < first + count; ++i) {
    const std::uint8_t* upper = power_at(powers, domain_size + i);
    const math::G1Affine lower = load_point(power_at(powers, i));
    differences.push_back(i == domain_size - 1 ? subtract_as_wasm(load_raw(upper), lower)
                                               : G1::from_affine(load_point(upper)) + -lower);
  }
  const auto points = math::to_affine_batch<math::G1Params>(differences);
  hash.add_points(std::span<const math::G1Affine>(points));
}

base::Result<base::ByteView> hashed_powers(base::ByteView ptau, const circom::PtauLayout& layout,
                                           std::size_t domain_size) {
  const auto offset = static_cast<std::size_t>(layout.tau_g1.data() - ptau.data());
  const std::size_t size_bytes = 2 * domain_size * sizeof(math::G1Affine);
  if (ptau.size() - offset >= size_bytes) return ptau.subspan(offset, size_bytes);
  return layout.file.error(fmt::format("section 2 and what follows have {} bytes, want {}",
                                       ptau.size() - offset, size_bytes));
}

base::Result<TranscriptHash> circuit_hash_of(const systems::groth16::ZkeyLayout& first,
                                             base::ByteView ptau, HashedInfinity infinity) {
  constexpr std::size_t kPiece = 1 << 14;
  const std::size_t domain_size = std::size_t{1} << first.domain_log2;
  ZKP_TRY(const auto layout, circom::PtauLayout::parse_powers(ptau));
  ZKP_TRY(const base::ByteView powers, hashed_powers(ptau, layout, domain_size));
  ZKP_TRY(const systems::groth16::ProvingKeyHeader header,
          first.read_header(circom::PointChecks::subgroup));
  Transcript hash;
  add_header_points(hash, header);
  ZKP_CHECK(add_list<math::G1Affine>(hash, first, first.ic, infinity));
  hash.add_u32(static_cast<std::uint32_t>(domain_size - 1));
  const std::size_t h_count = hashed_h_count(domain_size);
  for (std::size_t done = 0; done < h_count; done += kPiece) {
    add_monomial_h(hash, powers, done, std::min(kPiece, h_count - done));
  }
  for (const base::ByteView section : {first.c, first.a, first.b1}) {
    ZKP_CHECK(add_list<math::G1Affine>(hash, first, section, infinity));
  }
  ZKP_CHECK(add_list<math::G2Affine>(hash, first, first.b2, infinity));
  return hash.finish();
}

base::Bytes without_contributions(const TranscriptHash& circuit_hash) {
  base::Bytes section(circuit_hash.begin(), circuit_hash.end());
  section.resize(section.size() + 4);
  return section;
}

base::Bytes write_development_key(systems::groth16::ProvingKey key, base::ByteView mark) {
  Transcript hash;
  add_header_points(hash, key);
  hash.add_list(key.verifying.ic);
  hash.add_list(key.h);
  hash.add_list(key.c);
  hash.add_list(key.a);
  hash.add_list(key.b1);
  hash.add_list(key.b2);
  key.contributions = without_contributions(hash.finish());
  std::ranges::copy(mark, key.contributions.begin());
  return systems::groth16::write_zkey(key);
}

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
