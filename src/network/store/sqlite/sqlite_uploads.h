#pragma once

#include <memory>

#include "network/store/sqlite/writer.h"
#include "network/store/upload_store.h"

namespace zkp::network::store::sqlite {

// REQUIRES: the writer outlives all calls.
std::unique_ptr<UploadStore> make_uploads(Writer& writer);

// For submissions, which use these in their own transaction. See UploadStore::find() and
// UploadCounts::held_bytes.
base::Result<Upload> find_upload(Connection& connection, const TaskId& id);
base::Result<std::uint64_t> held_input_bytes(Connection& connection, const ProjectId& project);

}  // namespace zkp::network::store::sqlite
