#include "prover/tools/audit/public_powers.h"

#include <filesystem>

#include <fmt/format.h>

#include "base/crypto/blake2b.h"
#include "base/crypto/sha256.h"
#include "base/hex.h"
#include "prover/job.h"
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

std::string file_name_of(const PublicCeremony& ceremony, std::uint32_t power) {
  return ceremony.file_prefix + (power == kPublicPower ? "" : fmt::format("_{:02}", power)) +
         ".ptau";
}

bool has_file_named(const PublicCeremony& ceremony, std::string_view name) {
  for (unsigned i = 0; i < ceremony.hashes.size(); ++i) {
    if (name == file_name_of(ceremony, ceremony.first_power + i)) return true;
  }
  return false;
}

const PublicCeremony kPublicCeremonies[] = {
    {"Hermez' ceremony", "powersOfTau28_hez_final", "snarkjs publishes", kFirstHermezPower,
     kHermezHashes, hash_in_pieces<base::Blake2bStream>},
    {"the Perpetual Powers of Tau", "ppot_0080", "its users publish", kFirstPerpetualPower,
     kPerpetualHashes, hash_in_pieces<base::Sha256Stream>}};

}  // namespace

std::span<const PublicCeremony> public_ceremonies() { return kPublicCeremonies; }

base::Status audit_public_origin(const AuditedFile& ptau, StatedPowers powers, const Job& job,
                                 Report& report, std::span<const PublicCeremony> ceremonies) {
  for (const PublicCeremony& ceremony : ceremonies) {
    const std::size_t index = powers.of_file - ceremony.first_power;
    if (powers.of_ceremony != kPublicPower || index >= ceremony.hashes.size()) continue;
    ZKP_TRY(const std::string hash, ceremony.hash(ptau.bytes, job));
    if (hash != ceremony.hashes[index]) continue;
    report.public_powers =
        fmt::format("{} of {}", file_name_of(ceremony, powers.of_file), ceremony.title);
    report.checked.push_back(fmt::format("{} is {}: it has the hash that {}.", ptau.name,
                                         report.public_powers, ceremony.source));
    return {};
  }
  report.not_checked.push_back(fmt::format(
      "Who has contributed to {}. It is none of the public files that zkp knows.", ptau.name));
  const std::string name = std::filesystem::path(ptau.name).filename().string();
  for (const PublicCeremony& ceremony : ceremonies) {
    if (!has_file_named(ceremony, name)) continue;
    report.warning(
        "not_the_public_file", ptau,
        fmt::format("it has the name of a file of {}, but another hash", ceremony.title));
  }
  return {};
}

}  // namespace zkp::prover::tools::audit
