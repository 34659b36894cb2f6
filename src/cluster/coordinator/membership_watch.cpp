#include "cluster/coordinator/membership_watch.h"

#include <algorithm>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/log/log.h"
#include "cluster/rpc/administration_client.h"

namespace zkp::cluster::coordinator {
namespace {

using consensus::Member;

bool has_member(const v1::ClusterDescription& description, const std::string& id) {
  return std::ranges::count(description.coordinators(), id, &v1::CoordinatorAddress::id) > 0;
}

std::string how_to_add(const std::string& id, const std::string& addresses) {
  return fmt::format("`zkp cluster add {}={}`", id, addresses);
}

std::string why_no_reply(const std::string& leader_id, const std::vector<Member>& members) {
  const auto leader = std::ranges::find(members, leader_id, &Member::id);
  return fmt::format(
      "it cannot reach the leader {}{}. Check this coordinator's --peers, and that the network "
      "lets "
      "it connect to the leader's Raft address",
      leader_id, leader == members.end() ? "" : " at " + leader->raft_address);
}

std::string why_no_majority(const std::vector<Member>& voters,
                            const LeadershipWatch::Descriptions& answers) {
  std::vector<std::string> reasons;
  for (std::size_t i = 0; i < voters.size(); ++i) {
    const Member& voter = voters[i];
    const auto& answer = answers[i];
    if (!answer.ok() || answer->coordinator_id() != voter.id) {
      reasons.push_back(fmt::format("{} does not answer at {}", voter.id, voter.worker_address));
    } else if (answer->coordinators().empty()) {
      reasons.push_back(fmt::format("{} belongs to no cluster, and does not vote", voter.id));
    } else if (answer->without_vote()) {
      reasons.push_back(fmt::format("{} does not vote", voter.id));
    } else {
      reasons.push_back(
          fmt::format("{} runs, but may be out of reach at {}", voter.id, voter.raft_address));
    }
  }
  return fmt::format("it finds no majority: {}", fmt::join(reasons, "; "));
}

}  // namespace

MembershipWatch::MembershipWatch(const LeadershipWatch::Options& options,
                                 const consensus::Consensus& consensus, EventLoop& loop)
    : options_(options), consensus_(consensus), loop_(loop), last_healthy_at_(loop.now()) {
  loop_.after(options_.poll_interval, [this] { watch(); });
}

std::string MembershipWatch::problem() const {
  const consensus::State state = consensus_.state();
  if (state.is_caught_up_voter()) return "";
  if (!state.voter) return why_no_vote(state);
  const std::lock_guard lock(mutex_);
  return logged_problem_;
}

void MembershipWatch::watch() {
  if (consensus_.state().is_caught_up_voter()) {
    last_healthy_at_ = loop_.now();
    log_problem("");
  }
  if (loop_.now() - last_healthy_at_ <= options_.election_grace) {
    loop_.after(options_.poll_interval, [this] { watch(); });
    return;
  }
  loop_.run_blocking(EventLoop::Lane::watch, [this] {
    const std::string problem = explain();
    if (!consensus_.state().is_caught_up_voter()) log_problem(problem);
    loop_.after(options_.poll_interval, [this] { watch(); });
  });
}

void MembershipWatch::log_problem(const std::string& problem) {
  const std::lock_guard lock(mutex_);
  if (std::exchange(logged_problem_, problem) == problem) return;
  if (problem.empty()) {
    base::log_info("This coordinator votes, and has caught up with the leader");
  } else {
    base::log_warning("This coordinator is not able to act: {}", problem);
  }
}

std::string MembershipWatch::why_no_vote(const consensus::State& state) const {
  const auto agreement = consensus_.agreement();
  const std::vector<Member>& members = agreement->members;
  if (state.cannot_reach_leader) return why_no_reply(state.leader_id, members);
  const std::string add = how_to_add(state.node_id, options_.own_addresses);
  if (members.empty() && state.leader_id.empty()) {
    // Restarted with --cluster, this node would vote although it has lost its votes and its log.
    if (options_.store_has_had_leader || state.term > 0) {
      return fmt::format(
          "it belongs to no cluster, but this database has had one. Start the other coordinators. "
          "Once one of them leads, run {}. If they have lost their folders too, see 'Loss of the "
          "majority' in docs/guides/troubleshooting.md",
          add);
    }
    return fmt::format(
        "it belongs to no cluster. To start a new one, restart it with --cluster. To join one that "
        "has a leader, run {}",
        add);
  }
  const auto self = std::ranges::find(members, state.node_id, &Member::id);
  if (self != members.end() && !self->voter) {
    const std::string known =
        fmt::format("{}/{}/{}", self->raft_address, self->worker_address, self->http_address);
    return fmt::format("it is a standby without a vote. Run {}", how_to_add(self->id, known));
  }
  if (!members.empty() && self == members.end()) {
    return fmt::format("it is no member of the cluster. To make it one, run {}", add);
  }
  return fmt::format(
      "it has not received the cluster's log, and does not vote. If it has lost its folder, run "
      "`zkp cluster remove {}`, and then {}",
      state.node_id, add);
}

// A removed coordinator is not told of its removal, so this function asks the others.
std::string MembershipWatch::explain() const {
  const consensus::State state = consensus_.state();
  if (!state.voter) return why_no_vote(state);
  if (state.cannot_reach_leader)
    return why_no_reply(state.leader_id, consensus_.agreement()->members);
  if (!state.leader_id.empty()) {
    return fmt::format(
        "it does not catch up with the leader. If it has lost its folder, restart it with an empty "
        "one and without --cluster, run `zkp cluster remove {}`, and then {}",
        state.node_id, how_to_add(state.node_id, options_.own_addresses));
  }
  std::vector<Member> voters = consensus_.agreement()->members;
  std::erase_if(voters, [&](const Member& member) {
    return member.id == state.node_id || !member.voter || member.worker_address.empty();
  });
  if (voters.empty()) return "no leader is elected";
  std::vector<std::string> addresses;
  std::ranges::transform(voters, std::back_inserter(addresses), &Member::worker_address);
  const LeadershipWatch::Descriptions answers = options_.ask_coordinators(addresses);
  const v1::ClusterDescription* leader = rpc::leaders_description(answers);
  if (leader == nullptr) return why_no_majority(voters, answers);
  if (!has_member(*leader, state.node_id)) {
    return fmt::format("it was removed from the cluster. To make it a member again, run {}",
                       how_to_add(state.node_id, options_.own_addresses));
  }
  return fmt::format(
      "{} leads, but its messages do not arrive. Check that it reaches this coordinator's Raft "
      "address",
      leader->coordinator_id());
}

}  // namespace zkp::cluster::coordinator
