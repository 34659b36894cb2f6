#include "cluster/consensus/raft/membership.h"

#include <algorithm>
#include <span>
#include <utility>

#include <fmt/format.h>

#include "cluster/consensus/raft/address.h"
#include "cluster/consensus/raft/failures.h"

namespace zkp::cluster::consensus::raft {
namespace {

using base::Error;
using base::ErrorCode;

std::span<const raft_server> servers_of(const raft_configuration& configuration) {
  return {configuration.servers, configuration.n};
}

}  // namespace

Peers::Peers(const std::vector<Member>& peers) {
  for (const Member& peer : peers) {
    peers_[number_of(peer.id)] = {.member = peer, .address = encode_address(peer).value()};
  }
}

Member Peers::locate(Member member) const {
  const auto found = peers_.find(number_of(member.id));
  if (found == peers_.end()) return member;
  Member located = found->second.member;
  located.voter = member.voter;
  return located;
}

const char* Peers::address_of(std::uint64_t number) const {
  const auto found = peers_.find(number);
  return found == peers_.end() ? nullptr : found->second.address.c_str();
}

std::vector<Member> members_of(const raft_configuration& configuration) {
  std::vector<Member> members;
  for (const raft_server& server : servers_of(configuration)) {
    auto member = decode_address(server.address);
    if (!member) continue;
    member->voter = server.role == RAFT_VOTER;
    members.push_back(*std::move(member));
  }
  std::sort(members.begin(), members.end(),
            [](const Member& a, const Member& b) { return a.id < b.id; });
  return members;
}

Membership::Membership(::raft& raft, const Peers& peers, std::function<bool()> is_leading,
                       std::function<void()> before_done)
    : raft_(raft),
      peers_(peers),
      is_leading_(std::move(is_leading)),
      before_done_(std::move(before_done)) {}

base::Status Membership::may_change() const {
  if (closed_) return Error{ErrorCode::failed_precondition, "this coordinator is stopping"};
  if (!is_leading_()) {
    return Error{ErrorCode::failed_precondition, "this coordinator is not the leader"};
  }
  if (change_ || raft_.configuration_uncommitted_index != 0) {
    return Error{ErrorCode::conflict, "another change of the members is in progress"};
  }
  return {};
}

const raft_server* Membership::find(const std::string& id) const {
  for (const raft_server& server : servers_of(raft_.configuration)) {
    if (server.id == number_of(id)) return &server;
  }
  return nullptr;
}

bool Membership::check_log(raft_id member, const raft_append_entries_result& reply) {
  raft_index acknowledged = 0;
  const bool is_lost = reply.term == raft_.current_term && reply.rejected > 0 &&
                       raft_match_index(&raft_, member, &acknowledged) == 0 &&
                       reply.last_log_index < acknowledged;
  if (is_lost) {
    lost_logs_.insert(member);
  } else {
    lost_logs_.erase(member);
  }
  return !is_lost;
}

// Checks that the member can be added. Its addresses in the log cannot change without removing it
// first, so an existing member must be given with those addresses or with the ones from Peers.
base::Status Membership::check_newcomer(const Member& member) const {
  ZKP_TRY(const std::string address, encode_address(member));
  const char* const peer_address = peers_.address_of(number_of(member.id));
  const bool is_peer_address = peer_address != nullptr && address == peer_address;
  for (const raft_server& server : servers_of(raft_.configuration)) {
    const auto present = decode_address(server.address);
    if (!present) continue;
    const bool is_same = server.id == number_of(member.id);
    if (is_same && lost_logs_.contains(server.id)) {
      return Error{ErrorCode::conflict,
                   fmt::format("{} is a member, but has lost its log: remove it first", member.id)};
    }
    if (is_same && address != server.address && !is_peer_address) {
      return Error{
          ErrorCode::conflict,
          fmt::format(
              "{} is already a member with other addresses (Raft address {}): remove it first",
              member.id, present->raft_address)};
    }
    if (!is_same && (present->raft_address == member.raft_address ||
                     peers_.locate(*present).raft_address == member.raft_address)) {
      return Error{ErrorCode::conflict,
                   fmt::format("the address {} belongs to {}", member.raft_address, present->id)};
    }
  }
  return {};
}

void Membership::add(const Member& member, Done done) {
  if (const base::Status allowed = may_change(); !allowed) return done(allowed);
  if (const base::Status valid = check_newcomer(member); !valid) return done(valid);
  lost_logs_.erase(number_of(member.id));
  begin({.id = member.id,
         .address = *encode_address(member),
         .add = true,
         .voter = member.voter,
         .done = std::move(done)});
}

void Membership::remove(const std::string& id, Done done) {
  if (const base::Status allowed = may_change(); !allowed) return done(allowed);
  const auto servers = servers_of(raft_.configuration);
  const auto voters = std::count_if(servers.begin(), servers.end(), [&](const raft_server& server) {
    return server.role == RAFT_VOTER && server.id != number_of(id);
  });
  if (voters == 0) {
    return done(Error{ErrorCode::failed_precondition, fmt::format("{} is the last voter", id)});
  }
  begin({.id = id, .done = std::move(done)});
}

void Membership::begin(Change change) {
  change_ = std::move(change);
  change_request_.data = this;
  advance();
}

// Submits the next change. Raft allows one at a time, so a new member is first a spare, which does
// not replicate the log, then a standby, then a voter.
void Membership::advance() {
  const raft_server* const server = find(change_->id);
  const int role = server == nullptr ? -1 : server->role;
  const int goal = change_->voter ? RAFT_VOTER : RAFT_STANDBY;
  const bool is_done = change_->add ? role == goal || role == RAFT_VOTER : server == nullptr;
  if (is_done) return finish({});
  if (closed_) return finish(error_of(RAFT_CANCELED, "change of the members"));
  if (const int failure = submit_next(server); failure != 0) {
    // raft_assign() stores the request even if it fails.
    if (raft_.legacy.change == &change_request_) raft_.legacy.change = nullptr;
    finish(error_of(failure, "change of the members"));
  }
}

int Membership::submit_next(const raft_server* server) {
  const auto changed = [](raft_change* request, int status) {
    static_cast<Membership*>(request->data)->on_changed(status);
  };
  const raft_id number = number_of(change_->id);
  if (!change_->add) return raft_remove(&raft_, &change_request_, number, changed);
  if (server == nullptr) {
    return raft_add(&raft_, &change_request_, number, change_->address.c_str(), changed);
  }
  const int next = server->role == RAFT_SPARE ? RAFT_STANDBY : RAFT_VOTER;
  return raft_assign(&raft_, &change_request_, number, next, changed);
}

void Membership::on_changed(int status) {
  if (status == RAFT_NOCONNECTION) {
    return finish(Error{ErrorCode::unavailable,
                        fmt::format("{} is a standby and did not catch up in time. Check that it "
                                    "is running, then add it again to make it a voter",
                                    change_->id)});
  }
  if (status != 0) return finish(error_of(status, "change of the members"));
  // A leader that has removed itself no longer leads, but the removal is complete.
  if (!change_->add) return finish({});
  advance();
}

void Membership::finish(const base::Status& status) {
  const Done done = std::move(change_->done);
  change_.reset();
  before_done_();
  done(status);
}

void Membership::transfer(const std::string& id, Done done) {
  if (closed_ || !is_leading_()) {
    return done(Error{ErrorCode::failed_precondition, "this coordinator is not the leader"});
  }
  if (transfer_done_) {
    return done(Error{ErrorCode::conflict, "another transfer of leadership is in progress"});
  }
  const raft_server* const server = id.empty() ? nullptr : find(id);
  if (!id.empty() && server == nullptr) {
    return done(Error{ErrorCode::not_found, fmt::format("no such member: {}", id)});
  }
  if (server != nullptr && server->id == raft_.id) return done({});
  if (server != nullptr && server->role != RAFT_VOTER) {
    return done(
        Error{ErrorCode::failed_precondition, fmt::format("{} is a standby and cannot lead", id)});
  }
  transfer_request_.data = this;
  const int failure = raft_transfer(&raft_, &transfer_request_, server == nullptr ? 0 : server->id,
                                    [](struct raft_transfer* request) {
                                      static_cast<Membership*>(request->data)->on_transferred();
                                    });
  if (failure != 0) return done(error_of(failure, "transfer of leadership"));
  transfer_id_ = id;
  transfer_done_ = std::move(done);
}

void Membership::on_transferred() {
  const Done done = std::exchange(transfer_done_, nullptr);
  before_done_();
  if (closed_) return done(error_of(RAFT_CANCELED, "transfer of leadership"));
  raft_id leader = 0;
  const char* address = nullptr;
  raft_leader(&raft_, &leader, &address);
  const bool wanted = transfer_id_.empty() || leader == number_of(transfer_id_);
  if (leader != 0 && leader != raft_.id && wanted) return done({});
  done(Error{ErrorCode::unavailable, "the other coordinator was not elected in time"});
}

}  // namespace zkp::cluster::consensus::raft
