#pragma once

#include <filesystem>
#include <memory>

#include "cluster/store/store.h"

// The store for a network that runs in one process (`zkp dev`): an SQLite file in a data folder.
namespace zkp::cluster::store {

inline constexpr const char* kSqliteFile = "zkp.db";
// The folder for open_file_artifacts(), beside that file.
inline constexpr const char* kArtifactsFolder = "artifacts";

// Opens the store in a folder, and locks the folder. Creates the folder and the file if they are
// missing. Fails with `unavailable` if another process uses the folder, with failed_precondition if
// the schema is newer than this program, and with data_loss if the file is not a database.
//
// One thread writes, and combines the writes of all waiting callers into one commit. Reads use
// other connections, and do not wait for writes.
[[nodiscard]] base::Result<std::unique_ptr<Store>> open_sqlite_store(
    const std::filesystem::path& folder);

// Opens the store for a command that runs beside the process that has locked the folder. That
// process gets no notifications of the command's writes. Fails with failed_precondition if the
// schema is not the current one.
[[nodiscard]] base::Result<std::unique_ptr<Store>> open_sqlite_store_without_lock(
    const std::filesystem::path& folder);

namespace sqlite {
class Database;
// REQUIRES: the database has the current schema.
std::unique_ptr<Store> make_store(std::unique_ptr<Database> database);
// REQUIRES: the store was made by make_store().
Database& database_of(Store& store);
}  // namespace sqlite

}  // namespace zkp::cluster::store
