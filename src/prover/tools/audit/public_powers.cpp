#include "prover/tools/audit/public_powers.h"

#include <filesystem>

#include <fmt/format.h>

#include "base/crypto/blake2b.h"
#include "base/crypto/sha256.h"
#include "base/hex.h"
#include "prover/progress_meter.h"
#include "prover/tools/audit/public_hashes.h"

namespace zkp::prover::tools::audit {
namespace {

constexpr std::uint32_t kPublicPower = 28;  // Both ceremonies have this power.

template <class Stream>
base::Result<std::string> hash_in_pieces(base::ByteView file, const Job& job) {
  constexpr std::size_t kPieceBytes = 16 << 20;
  ProgressMeter meter(job.progress, static_cast<double>(file.size()));
  Stream hash;
  while (!file.empty()) {
    if (job.stop.stop_requested()) return base::Error{base::ErrorCode::cancelled, "interrupted"};
    const base::ByteView piece = file.first(std::min(file.size(), kPieceBytes));
    hash.update(piece);
    meter.add(static_cast<double>(piece.size()), "hash of the powers");
    file = file.subspan(piece.size());
  }
  return base::to_hex(hash.finish());
}

struct PublicCeremony {
  const char* title;
  const char* file_prefix;
  const char* source;  // Who has published the hashes.
  unsigned first_power;
  std::span<const std::string_view> hashes;
  base::Result<std::string> (*hash)(base::ByteView, const Job&);

  [[nodiscard]] std::string file_name(std::uint32_t power) const {
    return file_prefix + (power == kPublicPower ? "" : fmt::format("_{:02}", power)) + ".ptau";
  }
  [[nodiscard]] bool has_file_named(std::string_view name) const {
    for (unsigned power = first_power; power < first_power + hashes.size(); ++power) {
      if (name == file_name(power)) return true;
    }
    return false;
  }
};

const PublicCeremony kPublicCeremonies[] = {
    {"Hermez' ceremony", "powersOfTau28_hez_final", "snarkjs publishes", kFirstHermezPower,
     kHermezHashes, hash_in_pieces<base::Blake2bStream>},
    {"the Perpetual Powers of Tau", "ppot_0080", "its users publish", kFirstPerpetualPower,
     kPerpetualHashes, hash_in_pieces<base::Sha256Stream>}};

}  // namespace

base::Status audit_public_origin(const File& ptau, std::uint32_t power,
                                 std::uint32_t ceremony_power, const Job& job, Report& report) {
  for (const PublicCeremony& ceremony : kPublicCeremonies) {
    const std::size_t index = power - ceremony.first_power;
    if (ceremony_power != kPublicPower || index >= ceremony.hashes.size()) continue;
    ZKP_TRY(const std::string hash, ceremony.hash(ptau.bytes, job));
    if (hash != ceremony.hashes[index]) continue;
    report.public_powers = fmt::format("{} of {}", ceremony.file_name(power), ceremony.title);
    report.checked.push_back(fmt::format("{} is {}: it has the hash that {}.", ptau.name,
                                         report.public_powers, ceremony.source));
    return {};
  }
  report.not_checked.push_back(fmt::format(
      "Who has contributed to {}. It is none of the public files that zkp knows.", ptau.name));
  const std::string name = std::filesystem::path(ptau.name).filename().string();
  for (const PublicCeremony& ceremony : kPublicCeremonies) {
    if (!ceremony.has_file_named(name)) continue;
    report.warning(
        "not_the_public_file", ptau,
        fmt::format("it has the name of a file of {}, but another hash", ceremony.title));
  }
  return {};
}

}  // namespace zkp::prover::tools::audit
