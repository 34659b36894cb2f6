#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "cluster/store/tasks.h"

// The parts of TaskStore::search() that both drivers have in common. A driver walks along one index
// in the order of the ids, and tests the other conditions for each task.
namespace zkp::cluster::store {

// The table task_labels lists each task with an upload under this text, which no label can equal.
// Such a task has its upload's id, so it can be much younger than its id says.
inline constexpr const char* kUploadLabel = "upload";

// The TaskFilter::max_skipped without a limit.
// REQUIRES: the filter has no other conditions than a status and a circuit_type.
inline constexpr std::size_t kSkipAll = INT64_MAX;

// The ids from `first` up to, but not including, `end` are those that the filter's cursor and times
// allow. A task with an upload can also match if its id is less than `first`.
struct IdRange {
  TaskId first, end;
};
IdRange id_range_of(const TaskFilter& filter);

// The labels' index is that of the rarest wanted label.
enum class SearchIndex : std::uint8_t { labels, status, circuit_type, project };
SearchIndex index_for(const TaskFilter& filter);

// `matches` has up to filter.limit + 1 tasks. `stopped_at` is the last task that was examined, if
// the driver has reached filter.max_skipped.
TaskPage page_of(const TaskFilter& filter, std::vector<task::Task> matches,
                 const std::optional<TaskId>& stopped_at);

}  // namespace zkp::cluster::store
