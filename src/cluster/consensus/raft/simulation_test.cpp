// Implements test_simulation.h for the other tests of this module.
#include <algorithm>
#include <array>
#include <cstddef>
#include <deque>
#include <span>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "cluster/consensus/raft/address.h"
#include "cluster/consensus/raft/test_simulation.h"

namespace zkp::cluster::consensus::raft {
namespace {

constexpr std::uint64_t kMaxWaitMs = 60'000;
constexpr std::uint64_t kMaxDiskMs = 10, kMaxNetworkMs = 20;

base::Bytes copy(const raft_buffer& buffer) {
  const auto* const data = static_cast<const std::uint8_t*>(buffer.base);
  return {data, data + buffer.len};
}

// The functions below allocate memory that C-Raft frees.
raft_buffer buffer_of(const base::Bytes& bytes) {
  const raft_buffer buffer{.base = raft_malloc(bytes.size()), .len = bytes.size()};
  std::copy(bytes.begin(), bytes.end(), static_cast<std::uint8_t*>(buffer.base));
  return buffer;
}

base::Bytes encode(const raft_configuration& configuration) {
  raft_buffer buffer{};
  ZKP_ASSERT(raft_configuration_encode(&configuration, &buffer) == 0);
  base::Bytes bytes = copy(buffer);
  raft_free(buffer.base);
  return bytes;
}

raft_configuration decode(base::Bytes bytes) {
  const raft_buffer buffer{.base = bytes.data(), .len = bytes.size()};
  raft_configuration configuration;
  ZKP_ASSERT(raft_configuration_decode(&buffer, &configuration) == 0);
  return configuration;
}

template <class Entries>
raft_entry* entries_of(const Entries& log) {
  if (log.empty()) return nullptr;
  std::size_t size = 0;
  for (const auto& entry : log) size += entry.data.size();
  auto* next = static_cast<std::uint8_t*>(raft_malloc(size));
  void* const batch = next;
  auto* const entries = static_cast<raft_entry*>(raft_malloc(log.size() * sizeof(raft_entry)));
  for (std::size_t i = 0; i < log.size(); ++i) {
    const base::Bytes& data = log[i].data;
    entries[i] = {.term = log[i].term,
                  .type = log[i].type,
                  .buf = {.base = next, .len = data.size()},
                  .batch = batch};
    next = std::copy(data.begin(), data.end(), next);
  }
  return entries;
}

const char* name_of_message(int type) {
  constexpr std::array kNames = {"append", "appended", "request vote",
                                 "vote",   "snapshot", "elect yourself"};
  return kNames.at(static_cast<std::size_t>(type - RAFT_APPEND_ENTRIES));
}

// C-Raft queues requests that have ended. Its own I/O calls them back after each iteration of the
// loop, with a function that the library does not export.
void call_back_requests(::raft& raft) {
  void** const queue = raft.legacy.requests;  // The links to the next and the previous entry.
  while (queue[0] != queue) {
    auto** const entry = static_cast<void**>(queue[0]);
    static_cast<void**>(entry[0])[1] = entry[1];
    static_cast<void**>(entry[1])[0] = entry[0];
    void* const start = reinterpret_cast<char*>(entry) - offsetof(struct raft_apply, queue);
    auto* const apply = static_cast<struct raft_apply*>(start);
    if (apply->type == RAFT_COMMAND) {
      apply->cb(apply, apply->status, apply->result);
    } else if (apply->type == RAFT_BARRIER) {
      auto* const barrier = static_cast<struct raft_barrier*>(start);
      barrier->cb(barrier, barrier->status);
    } else if (apply->type == RAFT_CHANGE) {
      auto* const change = static_cast<struct raft_change*>(start);
      change->cb(change, change->status);
    } else {
      auto* const transfer = static_cast<struct raft_transfer*>(start);
      transfer->cb(transfer);
    }
  }
}

}  // namespace

class SimulatedIo final : public raft_io {
 public:
  SimulatedIo(Simulation& simulation, int node);

  void receive(int from, raft_message message);
  // Performs a random number of the writes in progress, and cancels the others.
  void end_writes();

 private:
  using Disk = Simulation::Disk;
  // Disk operations happen one after the other. `done` gets one of C-Raft's codes.
  struct Write {
    std::function<void(Disk&)> write;
    std::function<void(int)> done;
  };
  static SimulatedIo& self_of(raft_io* io) { return *static_cast<SimulatedIo*>(io); }
  static Disk& disk_of(raft_io* io) {
    return self_of(io).simulation_.machines_.at(self_of(io).node_).disk;
  }

  int write_metadata(raft_term term, raft_id vote);
  void enqueue(Write write);
  void perform_next();
  void tick(unsigned interval_ms);
  void put_snapshot(unsigned trailing, const raft_snapshot& snapshot,
                    std::function<void(int)> done);
  void transmit(const raft_message& message);
  static void load_disk(const Disk& disk, raft_term* term, raft_id* vote, raft_snapshot** snapshot,
                        raft_index* first_index, raft_entry** entries, std::size_t* count);
  static raft_snapshot* load_snapshot(const Disk& disk);

  Simulation& simulation_;
  const int node_;
  raft_io_tick_cb tick_ = nullptr;
  raft_io_recv_cb receive_ = nullptr;
  std::deque<Write> writes_;
};

struct Simulation::Process {
  Process(Simulation& simulation, int number, std::uint64_t its_id, RaftOptions its_options)
      : id(its_id),
        options(std::move(its_options)),
        io(simulation, number),
        shared(State{.node_id = options.self.id}),
        node(options, io, shared,
             [&simulation, number](const State& state) { simulation.on_change(number, state); }) {}

  void update() {
    call_back_requests(*static_cast<::raft*>(io.data));
    node.update();
  }

  const std::uint64_t id;
  const RaftOptions options;
  SimulatedIo io;
  SharedState shared;
  RaftNode node;
};

SimulatedIo::SimulatedIo(Simulation& simulation, int node)
    : raft_io{}, simulation_(simulation), node_(node) {
  version = 2;
  capacity = 16 * 1024;
  init = [](raft_io*, raft_id, const char*) { return 0; };
  time = [](raft_io* io) { return static_cast<raft_time>(self_of(io).simulation_.now_ms_); };
  random = [](raft_io* io, int min, int end) {
    return min +
           static_cast<int>(self_of(io).simulation_.random(static_cast<std::uint64_t>(end - min)));
  };
  load = [](raft_io* io, raft_term* term, raft_id* vote, raft_snapshot** snapshot,
            raft_index* first_index, raft_entry** entries, std::size_t* count) {
    load_disk(disk_of(io), term, vote, snapshot, first_index, entries, count);
    return 0;
  };
  start = [](raft_io* io, unsigned interval_ms, raft_io_tick_cb tick, raft_io_recv_cb receive) {
    SimulatedIo& self = self_of(io);
    self.tick_ = tick;
    self.receive_ = receive;
    self.tick(interval_ms);
    return 0;
  };
  bootstrap = [](raft_io* io, const raft_configuration* members) -> int {
    Disk& disk = disk_of(io);
    if (disk.term != 0) return RAFT_CANTBOOTSTRAP;
    disk.term = 1;
    disk.log.push_back({.term = 1, .type = RAFT_CHANGE, .data = encode(*members)});
    return 0;
  };
  set_term = [](raft_io* io, raft_term term) { return self_of(io).write_metadata(term, 0); };
  set_vote = [](raft_io* io, raft_id vote) {
    return self_of(io).write_metadata(disk_of(io).term, vote);
  };
  append = [](raft_io* io, raft_io_append* request, const raft_entry* entries, unsigned count,
              raft_io_append_cb done) {
    std::vector<Simulation::LogEntry> log;
    for (const raft_entry& entry : std::span(entries, count)) {
      log.push_back({.term = entry.term, .type = entry.type, .data = copy(entry.buf)});
    }
    self_of(io).enqueue({[log = std::move(log)](Disk& disk) {
                           disk.log.insert(disk.log.end(), log.begin(), log.end());
                         },
                         [request, done](int status) { done(request, status); }});
    return 0;
  };
  truncate = [](raft_io* io, raft_index index) {
    self_of(io).enqueue({[index](Disk& disk) {
                           const auto left = static_cast<std::size_t>(index - disk.first_index);
                           if (left < disk.log.size()) disk.log.resize(left);
                         },
                         [](int) {}});
    return 0;
  };
  snapshot_put = [](raft_io* io, unsigned trailing, raft_io_snapshot_put* request,
                    const raft_snapshot* snapshot, raft_io_snapshot_put_cb done) {
    self_of(io).put_snapshot(trailing, *snapshot,
                             [request, done](int status) { done(request, status); });
    return 0;
  };
  snapshot_get = [](raft_io* io, raft_io_snapshot_get* request, raft_io_snapshot_get_cb done) {
    self_of(io).enqueue({[](Disk&) {},
                         [io, request, done](int status) {
                           done(request, status == 0 ? load_snapshot(disk_of(io)) : nullptr,
                                status);
                         }});
    return 0;
  };
  send = [](raft_io* io, raft_io_send* request, const raft_message* message, raft_io_send_cb done) {
    ZKP_ASSERT(decode_address(message->server_address).ok());  // C-Raft's own I/O reads it too.
    self_of(io).transmit(*message);
    done(request, 0);
    return 0;
  };
  close = [](raft_io* io, raft_io_close_cb closed) {
    self_of(io).end_writes();
    closed(io);
  };
}

void SimulatedIo::load_disk(const Disk& disk, raft_term* term, raft_id* vote,
                            raft_snapshot** snapshot, raft_index* first_index, raft_entry** entries,
                            std::size_t* count) {
  *term = disk.term;
  *vote = disk.vote;
  *snapshot = disk.snapshot ? load_snapshot(disk) : nullptr;
  *first_index = disk.first_index;
  *entries = entries_of(disk.log);
  *count = disk.log.size();
}

raft_snapshot* SimulatedIo::load_snapshot(const Disk& disk) {
  auto* const loaded = static_cast<raft_snapshot*>(raft_malloc(sizeof(raft_snapshot)));
  auto* const buffer = static_cast<raft_buffer*>(raft_malloc(sizeof(raft_buffer)));
  *buffer = buffer_of(disk.snapshot->data);
  *loaded = {.index = disk.snapshot->index,
             .term = disk.snapshot->term,
             .configuration = decode(disk.snapshot->configuration),
             .configuration_index = disk.snapshot->configuration_index,
             .bufs = buffer,
             .n_bufs = 1};
  return loaded;
}

void SimulatedIo::put_snapshot(unsigned trailing, const raft_snapshot& snapshot,
                               std::function<void(int)> done) {
  Simulation::Snapshot copied{.index = snapshot.index,
                              .configuration_index = snapshot.configuration_index,
                              .term = snapshot.term,
                              .configuration = encode(snapshot.configuration),
                              .data = copy(snapshot.bufs[0])};
  enqueue({[trailing, copied = std::move(copied)](Disk& disk) {
             disk.snapshot = copied;
             // Without trailing entries, the snapshot came from the leader and replaces the log.
             const raft_index next = copied.index + 1;
             const raft_index first =
                 trailing == 0
                     ? next
                     : std::max(disk.first_index, next - std::min<raft_index>(next, trailing));
             const auto dropped = static_cast<std::ptrdiff_t>(
                 trailing == 0 ? disk.log.size() : first - disk.first_index);
             disk.log.erase(disk.log.begin(), disk.log.begin() + dropped);
             disk.first_index = first;
           },
           std::move(done)});
}

int SimulatedIo::write_metadata(raft_term term, raft_id vote) {
  Disk& disk = disk_of(this);
  if (disk.broken) {
    std::snprintf(errmsg, sizeof errmsg, "the disk is broken");
    return RAFT_IOERR;
  }
  disk.term = term;
  disk.vote = vote;
  return 0;
}

void SimulatedIo::enqueue(Write write) {
  writes_.push_back(std::move(write));
  if (writes_.size() == 1) perform_next();
}

void SimulatedIo::perform_next() {
  const Simulation::Duration delay(1 + simulation_.random(kMaxDiskMs));
  simulation_.at(delay, node_, [this](Simulation::Process&) {
    const Write write = std::move(writes_.front());
    writes_.pop_front();
    write.write(disk_of(this));
    if (!writes_.empty()) perform_next();
    write.done(0);
  });
}

void SimulatedIo::end_writes() {
  std::uint64_t synced = simulation_.random(writes_.size() + 1);
  for (const Write& write : std::exchange(writes_, {})) {
    if (synced > 0) {
      write.write(disk_of(this));
      --synced;
    }
    write.done(RAFT_CANCELED);
  }
}

void SimulatedIo::tick(unsigned interval_ms) {
  simulation_.at(Simulation::Duration(interval_ms), node_,
                 [this, interval_ms](Simulation::Process&) {
                   tick(interval_ms);
                   tick_(this);
                 });
}

// The connection may lose a message, but keeps the order of the others, as C-Raft's transport does.
void SimulatedIo::transmit(const raft_message& message) {
  std::vector<Simulation::LogEntry> entries;
  base::Bytes configuration, data;
  if (message.type == RAFT_APPEND_ENTRIES) {
    const raft_append_entries& append = message.append_entries;
    for (const raft_entry& entry : std::span(append.entries, append.n_entries)) {
      entries.push_back({.term = entry.term, .type = entry.type, .data = copy(entry.buf)});
    }
  } else if (message.type == RAFT_INSTALL_SNAPSHOT) {
    configuration = encode(message.install_snapshot.conf);
    data = copy(message.install_snapshot.data);
  }
  int to = 0;
  for (const auto& [number, machine] : simulation_.machines_) {
    if (number_of(machine.options.self.id) == message.server_id) to = number;
  }
  if (to == 0 || !simulation_.runs(to)) return;
  const int from = node_;
  simulation_.deliver(from, to, [=](Simulation::Process& receiver) {
    raft_message delivered = message;
    if (message.type == RAFT_APPEND_ENTRIES) {
      delivered.append_entries.entries = entries_of(entries);
    } else if (message.type == RAFT_INSTALL_SNAPSHOT) {
      delivered.install_snapshot.conf = decode(configuration);
      delivered.install_snapshot.data = buffer_of(data);
    }
    receiver.io.receive(from, delivered);
  });
}

void SimulatedIo::receive(int from, raft_message message) {
  const Simulation::Machine& sender = simulation_.machines_.at(from);
  const std::string address = *encode_address(sender.options.self);
  message.server_id = number_of(sender.options.self.id);
  message.server_address = address.c_str();
  simulation_.trace_.push_back(fmt::format("{} ms: {} receives {} from {}", simulation_.now_ms_,
                                           node_, name_of_message(message.type), from));
  receive_(this, &message);
}

Simulation::Simulation(int size, std::uint64_t seed) : random_(seed) {
  std::vector<Member> members;
  for (int number = 1; number <= size; ++number) {
    make_machine(number);
    members.push_back(member(number));
  }
  for (auto& [number, machine] : machines_) machine.options.bootstrap_members = members;
}

Simulation::~Simulation() { kill_all(); }

Simulation::Machine& Simulation::make_machine(int number) {
  Machine& machine = machines_[number];
  machine.options.self = {.id = id_of(number),
                          .raft_address = fmt::format("raft-port-of-{}:1", number),
                          .worker_address = fmt::format("worker-port-of-{}:1", number),
                          .http_address = fmt::format("http-port-of-{}:1", number)};
  return machine;
}

int Simulation::add_node() {
  const int number = machines_.rbegin()->first + 1;
  make_machine(number);
  return number;
}

Member Simulation::member(int node, bool voter) const {
  Member member = machines_.at(node).options.self;
  member.voter = voter;
  return member;
}

State Simulation::state(int node) const { return machines_.at(node).process->shared.state(); }

std::shared_ptr<const Agreement> Simulation::agreement(int node) const {
  return machines_.at(node).process->shared.agreement();
}

void Simulation::start(int node) {
  Machine& machine = machines_.at(node);
  ZKP_ASSERT(machine.process == nullptr);
  machine.process = std::make_unique<Process>(*this, node, ++processes_made_, machine.options);
  const base::Status status = machine.process->node.open();
  ASSERT_TRUE(status.ok()) << status.error().message;
  machine.process->update();
}

void Simulation::start_all() {
  for (const auto& [number, machine] : machines_) {
    if (!runs(number)) start(number);
  }
}

void Simulation::kill(int node) {
  Machine& machine = machines_.at(node);
  machine.process->node.close([] {});
  machine.process.reset();
}

void Simulation::kill_all() {
  for (const auto& [number, machine] : machines_) {
    if (runs(number)) kill(number);
  }
}

void Simulation::wipe_disk(int node) {
  ZKP_ASSERT(!runs(node));
  machines_.at(node).disk = {};
}

void Simulation::at(Duration delay, int node, std::function<void(Process&)> event) {
  const std::uint64_t id = machines_.at(node).process->id;
  const std::uint64_t time = now_ms_ + static_cast<std::uint64_t>(delay.count());
  events_[{time, random_.next_u64(), ++events_made_}] = [this, id, node, event = std::move(event)] {
    Process* const process = machines_.at(node).process.get();
    if (process == nullptr || process->id != id) return;
    event(*process);
    process->update();
  };
}

void Simulation::deliver(int from, int to, std::function<void(Process&)> event) {
  std::uint64_t& last = last_delivery_[{from, to}];
  last = std::max(last, now_ms_ + random(kMaxNetworkMs)) + 1;
  at(Duration(last - now_ms_), to, [this, from, event = std::move(event), to](Process& receiver) {
    if (!disconnected_.contains({from, to}) && random(100) >= loss_percent_) event(receiver);
  });
}

void Simulation::disconnect(int node, int other, bool disconnected) {
  for (const auto& link : {std::pair(node, other), std::pair(other, node)}) {
    if (disconnected) {
      disconnected_.insert(link);
    } else {
      disconnected_.erase(link);
    }
  }
}

void Simulation::isolate(int node, bool isolated) {
  for (const auto& [other, machine] : machines_) disconnect(node, other, isolated);
}

void Simulation::run_for(Duration duration) {
  const std::uint64_t end = now_ms_ + static_cast<std::uint64_t>(duration.count());
  while (!events_.empty() && std::get<0>(events_.begin()->first) <= end) step();
  now_ms_ = end;
}

bool Simulation::run_until(const std::function<bool()>& holds) {
  const std::uint64_t end = now_ms_ + kMaxWaitMs;
  while (!holds()) {
    if (events_.empty() || now_ms_ > end) return false;
    step();
  }
  return true;
}

void Simulation::step() {
  const auto next = events_.extract(events_.begin());
  now_ms_ = std::get<0>(next.key());
  next.mapped()();
}

void Simulation::on_change(int node, const State& state) {
  trace_.push_back(fmt::format("{} ms: {} is {} in term {}, leader '{}'", now_ms_, node,
                               name_of(state.role), state.term, state.leader_id));
  if (state.role != Role::leader) return;
  const int leader = leaders_.emplace(state.term, node).first->second;
  EXPECT_EQ(leader, node) << "two leaders in term " << state.term;
  const auto agreed = agreement(node);
  for (const auto& [worker, record] : acknowledged_) {
    const auto found = agreed->workers.find(worker);
    const bool same = found == agreed->workers.end() ? !record : record == found->second;
    EXPECT_TRUE(same) << "the leader of term " << state.term << " lost the record of " << worker;
  }
}

void Simulation::propose(RaftNode& node, const Command& command, Done done) {
  node.propose(command, [this, command, done = std::move(done)](const base::Status& status) {
    if (status.ok()) acknowledged_[command.worker_id] = command.record;
    done(status);
  });
}

void Simulation::propose_to_leaders(const Command& command) {
  for (const auto& [number, machine] : machines_) {
    if (!runs(number) || state(number).role != Role::leader) continue;
    propose(machine.process->node, command, [](const base::Status&) {});
    machine.process->update();
  }
}

base::Status Simulation::ask(int node, const Request& request) {
  const auto outcome = std::make_shared<std::optional<base::Status>>();
  Process& process = *machines_.at(node).process;
  request(process.node, [outcome](const base::Status& status) { *outcome = status; });
  process.update();
  if (run_until([&] { return outcome->has_value(); })) return **outcome;
  return base::Error{base::ErrorCode::deadline_exceeded, "the request did not end"};
}

void Simulation::on_leader(const Request& request) {
  base::Status status;
  for (const std::uint64_t end = now_ms_ + kMaxWaitMs; now_ms_ < end; run_for(Duration(20))) {
    for (const auto& [number, machine] : machines_) {
      if (!runs(number) || state(number).role != Role::leader) continue;
      status = ask(number, request);
      if (status.ok()) return;
    }
  }
  ADD_FAILURE() << (status.ok() ? "no leader" : status.error().message);
}

void Simulation::put(const std::string& worker, const std::optional<WorkerRecord>& record) {
  on_leader([&](RaftNode& node, Done done) { propose(node, {worker, record}, std::move(done)); });
}

std::optional<int> Simulation::find_leader() const {
  std::optional<int> leader;
  for (const auto& [number, machine] : machines_) {
    if (!runs(number) || state(number).role != Role::leader) continue;
    if (!leader || state(number).term > state(*leader).term) leader = number;
  }
  for (const auto& [number, machine] : machines_) {
    if (!leader || !runs(number)) continue;
    if (state(number).term != state(*leader).term || state(number).leader_id != id_of(*leader)) {
      return std::nullopt;
    }
  }
  return leader;
}

int Simulation::leader() {
  std::optional<int> found;
  EXPECT_TRUE(run_until([&] { return (found = find_leader()).has_value(); })) << "no leader";
  return found.value_or(machines_.begin()->first);
}

int Simulation::a_follower() {
  const int leading = leader();
  for (const auto& [number, machine] : machines_) {
    if (runs(number) && number != leading) return number;
  }
  ZKP_ASSERT(false);
}

bool Simulation::all_agree(const std::function<bool(const Agreement&)>& holds) {
  return run_until([&] {
    return std::ranges::all_of(machines_, [&](const auto& machine) {
      return !runs(machine.first) || holds(*agreement(machine.first));
    });
  });
}

}  // namespace zkp::cluster::consensus::raft
