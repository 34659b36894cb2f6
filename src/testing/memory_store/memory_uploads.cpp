#include "testing/memory_store/memory_uploads.h"

#include <algorithm>

namespace zkp::network::store {

base::Result<TaskId> MemoryUploads::add(const Upload& upload, const UploadLimits& limits) {
  const std::lock_guard lock(mutex_);
  if (upload.circuit && store_.deleted_circuit(upload.project, upload.circuit->to_string()).ok()) {
    return circuit_was_deleted(*upload.circuit);
  }
  ZKP_TRY(const std::vector<Upload> open, open_of(upload.project));
  const auto same = std::ranges::find(open, upload.fingerprint, &Upload::fingerprint);
  const TaskId id = same == open.end() || upload.fingerprint.empty() ? upload.id : same->id;
  if (!uploads_.contains(id)) {
    const auto of_visitor = std::ranges::count(open, upload.visitor, &Upload::visitor);
    ZKP_CHECK(limits.check(
        upload, {open.size(), static_cast<std::uint64_t>(of_visitor), held_bytes(upload.project)}));
  }
  Upload& kept = uploads_.try_emplace(id, upload).first->second;
  kept.expires_at = std::max(kept.expires_at, upload.expires_at);
  return id;
}

base::Result<Upload> MemoryUploads::find(const TaskId& id) {
  const std::lock_guard lock(mutex_);
  if (!uploads_.contains(id)) return no_upload(id);
  return uploads_.at(id);
}

base::Result<std::vector<Upload>> MemoryUploads::open_of(const ProjectId& project) {
  const std::lock_guard lock(mutex_);
  std::vector<Upload> open;
  for (const auto& [id, upload] : uploads_) {
    if (upload.project != project || upload.kind == kUsedUpload || store_.find(id).ok()) continue;
    open.emplace_back(upload).expected = {};
  }
  return open;
}

base::Result<std::set<TaskId>> MemoryUploads::ids() {
  const std::lock_guard lock(mutex_);
  std::set<TaskId> all;
  for (const auto& [id, upload] : uploads_) {
    if (upload.kind != kUsedUpload) all.insert(id);
  }
  return all;
}

base::Status MemoryUploads::extend(const Upload& upload, std::uint64_t max_bytes) {
  const std::lock_guard lock(mutex_);
  const auto found = uploads_.find(upload.id);
  if (found == uploads_.end() || found->second.kind == kUsedUpload) return no_upload(upload.id);
  Upload& kept = found->second;
  if (upload.parts.size_bytes > kept.parts.size_bytes) {
    const std::uint64_t held = std::max(held_bytes(upload.project), kept.parts.size_bytes);
    ZKP_CHECK(check_input_bytes(held - kept.parts.size_bytes, upload.parts.size_bytes, max_bytes));
    kept.parts.size_bytes = upload.parts.size_bytes;
  }
  kept.expires_at = std::max(kept.expires_at, upload.expires_at);
  return {};
}

base::Result<bool> MemoryUploads::set_expected(const TaskId& id,
                                               const statement::ExpectedSignals& expected) {
  const std::lock_guard lock(mutex_);
  if (!uploads_.contains(id)) return false;
  statement::ExpectedSignals& kept = uploads_.at(id).expected;
  if (kept.json.empty()) kept = expected;
  return kept == expected;
}

base::Status MemoryUploads::mark_used(const TaskId& id, const CircuitId& circuit) {
  const std::lock_guard lock(mutex_);
  if (!uploads_.contains(id)) return {};
  Upload& kept = uploads_.at(id);
  kept.kind = kUsedUpload;
  kept.circuit = circuit;
  kept.parts.size_bytes = 0;
  kept.fingerprint.clear();
  return {};
}

base::Result<bool> MemoryUploads::remove_open(const TaskId& id) {
  const std::lock_guard lock(mutex_);
  const bool is_used = uploads_.contains(id) && uploads_.at(id).kind == kUsedUpload;
  return !is_used && !store_.find(id).ok() && uploads_.erase(id) > 0;
}

base::Result<std::vector<TaskId>> MemoryUploads::remove_ended(base::Time now) {
  const std::lock_guard lock(mutex_);
  std::vector<TaskId> ended;
  for (const auto& [id, upload] : uploads_) {
    const auto task = store_.find(id);
    if (task.ok() ? is_terminal(task->status) : upload.expires_at < now) ended.push_back(id);
  }
  for (const TaskId& id : ended) uploads_.erase(id);
  return ended;
}

std::uint64_t MemoryUploads::held_bytes(const ProjectId& project) const {
  std::uint64_t sum = large_input_bytes_(project);
  for (const auto& [id, upload] : uploads_) {
    const auto task = store_.find(id);
    const bool has_ended = task.ok() && is_terminal(task->status);
    if (upload.project == project && !has_ended) sum += upload.parts.size_bytes;
  }
  return sum;
}

void MemoryUploads::remove_open_of(const CircuitId& circuit) {
  std::erase_if(uploads_, [&](const auto& entry) {
    return entry.second.circuit == circuit && !store_.find(entry.first).ok();
  });
}

}  // namespace zkp::network::store
