#pragma once

#include "network/store/postgres/database.h"

// PostgreSQL's implementation of UploadStore.
namespace zkp::network::store::postgres {

// REQUIRES: the database outlives the result.
std::unique_ptr<UploadStore> make_uploads(Database& database);

}  // namespace zkp::network::store::postgres
