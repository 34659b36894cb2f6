#pragma once

#include <memory>
#include <string>

#include "cluster/store/artifact_store.h"
#include "cluster/store/postgres/postgres_options.h"

namespace zkp::io::s3 {
class Bucket;
}

// Where the ArtifactStore of a cluster puts new bytes, and which program uses it.
namespace zkp::cluster::store {

struct ObjectStorage {
  std::shared_ptr<io::s3::Bucket> bucket;  // If it is null, new bytes go into the database.
  // The name of this program, for ArtifactStore::problems().
  std::string program;
  bool is_coordinator = false;
};

// Opens a store that lists its artifacts in the database of open_postgres_store(), and keeps their
// bytes there or in object storage. It never holds an entire file in memory.
[[nodiscard]] base::Result<std::unique_ptr<ArtifactStore>> open_postgres_artifacts(
    const PostgresOptions& options, const ObjectStorage& objects = {});

}  // namespace zkp::cluster::store
