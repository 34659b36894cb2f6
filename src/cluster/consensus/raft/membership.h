#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "cluster/consensus/consensus.h"
#include "cluster/consensus/raft/c_raft.h"

namespace zkp::cluster::consensus::raft {

// Overrides the addresses in the log with those at which coordinators are reached. Node applies the
// overrides to all of its output: messages, State and Agreement. They are never stored, and being
// listed here does not make a coordinator a member.
class Peers {
 public:
  // REQUIRES: encode_address() accepts each peer.
  explicit Peers(const std::vector<Member>& peers);

  // Returns the member with the addresses at which it is reached.
  [[nodiscard]] Member locate(Member member) const;
  // Returns C-Raft's address string for the member with this number, or null if it is not listed.
  [[nodiscard]] const char* address_of(std::uint64_t number) const;

 private:
  struct Peer {
    Member member;
    std::string address;  // The result of encode_address().
  };
  std::map<std::uint64_t, Peer> peers_;  // The key is C-Raft's number of the member.
};

// Changes the cluster's members, one at a time, and transfers leadership. It is not thread-safe.
// REQUIRES: close() is called before raft_close().
class Membership {
 public:
  // `is_leading` tells whether this node leads and has committed an entry of its own term. Only
  // then is it safe to change members. `before_done` is called before each Done.
  Membership(::raft& raft, const Peers& peers, std::function<bool()> is_leading,
             std::function<void()> before_done);
  Membership(const Membership&) = delete;
  Membership& operator=(const Membership&) = delete;

  void add(const Member& member, Done done);
  void remove(const std::string& id, Done done);
  void transfer(const std::string& id, Done done);
  // Returns false if this reply shows that a member has lost entries that it acknowledged to this
  // leader. C-Raft must not get such a reply: it would stop sending entries, or fail an assertion.
  bool check_log(raft_id member, const raft_append_entries_result& reply);
  // Rejects new requests. raft_close() ends those in progress.
  void close() { closed_ = true; }

 private:
  struct Change {
    std::string id, address;
    bool add = false;
    bool voter = false;
    Done done;
  };
  [[nodiscard]] base::Status may_change() const;
  [[nodiscard]] const raft_server* find(const std::string& id) const;
  [[nodiscard]] base::Status check_newcomer(const Member& member) const;
  void begin(Change change);
  void advance();
  int submit_next(const raft_server* server);
  void on_changed(int status);
  void finish(const base::Status& status);
  void on_transferred();

  ::raft& raft_;
  const Peers& peers_;
  const std::function<bool()> is_leading_;
  const std::function<void()> before_done_;
  bool closed_ = false;
  std::set<raft_id> lost_logs_;  // The last reply of these members has failed check_log().
  std::optional<Change> change_;
  raft_change change_request_{};
  std::string transfer_id_;
  Done transfer_done_;
  struct raft_transfer transfer_request_{};
};

// Converts a Raft configuration to members, sorted by id.
std::vector<Member> members_of(const raft_configuration& configuration);

}  // namespace zkp::cluster::consensus::raft
