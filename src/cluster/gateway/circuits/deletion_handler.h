#pragma once

#include <string>

#include "cluster/gateway/circuits/stored_files.h"
#include "cluster/gateway/lookup/circuit_directory.h"
#include "cluster/gateway/requests/caller.h"
#include "cluster/store/artifact_store.h"
#include "io/http/message.h"

namespace zkp::cluster::gateway {

// Serves DELETE /api/v1/circuits/{type}, for one version ("vote@2") or all versions. Thread-safe.
class DeletionHandler {
 public:
  // REQUIRES: all of these objects outlive the handler.
  struct Dependencies {
    store::Store& store;
    store::ArtifactStore& artifacts;
    const CircuitDirectory& directory;
    FileSizes& sizes;
    const FilePins& pins;
    const base::Clock& clock;
  };
  explicit DeletionHandler(const Dependencies& deps) : deps_(deps) {}

  // Deletes the versions, and then those of their files that nothing else uses. Fails with
  // `conflict` for a built-in circuit, if unfinished tasks need one of the versions, or if the
  // current version would be deleted while others remain. This call blocks.
  [[nodiscard]] base::Result<io::http::Response> remove(const io::http::Request& request) const;

 private:
  using Circuits = std::vector<store::Circuit>;
  [[nodiscard]] base::Result<Circuits> find(const statement::CircuitReference& wanted) const;
  [[nodiscard]] base::Result<io::http::Response> remove(const Caller& caller,
                                                        const Circuits& versions) const;
  [[nodiscard]] base::Error no_such_circuit(const statement::ProjectId& project,
                                            const std::string& name) const;

  const Dependencies deps_;
};

}  // namespace zkp::cluster::gateway
