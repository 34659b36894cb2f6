#include "cluster/worker/worker.h"

#include <algorithm>
#include <atomic>
#include <condition_variable>
#include <cstdlib>
#include <map>
#include <mutex>
#include <thread>

#include <fmt/format.h>

#include "base/crypto/base64.h"
#include "base/log/log.h"
#include "base/os/format_version.h"
#include "base/pause.h"
#include "cluster/input_seal/sealed_parts.h"
#include "cluster/rpc/statement_message.h"
#include "cluster/store/artifact_store.h"
#include "cluster/worker/circuit_cache.h"
#include "cluster/worker/failure.h"
#include "cluster/worker/fetching.h"
#include "cluster/worker/first_keys.h"
#include "cluster/worker/messages.h"
#include "cluster/worker/outbox.h"
#include "cluster/worker/progress_watch.h"
#include "cluster/worker/stage_clock.h"
#include "cluster/worker/unreported_work.h"
#include "cluster/worker/work_queue.h"
#include "prover/math/kernels/kernels.h"
#include "statement/network_timing.h"

namespace zkp::cluster::worker {
namespace {

using rpc::CoordinatorLink;
using statement::CircuitId;

// An upload above this size is refused if it also exceeds the proof's predicted memory. The worker
// checks that, because a stored upload can be older than the gateways' limit.
constexpr std::uint64_t kHarmlessWitnessBytes = 16 << 20;
constexpr std::chrono::milliseconds kPublishRetryDelay{200}, kStorageRetryDelay{3000};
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

base::Error wrong_upload(const std::string& message) {
  return {base::ErrorCode::invalid_argument, message, base::Reason::upload_lost};
}

// Unless a task's inputs are damaged or lost, a failure to get or decrypt them is this worker's.
base::Error decryption_error(const base::Error& error) {
  const bool is_final =
      error.code == base::ErrorCode::data_loss || error.reason == base::Reason::upload_lost;
  return is_final ? error : error.with(base::Reason::unfit_worker);
}

// Returns the timing of a task. An unknown name is an error, and never a weaker timing.
base::Result<statement::Timing> timing_of(const v1::Assign& assign, statement::Timing for_default) {
  using statement::Timing;
  ZKP_TRY(const Timing timing, statement::timing_named(assign.timing()));
  return timing == Timing::standard ? for_default : timing;
}

// References are left out unless the timing allows them, whatever the database holds.
KeyPreparer::Sources sources_of(const v1::Assign& assign, statement::Timing timing) {
  return {
      .r1cs_digest = assign.r1cs_digest(),
      .program_digest = assign.program_digest(),
      .references_digest = timing == statement::Timing::fastest ? assign.references_digest() : "",
      .project = assign.project(),
      .timing = timing};
}

// An attempt, from its assignment until it has ended.
struct RunningAttempt {
  RunningAttempt(const AttemptRef& attempt, v1::Instruction instruction)
      : ref(attempt), assignment(std::move(instruction)) {}

  const AttemptRef ref;
  const v1::Instruction assignment;
  std::stop_source stop;
  KeyPreparer::Sources sources;  // Only the attempt's slot uses this.
};

struct Setup {
  CircuitId circuit;
  std::stop_source stop;
};

// The threads and the I/O around the state machine, which makes all decisions.
class GrpcWorker final : public Worker, rpc::LinkHandler {
 public:
  GrpcWorker(WorkerOptions options, const WorkerPorts& deps, Outbox outbox)
      : options_(std::move(options)),
        prover_(deps.prover),
        inputs_(deps.inputs),
        random_(deps.random),
        receipts_(deps.receipts),
        process_id_(fmt::format("{:016x}", deps.random.next_u64())),
        outbox_(std::move(outbox)),
        first_keys_(options_.data_dir / "first-keys"),
        machine_({.id = options_.id,
                  .version = options_.version,
                  .kernels = std::string(prover_.new_job().kernels.name),
                  .slots = options_.slots,
                  .memory_bytes = options_.memory_bytes,
                  .proof_systems = prover_.proof_systems()},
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
                 .kept_folders = {options_.data_dir / "results", options_.data_dir / "first-keys"},
                 .on_background_work = std::bind_front(&UnreportedWork::add, &unreported_)},
                prover_,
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
            .kernels = std::string(prover_.new_job().kernels.name),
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
      AttemptResult result = run_attempt(attempt);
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

  AttemptResult run_attempt(RunningAttempt& attempt) {
    ProgressWatch::Work work(watch_, attempt.ref);
    const v1::Assign& assign = attempt.assignment.assign();
    const auto timing = timing_of(assign, options_.timing);
    if (!timing.ok()) return task::Failure{task::FailureCode::declined, timing.error().message};
    const KeyPreparer::Computation computation(circuits_->preparer(), assign.memory_bytes());
    KeyPreparer::Sources& sources = attempt.sources;
    sources = sources_of(assign, *timing);
    proofs::LoadedFileRef uniform_program;
    const auto get_file = [&](proofs::FileKind kind, const std::stop_token& stop) {
      const std::string& digest =
          kind == proofs::FileKind::key ? assign.zkey_digest() : assign.program_digest();
      auto file = work.await(digest, [&] { return circuits_->get(kind, digest, stop, sources); });
      if (file.ok() && kind == proofs::FileKind::program && *timing == statement::Timing::uniform)
        uniform_program = *file;
      return file;
    };
    Receipt receipt{.task = attempt.ref.task.to_string(),
                    .key = assign.zkey_digest(),
                    .worker = options_.id.value,
                    .attempt = attempt.ref.attempt.value,
                    .started_at = base::SystemClock().now()};
    StageClock clock(stages_);
    KeyPreparer::CacheUse cache_use;  // It is read when the proof begins.
    const auto report = [&](double fraction) {
      const std::lock_guard lock(mutex_);
      feed(machine::Progress{attempt.ref, fraction});
    };
    prover::Job job = new_job(attempt.stop.get_token());
    job.timing = *timing;
    job.on_stage = [&](prover::Stage stage) {
      if (stage == prover::Stage::proof) {
        cache_use = circuits_->preparer().cache_use(assign.zkey_digest(), sources);
      }
      clock.enter(stage);
      report(0);
    };
    job.progress = [&](double fraction, const char* /*part*/) {
      clock.note_progress(fraction);
      report(fraction);
    };
    const auto read = rpc::read_statement(assign.statement());
    if (!read.ok()) return task::Failure{task::FailureCode::internal, read.error().message};
    const statement::Statement& statement = *read;
    const auto proof = catch_bad_alloc([&]() -> base::Result<statement::JsonProof> {
      receipt.circuit = statement.circuit.id_in_project();
      sources.circuit = statement.circuit.to_string();
      if (const statement::Shape* shape = statement.circuit.shape()) sources.built_in = *shape;
      const auto open_inputs = [&]() -> base::Result<base::SecretBytes> {
        if (const statement::Shape* shape = statement.circuit.shape()) {
          const base::Status first = first_keys_.check(*shape, assign.zkey_digest());
          if (!first.ok()) return first.error().with(base::Reason::unfit_worker);
        }
        auto inputs =
            catch_bad_alloc([&] { return decrypt_inputs(attempt, statement.circuit, work); });
        if (!inputs.ok()) return decryption_error(inputs.error());
        return inputs;
      };
      if (statement.inputs == statement::InputKind::share) {
        return answer_share(open_inputs, std::move(receipt), get_file, job);
      }
      ZKP_TRY(const auto constraints, get_constraints(assign, work, job.stop));
      proofs::ProofTask task{statement, open_inputs};
      if (constraints) task.constraints = constraints->bytes();
      ZKP_TRY(statement::JsonProof result, prover_.prove(task, get_file, job));
      receipt.result = {{"proof", nlohmann::json::parse(result.proof_json)},
                        {"public_signals", nlohmann::json::parse(result.public_signals_json)}};
      result.receipt = sign(std::move(receipt));
      return result;
    });
    if (!proof.ok()) return failure_of(proof.error(), statement.inputs);
    task::Stages stages = clock.end();
    stages.is_key_prepared = cache_use.has_cache;
    stages.has_references = cache_use.has_references;
    stages.timing = job.timing;
    // The program is asked only now, because this proof may have refuted its unrolled form.
    stages.witness_time_varies =
        job.timing == statement::Timing::uniform &&
        (sources.built_in.has_value() ||
         (uniform_program && !prover_.make_uniform(*uniform_program, job.stop).ok()));
    return Success{*proof, stages};
  }

  // Returns the circuit's .r1cs if the task is a trial.
  base::Result<std::optional<PinnedFile>> get_constraints(const v1::Assign& assign,
                                                          ProgressWatch::Work& work,
                                                          const std::stop_token& stop) {
    if (!assign.checks_constraints()) return std::optional<PinnedFile>();
    const std::string& digest = assign.r1cs_digest();
    ZKP_TRY(PinnedFile file, work.await(digest, [&] { return circuits_->map(digest, stop); }));
    return std::optional(std::move(file));
  }

  [[nodiscard]] prover::Job new_job(const std::stop_token& stop) const {
    prover::Job job = prover_.new_job();
    job.stop = stop;
    job.threads = options_.threads;
    return job;
  }

  base::Result<base::SecretBytes> decrypt_inputs(const RunningAttempt& attempt,
                                                 const CircuitId& circuit,
                                                 ProgressWatch::Work& work) {
    const v1::Assign& assign = attempt.assignment.assign();
    const InputOwner owner{attempt.ref.task,
                           {assign.project()},
                           circuit,
                           assign.zkey_digest(),
                           assign.program_digest()};
    const base::ByteView sealed = base::as_bytes(assign.inputs());
    const auto parts = read_parts_reference(sealed);
    if (!parts) return inputs_.open(owner, sealed);
    if (parts->size_bytes > std::max(assign.memory_bytes(), kHarmlessWitnessBytes)) {
      return wrong_upload(fmt::format("the upload has {} bytes, far more than a witness of {}",
                                      parts->size_bytes, circuit.id_in_project()));
    }
    return open_parts(inputs_, owner, *parts, [&](std::size_t number) -> base::Result<base::Bytes> {
      const std::string name = store::part_name(attempt.ref.task, number);
      auto part =
          work.await(name, [&] { return fetch_to_memory(*link_, name, attempt.stop.get_token()); });
      if (part.ok() || part.error().code != base::ErrorCode::not_found ||
          should_decline(part.error()))
        return part;
      return wrong_upload(
          fmt::format("part {} of the task's upload no longer exists; submit it again", number));
    });
  }

  // Returns the signed receipt, or an empty string if this worker signs no receipts.
  std::string sign(Receipt receipt) {
    if (receipts_ == nullptr) return "";
    receipt.finished_at = base::SystemClock().now();
    return receipts_->sign(receipt);
  }

  // Decrypts the secret share that the client has encrypted inside the inputs, and encrypts the
  // answer for the client. The receipt is encrypted too, because it would let a reader test guesses
  // of the witness.
  base::Result<statement::JsonProof> answer_share(
      const std::function<base::Result<base::SecretBytes>()>& open_inputs, Receipt receipt,
      const proofs::GetFile& get_file, const prover::Job& job) {
    base::HpkeReplyKey answer_key;
    std::string share_digest;
    const auto open_share = [&]() -> base::Result<base::SecretBytes> {
      ZKP_TRY(const base::Sha256Digest key, base::parse_digest_name(receipt.key));
      ZKP_TRY(const base::SecretBytes sealed, open_inputs());
      ZKP_TRY(OpenedShare opened,
              inputs_.open_share(key, sealed.reveal(), base::SystemClock().now()));
      answer_key = std::move(opened.answer_key);
      share_digest = base::digest_name(base::sha256(opened.share.reveal()));
      return std::move(opened.share);
    };
    ZKP_TRY(const base::SecretBytes answer, prover_.prove_share(open_share, get_file, job));
    receipt.result = {{"share", share_digest}, {"answer", base::to_base64(answer.reveal())}};
    base::GrowingSecret<std::uint8_t> plain;
    plain.append(answer.reveal());
    plain.append(base::as_bytes(sign(std::move(receipt))));
    const base::Bytes sealed = base::hpke_seal_reply(answer_key, plain.reveal(), random_);
    return statement::JsonProof{.proof_json = '"' + base::to_base64(sealed) + '"',
                                .public_signals_json = "[]"};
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
      auto key = run_setup(next->circuit, next->stop.get_token());
      if (stop.stop_requested()) return;
      if (!key.ok()) {
        base::log_warning("The key of {} was not made: {}", next->circuit.to_string(),
                          key.error().message);
      }
      const std::lock_guard lock(mutex_);
      feed(machine::SetupEnded{next->circuit, std::move(key)});
    }
  }

  base::Result<machine::KeyDigests> run_setup(const CircuitId& circuit,
                                              const std::stop_token& stop) {
    if (circuit.shape() == nullptr) {
      return base::Error{base::ErrorCode::invalid_argument,
                         "only a built-in circuit gets its key from a worker"};
    }
    ProgressWatch::Work work(watch_, std::nullopt);
    const KeyPreparer::Computation computation(circuits_->preparer(),
                                               prover_.setup_memory_bytes(*circuit.shape()));
    circuits_->trim_memory();
    return catch_bad_alloc([&]() -> base::Result<machine::KeyDigests> {
      ZKP_TRY(const proofs::NewKey key, prover_.make_key(*circuit.shape(), new_job(stop)));
      machine::KeyDigests digests{.secrets = base::to_string(key.secrets.reveal())};
      ZKP_TRY(digests.r1cs, work.await("", [&] { return publish(key.constraints, stop); }));
      ZKP_TRY(digests.zkey, work.await("", [&] { return publish(key.key, stop); }));
      return digests;
    });
  }

  // Uploads a file. Retries while the leader, its database or its object storage is unreachable.
  base::Result<std::string> publish(base::ByteView file, const std::stop_token& stop) {
    while (true) {
      auto digest = link_->publish(file, stop);
      if (digest.ok() || digest.error().code != base::ErrorCode::unavailable) return digest;
      const auto pause =
          worker::should_decline(digest.error()) ? kStorageRetryDelay : kPublishRetryDelay;
      std::unique_lock lock(mutex_);
      changed_.wait_for(lock, stop, pause, [] { return false; });
      if (stop.stop_requested()) return digest;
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
  const proofs::Prover& prover_;
  const InputKeys& inputs_;
  base::Random& random_;
  ReceiptSigner* const receipts_;  // If it is null, no receipts are signed.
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
  if (options.timing == statement::Timing::fastest)
    base::log_warning("{}", statement::fastest_notice_for_network());
  constexpr std::uint64_t kFolderFormat = 2;
  ZKP_CHECK(base::check_or_write_folder_format(options.data_dir, "worker", kFolderFormat));
  ZKP_TRY(Outbox outbox, Outbox::open(options.data_dir / "results"));
  auto worker = std::make_unique<GrpcWorker>(std::move(options), deps, std::move(outbox));
  ZKP_CHECK(worker->open());
  return std::unique_ptr<Worker>(std::move(worker));
}

}  // namespace zkp::cluster::worker
