#pragma once

#include <functional>
#include <map>
#include <mutex>

#include "network/store/store.h"
#include "network/store/upload_store.h"

namespace zkp::network::store {

// The memory store's uploads. They share its lock, so that they change together with its tasks.
class MemoryUploads final : public UploadStore {
 public:
  // Returns the size of the large inputs of a project's unfinished tasks.
  using LargeInputBytes = std::function<std::uint64_t(const ProjectId&)>;
  // REQUIRES: `store` and its mutex outlive all calls.
  MemoryUploads(Store& store, std::recursive_mutex& mutex, LargeInputBytes large_input_bytes)
      : store_(store), mutex_(mutex), large_input_bytes_(std::move(large_input_bytes)) {}

  base::Result<TaskId> add(const Upload& upload, const UploadLimits& limits) override;
  base::Result<Upload> find(const TaskId& id) override;
  base::Result<std::vector<Upload>> open_of(const ProjectId& project) override;
  base::Result<std::set<TaskId>> ids() override;
  base::Status extend(const Upload& upload, std::uint64_t max_bytes) override;
  base::Result<bool> set_expected(const TaskId& id,
                                  const statement::ExpectedSignals& expected) override;
  base::Status mark_used(const TaskId& id, const CircuitId& circuit) override;
  base::Result<bool> remove_open(const TaskId& id) override;
  base::Result<std::vector<TaskId>> remove_ended(base::Time now) override;

  // See UploadCounts::held_bytes. REQUIRES, for both: the lock is held.
  [[nodiscard]] std::uint64_t held_bytes(const ProjectId& project) const;
  void remove_open_of(const CircuitId& circuit);

 private:
  Store& store_;
  std::recursive_mutex& mutex_;
  const LargeInputBytes large_input_bytes_;
  std::map<TaskId, Upload> uploads_;
};

}  // namespace zkp::network::store
