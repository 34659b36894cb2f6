#pragma once

#include "cluster/store/sqlite/database.h"

// Implements TaskStore::hash_keys() and hash_next_keys(). REQUIRES: a transaction is open.
namespace zkp::cluster::store::sqlite {

base::Status hash_keys(DbConnection& connection, const ProjectId& project,
                       const std::vector<std::string>& plain_keys);
base::Result<bool> hash_next_keys(DbConnection& connection, std::size_t limit);

}  // namespace zkp::cluster::store::sqlite
