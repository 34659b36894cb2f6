#include "cluster/store/search.h"

#include <algorithm>

namespace zkp::cluster::store {

IdRange id_range_of(const TaskFilter& filter) {
  // An id has 48 bits for its time.
  const base::Time earliest{}, latest = base::from_unix_ms((std::int64_t{1} << 48) - 1);
  const auto first_at = [&](base::Time time) {
    return TaskId::first_at(std::clamp(time, earliest, latest));
  };
  const TaskId end = first_at(filter.created_until.value_or(latest));
  return {first_at(filter.created_from.value_or(earliest)),
          std::min(end, filter.before.value_or(end))};
}

SearchIndex index_for(const TaskFilter& filter) {
  if (!filter.labels.empty()) return SearchIndex::labels;
  // Most tasks are completed, so that status narrows a search less than a circuit does.
  if (filter.status && filter.status != task::Status::completed) return SearchIndex::status;
  if (!filter.circuit_type.empty()) return SearchIndex::circuit_type;
  return filter.status ? SearchIndex::status : SearchIndex::project;
}

TaskPage page_of(const TaskFilter& filter, std::vector<task::Task> matches,
                 const std::optional<TaskId>& stopped_at) {
  TaskPage page{std::move(matches), stopped_at};
  if (end_page(page.tasks, filter.limit) && !page.tasks.empty()) page.next = page.tasks.back().id;
  return page;
}

}  // namespace zkp::cluster::store
