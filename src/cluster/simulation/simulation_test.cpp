#include "cluster/simulation/simulation.h"

#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <iostream>
#include <unistd.h>

#include <gtest/gtest.h>

#include "base/log/log.h"
#include "cluster/store/memory/memory_artifacts.h"
#include "cluster/store/memory/memory_store.h"

// Implements Simulation (simulation.h) apart from its checks, and runs it with many seeds.
namespace zkp::cluster::simulation {
namespace {

constexpr std::size_t kMaxTasks = 40;
// The large worker holds one large task, and the small workers hold none.
constexpr std::uint64_t kSmallTask = 100, kSmallWorker = 1'000, kLargeTask = 3'000,
                        kLargeWorker = 4'000;
// Large inputs take longer than a lease on a slow link.
constexpr std::size_t kLargeInputs = 160'000, kSlowBytesPerMs = 20, kFastBytesPerMs = 100'000;
constexpr std::array kProjects{"batch", "game", "shop"};
constexpr std::array kCircuits{"square", "small", "large", "plonk"};
const std::vector<std::string> kIds = {"coordinator-1", "coordinator-2", "coordinator-3"};

}  // namespace

Simulation::Simulation(std::uint64_t seed)
    : schedule_(seed),
      random_(seed),
      store_(store::make_memory_store(
          {.clock = &store_time_, .notifications = store::Notifier::Delivery::at_once})),
      artifacts_(store::make_memory_artifacts()),
      raft_(schedule_, kIds),
      environment_{
          .schedule = schedule_,
          .faults = faults_,
          .artifacts = *artifacts_,
          .inputs = keys_,
          .coordinators = kIds,
          .find_port =
              [this](const std::string& address) {
                const auto found = std::ranges::find(machines_, address, &Machine::id);
                return found->coordinator ? found->port : nullptr;
              },
          .on_start =
              [this](const AttemptRef& ref) {
                if (faults_ended_) ++starts_[ref.task];
              },
          .report_violation = [this](const std::string& what) { report_violation(what); }} {
  base::log_to_stream(schedule_.trace);
  subscription_ = store_->subscribe([this](const store::Notification& notification) {
    const bool ends = notification.kind == store::Notification::Kind::task_changed &&
                      is_terminal(notification.status);
    if (ends && !promises_.ended.insert(notification.id).second)
      report_violation(notification.id.to_string() + " ended twice");
  });
  for (const std::string& id : kIds) {
    Machine& machine = machines_.emplace_back();
    machine.id = id;
    machine.clock = std::make_unique<MachineClock>(schedule_);
    machine.store = std::make_unique<StoreLink>(*store_, schedule_, faults_);
    start(machine);
  }
  for (std::size_t i = 1; i <= 3; ++i) {
    SimulatedWorker::Traits traits{
        .memory_bytes = i == 1 ? kLargeWorker : kSmallWorker,
        .bytes_per_ms = schedule_.chance(0.3) ? kSlowBytesPerMs : kFastBytesPerMs,
        .honest = i != 3};
    if (i != 1) traits.proof_systems.insert("plonk");
    workers_.emplace_back(environment_, fmt::format("worker-{}", i), traits).start();
  }
  for (const char* project : kProjects) {
    const task::Allowance allowance{.weight = 1 + schedule_.draw(4),
                                    .max_slots = schedule_.chance(0.7) ? 0 : 1 + schedule_.draw(3)};
    (void)store_->accounts().set_allowance({project}, allowance, {}, true_time_.now());
  }
}

Simulation::~Simulation() {
  for (Machine& machine : machines_) crash(machine);
  base::log_to_stream(std::cerr);
}

void Simulation::report_violation(const std::string& what) {
  if (!violation_.empty()) return;
  violation_ = what;
  schedule_.note("VIOLATION: {}", what);
}

// --- coordinators -------------------------------------------------------------------------------

void Simulation::start(Machine& machine) {
  if (machine.coordinator) return;
  schedule_.note("{} starts", machine.id);
  machine.consensus = raft_.join(machine.id);
  coordinator::CoordinatorOptions options;
  options.scheduler.few_queues = schedule_.chance(0.5) ? 1 : options.scheduler.few_queues;
  options.watch.ask_coordinators = [this, &machine](const auto& addresses) {
    return ask(machine, addresses);
  };
  machine.coordinator =
      coordinator::Coordinator::start(options,
                                      {.store = *machine.store,
                                       .artifacts = *artifacts_,
                                       .consensus = *machine.consensus,
                                       .checker = checker_,
                                       .random = random_,
                                       .system_clock = machine.clock.get()},
                                      std::make_unique<SimulatedLoop>(schedule_, faults_))
          .value();
  machine.port = std::make_shared<Port>(Port{&machine.coordinator->sessions()});
}

void Simulation::crash(Machine& machine) {
  if (!machine.coordinator) return;
  schedule_.note("{} crashes", machine.id);
  machine.port->handler = nullptr;
  for (SimulatedWorker& worker : workers_) worker.lose_connection_to(machine.port);
  machine.coordinator.reset();
  machine.consensus.reset();
}

coordinator::LeadershipWatch::Descriptions Simulation::ask(
    const Machine& from, const std::vector<std::string>& addresses) {
  coordinator::LeadershipWatch::Descriptions answers;
  for (const std::string& address : addresses) {
    const auto other = std::ranges::find(machines_, address, &Machine::id);
    if (raft_.is_reachable(from.id) && raft_.is_reachable(address)) {
      answers.emplace_back(other->coordinator->administration().describe());
    } else {
      answers.emplace_back(base::Error{base::ErrorCode::unavailable, address + " does not answer"});
    }
  }
  return answers;
}

// --- clients ------------------------------------------------------------------------------------

statement::CircuitId Simulation::register_circuit(const statement::CircuitName& name) {
  const store::Circuit circuit{
      .key_digest = fmt::format("key-{}", random_.next_u64()),
      .proof_system = name.name == "plonk" ? name.name : statement::kGroth16,
      .setup_kind = statement::SetupKind::contributed,
      .memory_bytes = name.name == "large" ? kLargeTask : kSmallTask};
  return store_->circuits().register_circuit(name, circuit, {})->id;
}

task::TaskId Simulation::submit(const statement::CircuitName& name) {
  store::Circuit circuit{.id = statement::Shape{"square", {}}};
  if (name.name != "square") {
    const auto current = store_->circuits().current_circuit(name);
    circuit =
        current.ok() ? *current : store_->circuits().find_circuit(register_circuit(name)).value();
  }
  store::Submission submission{
      .project = name.project, .statement = {circuit.id}, .now = true_time_.now()};
  submission.id = task::TaskId::make(submission.now, random_);
  std::string inputs = fmt::format(R"({{"root": {}}})", schedule_.draw(100));
  submission.expected = {prove_square(inputs)->public_signals_json};
  if (schedule_.chance(large_inputs_)) inputs.resize(kLargeInputs, ' ');
  const InputOwner owner{submission.id, name.project, circuit.id, circuit.key_digest};
  submission.sealed_inputs = keys_.seal().encrypt(owner, base::as_bytes(inputs), random_).value();
  submission.options.priority = static_cast<int>(schedule_.draw(10));
  if (!faults_ended_ && schedule_.chance(0.1)) {
    submission.options.deadline = std::chrono::ceil<base::Duration>(schedule_.draw(1s, 20s));
  }
  if (!faults_ended_ && schedule_.chance(0.1)) submission.now += 1h;  // A gateway's clock is wrong.
  schedule_.note("submit {} of {} for {}", submission.id.to_string(), name.project.value,
                 name.name);
  if (store_->tasks().submit(submission, kMaxTasks).ok()) promises_.accepted.insert(submission.id);
  return submission.id;
}

void Simulation::submit_any() {
  submit(
      {{kProjects[schedule_.draw(kProjects.size())]}, kCircuits[schedule_.draw(kCircuits.size())]});
}

void Simulation::cancel_one() {
  const auto tasks =
      store_->tasks().list({.project = {kProjects[schedule_.draw(kProjects.size())]}}).value();
  if (tasks.empty()) return;
  const task::TaskId id = tasks[schedule_.draw(tasks.size())].id;
  if (store_->tasks().cancel(id, true_time_.now()).ok()) {
    promises_.cancelled.insert(id);
    schedule_.note("cancel {}", id.to_string());
  }
}

// --- faults -------------------------------------------------------------------------------------

void Simulation::cause_fault() {
  const std::size_t kind = schedule_.draw(14);
  if (kind < 4) return disturb_coordinator(machines_[schedule_.draw(machines_.size())]);
  if (kind < 7) return disturb_worker(workers_[schedule_.draw(workers_.size())]);
  if (kind < 9) return disturb_store();
  if (kind < 10) return cancel_one();
  for (std::size_t left = schedule_.draw(8); left > 0; --left) submit_any();
}

void Simulation::disturb_coordinator(Machine& machine) {
  const microseconds duration = schedule_.draw(100ms, 10s);
  switch (schedule_.draw(4)) {
    case 0:
      crash(machine);
      return schedule_.after(duration, [this, &machine] { start(machine); });
    case 1:
      schedule_.note("{} is cut off from the other coordinators", machine.id);
      raft_.cut_off(machine.id);
      return schedule_.after(duration, [this, &machine] { raft_.reconnect(machine.id); });
    case 2: {
      schedule_.note("{} is cut off from the store", machine.id);
      bool& way = schedule_.chance(0.5) ? machine.store->connected : machine.store->gets_answers;
      way = false;
      return schedule_.after(duration, [&way] { way = true; });
    }
    default:
      raft_.transfer(raft_.leader(), machine.id);
  }
}

void Simulation::disturb_worker(SimulatedWorker& worker) {
  const microseconds duration = schedule_.draw(10ms, 12s);
  switch (schedule_.draw(4)) {
    case 0:
      worker.crash();
      return schedule_.after(duration, [&worker] { worker.start(); });
    case 1:
      return worker.block_one_way(duration);
    case 2:
      worker.set_sickness(kSicknesses[schedule_.draw(kSicknesses.size())]);
      return schedule_.after(3 * duration, [&worker] { worker.set_sickness(Sickness::none); });
    default:
      worker.lose_connection();
  }
}

// Corrects all clocks, and makes one of them jump. Before the first mark, nobody could tell which.
void Simulation::disturb_clock() {
  if (!store_->clock().read()->mark) return;
  if (backup_ != nullptr && !backup_->clock().read()->mark) return;
  std::vector<MachineClock*> clocks(machines_.size(), &store_time_);
  for (const Machine& machine : machines_) clocks.push_back(machine.clock.get());
  for (MachineClock* clock : clocks) clock->ahead = 0us;
  constexpr std::array<std::chrono::minutes, 4> kJumps{5min, 1h, 31 * 24h, 365 * 24h};
  MachineClock& wrong = *clocks[schedule_.draw(clocks.size())];
  wrong.ahead = kJumps[schedule_.draw(kJumps.size())] * (schedule_.chance(0.5) ? 1 : -1);
  schedule_.note("the clock of {} is {} s ahead",
                 &wrong == &store_time_ ? "the store" : "a coordinator", wrong.ahead / 1s);
}

void Simulation::disturb_store() {
  const std::size_t kind = schedule_.draw(4);
  if (kind == 0) {
    schedule_.note("the store fails over");
    for (Machine& machine : machines_) {
      machine.store->connected = false;
      schedule_.after(schedule_.draw(1s, 5s), [&machine] { machine.store->connected = true; });
    }
  } else if (kind == 1) {
    disturb_clock();
  } else if (kind == 2 || backup_ == nullptr) {
    schedule_.note("backup");
    backup_ = store::make_memory_store({.notifications = store::Notifier::Delivery::at_once});
    store::copy_memory_store({.from = *store_, .to = *backup_});
    promises_at_backup_ = promises_;
  } else {
    schedule_.note("the store goes back to the backup");
    store::copy_memory_store({.from = *backup_, .to = *store_});
    (void)artifacts_->remove_unused(store_->circuits().files_of_circuits().value(),
                                    base::Time::max());
    promises_ = promises_at_backup_;
    was_restored_ = true;
  }
}

void Simulation::end_faults() {
  schedule_.note("no more faults");
  faults_ended_ = true;
  faults_ = {};
  for (Machine& machine : machines_) {
    machine.store->connected = machine.store->gets_answers = true;
    raft_.reconnect(machine.id);
    start(machine);
  }
  for (SimulatedWorker& worker : workers_) {
    worker.set_sickness(Sickness::none);
    worker.start();
  }
  schedule_.run_for(20s);  // Slow calls and partitions end within this time.
}

std::string Simulation::run() {
  // Each run has only some kinds of faults, so that it can find bugs that other faults would hide.
  for (double* rate : {&faults_.slow_call, &faults_.call_not_sent, &faults_.answer_lost,
                       &faults_.late_claim, &faults_.notification_lost, &faults_.process_failure,
                       &faults_.declined, &faults_.wrong_proof}) {
    if (schedule_.chance(0.5)) *rate = schedule_.chance(0.5) ? 0.03 : 0.3;
  }
  const microseconds pause = schedule_.draw(100ms, 3s);
  for (microseconds passed{0}; passed < 60s && violation_.empty();) {
    const microseconds step = schedule_.draw(0us, 2 * pause);
    schedule_.run_for(step);
    passed += step;
    cause_fault();
  }
  end_faults();
  run_until_all_ended();
  run_without_faults();
  run_behind_a_backlog();
  for (const task::TaskId& id : promises_.accepted) check_end(store_->tasks().find(id).value());
  return violation_;
}

void Simulation::run_without_faults() {
  schedule_.run_for(30s);  // Slow links deliver what was cancelled within this time.
  starts_.clear();
  large_inputs_ = 1;
  submit_any();
  run_until_all_ended();
  large_inputs_ = 0;  // On a slow link, they delay the news of a transfer by more than a lease.
  for (int i = 0; i < 6; ++i) {
    submit_any();
    schedule_.run_for(schedule_.draw(0us, 1s));
  }
  raft_.transfer(raft_.leader(), kIds[schedule_.draw(kIds.size())]);
  run_until_all_ended();
  for (const auto& [id, count] : starts_) {
    if (count != 1) report_violation(fmt::format("{} was proved {} times", id.to_string(), count));
  }
}

void Simulation::run_behind_a_backlog() {
  constexpr auto kNotificationDelay = 50ms;
  // The workers first find the new leader. Before the backlog has had a slot, the projects are tied.
  schedule_.run_for(5s);
  // A slow worker may take an old task of the backlog while the new one waits for a faster worker.
  const auto is_unwell = [](const auto& view) {
    return view.condition != coordinator::scheduler::Condition::healthy;
  };
  const std::optional<Leader> leader = find_leader();
  if (leader && std::ranges::any_of(leader->state.workers, is_unwell)) return;
  std::vector<task::TaskId> backlog;
  for (int i = 0; i < 16; ++i) {
    backlog.push_back(submit({{"backlog"}, i % 4 == 0 ? "large" : "small"}));
  }
  schedule_.run_for(schedule_.draw(0us, 1s));
  const task::TaskId id = submit({{"new"}, "small"});
  run_until_all_ended();
  if (!violation_.empty()) return;
  const auto claimed_at = [&](const task::TaskId& task_id) {
    return store_->tasks().attempts_of(task_id)->at(0).assigned_at;
  };
  for (const task::TaskId& other : backlog) {
    if (claimed_at(other) > store_->tasks().find(id)->created_at + kNotificationDelay &&
        claimed_at(other) + kNotificationDelay < claimed_at(id)) {
      report_violation(id.to_string() + " waited behind the backlog of another project");
    }
  }
}

// --- runs ---------------------------------------------------------------------------------------

namespace {

std::uint64_t read_variable(const char* name, std::uint64_t otherwise) {
  const char* text = std::getenv(name);
  return text == nullptr ? otherwise : std::strtoull(text, nullptr, 10);
}

std::string last_lines(const std::string& text, std::size_t max) {
  const std::size_t start = text.size() > max ? text.find('\n', text.size() - max) + 1 : 0;
  return text.substr(start);
}

// This line is printed if an assertion aborts the process.
std::array<char, 32> seed_line{};
void print_seed(int /*signal*/) {
  (void)!::write(STDERR_FILENO, seed_line.data(), std::strlen(seed_line.data()));
}

}  // namespace

// ZKP_SEED=17 makes one run only, and prints its trace. ZKP_SEEDS=5000 makes more runs than usual.
TEST(Simulation, WhateverFailsEveryTaskEndsAndNoWorkIsLost) {
  const std::uint64_t only = read_variable("ZKP_SEED", 0);
  const std::uint64_t last = only != 0 ? only : read_variable("ZKP_SEEDS", 150);
  const auto handler = std::signal(SIGABRT, print_seed);
  const auto began = std::chrono::steady_clock::now();
  std::chrono::duration<double> simulated{0};
  for (std::uint64_t seed = only != 0 ? only : 1; seed <= last; ++seed) {
    fmt::format_to(seed_line.data(), "seed {}\n", seed);
    Simulation simulation(seed);
    const std::string violation = simulation.run();
    if (only != 0) std::puts(simulation.trace().c_str());
    ASSERT_EQ(violation, "") << "seed " << seed << "\n" << last_lines(simulation.trace(), 10'000);
    simulated += simulation.elapsed();
  }
  std::signal(SIGABRT, handler);
  fmt::print("{:.1f} simulated hours, {:.0f} times as fast as real time\n", simulated / 1h,
             simulated / (std::chrono::steady_clock::now() - began));
}

TEST(Simulation, TheSameSeedGivesTheSameRun) {
  for (std::uint64_t seed = 1; seed <= 5; ++seed) {
    Simulation first(seed);
    (void)first.run();
    Simulation second(seed);
    (void)second.run();
    ASSERT_EQ(first.trace(), second.trace()) << "seed " << seed;
  }
}

}  // namespace zkp::cluster::simulation
