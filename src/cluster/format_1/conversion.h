#pragma once

#include <stop_token>

#include "cluster/input_seal/input_seal.h"
#include "cluster/input_seal/shared_key.h"
#include "cluster/proofs/checker.h"
#include "cluster/store/artifact_store.h"
#include "cluster/store/format_1.h"

// Finishes the conversion of a database of release 1, whose format is "format 1". The first step is
// in cluster/store/format_1.h. This second step does what SQL cannot do.
namespace zkp::cluster::format_1 {

struct Dependencies {
  store::Store& store;
  std::unique_ptr<store::Unconverted> unconverted;
  store::ArtifactStore& artifacts;
  const proofs::Checker& checker;
  const std::optional<SharedKey>& key;  // The key of release 1 decrypts the old inputs.
  const InputSeal& seal;                // The workers' public key encrypts them again.
  base::Random& random;
};

// Reads the input signals of circuits from their witness programs. Then re-encrypts the inputs of
// the held (not yet converted) tasks for the workers, and resumes these tasks. The call can be
// interrupted and repeated, even by several processes at once. If the key does not decrypt a task's
// inputs, the task stays held and the log says so. Fails with failed_precondition if tasks are held
// and there is no key.
base::Status finish_conversion(const Dependencies& deps, const std::stop_token& stop);

}  // namespace zkp::cluster::format_1
