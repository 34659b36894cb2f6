#include "cluster/consensus/consensus.h"

#include <fmt/format.h>

#include "base/assert.h"

namespace zkp::cluster::consensus {

const char* name_of(Role role) {
  switch (role) {
    case Role::follower:
      return "follower";
    case Role::candidate:
      return "candidate";
    case Role::leader:
      return "leader";
  }
  ZKP_ASSERT(false);
}

base::Status check(const Command& command) {
  using base::Error;
  using base::ErrorCode;
  const std::size_t id_bytes = command.worker_id.size();
  if (id_bytes == 0 || id_bytes > kMaxWorkerIdBytes) {
    return Error{ErrorCode::invalid_argument,
                 fmt::format("worker id: {} bytes, expected 1 to {}", id_bytes, kMaxWorkerIdBytes)};
  }
  const std::size_t reason_bytes = command.record ? command.record->reason.size() : 0;
  if (reason_bytes > kMaxReasonBytes) {
    return Error{ErrorCode::invalid_argument, fmt::format("reason: {} bytes, expected at most {}",
                                                          reason_bytes, kMaxReasonBytes)};
  }
  return {};
}

void apply_command(const Command& command, std::map<std::string, WorkerRecord>& workers) {
  if (command.record) {
    workers[command.worker_id] = *command.record;
  } else {
    workers.erase(command.worker_id);
  }
}

}  // namespace zkp::cluster::consensus
