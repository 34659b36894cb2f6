#pragma once

#include "cluster/store/postgres/database.h"

// PostgreSQL's implementation of UploadStore.
namespace zkp::cluster::store::postgres {

// REQUIRES: the database outlives the result.
std::unique_ptr<UploadStore> make_uploads(PgDatabase& database);

}  // namespace zkp::cluster::store::postgres
