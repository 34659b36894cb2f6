#pragma once

#include <span>

#include "cluster/store/sqlite/connection.h"

// Creates and updates the schema. The migrations are api/sql/sqlite/NNNN_*.sql, and are embedded in
// the program. They cannot be undone. The database file stores the number of applied migrations,
// and a digest of their texts as its application id.
namespace zkp::cluster::store::sqlite {

// Returns the SQL texts of the migrations, in order.
std::span<const char* const> migrations();
// Returns the two scripts that convert a database of format 1 (see ../format_1.h). They run before
// and after the migrations of format 2.
std::span<const char* const> format_1_conversion();

// Applies the missing migrations in one transaction. Fails with failed_precondition if the schema
// is newer than this program, or was made with other texts.
base::Status migrate(DbConnection& connection);

// Fails with failed_precondition if the schema is older or newer than this program.
base::Status check_version(DbConnection& connection);

}  // namespace zkp::cluster::store::sqlite
