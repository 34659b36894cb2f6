#pragma once

#include <filesystem>
#include <memory>

#include "network/store/store.h"

namespace zkp::network::store {

inline constexpr const char* kSqliteFile = "zkp.db";
// The folder for open_file_artifacts(), beside that file.
inline constexpr const char* kArtifactsFolder = "artifacts";

// Opens the store in the SQLite file of a folder. Creates them if they are missing, and
// locks the folder. unavailable if another process uses the folder, failed_precondition if the
// schema is newer than this program, data_loss if the file is not a database.
//
// One thread writes, and combines the writes of all waiting callers into one commit. Reads use
// other connections, and do not wait for writes.
[[nodiscard]] base::Result<std::unique_ptr<Store>> open_sqlite_store(
    const std::filesystem::path& folder);

// The same for a command that runs beside the process that uses the folder. That process gets no
// notifications of the command's writes. failed_precondition if the schema is not the current one.
[[nodiscard]] base::Result<std::unique_ptr<Store>> open_used_sqlite_store(
    const std::filesystem::path& folder);

}  // namespace zkp::network::store
