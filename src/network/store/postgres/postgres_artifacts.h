#pragma once

#include <memory>
#include <string>

#include "network/store/artifact_store.h"
#include "network/store/postgres/postgres_options.h"

namespace zkp::network::s3 {
class Bucket;
}

namespace zkp::network::store {

struct ObjectStorage {
  std::shared_ptr<s3::Bucket> bucket;  // null: new bytes go into the database
  std::string program;                 // this one's name, for ArtifactStore::problems()
  bool is_coordinator = false;
};

// Keeps the list of artifacts in the database of open_postgres_store(), and their bytes there or in
// object storage. No process needs memory for a whole file.
[[nodiscard]] base::Result<std::unique_ptr<ArtifactStore>> open_postgres_artifacts(
    const PostgresOptions& options, const ObjectStorage& objects = {});

}  // namespace zkp::network::store
