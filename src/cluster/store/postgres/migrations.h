#pragma once

#include <span>

#include "cluster/store/postgres/connection.h"

// Creates and updates the schema. Its texts are in api/sql/postgres, and are embedded in the
// program. The migrations NNNN_*.sql make the tables, which schema.sql shows, and cannot be undone.
// functions.sql has all functions and triggers. The table schema_version stores the number of
// applied migrations, the digest of their texts, the revision of the functions, and the protocol.
//
// Never change the text of a released migration, not even a comment: programs would refuse all
// existing databases. A migration may alter only the tables that kLockTables in migrations.cpp
// names. It defines no function, but it drops those that have left functions.sql or changed their
// signature.
//
// After a change of functions.sql, raise kFunctionsRevision. A program applies the file only if the
// database has an earlier revision or lacks a migration. So an older program never takes a function
// away from a newer one, and a rollback keeps the newer functions.
//
// A change must either only add, so that the older programs keep working, or raise the protocol
// (cluster/protocol_version). Additions are a table, a column with a default, an index, a function,
// and a new body of a function that serves the old calls.
namespace zkp::cluster::store::postgres {

// Returns the SQL texts of the migrations, in order.
std::span<const char* const> migrations();
// Returns the text of functions.sql as its only element.
std::span<const char* const> functions();
inline constexpr std::size_t kFunctionsRevision = 3;
// Returns the two scripts that convert a database of format 1 (see ../format_1.h). They run before
// and after the migrations of format 2.
std::span<const char* const> format_1_conversion();

// Updates the schema in one transaction, and leaves a newer one of the same protocol as it is. If
// several services start at the same time, one of them migrates and the others wait. Fails with
// failed_precondition if the database has a later protocol or was made with other texts. If it has
// an earlier protocol, this fails with `unavailable` until the programs of that protocol have
// stopped, and then requeues the tasks that they were running.
base::Status migrate(PgConnection& connection);

// Returns whether no network has ever used the database.
base::Result<bool> is_empty(PgConnection& connection);

// Fails with failed_precondition if the schema is older than this program, or if migrate() would.
base::Status check_version(PgConnection& connection);

}  // namespace zkp::cluster::store::postgres
