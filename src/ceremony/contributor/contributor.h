#pragma once

#include <filesystem>

#include "ceremony/contributor/answers.h"
#include "ceremony/contributor/remote.h"
#include "ceremony/record/receipt.h"

namespace zkp::ceremony::contributor {

struct ContributeOptions {
  std::string token, name, entropy;
  std::filesystem::path receipt;
  std::function<void(const std::string& line)> say;  // It tells the user what happens.
  bool wants_receipt = false;  // If set, the receipt is saved even for a link that is used up.
};

// Waits for a turn with each circuit, and contributes. It outlasts restarts of the coordinator and
// lost turns. The receipt's file is kept up to date, so a later call goes on after any error.
// Returns the receipt once it has all circuits. Fails with conflict if the invitation was used before.
base::Result<TurnReceipt> contribute(const RemoteCeremony& remote, const CeremonyStatus& status,
                                     const ContributeOptions& options, const prover::Job& job);

}  // namespace zkp::ceremony::contributor
