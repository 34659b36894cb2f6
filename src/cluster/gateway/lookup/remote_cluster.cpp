#include "cluster/gateway/lookup/remote_cluster.h"

#include <map>

namespace zkp::cluster::gateway {
namespace {

using RepliesById = std::map<std::string, const zkp::v1::ClusterDescription*>;

// Lists the coordinators that cannot vote, and why. A coordinator's own reason takes precedence.
// One that is no member, or only a standby, shows in the leader's list of members.
std::vector<ClusterState::WithoutVote> find_without_vote(
    const RepliesById& replies, const zkp::v1::ClusterDescription* leader) {
  std::map<std::string, std::string> reasons;
  if (leader != nullptr && !leader->coordinators().empty()) {
    for (const auto& [id, reply] : replies) {
      reasons[id] = "it is no member of the cluster. To make it one, run `zkp cluster add`";
    }
    for (const auto& member : leader->coordinators()) {
      reasons[member.id()] = "it is a standby. Repeat `zkp cluster add`";
      if (member.voter()) reasons.erase(member.id());
    }
  }
  for (const auto& [id, reply] : replies) {
    if (reply->problem_is_of_raft()) reasons[id] = reply->problem();
  }
  std::vector<ClusterState::WithoutVote> found;
  found.reserve(reasons.size());
  for (const auto& [id, reason] : reasons) found.push_back({id, reason});
  return found;
}

// Returns the enumerator up to `last` that has this name. A later release may send other names.
template <class Enum>
std::optional<Enum> enumerator_named(std::string_view name, Enum last) {
  for (int i = 0; i <= static_cast<int>(last); ++i) {
    if (name == name_of(static_cast<Enum>(i))) return static_cast<Enum>(i);
  }
  return std::nullopt;
}

std::optional<std::string> unless_empty(const std::string& text) {
  return text.empty() ? std::nullopt : std::optional(text);
}

std::optional<ClusterState::Vitals> read_vitals(const zkp::v1::WorkerVitals& vitals) {
  const auto condition = enumerator_named(vitals.condition(), WorkerCondition::unreliable);
  if (!condition) return std::nullopt;
  const double speed = vitals.relative_speed();
  return ClusterState::Vitals{.condition = *condition,
                              .relative_speed = speed > 0 ? std::optional(speed) : std::nullopt,
                              .disk_delay = base::Duration(vitals.disk_delay_ms()),
                              .completed = vitals.completed(),
                              .failed = vitals.failed(),
                              .declined = vitals.declined(),
                              .stalled = vitals.stalled(),
                              .keys_in_memory = vitals.keys_in_memory(),
                              .last_heard = base::from_unix_ms(vitals.last_heard_unix_ms()),
                              .faults = vitals.faults()};
}

}  // namespace

ClusterState RemoteCluster::cluster() const {
  ClusterState state = merge_descriptions(client_.describe_each());
  if (own_ != nullptr) {
    const auto own = own_->current();
    state.certificates.push_back({own->identity.id, own->expires});
  }
  if (artifacts_ != nullptr) {
    auto problems = artifacts_->problems();
    if (problems.ok()) state.storage_problems = *std::move(problems);
  }
  return state;
}

ClusterState merge_descriptions(
    const std::vector<base::Result<zkp::v1::ClusterDescription>>& descriptions) {
  RepliesById known;
  const auto* const leader = rpc::leaders_description(descriptions);
  const zkp::v1::ClusterDescription* best = leader;
  for (const auto& description : descriptions) {
    if (!description.ok()) continue;
    known[description->coordinator_id()] = &*description;
    // Without a leader, the first description that lists members counts.
    if (leader == nullptr && (best == nullptr || best->coordinators().empty()))
      best = &*description;
  }
  ClusterState state;
  if (best == nullptr) return state;
  if (leader != nullptr) {
    state.leader = ClusterState::Leader{leader->coordinator_id(), unless_empty(leader->problem())};
  }
  state.term = best->term();
  state.without_vote = find_without_vote(known, leader);
  for (const auto& member : best->coordinators()) {
    const auto found = known.find(member.id());
    auto& coordinator = state.coordinators.emplace_back();
    coordinator.id = member.id();
    coordinator.address = member.worker_address();
    if (found == known.end()) continue;
    const zkp::v1::ClusterDescription& reply = *found->second;
    coordinator.role = enumerator_named(reply.role(), CoordinatorRole::candidate)
                           .value_or(CoordinatorRole::follower);
    coordinator.problem = unless_empty(reply.problem());
    coordinator.problem_is_of_raft = reply.problem_is_of_raft();
    coordinator.version = unless_empty(reply.version());
    coordinator.rejections.assign(reply.rejections().begin(), reply.rejections().end());
    if (reply.unix_time_ms() != 0) coordinator.time = base::from_unix_ms(reply.unix_time_ms());
    if (reply.certificate_expires_ms() != 0) {
      state.certificates.push_back(
          {member.id(), base::from_unix_ms(reply.certificate_expires_ms())});
    }
  }
  for (const auto& worker : best->workers()) {
    state.workers.push_back(
        {.id = worker.id(),
         .version = unless_empty(worker.version()),
         .kernels = worker.kernels(),
         .state =
             enumerator_named(worker.state(), WorkerState::dead).value_or(WorkerState::unknown),
         .slots = worker.slots(),
         .used_slots = worker.used(),
         .memory_bytes = worker.memory_bytes(),
         .quarantine_reason = unless_empty(worker.reason()),
         .draining = worker.draining(),
         .proof_systems = {worker.proof_systems().begin(), worker.proof_systems().end()},
         .vitals = read_vitals(worker.vitals())});
  }
  return state;
}

}  // namespace zkp::cluster::gateway
