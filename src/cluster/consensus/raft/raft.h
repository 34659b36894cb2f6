#pragma once

#include <memory>

#include "cluster/consensus/raft/options.h"

namespace zkp::cluster::consensus {

// Implements Consensus for several coordinators with the library C-Raft. The members are in Raft's
// configuration, and the records of workers are its state machine.
//
// The data folder contains the node's votes. A node that has lost its folder must not bootstrap
// again, because it could vote twice in a term. Start it with an empty folder and without bootstrap
// members, then remove and add it on the leader.
class Raft final : public Consensus {
 public:
  explicit Raft(RaftOptions options);
  ~Raft() override;

  // Returns `data_loss` if the folder is damaged. The message names the file and says what to do.
  base::Status start(std::function<void(const State&)> on_change) override;
  void stop() override;
  [[nodiscard]] State state() const override;
  [[nodiscard]] std::shared_ptr<const Agreement> agreement() const override;
  void propose(Command command, Done done) override;
  void add_member(Member member, Done done) override;
  void remove_member(std::string id, Done done) override;
  void transfer(std::string id, Done done) override;

 private:
  class Thread;
  std::unique_ptr<Thread> thread_;
};

}  // namespace zkp::cluster::consensus
