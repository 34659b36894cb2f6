#pragma once

#include <filesystem>

#include "cli/ceremony/answers.h"
#include "cli/ceremony/remote.h"
#include "services/ceremony/record/receipt.h"

namespace zkp::cli {

struct ContributorOptions {
  std::string token, name, entropy;
  std::filesystem::path receipt;
  std::function<void(const std::string& line)> say;  // It tells the user what happens.
};

// Waits for a turn with each circuit, and contributes. It outlasts restarts of the coordinator and
// lost turns. The receipt's file is kept up to date, so a later call goes on after any error.
// Returns the receipt once it has all circuits. Fails with conflict if the invitation was used before.
base::Result<services::ceremony::Receipt> contribute(const RemoteCeremony& remote,
                                                     const CeremonyStatus& status,
                                                     const ContributorOptions& options,
                                                     const prover::Job& job);

}  // namespace zkp::cli
