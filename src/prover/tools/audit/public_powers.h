#pragma once

#include <span>

#include "prover/job.h"
#include "prover/tools/audit_report.h"

namespace zkp::prover::tools::audit {

// The files that a public ceremony of the power 28 has published, one for each smaller power.
struct PublicCeremony {
  const char* title;
  const char* file_prefix;
  const char* source;  // Who has published the hashes.
  unsigned first_power;
  std::span<const std::string_view> hashes;
  base::Result<std::string> (*hash)(base::ByteView, const Job&);
};
std::span<const PublicCeremony> public_ceremonies();

// The powers in the header of a .ptau.
struct StatedPowers {
  std::uint32_t of_file, of_ceremony;
};

// Reports whether a .ptau is a published file of a public ceremony, and warns if it only has the
// name of one. It hashes the file if the powers in its header allow that. Fails with cancelled.
base::Status audit_public_origin(const AuditedFile& ptau, StatedPowers powers, const Job& job,
                                 Report& report,
                                 std::span<const PublicCeremony> ceremonies = public_ceremonies());

}  // namespace zkp::prover::tools::audit
