#pragma once

#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "cluster/consensus/consensus.h"
#include "cluster/simulation/schedule.h"

namespace zkp::cluster::simulation {

// Models the guarantees of Raft without its messages. Each term has one leader, elected by a
// majority. A leader that is cut off steps down after a while; until then there may be a newer one
// beside it. The leader's commands are committed at once.
class SimulatedRaft {
 public:
  // `ids` are also the addresses for workers. REQUIRES: the schedule outlives all tasks added here.
  SimulatedRaft(Schedule& schedule, const std::vector<std::string>& ids) : schedule_(schedule) {
    consensus::Agreement first;
    for (const std::string& id : ids) {
      peers_[id];
      first.members.push_back({.id = id, .worker_address = id, .voter = true});
    }
    agreement_ = std::make_shared<const consensus::Agreement>(std::move(first));
    hold_elections();
  }

  // Returns the Consensus for a coordinator that starts. REQUIRES: its previous one is destroyed.
  std::unique_ptr<consensus::Consensus> join(const std::string& id) {
    return std::make_unique<Node>(*this, id);
  }

  // Disconnects a coordinator from the others until reconnect().
  void cut_off(const std::string& id) {
    Peer& peer = peers_.at(id);
    peer.cut_off = true;
    peer.agreement = agreement_;
    schedule_.after(schedule_.draw(300ms, 3s), [this, id, &peer] {
      if (!peer.cut_off) return;
      resign(id);
      announce(id, {.role = consensus::Role::candidate, .term = peer.state.term});
    });
  }
  void reconnect(const std::string& id) {
    peers_.at(id).cut_off = false;
    update(id);
  }
  // Returns an empty string if there is no leader.
  [[nodiscard]] const std::string& leader() const { return leader_; }
  [[nodiscard]] bool is_reachable(const std::string& id) const {
    return peers_.at(id).node != nullptr && !peers_.at(id).cut_off;
  }
  [[nodiscard]] const consensus::Agreement& agreement() const { return *agreement_; }

  // Makes `to` the leader. Returns false unless `from` is the leader and both are reachable.
  bool transfer(const std::string& from, const std::string& to) {
    if (leader_.empty() || leader_ != from || !peers_.contains(to)) return false;
    if (!is_reachable(from) || !is_reachable(to)) return false;
    elect(to);
    return true;
  }

 private:
  class Node;
  struct Peer {
    Node* node = nullptr;  // The pointer is set while the process runs.
    bool cut_off = false;
    consensus::State state;  // The state as the process knows it.
    std::shared_ptr<const consensus::Agreement> agreement = {};  // The last one before cut_off().
  };

  class Node final : public consensus::Consensus {
   public:
    Node(SimulatedRaft& raft, std::string id) : raft_(raft), id_(std::move(id)) {
      peer().state = {.role = consensus::Role::follower, .node_id = id_};
    }
    Node(const Node&) = delete;
    Node& operator=(const Node&) = delete;
    ~Node() override { stop_now(); }

    base::Status start(std::function<void(const consensus::State&)> on_change) override {
      on_change_ = std::move(on_change);
      peer().node = this;
      on_change_(peer().state);
      raft_.update(id_);
      return {};
    }
    void stop() override { stop_now(); }
    [[nodiscard]] consensus::State state() const override { return peer().state; }
    [[nodiscard]] std::shared_ptr<const consensus::Agreement> agreement() const override {
      return peer().cut_off ? peer().agreement : raft_.agreement_;
    }
    void propose(consensus::Command command, consensus::Done done) override {
      answer(std::move(done), [this, command = std::move(command)]() -> base::Status {
        if (raft_.leader_ != id_ || !raft_.is_reachable(id_)) {
          return base::Error{base::ErrorCode::unavailable, "leadership was lost"};
        }
        raft_.apply(command);
        return {};
      });
    }
    void add_member(consensus::Member /*member*/, consensus::Done done) override {
      refuse(std::move(done));
    }
    void remove_member(std::string /*id*/, consensus::Done done) override {
      refuse(std::move(done));
    }
    void transfer(std::string id, consensus::Done done) override {
      answer(std::move(done), [this, id = std::move(id)]() -> base::Status {
        if (raft_.transfer(id_, id)) return {};
        return base::Error{base::ErrorCode::failed_precondition, "leadership stays"};
      });
    }
    void announce(const consensus::State& state) const { on_change_(state); }

   private:
    [[nodiscard]] Peer& peer() const { return raft_.peers_.at(id_); }
    void stop_now() {
      if (peer().node == this) peer().node = nullptr;
      raft_.resign(id_);
      running_.reset();
    }
    void refuse(consensus::Done done) {
      answer(std::move(done), []() -> base::Status {
        return base::Error{base::ErrorCode::failed_precondition, "the cluster is fixed"};
      });
    }
    void answer(consensus::Done done, std::function<base::Status()> request) {
      raft_.schedule_.after(raft_.schedule_.draw(0us, 10ms),
                            [running = std::weak_ptr(running_), done = std::move(done),
                             request = std::move(request)] {
                              if (!running.expired()) done(request());
                            });
    }

    SimulatedRaft& raft_;
    const std::string id_;
    std::function<void(const consensus::State&)> on_change_;
    std::shared_ptr<int> running_ = std::make_shared<int>(0);
  };

  void hold_elections() {
    if (leader_.empty() || !is_reachable(leader_)) {
      std::vector<std::string> voters;
      for (const auto& [id, peer] : peers_) {
        if (is_reachable(id)) voters.push_back(id);
      }
      if (2 * voters.size() > peers_.size()) elect(voters[schedule_.draw(voters.size())]);
    }
    schedule_.after(schedule_.draw(150ms, 1s), [this] { hold_elections(); });
  }
  void elect(const std::string& id) {
    ++term_;
    leader_ = id;
    schedule_.note("{} is elected in term {}", id, term_);
    for (const auto& peer : peers_) {
      schedule_.after(schedule_.draw(0us, 50ms), [this, other = peer.first] { update(other); });
    }
  }
  void resign(const std::string& id) {
    if (leader_ == id) leader_.clear();
  }
  // Tells the process who leads now.
  void update(const std::string& id) {
    if (!is_reachable(id) || leader_.empty()) return;
    announce(id, {.role = leader_ == id ? consensus::Role::leader : consensus::Role::follower,
                  .leader_id = leader_,
                  .leader_address = leader_,
                  .term = term_});
  }
  void announce(const std::string& id, consensus::State state) {
    Peer& peer = peers_.at(id);
    if (peer.node == nullptr) return;
    state.node_id = id;
    state.voter = true;
    state.caught_up = !state.leader_id.empty();
    if (state.role == peer.state.role && state.term == peer.state.term) return;
    peer.state = state;
    peer.node->announce(state);
  }
  void apply(const consensus::Command& command) {
    consensus::Agreement next = *agreement_;
    apply_command(command, next.workers);
    agreement_ = std::make_shared<const consensus::Agreement>(std::move(next));
  }

  Schedule& schedule_;
  std::map<std::string, Peer> peers_;
  std::string leader_;
  std::uint64_t term_ = 0;
  std::shared_ptr<const consensus::Agreement> agreement_;
};

}  // namespace zkp::cluster::simulation
