#pragma once

#include <span>

#include "network/store/postgres/connection.h"

// Creates and updates the schema. The migrations are api/sql/postgres/NNNN_*.sql, and are embedded
// in the program; schema.sql beside them shows their result. They cannot be undone. The database
// stores the number of applied migrations, and the digest of their texts.
//
// Never change the text of a released migration, not even a comment: programs would refuse all
// existing databases.
//
// During an upgrade, programs of two consecutive versions use the same database. A migration can
// therefore only add: a table, a column with a default, an index, or a new version of a function
// that accepts the old calls. A later migration can remove what programs no longer use. It then
// sets schema_version.least_known to the number of migrations that a program must know, and
// programs that know fewer reject the database. So far, only databases converted from release 1
// have that column.
//
// A migration may alter only the tables that kLockTables in migrations.cpp names.
namespace zkp::network::store::postgres {

// Returns the SQL texts of the migrations, in order.
std::span<const char* const> migrations();
// Returns the two scripts that convert a database of format 1 (see ../format_1.h). They run before
// and after the migrations of format 2.
std::span<const char* const> format_1_conversion();

// Applies the missing migrations in one transaction, and leaves a newer schema as it is. If several
// services start at the same time, one of them migrates and the others wait. Fails with
// failed_precondition if this program is too old for the schema or the schema was made with other
// texts, and with `unavailable` while programs of release 1 use the database.
base::Status migrate(Connection& connection);

// Returns whether no network has ever used the database.
base::Result<bool> is_empty(Connection& connection);

// Fails with failed_precondition if the schema is older than this program, or if migrate() would.
base::Status check_version(Connection& connection);

}  // namespace zkp::network::store::postgres
