#include "prover/safety/rules/ceremony_record.h"

#include <algorithm>

#include "prover/formats/points.h"

namespace zkp::prover::safety::inline ZKP_CURVE {
namespace {

constexpr std::size_t kHashBytes = 64, kSavedHashBytes = 216;
constexpr std::size_t kG1Bytes = sizeof(curve::G1Affine), kG2Bytes = sizeof(curve::G2Affine);

// Reads a list that follows its count (u32) at `count_at`. An entry has `fixed_bytes` that begin
// with the new tau or delta in G1, its type (u32, 1 for a beacon), and its parameters with their
// size (u32).
base::Result<CeremonyRecord> read_record(base::ByteView rest, std::size_t count_at,
                                         std::size_t fixed_bytes) {
  const base::Error truncated{base::ErrorCode::invalid_argument,
                              "the list of contributions is truncated"};
  if (rest.size() < count_at + 4) return truncated;
  const auto count = base::load_le<std::uint32_t>(&rest[count_at]);
  rest = rest.subspan(count_at + 4);
  CeremonyRecord record{.listed_count = count};
  base::ByteView x_before = formats::bytes_of(std::span(&curve::g1_generator(), 1));
  x_before = x_before.first(sizeof(curve::Fq));
  for (std::uint32_t i = 0; i < count; ++i) {
    if (rest.size() < fixed_bytes + 8) return truncated;
    const base::ByteView x = rest.first(x_before.size());
    const auto type = base::load_le<std::uint32_t>(&rest[fixed_bytes]);
    const auto parameter_bytes = base::load_le<std::uint32_t>(&rest[fixed_bytes + 4]);
    rest = rest.subspan(fixed_bytes + 8);
    if (rest.size() < parameter_bytes) return truncated;
    rest = rest.subspan(parameter_bytes);
    if (type == 1) {
      ++record.beacon_count;
    } else if (!std::ranges::equal(x, x_before)) {  // Otherwise its secret was 1 or -1.
      ++record.secret_count;
    }
    x_before = x;
  }
  return record;
}

}  // namespace

base::Result<CeremonyRecord> read_phase_1_record(base::ByteView section) {
  return read_record(section, 0, 9 * kG1Bytes + 5 * kG2Bytes + kSavedHashBytes + kHashBytes);
}

base::Result<CeremonyRecord> read_phase_2_record(base::ByteView section) {
  return read_record(section, kHashBytes, 3 * kG1Bytes + kG2Bytes + kHashBytes);
}

}  // namespace zkp::prover::safety::inline ZKP_CURVE
