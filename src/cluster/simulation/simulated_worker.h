#pragma once

#include <array>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "cluster/input_seal/input_seal.h"
#include "cluster/rpc/statement_message.h"
#include "cluster/simulation/link.h"
#include "cluster/simulation/squares.h"
#include "cluster/store/memory/memory_artifacts.h"
#include "cluster/worker/machine/state_machine.h"
#include "cluster/worker/messages.h"

// The workers of the simulation.
namespace zkp::cluster::simulation {

namespace machine = worker::machine;
using machine::AttemptRef;
using worker::read_instruction;
using worker::write_hello;
using worker::write_message;

struct Surroundings {
  Schedule& schedule;
  const Faults& faults;
  store::ArtifactStore& artifacts;
  const InputKeys& inputs;
  std::vector<std::string> coordinators;  // The coordinators' addresses.
  // Returns the port at an address, or null if no process accepts streams there.
  std::function<std::shared_ptr<Port>(const std::string& address)> find_port;
  std::function<void(const AttemptRef&)> on_start;
  std::function<void(const std::string&)> report_violation;
  bool has_equal_tasks = false;  // Otherwise a witness takes from 10 ms to 15 s.
  // Returns whether the worker's process dies soon after it has begun this attempt.
  std::function<bool(const std::string& worker, const AttemptRef&)> is_fatal = {};
  std::set<task::TaskId> long_tasks = {};  // Their witnesses take a minute.
};

// The ways in which a worker can fail while it goes on sending heartbeats.
enum class Sickness : std::uint8_t {
  none,
  hung_slot,     // Attempts and setups make no progress, and do not stop.
  hanging_disk,  // No write ends, and neither does an attempt that must load its key.
  slow_cpu,
  slow_link,
};
inline constexpr std::array kSicknesses{Sickness::hung_slot, Sickness::hanging_disk,
                                        Sickness::slow_cpu, Sickness::slow_link};

// A machine with a worker: the state machine of a real worker, with a simulated connection, disk
// and prover. The disk survives the process.
class SimulatedWorker {
 public:
  static constexpr std::size_t kSlots = 2;
  struct Traits {
    std::uint64_t memory_bytes;
    std::size_t bytes_per_ms;  // The bandwidth of the worker's link.
    bool honest;               // A dishonest worker sometimes sends a wrong proof.
    statement::ProofSystems proof_systems = {statement::kGroth16};
  };
  // REQUIRES: the environment outlives the worker.
  SimulatedWorker(const Surroundings& world, std::string name, const Traits& traits)
      : world_(world), schedule_(world.schedule), name_(std::move(name)), traits_(traits) {}

  [[nodiscard]] const std::string& name() const { return name_; }
  [[nodiscard]] const Traits& traits() const { return traits_; }
  [[nodiscard]] std::size_t starts() const { return starts_; }

  void set_sickness(Sickness sickness) {
    schedule_.note("{} has the sickness {}", name_, static_cast<int>(sickness));
    sickness_ = sickness;
    if (link_) link_->set_latency(latency());
  }

  void start() {
    if (machine_) return;
    schedule_.note("{} starts", name_);
    machine_.emplace(machine::Profile{.id = {name_},
                                      .slots = kSlots,
                                      .memory_bytes = traits_.memory_bytes,
                                      .proof_systems = traits_.proof_systems},
                     disk_);
    process_ = std::make_shared<std::uint64_t>(++processes_);
    connect_later();
  }
  void crash() {
    if (!machine_) return;
    schedule_.note("{} crashes", name_);
    process_.reset();
    machine_.reset();
    assignments_.clear();
    runs_.clear();
    keys_.clear();
    disk_queue_.clear();
    tick_at_.reset();
    if (link_) std::exchange(link_, nullptr)->leave();
  }
  void lose_connection() {
    if (link_) link_->break_connection();
  }
  void block_one_way(microseconds duration) {
    schedule_.note("{} is cut off in one direction", name_);
    if (link_) link_->block_one_way(duration);
  }
  // To the leader, this looks like a process that freezes.
  void cut_off(microseconds duration) {
    schedule_.note("{} is cut off", name_);
    if (link_) link_->block(duration);
  }
  [[nodiscard]] bool is_receiving() const { return link_ && link_->is_delivering(); }
  void lose_connection_to(const std::shared_ptr<Port>& port) {
    if (link_ && link_->goes_to(port)) link_->break_connection();
  }
  // Returns whether the process has this attempt, or its result.
  [[nodiscard]] bool has(const AttemptRef& ref) const {
    if (!machine_) return false;
    const auto hello = machine_->hello({});
    return std::ranges::count(hello.running, ref) + std::ranges::count(hello.finished, ref) > 0;
  }
  [[nodiscard]] bool has_queued(const AttemptRef& ref) const {
    return machine_ && std::ranges::count(machine_->hello({}).queued, ref) > 0;
  }

 private:
  // An attempt in a slot.
  struct Run {
    task::Stages stages;
    microseconds work_left;  // The time that it still needs on a healthy CPU.
    bool is_stopped = false;
  };
  static constexpr microseconds kStep = 500ms;  // Work reports progress at least this often.

  [[nodiscard]] microseconds latency() const {
    return sickness_ == Sickness::slow_link ? 300ms : 0ms;
  }
  [[nodiscard]] int slowdown() const { return sickness_ == Sickness::slow_cpu ? 10 : 1; }

  // Runs the task later, unless the process ends first.
  void later(microseconds delay, Schedule::Task task) {
    schedule_.after(delay, [process = std::weak_ptr(process_), task = std::move(task)] {
      if (!process.expired()) task();
    });
  }

  void connect_later() {
    later(schedule_.draw(10ms, 500ms), [this] { connect(); });
  }
  void connect() {
    const std::string address =
        leader_.empty() ? world_.coordinators[schedule_.draw(world_.coordinators.size())]
                        : std::exchange(leader_, "");
    const auto port = world_.find_port(address);
    if (port == nullptr) {
      connect_later();
      return;
    }
    link_ = std::make_shared<Link>(
        schedule_, name_, port,
        Link::Worker{.on_instruction = [this](const auto& i) { on_instruction(i); },
                     .on_closed = [this] { on_closed(); },
                     .bytes_per_ms = traits_.bytes_per_ms});
    link_->set_latency(latency());
    v1::WorkerEvent event;
    *event.mutable_hello() = write_hello(machine_->hello({}));
    event.mutable_hello()->set_process_id(fmt::format("{} {}", name_, *process_));
    link_->send_event(std::move(event));
  }
  void on_closed() {
    link_.reset();
    feed(machine::Disconnected{});
    connect_later();
  }
  void on_instruction(const v1::Instruction& instruction) {
    if (instruction.has_redirect()) leader_ = instruction.redirect().leader_address();
    if (instruction.has_assign()) {
      const auto assigned = std::get<machine::Assigned>(read_instruction(instruction).value());
      assignments_[assigned.ref] = instruction.assign();
    }
    if (!instruction.has_redirect() && !instruction.has_refused()) {
      feed(read_instruction(instruction).value());
    }
  }

  void feed(machine::Event event) {
    for (machine::Effect& effect : machine_->on(std::move(event), schedule_.now())) {
      std::visit([this](auto& e) { carry_out(e); }, effect);
    }
    const Schedule::Moment at = machine_->next_tick();
    if (at == Schedule::Moment::max() || at == tick_at_) return;
    tick_at_ = at;
    later(std::chrono::ceil<microseconds>(at - schedule_.now()), [this, at] {
      if (tick_at_ == at) feed(machine::TimerFired{});
    });
  }

  void carry_out(machine::Send& e) {
    if (link_) link_->send_event(write_message(e.message));
  }
  void carry_out(machine::StartAttempt& e) {
    schedule_.note("{} starts {}#{}", name_, e.ref.task.to_string(), e.ref.attempt.value);
    world_.on_start(e.ref);
    ++starts_;
    microseconds witness =
        schedule_.chance(0.05) ? schedule_.draw(2s, 15s) : schedule_.draw(10ms, 2s);
    if (world_.has_equal_tasks) witness = 10ms;
    if (world_.long_tasks.contains(e.ref.task)) witness = 1min;
    if (world_.is_fatal && world_.is_fatal(name_, e.ref)) {
      later(30ms, [this] {
        crash();
        schedule_.after(1s, [this] { start(); });
      });
    }
    constexpr microseconds kProof = 40ms;
    runs_[e.ref] = std::make_shared<Run>(
        Run{{.witness = witness * slowdown(), .proof = kProof * slowdown()}, witness + kProof});
    work_on(e.ref);
  }
  [[nodiscard]] bool hangs(const AttemptRef& ref) const {
    return sickness_ == Sickness::hung_slot ||
           (sickness_ == Sickness::hanging_disk &&
            !keys_.contains(assignments_.at(ref).zkey_digest()));
  }
  void work_on(const AttemptRef& ref) {
    const std::shared_ptr<Run> run = runs_.at(ref);
    const bool is_hung = hangs(ref);
    if (!is_hung) {
      if (run->is_stopped) return end(ref, true);
      if (run->work_left == 0us) return end(ref, schedule_.chance(world_.faults.process_failure));
      keys_.insert(assignments_.at(ref).zkey_digest());
    }
    const microseconds work = is_hung ? 0us : std::min(run->work_left, kStep / slowdown());
    run->work_left -= work;
    later(is_hung ? kStep : work * slowdown(), [this, ref, is_hung, alive = std::weak_ptr(run)] {
      if (alive.expired()) return;
      if (!is_hung) feed(machine::Advanced{ref});
      work_on(ref);
    });
  }
  void carry_out(machine::StopAttempt& e) {
    runs_.at(e.ref)->is_stopped = true;
    later(schedule_.draw(0us, 50ms), [this, ref = e.ref, alive = std::weak_ptr(runs_.at(e.ref))] {
      if (!alive.expired() && !hangs(ref)) end(ref, true);
    });
  }
  void end(const AttemptRef& ref, bool has_failed) {
    const auto found = assignments_.extract(ref);
    const task::Stages stages = runs_.extract(ref).mapped()->stages;
    if (has_failed) {
      feed(
          machine::AttemptEnded{ref, task::Failure{task::FailureCode::internal, "it was stopped"}});
      return;
    }
    if (schedule_.chance(world_.faults.declined)) {
      feed(machine::AttemptEnded{ref,
                                 task::Failure{task::FailureCode::declined, "the disk is full"}});
      return;
    }
    const v1::Assign& assign = found.mapped();
    const auto circuit = rpc::read_statement(assign.statement()).value().circuit;
    const auto inputs = world_.inputs.open(
        {ref.task, {assign.project()}, circuit, assign.zkey_digest(), assign.program_digest()},
        base::as_bytes(assign.inputs()));
    if (!inputs.ok())
      return world_.report_violation("a task came with the files of another circuit");
    task::JsonProof proof = prove_square(base::as_text(inputs->reveal())).value();
    if (!traits_.honest && schedule_.chance(world_.faults.wrong_proof)) {
      proof.public_signals_json = "[2]";
    }
    feed(machine::AttemptEnded{ref, machine::Success{std::move(proof), stages}});
  }
  void carry_out(machine::DiscardAttempt& e) { assignments_.erase(e.ref); }
  void carry_out(machine::StoreResult& e) {
    use_disk([this, e] {
      disk_[e.ref] = e.result;
      feed(machine::DiskWritten{});
    });
  }
  void carry_out(machine::RemoveResult& e) {
    use_disk([this, ref = e.ref] { disk_.erase(ref); });
  }
  void carry_out(machine::ProbeDisk& /*e*/) {
    use_disk([this] { feed(machine::DiskWritten{}); });
  }
  void carry_out(machine::StartSetup& e) {
    later(schedule_.draw(100ms, 2s), [this, e]() mutable {
      if (sickness_ == Sickness::hung_slot) return carry_out(e);
      feed(machine::SetupEnded{e.circuit,
                               machine::KeyDigests{store_file(world_.artifacts, kSquareConstraints),
                                                   store_file(world_.artifacts, kSquareKey)}});
    });
  }
  void carry_out(machine::StopSetup& /*e*/) {}
  // The disk carries out its effects in order.
  void use_disk(Schedule::Task effect) {
    disk_queue_.push_back(std::move(effect));
    if (disk_queue_.size() == 1) advance_disk();
  }
  void advance_disk() {
    later(sickness_ == Sickness::hanging_disk ? kStep : schedule_.draw(100us, 20ms), [this] {
      if (sickness_ != Sickness::hanging_disk) {
        disk_queue_.front()();
        disk_queue_.pop_front();
      }
      if (!disk_queue_.empty()) advance_disk();
    });
  }

  const Surroundings& world_;
  Schedule& schedule_;
  const std::string name_;
  const Traits traits_;
  std::map<AttemptRef, machine::AttemptResult> disk_;
  Sickness sickness_ = Sickness::none;
  std::size_t starts_ = 0;
  std::uint64_t processes_ = 0;

  // These members belong to the current process.
  std::shared_ptr<std::uint64_t> process_;  // The number of the process.
  std::optional<machine::StateMachine> machine_;
  std::shared_ptr<Link> link_;
  std::string leader_;  // The target of the last redirect.
  std::map<AttemptRef, v1::Assign> assignments_;
  std::map<AttemptRef, std::shared_ptr<Run>> runs_;
  std::set<std::string> keys_;  // The digests of the keys in memory.
  std::deque<Schedule::Task> disk_queue_;
  std::optional<Schedule::Moment> tick_at_;
};

}  // namespace zkp::cluster::simulation
