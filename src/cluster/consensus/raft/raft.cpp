#include "cluster/consensus/raft/raft.h"

#include <algorithm>
#include <atomic>
#include <csignal>
#include <deque>
#include <future>
#include <mutex>
#include <pthread.h>
#include <set>
#include <thread>
#include <utility>

#include <fmt/format.h>

#include "cluster/consensus/raft/address.h"
#include "cluster/consensus/raft/data_folder.h"
#include "cluster/consensus/raft/loop_io.h"
#include "cluster/consensus/raft/node.h"

namespace zkp::cluster::consensus {
namespace {

using base::Error;
using base::ErrorCode;

constexpr std::size_t kMaxRequests = 4096;  // At most this many requests may be unanswered.
constexpr std::size_t kMaxClusterIdBytes = 64;

Error invalid_option(const std::string& message) { return {ErrorCode::invalid_argument, message}; }

base::Status check_list(std::string_view name, const std::vector<Member>& members) {
  std::set<std::string> ids, addresses;
  for (const Member& member : members) {
    ZKP_CHECK(raft::encode_address(member));
    if (!ids.insert(member.id).second) {
      return invalid_option(fmt::format("{}: {} is listed twice", name, member.id));
    }
    if (!addresses.insert(member.raft_address).second) {
      return invalid_option(fmt::format("{}: {} is listed twice", name, member.raft_address));
    }
  }
  return {};
}

base::Status check_bootstrap_members(const RaftOptions& options) {
  const std::vector<Member>& members = options.bootstrap_members;
  if (members.empty()) return {};
  ZKP_CHECK(check_list("bootstrap members", members));
  const auto self = std::ranges::find(members, options.self.id, &Member::id);
  if (self == members.end()) {
    return invalid_option(
        fmt::format("bootstrap members: this node ({}) is missing", options.self.id));
  }
  if (self->raft_address != options.self.raft_address) {
    return invalid_option(
        fmt::format("bootstrap members: {} has the address {}, expected its own address {}",
                    self->id, self->raft_address, options.self.raft_address));
  }
  return {};
}

base::Status check_options(const RaftOptions& options) {
  ZKP_CHECK(raft::encode_address(options.self));
  const std::string& cluster = options.cluster_id;
  if (cluster.empty() || cluster.size() > kMaxClusterIdBytes ||
      cluster.find_first_of(" \n") != std::string::npos) {
    return invalid_option(
        fmt::format("cluster id: expected 1 to {} characters without spaces", kMaxClusterIdBytes));
  }
  if (options.data_dir.empty()) return invalid_option("Raft's data folder is not set");
  if (options.heartbeat.count() < 1 || options.heartbeat >= options.election) {
    return invalid_option(
        fmt::format("Raft's heartbeat: {} ms, expected less than the election timeout of {} ms",
                    options.heartbeat.count(), options.election.count()));
  }
  if (options.connect_retry.count() < 1 || options.connect.count() < 1 ||
      options.handshake.count() < 1 || options.snapshot_threshold < 1) {
    return invalid_option("Raft's timeouts and snapshot threshold must be positive");
  }
  ZKP_CHECK(check_list("peers", options.peers));
  return check_bootstrap_members(options);
}

// With SIGPIPE blocked, a write to a closed connection fails instead of ending the process.
void block_sigpipe() {
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, SIGPIPE);
  pthread_sigmask(SIG_BLOCK, &signals, nullptr);
}

State first_state(const std::string& node_id) {
  State state;
  state.node_id = node_id;
  return state;
}

}  // namespace

// Runs the node on a libuv loop in its own thread. Other threads queue requests and wake the loop.
// mutex_ is never held while a caller's function runs.
class Raft::Thread {
 public:
  using OnChange = std::function<void(const State&)>;
  using Request = std::function<void(raft::RaftNode&, Done)>;

  explicit Thread(RaftOptions options)
      : options_(std::move(options)), shared_(first_state(options_.self.id)) {}

  base::Status start(OnChange on_change) {
    ZKP_ASSERT(!thread_.joinable());
    ZKP_CHECK(check_options(options_));
    std::promise<base::Status> started;
    thread_ = std::thread([&, on_change = std::move(on_change)] {
      block_sigpipe();
      run(on_change, started);
    });
    base::Status status = started.get_future().get();
    if (!status) thread_.join();
    return status;
  }

  void stop() {
    if (!thread_.joinable()) return;
    ZKP_ASSERT(std::this_thread::get_id() != thread_.get_id());
    {
      const std::lock_guard lock(mutex_);
      running_ = false;
      uv_async_send(&wake_);
    }
    thread_.join();
  }

  void ask(Done done, Request request) {
    if (const base::Status taken = enqueue(done, std::move(request)); !taken) done(taken);
  }

  [[nodiscard]] const raft::SharedState& shared() const { return shared_; }

 private:
  struct Waiting {
    Request request;
    Done done;
  };

  base::Status enqueue(const Done& done, Request request) {
    const std::lock_guard lock(mutex_);
    if (!running_) {
      return Error{ErrorCode::failed_precondition, "this coordinator is not running"};
    }
    if (unanswered_ >= kMaxRequests) {
      return Error{ErrorCode::resource_exhausted,
                   "too many requests to the cluster are in progress"};
    }
    ++unanswered_;
    queue_.push_back({std::move(request), [this, done](const base::Status& status) {
                        --unanswered_;
                        done(status);
                      }});
    uv_async_send(&wake_);
    return {};
  }

  void run(const OnChange& on_change, std::promise<base::Status>& started) {
    uv_loop_t loop;
    if (const int failure = uv_loop_init(&loop); failure != 0) {
      return started.set_value(Error{ErrorCode::unavailable, uv_strerror(failure)});
    }
    uv_async_init(&loop, &wake_,
                  [](uv_async_t* wake) { static_cast<Thread*>(wake->data)->on_wake(); });
    wake_.data = this;
    base::Status status;
    {
      raft::LoopIo io(options_, loop);
      raft::RaftNode node(options_, io, shared_, on_change);
      io_ = &io;
      node_ = &node;
      status = io.open(node);
      if (status.ok()) status = open(node);
      if (status.ok()) {
        const std::lock_guard lock(mutex_);
        running_ = true;
      }
      if (status.ok()) {
        started.set_value({});
      } else {
        close();
      }
      uv_run(&loop, UV_RUN_DEFAULT);
    }
    ZKP_ASSERT(uv_loop_close(&loop) == 0);
    if (!status.ok()) started.set_value(std::move(status));
  }

  base::Status open(raft::RaftNode& node) {
    const base::Status status = node.open();
    if (status.ok()) return {};
    Error error = status.error();
    error.message =
        fmt::format("Raft's data folder {}: {}", options_.data_dir.native(), error.message);
    if (error.code == ErrorCode::data_loss) {
      error.message += ". " + raft::recovery_instructions(options_.data_dir, options_.self.id);
    }
    return error;
  }

  void on_wake() {
    std::deque<Waiting> taken;
    bool stopping = false;
    {
      const std::lock_guard lock(mutex_);
      taken.swap(queue_);
      stopping = !running_;
    }
    for (Waiting& waiting : taken) waiting.request(*node_, std::move(waiting.done));
    if (stopping) close();
  }

  void close() {
    node_->close([this] { io_->release(); });
    uv_close(reinterpret_cast<uv_handle_t*>(&wake_), nullptr);
  }

  const RaftOptions options_;
  raft::SharedState shared_;
  std::mutex mutex_;
  bool running_ = false;
  std::deque<Waiting> queue_;
  std::atomic<std::size_t> unanswered_ = 0;
  uv_async_t wake_{};
  raft::LoopIo* io_ = nullptr;
  raft::RaftNode* node_ = nullptr;
  std::thread thread_;
};

Raft::Raft(RaftOptions options) : thread_(std::make_unique<Thread>(std::move(options))) {}

Raft::~Raft() { stop(); }

base::Status Raft::start(std::function<void(const State&)> on_change) {
  return thread_->start(std::move(on_change));
}

void Raft::stop() { thread_->stop(); }

State Raft::state() const { return thread_->shared().state(); }

std::shared_ptr<const Agreement> Raft::agreement() const { return thread_->shared().agreement(); }

void Raft::propose(Command command, Done done) {
  if (const base::Status valid = check(command); !valid) return done(valid);
  thread_->ask(std::move(done), [command = std::move(command)](raft::RaftNode& node, Done answer) {
    node.propose(command, std::move(answer));
  });
}

void Raft::add_member(Member member, Done done) {
  thread_->ask(std::move(done), [member = std::move(member)](raft::RaftNode& node, Done answer) {
    node.add_member(member, std::move(answer));
  });
}

void Raft::remove_member(std::string id, Done done) {
  thread_->ask(std::move(done), [id = std::move(id)](raft::RaftNode& node, Done answer) {
    node.remove_member(id, std::move(answer));
  });
}

void Raft::transfer(std::string id, Done done) {
  thread_->ask(std::move(done), [id = std::move(id)](raft::RaftNode& node, Done answer) {
    node.transfer(id, std::move(answer));
  });
}

}  // namespace zkp::cluster::consensus
