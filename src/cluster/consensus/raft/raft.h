#pragma once

#include <chrono>
#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include "cluster/consensus/consensus.h"
#include "io/certificates/credentials.h"
#include "io/certificates/rejection_log.h"

namespace zkp::cluster::consensus {

// Implements Consensus for several coordinators with the library C-Raft. The members are in Raft's
// configuration, and the records of workers are its state machine.
//
// The data folder contains the node's votes. A node that has lost its folder must not bootstrap
// again, because it could vote twice in a term. Start it with an empty folder and without bootstrap
// members, then remove and add it on the leader.
class Raft final : public Consensus {
 public:
  struct Options {
    std::string cluster_id = "zkp";  // Connections from other clusters are rejected.
    Member self;                     // `voter` is ignored.
    std::filesystem::path data_dir;
    std::string listen_address;  // The node binds to it, or if empty to self.raft_address.
    // The voters of a new cluster, which must be the same on each node. If the list is empty, this
    // node waits until a leader adds it. The list is ignored if the data folder has data.
    std::vector<Member> bootstrap_members;
    // These coordinators are reached at these addresses, whatever the log says (peers.h).
    std::vector<Member> peers;
    // The last term that the store has seen, perhaps of an earlier cluster. The store rejects
    // leaders of lower terms, so the node starts in this term or a later one.
    std::uint64_t min_term = 0;
    // Followers start an election after one to two times this period without a heartbeat.
    std::chrono::milliseconds election{500};
    std::chrono::milliseconds heartbeat{100};
    std::chrono::milliseconds connect_retry{250};  // The pause between attempts to connect.
    // Connecting to one address may take this long. The next attempt may find another host there.
    std::chrono::milliseconds connect{1000};
    std::chrono::milliseconds handshake{5000};  // A connection must be ready within this time.
    unsigned snapshot_threshold = 4096;         // A snapshot is taken after this many log entries.
    // This many entries are kept before a snapshot, for members that are behind.
    unsigned snapshot_trailing = 16384;
    // If this is null, connections between coordinators are neither encrypted nor authenticated.
    std::shared_ptr<io::certificates::CredentialsFolder> certificates;
    std::shared_ptr<io::certificates::RejectionLog> rejections =
        std::make_shared<io::certificates::RejectionLog>();
  };

  explicit Raft(Options options);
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
