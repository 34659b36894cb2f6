#include "cluster/consensus/raft/node.h"

#include <algorithm>
#include <span>
#include <utility>

#include <fmt/format.h>

#include "base/log/log.h"
#include "cluster/consensus/raft/address.h"
#include "cluster/consensus/raft/failures.h"

namespace zkp::cluster::consensus::raft {
namespace {

using base::Error;
using base::ErrorCode;

// C-Raft's leader refuses entries if fewer kilobytes than this are preallocated for the log. This
// is C-Raft's own default.
constexpr unsigned short kMinCapacity = 4096;

std::string own_address(const Member& self) {
  auto address = encode_address(self);
  ZKP_ASSERT(address.ok());
  return *std::move(address);
}

RaftNode& node_of(raft_io* io) {
  return *static_cast<RaftNode*>(static_cast<::raft*>(io->data)->data);
}

// Copies to a buffer that C-Raft frees. Its base is null if there is not enough memory.
raft_buffer copy_for_raft(base::ByteView bytes) {
  raft_buffer buffer{.base = raft_malloc(bytes.size()), .len = bytes.size()};
  if (buffer.base != nullptr) std::memcpy(buffer.base, bytes.data(), bytes.size());
  return buffer;
}

base::ByteView view(const raft_buffer& buffer) {
  return {static_cast<const std::uint8_t*>(buffer.base), buffer.len};
}

// Frees what C-Raft would have taken over from a received message.
void discard(raft_message& message) {
  if (message.type == RAFT_INSTALL_SNAPSHOT) {
    raft_configuration_close(&message.install_snapshot.conf);
    raft_free(message.install_snapshot.data.base);
  } else if (message.type == RAFT_APPEND_ENTRIES && message.append_entries.n_entries > 0) {
    raft_free(message.append_entries.entries[0].batch);
    raft_free(message.append_entries.entries);
  }
}

unsigned ms(std::chrono::milliseconds duration) { return static_cast<unsigned>(duration.count()); }

}  // namespace

struct RaftNode::Proposal {
  struct raft_apply request{};
  RaftNode* node;
  Done done;
};

struct RaftNode::Reply {
  raft_io_send own{};
  RaftNode* node;
  raft_id receiver;
  raft_io_send* request;
  raft_io_send_cb done;
};

RaftNode::RaftNode(const RaftOptions& options, raft_io& io, SharedState& shared,
                   std::function<void(const State&)> on_change)
    : options_(options),
      address_(own_address(options.self)),
      peers_(options.peers),
      io_(io),
      shared_(shared),
      on_change_(std::move(on_change)),
      membership_(
          raft_, peers_, [this] { return is_leading(); }, [this] { publish_agreement(); }) {}

RaftNode::~RaftNode() { ZKP_ASSERT(closing_ && phase_ == Phase::none); }

base::Status RaftNode::open() {
  set_machine();
  replace_io_functions();
  raft_.data = this;
  if (const int failure =
          raft_init(&raft_, &io_, &machine_, number_of(options_.self.id), address_.c_str());
      failure != 0) {
    return error_of(failure, fmt::format("cannot open it: {}", raft_.errmsg));
  }
  phase_ = Phase::open;
  raft_.tracer = nullptr;
  raft_set_heartbeat_timeout(&raft_, ms(options_.heartbeat));
  raft_set_election_timeout(&raft_, ms(options_.election));
  raft_set_pre_vote(&raft_, true);
  raft_set_snapshot_threshold(&raft_, options_.snapshot_threshold);
  raft_set_snapshot_trailing(&raft_, options_.snapshot_trailing);
  raft_set_capacity_threshold(&raft_, 0);
  if (!options_.bootstrap_members.empty()) ZKP_CHECK(bootstrap());
  if (const int failure = raft_start(&raft_); failure != 0) {
    if (!failure_.empty()) return Error{ErrorCode::unavailable, failure_};
    return error_of(failure == RAFT_IOERR ? RAFT_CORRUPT : failure,
                    fmt::format("cannot load it: {}", raft_.errmsg));
  }
  (void)take_message(io_);  // Loading leaves messages about files that are not needed.
  return check_own_address();
}

void RaftNode::set_machine() {
  machine_.version = 1;
  machine_.data = this;
  machine_.apply = [](raft_fsm* machine, const raft_buffer* buffer, void** result) {
    *result = nullptr;
    return static_cast<RaftNode*>(machine->data)->apply(*buffer);
  };
  machine_.snapshot = [](raft_fsm* machine, raft_buffer** buffers, unsigned* count) {
    return static_cast<RaftNode*>(machine->data)->snapshot(buffers, count);
  };
  machine_.restore = [](raft_fsm* machine, raft_buffer* buffer) {
    return static_cast<RaftNode*>(machine->data)->restore(*buffer);
  };
}

void RaftNode::replace_io_functions() {
  original_ = io_;
  // C-Raft continues if its term or its vote cannot be written. After a restart it could then vote
  // twice in a term. This node stops sending at once, and closes.
  io_.set_term = [](raft_io* io, raft_term term) {
    RaftNode& node = node_of(io);
    const int failure = node.original_.set_term(io, term);
    if (failure != 0) node.fail(fmt::format("the term cannot be written: {}", take_message(*io)));
    return failure;
  };
  io_.set_vote = [](raft_io* io, raft_id id) {
    RaftNode& node = node_of(io);
    const int failure = node.original_.set_vote(io, id);
    if (failure != 0) node.fail(fmt::format("the vote cannot be written: {}", take_message(*io)));
    return failure;
  };
  io_.send = [](raft_io* io, raft_io_send* request, const raft_message* message,
                raft_io_send_cb done) { return node_of(io).send(request, *message, done); };
  io_.start = [](raft_io* io, unsigned interval_ms, raft_io_tick_cb tick, raft_io_recv_cb receive) {
    RaftNode& node = node_of(io);
    node.tick_ = tick;
    node.receive_ = receive;
    return node.original_.start(
        io, interval_ms,
        // A follower needs ticks only to start elections.
        [](raft_io* from) {
          if (!node_of(from).joining_) node_of(from).tick_(from);
        },
        [](raft_io* from, raft_message* message) { node_of(from).receive(*message); });
  };
  // The node starts in options_.min_term or later, which is safe because it has not voted in that
  // term. A node without a log waits for a leader and takes the leader's term.
  io_.load = [](raft_io* io, raft_term* term, raft_id* vote, raft_snapshot** snapshot,
                raft_index* first_index, raft_entry** entries, size_t* count) {
    RaftNode& node = node_of(io);
    const raft_term min = node.options_.min_term;
    const int failure = node.original_.load(io, term, vote, snapshot, first_index, entries, count);
    const bool is_empty = failure != 0 || (*snapshot == nullptr && *count == 0);
    node.joining_ = node.joining_ || is_empty;
    if (!is_empty && *term < min && io->set_term(io, min) == 0) {
      *term = min;
      *vote = 0;
    }
    return failure;
  };
  io_.truncate = [](raft_io* io, raft_index index) {
    RaftNode& node = node_of(io);
    node.member_changes_.truncate(index);
    return node.original_.truncate(io, index);
  };
  io_.append = [](raft_io* io, raft_io_append* request, const raft_entry* entries, unsigned count,
                  raft_io_append_cb done) {
    RaftNode& node = node_of(io);
    node.member_changes_.append(node.raft_, {entries, count});
    return node.original_.append(io, request, entries, count, done);
  };
}

int RaftNode::send(raft_io_send* request, raft_message message, raft_io_send_cb done) {
  if (!failure_.empty()) return RAFT_IOERR;
  if (message.type == RAFT_INSTALL_SNAPSHOT) {
    // C-Raft has read the snapshot from the disk after it made the message. If the members have
    // changed meanwhile, the address in the message is freed memory.
    const std::span members(raft_.configuration.servers, raft_.configuration.n);
    const auto receiver = std::ranges::find(members, message.server_id, &raft_server::id);
    if (receiver == members.end()) return RAFT_NOCONNECTION;
    message.server_address = receiver->address;
  }
  if (const char* address = peers_.address_of(message.server_id)) message.server_address = address;
  if (message.type == RAFT_APPEND_ENTRIES_RESULT) return send_reply(request, message, done);
  return original_.send(&io_, request, &message, done);
}

// Sends a reply to AppendEntries, and tells catch_up_ whether it was sent. Without a connection,
// the io keeps the latest few messages, and fails the others after each attempt to connect.
int RaftNode::send_reply(raft_io_send* request, const raft_message& message, raft_io_send_cb done) {
  auto reply = std::make_unique<Reply>(
      Reply{.node = this, .receiver = message.server_id, .request = request, .done = done});
  reply->own.data = reply.get();
  const int failure =
      original_.send(&io_, &reply->own, &message, [](raft_io_send* own, int status) {
        const std::unique_ptr<Reply> ended(static_cast<Reply*>(own->data));
        ended->node->catch_up_.on_reply(ended->receiver, status == 0);
        ended->done(ended->request, status);
      });
  if (failure == 0) (void)reply.release();
  return failure;
}

void RaftNode::receive(raft_message& message) {
  if (!admit(message)) return discard(message);
  catch_up_.on_message(raft_, message);
  receive_(&io_, &message);
}

// A joining node does not know which terms it has seen, so it ignores leaders whose term is below
// the last one that the store has seen.
bool RaftNode::admit(const raft_message& message) {
  const auto is_outdated = [this](raft_term term) { return joining_ && term < options_.min_term; };
  switch (message.type) {
    case RAFT_REQUEST_VOTE:
    case RAFT_TIMEOUT_NOW:
      return !joining_;
    case RAFT_APPEND_ENTRIES:
      return !is_outdated(message.append_entries.term);
    case RAFT_APPEND_ENTRIES_RESULT:
      return membership_.check_log(message.server_id, message.append_entries_result);
    case RAFT_INSTALL_SNAPSHOT:
      // C-Raft ignores a snapshot that arrives while it installs one, and does not free it. On a
      // slow disk, the leader sends several.
      return !raft_.snapshot.installing && !is_outdated(message.install_snapshot.term);
    default:
      return true;
  }
}

base::Status RaftNode::bootstrap() {
  std::map<std::string, Member> members;  // The order must be the same on each node.
  for (const Member& member : options_.bootstrap_members) members[member.id] = member;
  raft_configuration configuration;
  raft_configuration_init(&configuration);
  int failure = 0;
  for (const auto& [id, member] : members) {
    failure = raft_configuration_add(&configuration, number_of(id), own_address(member).c_str(),
                                     RAFT_VOTER);
    if (failure != 0) break;
  }
  if (failure == 0) failure = raft_bootstrap(&raft_, &configuration);
  raft_configuration_close(&configuration);
  // RAFT_CANTBOOTSTRAP only means that the disk is not empty.
  if (failure == 0 || failure == RAFT_CANTBOOTSTRAP) return {};
  return error_of(failure, fmt::format("cannot write the first files: {}", take_message(io_)));
}

// Other nodes connect to the address with which this node was added, unless Peers overrides it.
base::Status RaftNode::check_own_address() const {
  if (peers_.address_of(raft_.id) != nullptr) return {};
  for (const Member& member : members_of(raft_.configuration)) {
    if (member.id != options_.self.id) continue;
    if (member.raft_address != options_.self.raft_address) {
      return Error{
          ErrorCode::failed_precondition,
          fmt::format("{} was started with the Raft address {}, expected {}. To change the "
                      "address, give the new one to all coordinators with --peers",
                      member.id, options_.self.raft_address, member.raft_address)};
    }
    if (member.worker_address != options_.self.worker_address ||
        member.http_address != options_.self.http_address) {
      base::log_warning(
          "raft: {} was started with other worker or HTTP addresses than the cluster has. To "
          "change them, give the new ones to all coordinators with --peers",
          member.id);
    }
  }
  return {};
}

void RaftNode::close(std::function<void()> closed) {
  ZKP_ASSERT(!closing_);
  closing_ = true;
  closed_ = std::move(closed);
  State last = shared_.state();
  last.role = Role::follower;
  last.leader_id = last.leader_address = "";
  last.caught_up = last.cannot_reach_leader = false;
  shared_.set(last);
  if (phase_ == Phase::none) return closed_();
  if (phase_ == Phase::open) close_raft();
}

void RaftNode::close_raft() {
  membership_.close();
  phase_ = Phase::closing;
  raft_close(&raft_, [](::raft* raft) {
    RaftNode& node = *static_cast<RaftNode*>(raft->data);
    node.phase_ = Phase::none;
    if (node.closing_) node.closed_();
  });
}

void RaftNode::fail(std::string why) {
  if (closing_ || !failure_.empty()) return;
  base::log_error("raft: {} leaves the cluster until it is restarted: {}", options_.self.id, why);
  failure_ = std::move(why);
}

void RaftNode::propose(const Command& command, Done done) {
  if (phase_ != Phase::open || raft_state(&raft_) != RAFT_LEADER) {
    return done(Error{ErrorCode::failed_precondition, "this coordinator is not the leader"});
  }
  const raft_buffer buffer = copy_for_raft(encode_command(command));
  if (buffer.base == nullptr) return done(Error{ErrorCode::resource_exhausted, "out of memory"});
  auto proposal = std::make_unique<Proposal>();
  proposal->node = this;
  proposal->done = std::move(done);
  proposal->request.data = proposal.get();
  const int failure = raft_apply(
      &raft_, &proposal->request, &buffer, 1, [](struct raft_apply* request, int status, void*) {
        const std::unique_ptr<Proposal> ended(static_cast<Proposal*>(request->data));
        RaftNode& node = *ended->node;
        if (status == 0 && !node.failure_.empty()) status = RAFT_LEADERSHIPLOST;
        node.publish_agreement();
        ended->done(status == 0 ? base::Status() : error_of(status, "proposal"));
      });
  if (failure == 0) {
    (void)proposal.release();
  } else if (failure == RAFT_NOTLEADER || failure == RAFT_NOSPACE) {
    raft_free(buffer.base);
    proposal->done(error_of(failure, "proposal"));
  } else {
    // C-Raft has already stored the entry, and has freed the buffer.
    proposal->done(error_of(RAFT_LEADERSHIPLOST, "proposal"));
  }
}

void RaftNode::add_member(const Member& member, Done done) {
  membership_.add(member, std::move(done));
}

void RaftNode::remove_member(const std::string& id, Done done) {
  membership_.remove(id, std::move(done));
}

void RaftNode::transfer(const std::string& id, Done done) {
  membership_.transfer(id, std::move(done));
}

int RaftNode::apply(const raft_buffer& buffer) {
  if (!failure_.empty()) return 0;
  const auto command = decode_command(view(buffer));
  if (!command) {
    fail(command.error().message);
    return 0;
  }
  apply_command(*command, workers_);
  workers_changed_ = true;
  return 0;
}

// C-Raft crashes if a snapshot arrives from the leader while the node writes its own. So this
// returns RAFT_BUSY while the node may be behind.
int RaftNode::snapshot(raft_buffer** buffers, unsigned* count) {
  const int state = raft_state(&raft_);
  const bool settled = io_.time(&io_) - following_since_ >= 2 * ms(options_.election);
  const bool catching_up = state != RAFT_LEADER && (seen_.leader == 0 || !settled);
  if (!failure_.empty() || catching_up || raft_.legacy.snapshot_install) return RAFT_BUSY;
  if (!member_changes_.are_settled(raft_)) return RAFT_BUSY;
  auto* const buffer = static_cast<raft_buffer*>(raft_malloc(sizeof(raft_buffer)));
  if (buffer == nullptr) return RAFT_NOMEM;
  *buffer = copy_for_raft(encode_snapshot(workers_));
  if (buffer->base == nullptr) {
    raft_free(buffer);
    return RAFT_NOMEM;
  }
  *buffers = buffer;
  *count = 1;
  return 0;
}

int RaftNode::restore(raft_buffer& buffer) {
  auto workers = decode_snapshot(view(buffer));
  const bool starting = raft_.last_applied == 0 && raft_current_term(&raft_) == 0;
  if (!workers && starting) {
    std::snprintf(raft_.errmsg, sizeof raft_.errmsg, "the latest snapshot-* file is damaged");
    return RAFT_CORRUPT;
  }
  if (workers) {
    workers_ = *std::move(workers);
    workers_changed_ = true;
  } else {
    fail("the leader's snapshot cannot be read");
  }
  raft_free(buffer.base);
  return 0;
}

bool RaftNode::is_leading() const {
  return phase_ == Phase::open && failure_.empty() && raft_.state == RAFT_LEADER &&
         confirmed_term_ == raft_.current_term;
}

RaftNode::Observed RaftNode::observe() {
  Observed now;
  now.failed = !failure_.empty();
  now.term = seen_.term;
  now.commit_index = seen_.commit_index;
  now.applied_index = seen_.applied_index;
  if (phase_ != Phase::open) return now;
  now.raft_state = raft_state(&raft_);
  now.term = raft_current_term(&raft_);
  now.commit_index = raft_commit_index(&raft_);
  now.applied_index = raft_last_applied(&raft_);
  now.leading = is_leading();
  now.voter = !joining_ && raft_role(&raft_) == RAFT_VOTER;
  now.caught_up = now.leading || catch_up_.is_done();
  now.cannot_reach_leader = catch_up_.cannot_reach_leader();
  const char* address = nullptr;
  raft_leader(&raft_, &now.leader, &address);
  if (now.raft_state == RAFT_FOLLOWER && !catch_up_.knows_leader()) now.leader = 0;
  return now;
}

void RaftNode::update() {
  if (!failure_.empty() && phase_ == Phase::open) close_raft();
  if (closing_) return;
  confirm_leadership();
  publish_agreement();
  if (phase_ == Phase::open) catch_up_.update(raft_);
  if (catch_up_.has_log()) joining_ = false;
  const Observed now = observe();
  if (now == seen_ && announced_) return;
  if (now.leader != seen_.leader) following_since_ = io_.time(&io_);
  seen_ = now;
  State state = current_state();
  shared_.set(state);
  const bool is_new =
      !announced_ || state.role != announced_->role || state.term != announced_->term ||
      state.leader_id != announced_->leader_id ||
      state.leader_address != announced_->leader_address || state.voter != announced_->voter ||
      state.caught_up != announced_->caught_up || state.failure != announced_->failure;
  if (!is_new) return;
  announced_ = state;
  on_change_(state);
}

// A new leader appends a barrier in its own term. Once that is applied, all entries of earlier
// leaders are applied too.
void RaftNode::confirm_leadership() {
  if (phase_ != Phase::open) return;
  has_had_space_ = has_had_space_ || io_.capacity >= kMinCapacity;
  // A new leader's first entries must not fail with "no space": C-Raft does not handle that.
  raft_set_capacity_threshold(&raft_, is_leading() && has_had_space_ ? kMinCapacity : 0);
  const raft_term term = raft_current_term(&raft_);
  if (raft_.state != RAFT_LEADER || asked_term_ == term || barrier_pending_) return;
  barrier_.data = this;
  const int failure = raft_barrier(&raft_, &barrier_, [](struct raft_barrier* request, int status) {
    RaftNode& node = *static_cast<RaftNode*>(request->data);
    node.barrier_pending_ = false;
    if (status == 0) node.confirmed_term_ = node.asked_term_;
  });
  if (failure != 0) return;
  asked_term_ = term;
  barrier_pending_ = true;
}

void RaftNode::publish_agreement() {
  if (phase_ != Phase::open) return;
  member_changes_.settle(raft_);
  const raft_index configuration = raft_.configuration_committed_index;
  if (!workers_changed_ && configuration == published_configuration_) return;
  workers_changed_ = false;
  published_configuration_ = configuration;
  auto agreement = std::make_shared<Agreement>();
  agreement->workers = workers_;
  agreement->members = members_of(raft_.configuration_committed);
  for (Member& member : agreement->members) member = peers_.locate(member);
  shared_.set(std::shared_ptr<const Agreement>(std::move(agreement)));
}

State RaftNode::current_state() {
  State state;
  state.node_id = options_.self.id;
  state.term = seen_.term;
  state.commit_index = seen_.commit_index;
  state.applied_index = seen_.applied_index;
  state.failure = failure_;
  if (phase_ != Phase::open || seen_.failed) return state;
  state.voter = seen_.voter;
  state.caught_up = seen_.caught_up;
  state.cannot_reach_leader = seen_.cannot_reach_leader;
  if (seen_.leading) {
    state.role = Role::leader;
    state.leader_id = options_.self.id;
    state.leader_address = peers_.locate(options_.self).worker_address;
    return state;
  }
  if (seen_.raft_state != RAFT_FOLLOWER) {
    state.role = Role::candidate;
    return state;
  }
  raft_id leader = 0;
  const char* address = nullptr;
  raft_leader(&raft_, &leader, &address);
  if (seen_.leader == 0 || address == nullptr) return state;
  if (const auto member = decode_address(address)) {
    state.leader_id = member->id;
    state.leader_address = peers_.locate(*member).worker_address;
  }
  return state;
}

}  // namespace zkp::cluster::consensus::raft
