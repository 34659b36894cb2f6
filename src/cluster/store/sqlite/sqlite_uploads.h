#pragma once

#include "cluster/store/sqlite/database.h"

// SQLite's implementation of UploadStore, and the queries that other writes make in its table.
namespace zkp::cluster::store::sqlite {

// REQUIRES: the database outlives the result.
std::unique_ptr<UploadStore> make_uploads(Database& database);

// Fails with not_found if the upload does not exist.
base::Result<Upload> find_upload(DbConnection& connection, const TaskId& id);
// Sums the sizes of the project's open uploads, and its unfinished tasks' uploads and large inputs.
base::Result<std::uint64_t> held_input_bytes(DbConnection& connection, const ProjectId& project);

}  // namespace zkp::cluster::store::sqlite
