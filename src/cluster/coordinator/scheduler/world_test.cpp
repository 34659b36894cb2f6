#include <fmt/format.h>

#include "cluster/coordinator/scheduler/test_world.h"

// Implements TestWorld (test_world.h) for the other tests of this module.
namespace zkp::cluster::coordinator::scheduler {
namespace {

using task::Status;

constexpr task::Term kTerm{1};
constexpr std::string_view kPrefix = "00000000-0000-7000-8000-00000000";

bool is_for_worker(const Effect& effect) {
  return std::holds_alternative<SendAssign>(effect) || std::holds_alternative<SendCancel>(effect) ||
         std::holds_alternative<SendAck>(effect) || std::holds_alternative<SendSetup>(effect) ||
         std::holds_alternative<SendCancelSetup>(effect) ||
         std::holds_alternative<SendDrain>(effect) || std::holds_alternative<Disconnect>(effect) ||
         std::holds_alternative<SendRecall>(effect) || std::holds_alternative<Quarantined>(effect);
}

bool is_for_store(const Effect& effect) {
  return !is_for_worker(effect) && !std::holds_alternative<Welcome>(effect);
}

// Returns the event that reports a failed call, or nothing if the call is retried instead.
std::optional<Event> failure_of(const Effect& effect) {
  if (std::holds_alternative<ReadQueues>(effect)) return QueuesRead{};
  if (std::holds_alternative<ListInFlight>(effect)) return ListFailed{};
  if (std::holds_alternative<Survey>(effect)) return Surveyed{.ok = false};
  return std::nullopt;
}

// Carries out one effect as a store would.
struct StoreModel {
  using Answer = std::optional<Event>;
  TestWorld& world;

  std::vector<task::Task> in_flight() const {
    std::vector<task::Task> tasks;
    for (const auto& [task, row] : world.rows) {
      if (task::is_in_flight(row.task)) tasks.push_back(row.task);
    }
    return tasks;
  }

  bool is_read(const task::ProjectId& project, const ReadQueues& e) const {
    const auto is_its_task = [&](const TaskId& id) {
      return world.rows.contains(id) && world.rows.at(id).task.project == project;
    };
    return !e.only || e.only->names.contains(project) ||
           std::ranges::any_of(e.only->of_tasks, is_its_task);
  }

  Answer operator()(const ReadQueues& e) const {
    std::vector<task::QueuedTask> heads;
    for (const auto& [task, row] : world.rows) {
      if (!task::is_claimable(row.task, world.now) || !is_read(row.task.project, e)) continue;
      heads.push_back({row.task, !world.wanted.contains(row.task.statement.circuit), row.key,
                       row.key_memory_bytes, world.allowances[row.task.project], row.proof_system});
    }
    std::ranges::sort(heads, {}, [](const auto& head) { return place_of(head.task); });
    std::map<task::QueueId, std::size_t> listed;
    std::erase_if(heads, [&](const auto& head) { return ++listed[queue_of(head.task)] > e.limit; });
    return QueuesRead{std::move(heads)};
  }
  Answer operator()(const ListInFlight&) const { return InFlightListed{in_flight()}; }
  Answer operator()(const Claim& e) const {
    const task::Outcome outcome =
        task::claim(world.rows.at(e.ref.task), e.ref.attempt, e.worker, kTerm, world.now);
    return Claimed{.ref = e.ref,
                   .result = outcome == task::Outcome::applied ? Claimed::Result::claimed
                                                               : Claimed::Result::superseded};
  }
  Answer operator()(const RecordStart& e) const {
    task::start(world.rows.at(e.ref.task), e.ref.attempt, world.now);
    return std::nullopt;
  }
  Answer operator()(const Verify& e) const {
    ProofVerified verified{.worker = e.worker, .ref = e.ref};
    const auto row = world.rows.find(e.ref.task);
    if (row == world.rows.end() || task::is_terminal(row->second.task.status)) {
      verified.verdict = ProofVerified::Verdict::superseded;
    } else if (e.proof.proof_json == "wrong") {
      verified.verdict = ProofVerified::Verdict::rejected;
      verified.reason = "the pairing equation does not hold";
    } else {
      task::complete(row->second, e.ref.attempt, e.proof, {}, world.now);
    }
    return verified;
  }
  Answer operator()(const Requeue& e) const {
    task::release(world.rows.at(e.ref.task), e.ref.attempt,
                  {e.not_before, e.failure, e.memory_floor_bytes, e.is_loss}, kTerm, world.now);
    return AttemptClosed{e.ref};
  }
  Answer operator()(const Fail& e) const {
    task::fail(world.rows.at(e.ref.task), e.ref.attempt, e.failure, world.now);
    return AttemptClosed{e.ref};
  }
  Answer operator()(const Survey& e) const {
    Surveyed surveyed;
    for (const auto& [circuit, problem] : world.wanted) surveyed.wanted.push_back(circuit);
    for (const auto& [task, row] : world.rows) {
      if (task::is_terminal(row.task.status)) continue;
      for (const auto due : {std::optional(row.task.not_before), row.task.deadline_at}) {
        if (!due || *due <= e.due_after || *due == row.task.created_at) continue;
        surveyed.next_due = std::min(*due, surveyed.next_due.value_or(*due));
      }
    }
    return surveyed;
  }
  Answer operator()(const FailOverdue&) const {
    OverdueFailed overdue;
    for (auto& [task, row] : world.rows) {
      if (!task::is_overdue(row.task, world.now)) continue;
      task::fail(row, row.task.attempt, {task::FailureCode::deadline_exceeded, "late"}, world.now);
      overdue.tasks.push_back(task);
    }
    return overdue;
  }
  Answer operator()(const PublishSetup& e) const {
    SetupChecked checked{.circuit = e.circuit, .worker = e.worker};
    if (const auto found = world.wanted.find(e.circuit); found != world.wanted.end()) {
      checked.problem = found->second;
      if (checked.problem.empty()) world.wanted.erase(found);
    }
    return checked;
  }
  Answer operator()(const FailCircuit& e) const {
    world.wanted.erase(e.circuit);
    for (auto& [task, row] : world.rows) {
      if (row.task.status != Status::pending || row.task.statement.circuit != e.circuit) continue;
      task::fail(row, row.task.attempt, e.failure, world.now);
    }
    return CircuitFailed{e.circuit};
  }
  Answer operator()(const RemoveFinished& e) const {
    const std::size_t removed = std::min(e.limit, world.outdated);
    world.outdated -= removed;
    return FinishedRemoved{removed};
  }
  Answer operator()(const auto&) const { return std::nullopt; }
};

}  // namespace

TaskId TestWorld::id(int number) { return *TaskId::parse(fmt::format("{}{:04}", kPrefix, number)); }

std::string TestWorld::short_text(std::string text) {
  for (std::size_t at = 0; (at = text.find(kPrefix, at)) != std::string::npos;) {
    const int number = std::stoi(text.substr(at + kPrefix.size(), 4));
    text.replace(at, kPrefix.size() + 4, fmt::format("t{}", number));
  }
  return text;
}

void TestWorld::feed(Event event) {
  for (Effect& effect : scheduler_.on(std::move(event), now)) {
    trace.push_back(short_text(describe(effect)));
    if (is_for_worker(effect)) sent_.push_back(trace.back());
    if (const auto* assign = std::get_if<SendAssign>(&effect)) {
      heartbeating[assign->worker].push_back(assign->ref);
    } else if (const auto* cancel = std::get_if<SendCancel>(&effect)) {
      if (heartbeating.contains(cancel->worker) && !hanging.contains(cancel->ref))
        std::erase(heartbeating[cancel->worker], cancel->ref);
    }
    if (is_for_store(effect)) calls.push_back(std::move(effect));
  }
}

void TestWorld::tell(Event event) {
  feed(std::move(event));
  settle();
}

void TestWorld::take_over() {
  TookOver event;
  for (const auto& [task, row] : rows) {
    if (!task::is_in_flight(row.task)) continue;
    event.in_flight.push_back({row.task, row.key, row.key_memory_bytes, row.proof_system});
  }
  for (const auto& [circuit, problem] : wanted) event.wanted.push_back(circuit);
  tell(std::move(event));
}

void TestWorld::answer(std::size_t place) {
  Effect effect = std::move(calls.at(place));
  calls.erase(calls.begin() + static_cast<std::ptrdiff_t>(place));
  const Fault failed = std::exchange(fault, Fault::none);
  std::optional<Event> event;
  if (failed == Fault::none || failed == Fault::answer_lost) {
    event = std::visit(StoreModel{*this}, effect);
  } else if (failed == Fault::late) {
    late_.push_back(effect);
  }
  if (failed != Fault::none) {
    event = failure_of(effect);
    if (!event) calls.push_back(std::move(effect));
  }
  if (event) feed(*std::move(event));
}

void TestWorld::commit_late() {
  for (const Effect& effect : std::exchange(late_, {})) std::visit(StoreModel{*this}, effect);
}

void TestWorld::settle() {
  while (!calls.empty()) answer(0);
}

void TestWorld::pass(base::Duration duration) {
  const base::Time until = now + duration;
  base::Time beat_at = now;
  while (now < until) {
    now = std::min(until, std::max(now + base::Duration(1), scheduler_.next_tick()));
    tell(Tick{});
    if (now - beat_at < std::chrono::seconds(1)) continue;
    beat_at = now;
    send_heartbeats();
  }
}

void TestWorld::send_heartbeats() {
  for (const auto& [worker, refs] : heartbeating) {
    Heartbeat beat{.worker = worker};
    for (const AttemptRef& ref : refs) {
      beat.progress.push_back({ref, 0.5});
      if (hanging.contains(ref)) beat.idle[ref] = now - hanging.at(ref);
    }
    tell(std::move(beat));
  }
}

int TestWorld::submit(Row row) {
  const int number = next_number_++;
  row.task.id = id(number);
  row.task.created_at = row.task.not_before = now;
  // Tasks of one circuit need the same memory.
  if (row.key_memory_bytes != 0 && !wanted.contains(row.task.statement.circuit)) {
    row.task.statement.circuit = statement::Shape{fmt::format("m{}", row.key_memory_bytes), {}};
  }
  rows[row.task.id] = row;
  tell(TaskSubmitted{row.task.id});
  return number;
}

void TestWorld::cancel(int number) {
  task::cancel(rows.at(id(number)), now);
  tell(TaskEnded{id(number)});
}

std::string TestWorld::sent() {
  std::string all;
  for (const std::string& line : std::exchange(sent_, {})) all += (all.empty() ? "" : "; ") + line;
  return all;
}

}  // namespace zkp::cluster::coordinator::scheduler
