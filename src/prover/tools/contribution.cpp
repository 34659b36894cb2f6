#include "prover/tools/contribution.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/crypto/sha256.h"

namespace zkp::prover::tools::trusted_setup {
namespace {

using base::Error;
using base::ErrorCode;

// snarkjs cuts a name after 64 UTF-16 units, which is how JavaScript counts characters.
constexpr std::size_t kMaxNameUnits = 64;
// A file stores the size of a name or of a beacon's value in one byte.
constexpr std::size_t kMaxFieldBytes = 255;

// Returns the length of a UTF-8 text in UTF-16 units. Characters of four bytes count twice.
std::size_t utf16_units(std::string_view text) {
  std::size_t units = 0;
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    if ((byte & 0xc0) != 0x80) units += byte >= 0xf0 ? 2 : 1;
  }
  return units;
}

bool is_control(char c) {
  const auto byte = static_cast<unsigned char>(c);
  return byte < 0x20 || byte == 0x7f;
}

}  // namespace

base::Status check_beacon(const Beacon& beacon) {
  if (beacon.value.empty() || beacon.value.size() > kMaxFieldBytes) {
    return Error{ErrorCode::invalid_argument, fmt::format("a beacon of {} bytes, want 1 to {}",
                                                          beacon.value.size(), kMaxFieldBytes)};
  }
  if (beacon.iterations_log2 < Beacon::kMinIterationsLog2 ||
      beacon.iterations_log2 > Beacon::kMaxIterationsLog2) {
    return Error{ErrorCode::invalid_argument,
                 fmt::format("a beacon of 2^{} hashes, want 2^{} to 2^{}", beacon.iterations_log2,
                             Beacon::kMinIterationsLog2, Beacon::kMaxIterationsLog2)};
  }
  return {};
}

base::Status check_parameters(const ContributionInfo& parameters) {
  if (const std::size_t units = utf16_units(parameters.name);
      units > kMaxNameUnits || parameters.name.size() > kMaxFieldBytes) {
    return Error{ErrorCode::invalid_argument,
                 fmt::format("a name of {} characters, want at most {}", units, kMaxNameUnits)};
  }
  if (std::ranges::any_of(parameters.name, is_control)) {
    return Error{ErrorCode::invalid_argument, "a name with control characters"};
  }
  return parameters.beacon ? check_beacon(*parameters.beacon) : base::Status{};
}

base::Result<Seed> seed_of(const Beacon& beacon, const std::stop_token& stop,
                           const Progress& progress) {
  ZKP_CHECK(check_beacon(beacon));
  const std::uint64_t iterations = std::uint64_t{1} << beacon.iterations_log2;
  const auto per_step = static_cast<std::uint32_t>(std::min<std::uint64_t>(iterations, 1 << 16));
  base::Sha256Digest digest = base::repeated_sha256(beacon.value, per_step);
  for (std::uint64_t done = per_step; done < iterations; done += per_step) {
    if (stop.stop_requested()) return Error{ErrorCode::cancelled, "the beacon was cancelled"};
    if (progress) progress(static_cast<double>(done) / static_cast<double>(iterations), "beacon");
    digest = base::repeated_sha256(digest, per_step);
  }
  Seed seed;
  std::ranges::copy(digest, seed.reveal_mutable().begin());
  return seed;
}

Seed seed_of(base::Random& random, std::string_view entropy) {
  base::SecretBytes fresh(64);
  random.fill(fresh.reveal_mutable());
  base::Blake2bStream hash;
  hash.update(fresh.reveal());
  hash.update(base::as_bytes(entropy));
  return Seed(hash.finish());
}

}  // namespace zkp::prover::tools::trusted_setup
