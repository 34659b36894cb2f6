#pragma once

#include <memory>

#include "cluster/store/format_1.h"
#include "cluster/store/postgres/postgres_options.h"

namespace zkp::cluster::store {

// Opens the work that remains from the conversion of a PostgreSQL database of format 1.
// REQUIRES: open_postgres_store() has succeeded for this database.
base::Result<std::unique_ptr<Unconverted>> open_postgres_unconverted(
    const PostgresOptions& options);

}  // namespace zkp::cluster::store
