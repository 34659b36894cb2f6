#include "prover/tools/trusted_setup/powers/exchange.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/size.h"
#include "prover/math/pairing/subgroup.h"
#include "prover/math/parallel/loops.h"
#include "prover/math/points/point_sign.h"
#include "prover/tools/trusted_setup/powers_sections.h"

namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE {
namespace {

using math::AffinePoint;

constexpr std::uint8_t kNegativeFlag = 0x80, kInfinityFlag = 0x40;

// Returns what is wrong, or null. It does not check the subgroup.
template <class Params>
const char* decode_point(const std::uint8_t* bytes, Form form, AffinePoint<Params>& point) {
  constexpr const char* kTooLarge = "has a coordinate not below the prime";
  constexpr const char* kOffCurve = "is not on its curve";
  constexpr const char* kInfinite = "is infinity";
  if ((bytes[0] & kInfinityFlag) != 0) return kInfinite;
  if (form == Form::uncompressed) {
    if (!read_coordinate(bytes, point.x) || !read_coordinate(bytes + sizeof(point.x), point.y)) {
      return kTooLarge;
    }
    if (point.is_infinity()) return kInfinite;
    return point.is_on_curve() ? nullptr : kOffCurve;
  }
  std::array<std::uint8_t, sizeof(point.x)> x;
  std::copy_n(bytes, x.size(), x.begin());
  x[0] &= kNegativeFlag - 1;
  if (!read_coordinate(x.data(), point.x)) return kTooLarge;
  const auto found = math::point_with_x<Params>(point.x, (bytes[0] & kNegativeFlag) != 0);
  if (found) point = *found;
  return found ? nullptr : kOffCurve;
}

TranscriptHash first_hash_of(base::ByteView file) {
  TranscriptHash hash;
  std::copy_n(file.begin(), kHashBytes, hash.begin());
  return hash;
}

std::uint64_t challenge_bytes(std::uint32_t power) { return kHashBytes + powers_bytes(power); }
std::uint64_t response_bytes(std::uint32_t power) {
  return kHashBytes + powers_bytes(power) / 2 + kProofsBytes;
}

// Guesses what a file of the wrong size is instead.
std::string guess_kind(base::ByteView file) {
  if (base::as_text(file).starts_with(circom::kPtauFile.magic)) return "it is a .ptau";
  for (std::uint32_t power = 1; power <= kMaxPower; ++power) {
    for (const auto& [kind, size] : {std::pair("challenge", challenge_bytes(power)),
                                     std::pair("response", response_bytes(power))}) {
      if (file.size() == size) return fmt::format("that is a {} of power {}", kind, power);
    }
  }
  return fmt::format("it is incomplete, of another curve than {}, or of an unknown kind",
                     math::curve_constants::kTitle);
}

}  // namespace

template <class Params>
base::Bytes encode(std::span<const AffinePoint<Params>> points, Form form) {
  const std::size_t size = encoded_bytes<Params>(form);
  base::Bytes bytes;
  bytes.reserve((points.size() + 1) * size);
  for (const AffinePoint<Params>& point : points) {
    const std::size_t at = bytes.size();
    append_uncompressed(bytes, point);
    if (form == Form::uncompressed) continue;
    bytes.resize(at + size);
    if (point.is_infinity()) bytes[at] |= kInfinityFlag;
    if (math::is_negative(point.y)) bytes[at] |= kNegativeFlag;
  }
  return bytes;
}

template <class Params>
base::Result<std::vector<AffinePoint<Params>>> decode(base::ByteView bytes, Form form,
                                                      const Origin& origin, const Job& job) {
  constexpr std::size_t kPointsPerTask = 256;
  const auto error = [&origin](std::size_t index, const char* fault) {
    return fault_in(origin.file, base::Reason::malformed,
                    fmt::format("{}[{}] {}", origin.list, origin.first + index, fault));
  };
  const std::size_t size = encoded_bytes<Params>(form);
  ZKP_ASSERT(bytes.size() % size == 0);
  std::vector<AffinePoint<Params>> points(bytes.size() / size);
  std::vector<const char*> faults(points.size());
  math::parallel::for_chunks(points.size(), kPointsPerTask,
                             [&](std::size_t begin, std::size_t end) {
                               for (std::size_t i = begin; i < end; ++i) {
                                 faults[i] = decode_point(&bytes[i * size], form, points[i]);
                               }
                             });
  for (std::size_t i = 0; i < faults.size(); ++i) {
    if (faults[i] != nullptr) return error(i, faults[i]);
  }
  if (const auto index = math::find_outside_subgroup<Params>(points, job.random, job.kernels))
    return error(*index, "is not in its subgroup");
  return points;
}

base::Result<Challenge> Challenge::parse(base::ByteView file) {
  for (std::uint32_t power = 1; power <= kMaxPower; ++power) {
    if (file.size() != challenge_bytes(power)) continue;
    return Challenge{power, first_hash_of(file), file.subspan(kHashBytes)};
  }
  return fault_in(
      base::Subject::challenge, base::Reason::wrong_file,
      fmt::format("file has {} bytes, want {} * 2^power + {} for a power of 1 to {}: {}",
                  file.size(), kPowersBytesPerRow, challenge_bytes(0) - kPowersBytesPerRow,
                  kMaxPower, guess_kind(file)));
}

base::Result<ResponseFile> ResponseFile::parse(base::ByteView file, std::uint32_t power,
                                               const Job& job) {
  if (file.size() != response_bytes(power)) {
    return fault_in(base::Subject::response, base::Reason::wrong_file,
                    fmt::format("file has {} bytes, want {} for the power {}: {}", file.size(),
                                response_bytes(power), power, guess_kind(file)));
  }
  ZKP_TRY(const KnowledgeProofs proofs, decode_proofs(file.last(kProofsBytes), job));
  return ResponseFile{first_hash_of(file),
                      file.subspan(kHashBytes, base::to_size(powers_bytes(power) / 2)), proofs};
}

base::Result<KnowledgeProofs> decode_proofs(base::ByteView bytes, const Job& job) {
  ZKP_TRY(const auto g1,
          decode<math::G1Params>(bytes.first(6 * sizeof(G1Affine)), Form::uncompressed,
                                 {base::Subject::response, "proofsG1"}, job));
  ZKP_TRY(const auto g2,
          decode<math::G2Params>(bytes.last(3 * sizeof(G2Affine)), Form::uncompressed,
                                 {base::Subject::response, "proofsG2"}, job));
  KnowledgeProofs proofs;
  for (std::size_t i = 0; i < g2.size(); ++i) proofs[i] = {{g1[2 * i], g1[2 * i + 1]}, g2[i]};
  return proofs;
}

template base::Bytes encode(std::span<const G1Affine>, Form);
template base::Bytes encode(std::span<const G2Affine>, Form);
template base::Result<std::vector<G1Affine>> decode<math::G1Params>(base::ByteView, Form,
                                                                    const Origin&, const Job&);
template base::Result<std::vector<G2Affine>> decode<math::G2Params>(base::ByteView, Form,
                                                                    const Origin&, const Job&);

}  // namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE
