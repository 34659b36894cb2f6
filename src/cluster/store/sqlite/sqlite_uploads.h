#pragma once

#include "cluster/store/sqlite/database.h"

// What other parts of the store do in the tables of SQLite's UploadStore.
namespace zkp::cluster::store::sqlite {

// Fails with not_found if the upload does not exist.
base::Result<Upload> find_upload(DbConnection& connection, const TaskId& id);
// Sums the sizes of the project's open uploads, and its unfinished tasks' uploads and large inputs.
base::Result<std::uint64_t> held_input_bytes(DbConnection& connection, const ProjectId& project);

}  // namespace zkp::cluster::store::sqlite
