#pragma once

#include <map>
#include <string>
#include <vector>

#include "cluster/gateway/tasks/result_writer.h"

// What a webhook sends about a task that has ended.
namespace zkp::cluster::gateway {

// Returns the type of the event for a task that has ended so, such as "task.completed".
std::string event_type_of(task::Status status);

// Returns the bodies of the events of these tasks, without those that have been deleted. It blocks.
base::Result<std::map<task::TaskId, std::string>> read_events(store::TaskStore& store,
                                                              const ResultWriter::Sources& sources,
                                                              const statement::ProjectId& project,
                                                              const std::vector<task::TaskId>& ids);

}  // namespace zkp::cluster::gateway
