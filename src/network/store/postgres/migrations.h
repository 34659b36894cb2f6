#pragma once

#include <span>

#include "network/store/postgres/connection.h"

// Creates and updates the schema. The migrations are api/sql/postgres/NNNN_*.sql, and are embedded
// in the program. They cannot be undone. The database stores the number of applied migrations, and
// the digest of their texts.
//
// Never change the text of a released migration, not even a comment: programs would refuse all existing
// databases.
//
// During an upgrade, programs of two consecutive versions share a database. A migration can
// therefore only add: a table, a column with a default, an index, or a new version of a function
// that accepts the old calls. A later migration can remove what programs no longer use. It sets
// schema_version.min_known to the number of migrations that these programs know. Programs that
// know fewer migrations then reject the database. So far, only converted databases have that column.
//
// A migration may alter only the tables that kLockTables in migrations.cpp names.
namespace zkp::network::store::postgres {

// The SQL texts of the migrations, in order.
std::span<const char* const> migrations();
// What runs before and after those of format 2, to convert a database of format 1 (../format_1.h).
std::span<const char* const> format_1_conversion();

// Applies the missing migrations in one transaction. If several services start at the same time,
// one of them does it and the others wait. Does not change a newer schema. failed_precondition if
// this program is too old for the schema, or if the schema was made with other texts. unavailable
// while programs of release 1 use the database.
base::Status migrate(Connection& connection);

// Whether no network has ever used the database.
base::Result<bool> is_empty(Connection& connection);

// failed_precondition if the schema is older than this program, and in the cases of migrate().
base::Status check_version(Connection& connection);

}  // namespace zkp::network::store::postgres
