#include "cluster/gateway/webhooks/events.h"

#include "cluster/gateway/requests/replies.h"

namespace zkp::cluster::gateway {

std::string event_type_of(task::Status status) { return std::string("task.") + name_of(status); }

base::Result<std::map<task::TaskId, std::string>> read_events(
    store::TaskStore& store, const ResultWriter::Sources& sources,
    const statement::ProjectId& project, const std::vector<task::TaskId>& ids) {
  ZKP_TRY(const auto tasks, store.find_all(project, ids));
  ResultWriter writer(
      sources, {.project = project, .role = store::Role::admin});  // Only admins make webhooks.
  std::map<task::TaskId, std::string> bodies;
  for (const task::Task& task : tasks) {
    if (!task.finished_at) return Error{ErrorCode::conflict, "the database was restored"};
    ZKP_TRY(const auto data, writer.write(task));
    bodies[task.id] = json_text({{"type", event_type_of(task.status)},
                                 {"timestamp", base::to_rfc3339(*task.finished_at)},
                                 {"data", data}});
  }
  return bodies;
}

}  // namespace zkp::cluster::gateway
