#pragma once

#include <stop_token>

#include "network/store/artifact_store.h"
#include "network/store/format_1.h"
#include "prover/checker.h"
#include "services/input_seal/input_seal.h"
#include "services/input_seal/shared_key.h"

// The second step of the conversion in network/store/format_1.h: what SQL cannot do.
namespace zkp::services::format_1 {

struct Ports {
  network::store::Store& store;
  std::unique_ptr<network::store::Unconverted> unconverted;
  network::store::ArtifactStore& artifacts;
  const prover::Checker& proofs;
  const std::optional<SharedKey>& key;
  const InputSeal& seal;
  base::Random& random;
};

// Reads the inputs of circuits from their witness programs, encrypts the inputs of held tasks for the
// workers, and resumes the tasks. It can be interrupted and repeated, also by several processes at
// once. A task whose inputs the key does not open stays held, and the log says so.
// failed_precondition if tasks are held and there is no key.
base::Status finish_conversion(const Ports& ports, const std::stop_token& stop);

}  // namespace zkp::services::format_1
