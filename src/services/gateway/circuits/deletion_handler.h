#pragma once

#include <string>

#include "network/http/message.h"
#include "network/store/artifact_store.h"
#include "services/gateway/circuits/file_pins.h"
#include "services/gateway/circuits/file_sizes.h"
#include "services/gateway/lookup/circuit_directory.h"
#include "services/gateway/requests/caller.h"

namespace zkp::services::gateway {

// Serves DELETE /api/v1/circuits/{type}, for one version ("vote@2") or all versions. Thread-safe.
class DeletionHandler {
 public:
  // REQUIRES: all of these objects outlive the handler.
  struct Dependencies {
    network::store::Store& store;
    network::store::ArtifactStore& artifacts;
    const CircuitDirectory& directory;
    FileSizes& sizes;
    const FilePins& pins;
    const base::Clock& clock;
  };
  explicit DeletionHandler(const Dependencies& deps) : deps_(deps) {}

  // Deletes the versions, and then those of their files that nothing else uses. Fails with
  // `conflict` for a built-in circuit, if unfinished tasks need one of the versions, or if the
  // current version would be deleted while others remain. This call blocks.
  [[nodiscard]] base::Result<network::http::Response> remove(
      const network::http::Request& request) const;

 private:
  using Circuits = std::vector<network::store::Circuit>;
  [[nodiscard]] base::Result<Circuits> find(const statement::CircuitReference& wanted) const;
  [[nodiscard]] base::Result<network::http::Response> remove(const Caller& caller,
                                                             const Circuits& versions) const;
  [[nodiscard]] base::Error no_such_circuit(const statement::ProjectId& project,
                                            const std::string& name) const;

  const Dependencies deps_;
};

}  // namespace zkp::services::gateway
