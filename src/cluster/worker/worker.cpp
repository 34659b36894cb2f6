#include "cluster/worker/worker.h"

#include <algorithm>
#include <atomic>
#include <condition_variable>
#include <cstdlib>
#include <map>
#include <mutex>
#include <thread>

#include <fmt/format.h>

#include "base/log/log.h"
#include "base/os/format_version.h"
#include "base/pause.h"
#include "cluster/worker/attempt.h"
#include "cluster/worker/messages.h"
#include "cluster/worker/outbox.h"
#include "cluster/worker/setup.h"
#include "cluster/worker/unreported_work.h"
#include "cluster/worker/work_queue.h"
#include "prover/math/kernels/kernels.h"
#include "statement/timing.h"

namespace zkp::cluster::worker {
namespace {

using rpc::CoordinatorLink;
using statement::CircuitId;

constexpr std::chrono::seconds kMaxShutdownTime{20};

void exit_unless_stopped_in_time(const std::stop_token& stop) {
  base::pause(kMaxShutdownTime, stop);
  if (stop.stop_requested()) return;
  base::log_error(
      "A thread has not stopped within {} s, perhaps because the disk hangs. The process ends "
      "without it",
      kMaxShutdownTime.count());
  std::_Exit(EXIT_FAILURE);
}

struct Setup {
  CircuitId circuit;
  std::stop_source stop;
};

// The threads and the I/O around the state machine, which makes all decisions.
class GrpcWorker final : public Worker, rpc::LinkHandler {
 public:
  GrpcWorker(WorkerOptions options, const WorkerPorts& deps, Outbox outbox)
      : options_(std::move(options)),
        ports_(deps),
        process_id_(fmt::format("{:016x}", deps.random.next_u64())),
        outbox_(std::move(outbox)),
        first_keys_(options_.data_dir),
        machine_({.id = options_.id,
                  .version = options_.version,
                  .kernels = std::string(ports_.prover.new_job().kernels.name),
                  .slots = options_.slots,
                  .memory_bytes = options_.memory_bytes,
                  .proof_systems = ports_.prover.proof_systems()},
                 outbox_.read()) {}

  base::Status open() {
    const unsigned proofs_to_fill_cores =
        (options_.cores + options_.threads - 1) / options_.threads;
    const KeyPreparer::Options preparing{
        .after_proofs = options_.prepare_after_proofs,
        .pausing_computations = std::min(options_.slots, proofs_to_fill_cores),
        .memory_bytes = options_.memory_bytes};
    ZKP_TRY(circuits_,
            CircuitCache::open(
                {.folder = options_.data_dir / "artifacts",
                 .max_disk_bytes = options_.key_disk_bytes,
                 .max_key_memory_bytes = options_.key_memory_bytes,
                 .preparing = preparing,
                 .programs_folder = options_.data_dir / "programs",
                 .kept_folders = {options_.data_dir / "results",
                                  options_.data_dir / FirstKeys::kFolder},
                 .on_background_work = std::bind_front(&UnreportedWork::add, &unreported_)},
                ports_.prover,
                [this](const std::string& digest, std::uint64_t offset,
                       const ArtifactFiles::Sink& sink, std::stop_token stop) {
                  return link_->fetch(digest, offset, sink, std::move(stop));
                }));
    {
      // The link's thread waits in hello() until link_ is set.
      const std::lock_guard lock(mutex_);
      link_ = CoordinatorLink::start(options_.coordinators, *this);
    }
    for (unsigned i = 0; i < options_.slots; ++i) {
      threads_.emplace_back([this](const std::stop_token& stop) { run_slot(stop); });
    }
    threads_.emplace_back([this](const std::stop_token& stop) { run_setups(stop); });
    threads_.emplace_back([this](const std::stop_token& stop) { run_timer(stop); });
    disk_thread_ = std::jthread([this](const std::stop_token& stop) { run_disk(stop); });
    return {};
  }

  ~GrpcWorker() override {
    const std::jthread watchdog(exit_unless_stopped_in_time);
    ending_ = true;
    if (link_) link_->stop();
    for (std::jthread& thread : threads_) thread.request_stop();
    {
      const std::lock_guard lock(mutex_);
      feed(machine::Disconnected{});  // From now on, every result goes to disk.
      for (const auto& [ref, attempt] : attempts_) attempt->stop.request_stop();
      setup_.stop.request_stop();
    }
    threads_.clear();
    circuits_.reset();  // A preparation may use link_.
    disk_thread_ = {};  // This joins the thread, which first writes all results.
  }

  bool drain(std::chrono::milliseconds grace) override {
    std::unique_lock lock(mutex_);
    feed(machine::DrainOrdered{});
    return changed_.wait_for(lock, grace, [&] { return machine_.is_idle(); });
  }

  [[nodiscard]] WorkerState state() const override {
    const std::size_t keys_in_memory = circuits_->loaded_keys().size();
    const KeyPreparer::Counts prepared = circuits_->preparer().counts();
    const std::lock_guard lock(mutex_);
    const machine::Summary summary = machine_.summary();
    return {.id = options_.id,
            .version = options_.version,
            .kernels = std::string(ports_.prover.new_job().kernels.name),
            .welcomed = summary.welcomed,
            .term = summary.term.value,
            .draining = summary.draining,
            .is_stalled = summary.is_stalled,
            .slots = options_.slots,
            .slots_used = summary.slots_used,
            .unacknowledged = summary.unacknowledged,
            .keys_in_memory = keys_in_memory,
            .prepared_keys = prepared.prepared,
            .keys_being_prepared = prepared.preparing,
            .discarded_caches = prepared.discarded,
            .key_loads = circuits_->key_loads(),
            .program_loads = circuits_->program_loads(),
            .succeeded = summary.succeeded,
            .failed = summary.failed,
            .cancelled = summary.cancelled,
            .measured = stages_.collect()};
  }

 private:
  Workbench bench() { return {options_, ports_, *circuits_, *link_, watch_}; }

  // --- The state machine. These functions never block. REQUIRES: mutex_ is held -----------------

  void feed(machine::Event event) {
    const bool is_awaited = !std::holds_alternative<machine::Progress>(event);
    const machine::Effects effects =
        machine_.on(std::move(event), std::chrono::steady_clock::now());
    for (const machine::Effect& effect : effects) {
      std::visit([this](const auto& e) { carry_out(e); }, effect);
    }
    if (is_awaited) changed_.notify_all();
  }
  void carry_out(const machine::Send& effect) {
    v1::WorkerEvent event = write_message(effect.message);
    if (event.has_heartbeat()) {
      event.mutable_heartbeat()->set_keys_in_memory(keys_in_memory_);
      unreported_.move_to(*event.mutable_heartbeat());
    }
    link_->send(std::move(event));
  }
  void carry_out(const machine::StartAttempt& effect) { slots_.push(attempts_.at(effect.ref)); }
  void carry_out(const machine::StopAttempt& effect) {
    attempts_.at(effect.ref)->stop.request_stop();
  }
  void carry_out(const machine::DiscardAttempt& effect) { attempts_.erase(effect.ref); }
  void carry_out(const machine::StoreResult& effect) { disk_.push(effect); }
  void carry_out(const machine::RemoveResult& effect) { disk_.push(effect); }
  void carry_out(const machine::ProbeDisk& effect) { disk_.push(effect); }
  void carry_out(const machine::StartSetup& effect) {
    setup_ = {effect.circuit, {}};
    setups_.push(setup_);
  }
  void carry_out(const machine::StopSetup& /*effect*/) { setup_.stop.request_stop(); }

  // --- The thread of the connection to the leader -----------------------------------------------

  v1::Hello hello() override {
    std::vector<std::string> loaded_keys = circuits_->loaded_keys();
    const std::lock_guard lock(mutex_);
    v1::Hello hello = write_hello(machine_.hello(std::move(loaded_keys)));
    hello.set_process_id(process_id_);
    return hello;
  }

  void on_disconnected(const std::string& reason) override {
    if (ending_) return;
    // By text: gRPC has no code that says why a coordinator has ended the handshake.
    const bool is_refused =
        reason.starts_with("failed to connect") && reason.ends_with("Socket closed");
    base::log_info("There is no connection to a leader{}{}{}. Attempts continue.",
                   reason.empty() ? "" : ": ", reason,
                   is_refused
                       ? ". The coordinator has refused this worker's certificate, or got none. "
                         "Its log says why, and `zkp certs show` prints when certificates expire"
                       : "");
    const std::lock_guard lock(mutex_);
    feed(machine::Disconnected{});
  }

  void on_instruction(v1::Instruction instruction) override {
    if (instruction.has_refused()) {
      base::log_error("The coordinator refuses this worker, which will try again: {}",
                      instruction.refused().reason());
      return;
    }
    const auto event = read_instruction(instruction);
    if (!event.ok()) {
      base::log_warning("An instruction of the leader is ignored: {}", event.error().message);
      return;
    }
    if (instruction.has_welcome()) {
      base::log_info("registration successful: {} at term {}", options_.id.value,
                     instruction.welcome().term());
    }
    {
      const std::lock_guard lock(mutex_);
      if (const auto* assigned = std::get_if<machine::Assigned>(&*event)) {
        attempts_.try_emplace(
            assigned->ref, std::make_shared<RunningAttempt>(assigned->ref, std::move(instruction)));
      }
      feed(*event);
    }
    if (std::holds_alternative<machine::DrainOrdered>(*event) && options_.on_drain) {
      options_.on_drain();
    }
  }

  void on_transfer(const std::string& name, std::size_t bytes) override {
    watch_.note_transfer(name, bytes);
  }

  // --- One thread for each slot -----------------------------------------------------------------

  void run_slot(const std::stop_token& stop) {
    while (const auto next = slots_.pop(stop)) {
      RunningAttempt& attempt = **next;
      base::log_info(log_fields(attempt.ref), "Executing task");
      const auto report = [&](double fraction) {
        const std::lock_guard lock(mutex_);
        feed(task::Progress{attempt.ref, fraction});
      };
      AttemptResult result = run_attempt(bench(), attempt, first_keys_, stages_, report);
      if (const auto* failure = std::get_if<task::Failure>(&result)) {
        // The worker is shutting down, and abandons the attempt.
        if (stop.stop_requested()) return;
        if (!attempt.stop.stop_requested()) {
          base::log_warning(log_fields(attempt.ref), "The attempt failed: {}", failure->message);
        }
      } else {
        base::log_info(log_fields(attempt.ref), "The proof is finished");
      }
      const bool has_proof = std::holds_alternative<Success>(result);
      {
        const std::lock_guard lock(mutex_);
        attempts_.erase(attempt.ref);
        feed(machine::AttemptEnded{attempt.ref, std::move(result)});
      }
      // This uses the disk, so it follows the sending of the result.
      if (has_proof)
        circuits_->count_proof(attempt.assignment.assign().zkey_digest(), attempt.sources);
      keys_in_memory_ = static_cast<std::uint32_t>(circuits_->loaded_keys().size());
    }
  }

  // --- The thread that writes results to disk ---------------------------------------------------

  void run_disk(const std::stop_token& stop) {
    while (const auto next = disk_.pop(stop)) {
      if (const auto* remove = std::get_if<machine::RemoveResult>(&*next)) {
        outbox_.remove(remove->ref);
        continue;
      }
      const auto* store = std::get_if<machine::StoreResult>(&*next);
      if (store == nullptr) {
        outbox_.probe();
      } else if (const auto status = outbox_.write(store->ref, store->result); !status.ok()) {
        base::log_warning(log_fields(store->ref), "The result is kept in memory only: {}",
                          status.error().message);
      }
      const std::lock_guard lock(mutex_);
      feed(machine::DiskWritten{});
    }
  }

  // --- The thread that makes keys, one at a time, besides the slots -----------------------------

  void run_setups(const std::stop_token& stop) {
    while (const auto next = setups_.pop(stop)) {
      base::log_info("Making the key of {}", next->circuit.to_string());
      auto key = run_setup(bench(), next->circuit, next->stop.get_token());
      if (stop.stop_requested()) return;
      if (!key.ok()) {
        base::log_warning("The key of {} was not made: {}", next->circuit.to_string(),
                          key.error().message);
      }
      const std::lock_guard lock(mutex_);
      feed(machine::SetupEnded{next->circuit, std::move(key)});
    }
  }

  // --- The thread for heartbeats ----------------------------------------------------------------

  // A separate thread keeps heartbeats on time while proofs use all cores.
  void run_timer(const std::stop_token& stop) {
    std::unique_lock lock(mutex_);
    while (!stop.stop_requested()) {
      const machine::Time next = machine_.next_tick();
      changed_.wait_until(lock, stop, next, [&] { return machine_.next_tick() != next; });
      for (const ProgressWatch::Owner& owner : watch_.take_advanced())
        feed(machine::Advanced{owner});
      feed(machine::TimerFired{});
    }
  }

  const WorkerOptions options_;
  const WorkerPorts ports_;
  const std::string process_id_;
  const Outbox outbox_;  // Only the disk's thread writes to it.
  FirstKeys first_keys_;
  ProgressWatch watch_;
  status::Durations stages_ = status::stage_durations();
  UnreportedWork unreported_;
  std::unique_ptr<CircuitCache> circuits_;
  std::atomic<std::uint32_t> keys_in_memory_ = 0;  // Heartbeats never wait for circuits_.
  std::atomic<bool> ending_ = false;               // The worker itself is closing the link.
  std::unique_ptr<CoordinatorLink> link_;

  // This mutex guards machine_, attempts_ and setup_. It is never held during I/O.
  mutable std::mutex mutex_;
  std::condition_variable_any changed_;
  machine::StateMachine machine_;
  std::map<AttemptRef, std::shared_ptr<RunningAttempt>>
      attempts_;  // The attempts that have not ended.
  Setup setup_;   // The setup that was started last.

  WorkQueue<std::shared_ptr<RunningAttempt>> slots_;
  WorkQueue<Setup> setups_;
  WorkQueue<std::variant<machine::StoreResult, machine::RemoveResult, machine::ProbeDisk>> disk_;
  std::vector<std::jthread> threads_;
  std::jthread disk_thread_;
};

}  // namespace

base::Result<std::unique_ptr<Worker>> Worker::start(WorkerOptions options,
                                                    const WorkerPorts& deps) {
  ZKP_ASSERT(options.slots > 0 && options.threads > 0 && options.cores > 0);
  if (!plan_work(options.timing).is_uniform)
    base::log_warning("{}", statement::kFastestTimingNotice);
  constexpr std::uint64_t kFolderFormat = 2;
  ZKP_CHECK(base::check_or_write_folder_format(options.data_dir, "worker", kFolderFormat));
  ZKP_TRY(Outbox outbox, Outbox::open(options.data_dir / "results"));
  auto worker = std::make_unique<GrpcWorker>(std::move(options), deps, std::move(outbox));
  ZKP_CHECK(worker->open());
  return std::unique_ptr<Worker>(std::move(worker));
}

}  // namespace zkp::cluster::worker
