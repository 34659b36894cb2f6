#include "ceremony/take_over.h"

#include <fmt/format.h>

#include "base/hex.h"
#include "base/os/new_file.h"
#include "ceremony/invitations.h"
#include "ceremony/record/limits.h"

namespace zkp::ceremony {
namespace {

base::Error cannot_continue(const std::string& text) {
  return {base::ErrorCode::invalid_argument, text, base::Reason::mismatch};
}

base::Result<std::size_t> find_free_circuit(const Beginning& beginning, const turns::Start& start,
                                            const std::vector<bool>& is_taken) {
  bool fits_one = false;
  for (std::size_t i = 0; i < beginning.circuits.size(); ++i) {
    if (beginning.circuits[i].start.hash != start.hash) continue;
    if (!is_taken[i]) return i;
    fits_one = true;
  }
  return cannot_continue(
      fits_one
          ? "its circuit has a key already. Give only the latest one"
          : "it was not made from one of these circuits and these powers of tau, or its ceremony "
            "was begun with a snarkjs before 0.7. `zkp zkey verify` tells which");
}

base::Result<std::vector<Contribution>> contributions_in(base::ByteView key, const Track& circuit,
                                                         const turns::Turns& turns) {
  ZKP_TRY(const auto listed, turns.list(key));
  std::vector<Contribution> contributions;
  for (const auto& [hash, parameters] : listed) {
    const std::size_t position = contributions.size() + 1;
    if (parameters.beacon) {
      return cannot_continue(fmt::format(
          "its contribution {} is a beacon, which ends a ceremony. Give the key before that",
          position));
    }
    if (const base::Status fits = check_contributor_name(parameters.name); !fits.ok())
      return cannot_continue(fmt::format("in contribution {}, {}", position, fits.error().message));
    contributions.push_back({.circuit = circuit.name,
                             .position = position,
                             .name = parameters.name,
                             .contributor = contributor_of(base::to_hex(hash)),
                             .hash = base::to_hex(hash),
                             .delta_g2 = {},
                             .is_taken_over = true});
  }
  return contributions;
}

}  // namespace

base::Result<std::vector<Contribution>> take_over(
    const Beginning& beginning, std::span<const prover::tools::audit::AuditedFile> keys,
    const std::filesystem::path& public_folder, const prover::Job& job) {
  ZKP_TRY(const auto* hosting, hosting_of(beginning));
  const turns::Turns& turns = hosting->turns(beginning.phase);
  std::vector<Contribution> all;
  std::vector<bool> is_taken(beginning.circuits.size());
  const auto take = [&](base::ByteView key) -> base::Status {
    ZKP_TRY(const turns::Start start, turns.start_of(key));
    ZKP_TRY(const std::size_t circuit, find_free_circuit(beginning, start, is_taken));
    is_taken[circuit] = true;
    ZKP_TRY(auto own, contributions_in(key, beginning.circuits[circuit], turns));
    if (own.empty()) return {};
    ZKP_TRY(auto file,
            base::NewFile::create(public_folder / FileNames(beginning, circuit).after(own.size())));
    ZKP_TRY(own.back().file,
            digest_of(key, job, [&](base::ByteView piece) { return file.append(piece); }));
    std::ranges::copy(own, std::back_inserter(all));
    return file.save();
  };
  for (const prover::tools::audit::AuditedFile& key : keys) {
    if (const base::Status taken = take(key.bytes); !taken.ok()) return key.add_name(taken.error());
  }
  return all;
}

}  // namespace zkp::ceremony
