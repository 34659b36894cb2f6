#include "testing/memory_store/memory_store.h"

#include <algorithm>
#include <map>
#include <mutex>

#include <fmt/format.h>

#include "base/secret.h"
#include "network/store/notifier.h"
#include "testing/memory_store/memory_accounts.h"
#include "testing/memory_store/memory_uploads.h"

namespace zkp::network::store {
namespace {

using base::Error;
using base::ErrorCode;
using base::Time;
using task::Status;
using task::Task;

struct Row : task::TaskRecord {
  base::Bytes sealed_inputs;
  statement::ExpectedSignals expected;
  std::string idempotency_key, request_digest;
};

class MemoryStore final : public Store {
 public:
  explicit MemoryStore(const MemoryOptions& options)
      : clock_(options.clock), notifier_(options.notifications) {}

  base::Result<Submitted> submit(const Submission& submission, std::size_t max_pending) override {
    const Write write(*this);
    return submit_locked(submission, max_pending, {});
  }

  base::Result<std::vector<base::Result<Submitted>>> submit_all(const Batch& batch,
                                                                std::size_t max_pending) override {
    const Write write(*this);
    std::vector<base::Result<Submitted>> results;
    base::Status allowed;
    if (const std::uint64_t more_bytes = batch.large_input_bytes(); more_bytes > 0) {
      allowed = check_input_bytes(uploads_.held_bytes(batch.submissions.front().project),
                                  more_bytes, batch.max_input_bytes);
    }
    for (const Submission& submission : batch.submissions) {
      results.push_back(submit_locked(submission, max_pending, allowed));
    }
    return results;
  }

  base::Result<Standing> standing(const ProjectId& project,
                                  const std::vector<std::string>& keys) override {
    const std::lock_guard lock(mutex_);
    Standing standing{.pending = {counts_locked().pending, pending_of(project)}, .earlier = {}};
    for (const std::string& key : keys) {
      const auto id = keys_.find({project, key});
      if (id == keys_.end()) continue;
      standing.earlier[key] = {rows_.at(id->second).task, rows_.at(id->second).request_digest};
    }
    return standing;
  }

  base::Result<Task> find(const TaskId& id) override {
    const std::lock_guard lock(mutex_);
    const auto row = rows_.find(id);
    if (row == rows_.end()) return no_task(id);
    return row->second.task;
  }

  base::Result<std::vector<Task>> list(const TaskFilter& filter) override {
    const std::lock_guard lock(mutex_);
    std::vector<Task> page;
    const auto end = filter.before ? rows_.lower_bound(*filter.before) : rows_.end();
    for (auto row = std::make_reverse_iterator(end); row != rows_.rend(); ++row) {
      if (page.size() == filter.limit) break;
      const Task& task = row->second.task;
      if (filter.status && task.status != *filter.status) continue;
      if (task.project != filter.project) continue;
      const std::string circuit_type = task.statement.circuit.name().name;
      if (!filter.circuit_type.empty() && circuit_type != filter.circuit_type) continue;
      page.push_back(task);
    }
    return page;
  }

  base::Result<Counts> counts() override {
    const std::lock_guard lock(mutex_);
    return counts_locked();
  }
  base::Result<std::optional<Time>> oldest_pending() override {
    const std::lock_guard lock(mutex_);
    std::optional<Time> oldest;
    for (const auto& [id, row] : rows_) {
      if (row.task.status != Status::pending) continue;
      oldest = std::min(row.task.created_at, oldest.value_or(row.task.created_at));
    }
    return oldest;
  }

  base::Result<Activity> activity(const ProjectId& project, const Interval& interval) override {
    const std::lock_guard lock(mutex_);
    Activity activity;
    for (const auto& [id, row] : rows_) {
      const Task& task = row.task;
      if (task.project != project) continue;
      activity.submitted += interval.contains(task.created_at) ? 1 : 0;
      if (task.finished_at ? !interval.contains(*task.finished_at) : interval.until.has_value()) {
        continue;
      }
      add_task({task.statement.circuit.name().name, task.status, task.created_at, task.started_at,
                task.finished_at},
               interval, activity);
    }
    return activity;
  }

  base::Result<std::vector<Backlog>> backlog() override {
    const std::lock_guard lock(mutex_);
    std::vector<UnfinishedTasks> unfinished;
    for (const auto& [id, row] : rows_) {
      if (task::is_terminal(row.task.status)) continue;
      const Circuit& circuit = circuits_.at(row.task.statement.circuit);
      const Usage usage = accounts_.usage_of_circuit(circuit.id);
      unfinished.push_back({1, row.task.memory_floor_bytes, circuit.memory_bytes,
                            circuit.constraint_count, usage.proofs, usage.worker_ms,
                            circuit.proof_system});
    }
    return backlog_of(unfinished);
  }

  base::Result<UsagePage> usage(const UsageFilter& filter) override {
    const std::lock_guard lock(mutex_);
    return accounts_.usage(filter);
  }

  base::Result<std::vector<UsageTotal>> usage_totals(
      std::size_t limit, const std::optional<ProjectId>& project) override {
    const std::lock_guard lock(mutex_);
    return accounts_.totals(limit, project);
  }

  base::Result<std::vector<task::QueuedTask>> queue_heads(
      std::size_t limit, base::Time now, const std::optional<task::Abilities>& abilities) override {
    const std::lock_guard lock(mutex_);
    std::vector<const Task*> due;
    for (const auto& [id, row] : rows_) {
      if (task::is_claimable(row.task, now)) due.push_back(&row.task);
    }
    std::ranges::sort(due, {}, [](const Task* task) { return place_of(*task); });
    std::map<task::QueueId, std::size_t> taken;
    std::vector<task::QueuedTask> heads;
    for (const Task* task : due) {
      if (++taken[queue_of(*task)] > limit) continue;
      const Circuit& circuit = circuits_.at(task->statement.circuit);
      const auto needed = task::min_memory_bytes(circuit.memory_bytes, task->memory_floor_bytes);
      if (abilities && !task::can_run(*abilities, circuit.proof_system, needed)) continue;
      const auto set = allowances_.find(task->project);
      heads.push_back({*task, circuit.ready, circuit.key_digest, circuit.memory_bytes,
                       set == allowances_.end() ? Allowance() : set->second, circuit.proof_system});
    }
    return heads;
  }

  base::Result<Task> cancel(const TaskId& id, Time now) override {
    const Write write(*this);
    const auto row = rows_.find(id);
    if (row == rows_.end()) return no_task(id);
    if (note(row->second, task::cancel(row->second, now)) == Outcome::superseded) {
      return Error{ErrorCode::conflict, fmt::format("task {} is already {}", id.to_string(),
                                                    name_of(row->second.task.status))};
    }
    return row->second.task;
  }

  base::Result<Circuit> find_circuit(const CircuitId& id) override {
    const std::lock_guard lock(mutex_);
    const auto circuit = circuits_.find(id);
    if (circuit == circuits_.end()) {
      return Error{ErrorCode::not_found, fmt::format("there is no circuit {}", id.to_string())};
    }
    return circuit->second;
  }

  base::Result<Circuit> find_circuit_by_key(const ProjectId& project,
                                            const std::string& key_digest) override {
    const std::lock_guard lock(mutex_);
    const Circuit* failed = nullptr;
    for (const auto& [id, circuit] : circuits_) {
      if (id.registered() != nullptr && id.name().project != project) continue;
      if (!circuit.ready || circuit.key_digest != key_digest) continue;
      if (circuit.failure.empty()) return circuit;
      if (failed == nullptr) failed = &circuit;
    }
    if (failed != nullptr) return *failed;
    return Error{ErrorCode::not_found, fmt::format("there is no key {}", key_digest)};
  }

  base::Result<std::vector<Circuit>> circuits_of(const CircuitName& name,
                                                 std::size_t limit) override {
    auto circuits = circuits_where([&](const Circuit& c) { return c.id.name() == name; });
    const bool is_family = name.project.value.empty();  // others are in the order of their versions
    if (is_family) {
      std::ranges::sort(circuits, {},
                        [](const Circuit& c) { return std::pair(c.created_at, c.id.to_string()); });
    }
    const std::size_t omitted = circuits.size() - std::min(circuits.size(), limit);
    circuits.erase(circuits.begin(), circuits.begin() + static_cast<std::ptrdiff_t>(omitted));
    return circuits;
  }

  base::Result<Circuit> current_circuit(const CircuitName& name) override {
    const std::lock_guard lock(mutex_);
    if (const Circuit* current = current_of(name)) return *current;
    return Error{ErrorCode::not_found, fmt::format("there is no circuit {}", name.name)};
  }

  base::Result<Outcome> set_current(const CircuitName& name, const VersionChange& change) override {
    const Write write(*this);
    Circuit* current = current_of(name);
    if (current == nullptr) return Outcome::superseded;
    const std::uint64_t version = current->id.registered()->version;
    if (version != change.from && version != change.to) return Outcome::superseded;
    if (version == change.to) return Outcome::applied;
    const auto next = circuits_.find(statement::RegisteredCircuit{name, change.to});
    if (next == circuits_.end()) return Outcome::superseded;
    current->current = false;
    next->second.current = true;
    audit_log_.push_back({change.at, change.author, name.project,
                          text_of_version_change(name.name, change.from, change.to)});
    return Outcome::applied;
  }

  base::Result<std::vector<Circuit>> registered_circuits(const CircuitName& after,
                                                         std::size_t limit) override {
    // For each name, the current version, or the latest one if none is current.
    std::map<CircuitName, Circuit> shown;
    for (Circuit& circuit : circuits_where([&](const Circuit& c) {
           return c.id.registered() != nullptr && c.id.name().project == after.project &&
                  c.id.name() > after;
         })) {
      Circuit& standing = shown[circuit.id.name()];
      if (circuit.current >= standing.current) standing = std::move(circuit);
    }
    std::vector<Circuit> circuits;
    for (auto& [type, circuit] : shown) {
      if (circuits.size() < limit) circuits.push_back(std::move(circuit));
    }
    return circuits;
  }

  base::Result<std::set<std::string>> existing_names(
      const ProjectId& project, const std::vector<std::string>& names) override {
    const std::lock_guard lock(mutex_);
    std::set<std::string> existing;
    for (const auto& [id, circuit] : circuits_) {
      const CircuitName name = id.name();
      if (name.project == project && std::ranges::count(names, name.name) > 0) {
        existing.insert(name.name);
      }
    }
    return existing;
  }

  base::Result<Inventory> inventory(const ProjectId& project,
                                    const std::set<std::string>& digests) override {
    const std::lock_guard lock(mutex_);
    return accounts_.inventory(circuits_, project, digests);
  }

  base::Status charge_built_in(const ProjectId& project, const statement::Shape& shape,
                               const BuiltInCharge& charge) override {
    const Write write(*this);
    return circuits_.contains(shape) ? base::Status() : accounts_.charge(project, shape, charge);
  }

  base::Result<Circuit> register_circuit(const CircuitName& name, const Circuit& circuit,
                                         const Author& author, const VersionTerms& terms) override {
    const Write write(*this);
    std::uint64_t last = accounts_.last_deleted_version(name);
    for (auto& [id, standing] : circuits_) {
      if (id.name() != name) continue;
      last = std::max(last, id.registered()->version);
      if (standing.circuit_digest == circuit.circuit_digest &&
          standing.key_digest == circuit.key_digest &&
          standing.program_digest == circuit.program_digest) {
        standing.failure.clear();
        standing.wire_count = std::max(standing.wire_count, circuit.wire_count);
        return standing;
      }
    }
    const Inventory before = accounts_.inventory(circuits_, name.project, files_of(circuit));
    ZKP_CHECK(terms.check(before, terms.more_bytes(before)));
    accounts_.note_sizes(terms.file_bytes);
    const CircuitId id = statement::RegisteredCircuit{name, last + 1};
    Circuit& made = circuits_[id];
    made = circuit;
    made.id = id;
    made.ready = true;
    made.proven = made.current = false;
    made.failure.clear();
    audit_log_.push_back({circuit.created_at, author, name.project, text_of_registration(id)});
    replace_failed_current(name, circuit.created_at);
    return made;
  }

  base::Status delete_circuits(const Deletion& deletion) override {
    const Write write(*this);
    std::vector<Deletion::Version> versions;
    for (const auto& [id, circuit] : circuits_) {
      if (id.name() != deletion.name) continue;
      versions.push_back({id.registered()->version, circuit.current, unfinished_of(id)});
    }
    ZKP_CHECK(deletion.check(deletion.facts_of(versions)));
    for (const auto& [version, file_bytes] : deletion.versions) {
      const auto node = circuits_.extract(statement::RegisteredCircuit{deletion.name, version});
      uploads_.remove_open_of(node.key());
      accounts_.note_deleted({node.mapped(), deletion.at, file_bytes});
    }
    audit_log_.push_back(deletion.audit_entry());
    return {};
  }

  base::Result<Circuit> deleted_circuit(const ProjectId& project,
                                        const std::string& id_or_digest) override {
    const std::lock_guard lock(mutex_);
    return accounts_.deleted_circuit(project, id_or_digest);
  }

  base::Result<std::vector<Holding>> holdings(const std::optional<ProjectId>& project,
                                              base::Time since) override {
    const std::lock_guard lock(mutex_);
    auto all = accounts_.holdings(circuits_, since);
    std::erase_if(all,
                  [&](const Holding& h) { return project && h.circuit.name.project != *project; });
    return all;
  }

  base::Result<std::set<std::string>> files_of_circuits() override {
    const std::lock_guard lock(mutex_);
    std::set<std::string> digests;
    for (const auto& [id, circuit] : circuits_) digests.merge(files_of(circuit));
    return digests;
  }

  base::Status set_inputs(const CircuitId& id, const statement::InputSignals& inputs) override {
    const Write write(*this);
    const auto found = circuits_.find(id);
    if (found == circuits_.end() || id.registered() == nullptr) {
      return Error{ErrorCode::not_found, fmt::format("there is no circuit {}", id.to_string())};
    }
    if (!has_final_names(found->second.inputs)) found->second.inputs = inputs;
    return {};
  }

  base::Status add_api_key(const ApiKey& key, const Author& author) override {
    const Write write(*this);
    const auto [standing, is_new] = api_keys_.try_emplace(key.id, key);
    if (standing->second.secret_hash != key.secret_hash) return api_key_id_is_taken();
    if (!is_new) return {};
    audit_log_.push_back({key.created_at, author, key.project, text_of_creation(key)});
    return {};
  }

  base::Result<std::vector<ApiKey>> api_keys(const std::optional<ProjectId>& project) override {
    const std::lock_guard lock(mutex_);
    std::vector<ApiKey> keys;
    for (const auto& [id, key] : api_keys_) {
      if (!project || key.project == *project) keys.push_back(key);
    }
    std::ranges::sort(keys, {},
                      [](const ApiKey& key) { return std::pair(key.created_at, key.id); });
    return keys;
  }

  base::Status revoke_api_key(const std::string& id, const Author& author, Time now) override {
    const Write write(*this);
    const auto key = api_keys_.find(id);
    if (key == api_keys_.end()) return no_api_key(id);
    if (key->second.revoked_at) return {};
    key->second.revoked_at = now;
    audit_log_.push_back({now, author, key->second.project, text_of_revocation(id)});
    return {};
  }

  base::Result<std::map<ProjectId, Allowance>> allowances() override {
    const std::lock_guard lock(mutex_);
    return allowances_;
  }
  base::Status set_allowance(const ProjectId& project, const Allowance& allowance,
                             const Author& author, base::Time now) override {
    const Write write(*this);
    const auto [set, is_new] = allowances_.try_emplace(project);
    if (std::exchange(set->second, allowance) == allowance && !is_new) return {};
    audit_log_.push_back({now, author, project, text_of_allowance(allowance)});
    return {};
  }
  base::Result<std::vector<AuditEntry>> audit_log(const AuditFilter& filter) override {
    const std::lock_guard lock(mutex_);
    std::vector<AuditEntry> entries;
    auto id = static_cast<std::int64_t>(audit_log_.size());
    for (auto entry = audit_log_.rbegin(); entry != audit_log_.rend(); ++entry, --id) {
      if (entries.size() == filter.limit) break;
      if (id >= filter.before || (filter.project && entry->project != *filter.project)) continue;
      entries.push_back(*entry);
      entries.back().id = id;
    }
    return entries;
  }

  UploadStore& uploads() override { return uploads_; }

  base::Status check() override { return {}; }
  base::Result<Time> now() override {
    return clock_ == nullptr ? base::SystemClock().now() : clock_->now();
  }

  std::unique_ptr<Subscription> subscribe(Listener listener) override {
    return notifier_.subscribe(std::move(listener));
  }

  base::Status take_leadership(Term term) override {
    const Write write(*this);
    ZKP_CHECK(fence(term));
    term_ = term;
    return {};
  }

  base::Result<Term> last_term() override {
    const std::lock_guard lock(mutex_);
    return term_;
  }

  base::Result<std::optional<base::Bytes>> claim(Term term, const TaskId& id, Attempt attempt,
                                                 const WorkerId& worker, Time now) override {
    const Write write(*this);
    ZKP_CHECK(fence(term));
    const auto row = rows_.find(id);
    if (row == rows_.end() || note(row->second, task::claim(row->second, attempt, worker, term,
                                                            now)) == Outcome::superseded) {
      return std::optional<base::Bytes>();
    }
    return std::optional(row->second.sealed_inputs);
  }

  base::Result<Outcome> start(Term term, const TaskId& id, Attempt attempt, Time now) override {
    return lead(term, id, [&](Row& row) { return task::start(row, attempt, now); });
  }

  base::Status report_progress(Term term, const std::vector<Progress>& progress) override {
    const Write write(*this);
    ZKP_CHECK(fence(term));
    for (const Progress& report : progress) {
      const auto row = rows_.find(report.id);
      if (row == rows_.end()) continue;
      note(row->second, task::report_progress(row->second, report.attempt, report.fraction));
    }
    return {};
  }

  base::Result<Outcome> complete(Term term, const TaskId& id, Attempt attempt,
                                 const task::Proof& proof, Time now) override {
    return lead(term, id, [&](Row& row) {
      if (task::is_terminal(row.task.status))
        return Outcome::superseded;  // its circuit can be gone
      Circuit& circuit = circuits_.at(row.task.statement.circuit);
      const Outcome outcome =
          task::complete(row, attempt, proof, {circuit.circuit_digest, circuit.key_digest}, now);
      if (outcome == Outcome::superseded || is_share(row)) return outcome;
      if (!circuit.proven) circuit.failure.clear();
      circuit.proven = true;
      return outcome;
    });
  }

  base::Result<Outcome> release(Term term, const TaskId& id, Attempt attempt,
                                const Release& release, Time now) override {
    return lead(term, id,
                [&](Row& row) { return task::release(row, attempt, release, term, now); });
  }

  base::Result<Outcome> fail(Term term, const TaskId& id, Attempt attempt,
                             const task::Failure& failure, Time now) override {
    return lead(term, id, [&](Row& row) { return fail_row(row, attempt, failure, now); });
  }

  base::Result<std::vector<TaskId>> fail_overdue(Term term, std::size_t limit, Time now) override {
    const Write write(*this);
    ZKP_CHECK(fence(term));
    std::vector<TaskId> failed;
    for (auto& [id, row] : rows_) {
      if (failed.size() == limit) break;
      if (!task::is_overdue(row.task, now)) continue;
      const task::Failure failure{task::FailureCode::deadline_exceeded, kDeadlineMessage};
      note(row, fail_row(row, row.task.attempt, failure, now));
      failed.push_back(id);
    }
    return failed;
  }

  base::Result<base::Bytes> sealed_inputs(const TaskId& id) override {
    return of_unfinished(id, [](const Row& row) { return row.sealed_inputs; });
  }
  base::Result<statement::ExpectedSignals> expected_signals(const TaskId& id) override {
    return of_unfinished(id, [](const Row& row) { return row.expected; });
  }

  base::Result<std::vector<Task>> in_flight() override {
    const std::lock_guard lock(mutex_);
    std::vector<Task> tasks;
    for (const auto& [id, row] : rows_) {
      if (task::is_in_flight(row.task)) tasks.push_back(row.task);
    }
    return tasks;
  }

  base::Result<std::optional<Time>> next_due(Time now) override {
    const std::lock_guard lock(mutex_);
    std::optional<Time> due;
    const auto consider = [&due](Time time) { due = due ? std::min(*due, time) : time; };
    for (const auto& [id, row] : rows_) {
      const Task& task = row.task;
      if (task::is_terminal(task.status)) continue;
      if (task.deadline_at) consider(*task.deadline_at);
      if (task.status == Status::pending && task.not_before > now) consider(task.not_before);
    }
    return due;
  }

  base::Result<std::vector<Circuit>> wanted_circuits() override {
    return circuits_where([this](const Circuit& c) {
      return !c.ready && c.failure.empty() && std::ranges::any_of(rows_, [&](const auto& entry) {
        const Task& task = entry.second.task;
        return task.status == Status::pending && task.statement.circuit == c.id;
      });
    });
  }

  base::Result<Circuit> publish_circuit(Term term, const Circuit& circuit) override {
    const Write write(*this);
    ZKP_CHECK(fence(term));
    const auto [place, is_new] = circuits_.try_emplace(circuit.id, circuit);
    Circuit& standing = place->second;
    if (!is_new && standing.ready) return standing;
    const Time created_at = standing.created_at;
    standing = circuit;
    standing.created_at = created_at;
    standing.ready = true;
    standing.failure.clear();
    notifications_.push_back({Notification::Kind::circuit_changed, {}, {}});
    return standing;
  }

  base::Result<std::vector<TaskId>> fail_circuit(Term term, const CircuitId& id,
                                                 const task::Failure& failure, Time now) override {
    const Write write(*this);
    ZKP_CHECK(fence(term));
    std::vector<TaskId> failed;
    const auto circuit = circuits_.find(id);
    if (circuit == circuits_.end() || circuit->second.ready) return failed;
    circuit->second.failure = failure.message.empty() ? name_of(failure.code) : failure.message;
    notifications_.push_back({Notification::Kind::circuit_changed, {}, {}});
    for (auto& [task_id, row] : rows_) {
      if (row.task.statement.circuit != id || task::is_terminal(row.task.status)) continue;
      note(row, fail_row(row, row.task.attempt, failure, now));
      failed.push_back(task_id);
    }
    return failed;
  }

  base::Result<std::size_t> remove_finished(Term term, Time before, std::size_t limit) override {
    const Write write(*this);
    ZKP_CHECK(fence(term));
    std::size_t removed = 0;
    for (auto row = rows_.begin(); row != rows_.end() && removed < limit;) {
      const auto& finished_at = row->second.task.finished_at;
      if (!finished_at || *finished_at >= before) {
        ++row;
        continue;
      }
      keys_.erase(key_of(row->second));
      row = rows_.erase(row);
      ++removed;
    }
    return removed;
  }

  base::Result<std::vector<AttemptRecord>> attempts_of(const TaskId& id) override {
    const std::lock_guard lock(mutex_);
    const auto row = rows_.find(id);
    if (row == rows_.end()) return std::vector<AttemptRecord>{};
    return row->second.attempts;
  }

  void copy_from(MemoryStore& other) {
    const std::scoped_lock lock(mutex_, other.mutex_);
    const auto content = [](MemoryStore& s) {
      return std::tie(s.rows_, s.keys_, s.circuits_, s.api_keys_, s.audit_log_, s.allowances_,
                      s.accounts_, s.term_);
    };
    content(*this) = content(other);
  }

 private:
  // Holds the lock during a write, and posts the write's notifications at the end.
  class Write {
   public:
    explicit Write(MemoryStore& store) : store_(store), lock_(store.mutex_) {}
    ~Write() { store_.notifier_.post(std::exchange(store_.notifications_, {})); }
    Write(const Write&) = delete;
    Write& operator=(const Write&) = delete;

   private:
    MemoryStore& store_;
    std::lock_guard<std::recursive_mutex> lock_;
  };

  static constexpr const char* kDeadlineMessage = "the deadline passed before the proof was ready";

  static Error no_task(const TaskId& id) {
    return {ErrorCode::not_found, fmt::format("there is no task {}", id.to_string())};
  }
  // A part of the row that is deleted when the task ends.
  template <class Part>
  auto of_unfinished(const TaskId& id, const Part& part)
      -> base::Result<std::invoke_result_t<Part, const Row&>> {
    const std::lock_guard lock(mutex_);
    const auto row = rows_.find(id);
    if (row == rows_.end()) return no_task(id);
    if (task::is_terminal(row->second.task.status)) {
      return Error{ErrorCode::not_found,
                   fmt::format("task {} has ended: its inputs are deleted", id.to_string())};
    }
    return part(row->second);
  }
  static std::pair<ProjectId, std::string> key_of(const Row& row) {
    return {row.task.project, row.idempotency_key};
  }
  static base::Result<Submitted> resubmit(const Row& row, const Submission& submission) {
    if (row.request_digest == submission.request_digest) return Submitted{row.task, false};
    return key_was_used();
  }

  // `allowed` says whether the inputs of the batch fit.
  base::Result<Submitted> submit_locked(const Submission& submission, std::size_t max_pending,
                                        const base::Status& allowed) {
    if (!submission.idempotency_key.empty()) {
      const auto earlier = keys_.find({submission.project, submission.idempotency_key});
      if (earlier != keys_.end()) return resubmit(rows_.at(earlier->second), submission);
    }
    if (accounts_.was_deleted(submission.statement.circuit))
      return circuit_was_deleted(submission.statement.circuit);
    if (rows_.contains(submission.id)) {
      return Error{ErrorCode::conflict, "another task has this id"};
    }
    if (submission.has_upload) ZKP_CHECK(uploads_.find(submission.id));
    ZKP_CHECK(check_room({counts_locked().pending, pending_of(submission.project)},
                         {max_pending, submission.max_pending_of_project}));
    ZKP_CHECK(allowed);
    want_circuit(submission);

    Row& row = rows_[submission.id];
    row.sealed_inputs = submission.sealed_inputs;
    row.expected = submission.expected;
    row.idempotency_key = submission.idempotency_key;
    row.request_digest = submission.request_digest;
    row.task = accepted_task(submission);
    if (!row.idempotency_key.empty()) keys_[key_of(row)] = submission.id;
    notifications_.push_back({Notification::Kind::submitted, submission.id, row.task.status});
    return Submitted{row.task, true};
  }

  base::Status fence(Term term) const {
    if (term >= term_) return {};
    return Error{ErrorCode::failed_precondition,
                 fmt::format("term {} has ended: term {} has taken over", term.value, term_.value)};
  }
  // Checks the leader's term, and applies a transition to one task.
  template <class Transition>
  base::Result<Outcome> lead(Term term, const TaskId& id, Transition transition) {
    const Write write(*this);
    ZKP_CHECK(fence(term));
    const auto row = rows_.find(id);
    if (row == rows_.end()) return Outcome::superseded;
    return note(row->second, transition(row->second));
  }
  // After a transition: queues a notification, and counts the task and wipes its inputs if it has ended.
  Outcome note(Row& row, Outcome outcome) {
    if (outcome == Outcome::superseded) return outcome;
    notifications_.push_back({Notification::Kind::task_changed, row.task.id, row.task.status});
    if (task::is_terminal(row.task.status)) {
      accounts_.count(row);
      base::wipe(row.sealed_inputs.data(), row.sealed_inputs.size());
      row.sealed_inputs.clear();
      row.expected = {};
    }
    return outcome;
  }
  Counts counts_locked() const {
    Counts counts;
    for (const auto& [id, row] : rows_) ++count_of(counts, row.task.status);
    return counts;
  }
  static std::size_t& count_of(Counts& counts, Status status) {
    switch (status) {
      case Status::pending:
        return counts.pending;
      case Status::assigned:
        return counts.assigned;
      case Status::running:
        return counts.running;
      case Status::completed:
        return counts.completed;
      case Status::failed:
        return counts.failed;
      case Status::cancelled:
        return counts.cancelled;
    }
    ZKP_ASSERT(false);
  }
  template <class Predicate>
  std::vector<Circuit> circuits_where(Predicate predicate) {
    const std::lock_guard lock(mutex_);
    std::vector<Circuit> circuits;
    for (const auto& [id, circuit] : circuits_) {
      if (!predicate(circuit)) continue;
      Circuit& listed = circuits.emplace_back(circuit);
      listed.verification_key_json.clear();
      listed.inputs.clear();
    }
    return circuits;
  }

  [[nodiscard]] std::uint64_t pending_of(const ProjectId& project) const {
    return static_cast<std::uint64_t>(std::ranges::count_if(rows_, [&](const auto& entry) {
      const Task& task = entry.second.task;
      return task.project == project && task.status == Status::pending;
    }));
  }

  [[nodiscard]] std::uint64_t unfinished_of(const CircuitId& circuit) const {
    return static_cast<std::uint64_t>(std::ranges::count_if(rows_, [&](const auto& entry) {
      const Task& task = entry.second.task;
      return task.statement.circuit == circuit && !task::is_terminal(task.status);
    }));
  }

  Circuit* current_of(const CircuitName& name) {
    for (auto& [id, circuit] : circuits_) {
      if (circuit.current && id.name() == name) return &circuit;
    }
    return nullptr;
  }
  // Chooses the current version: see Store::current_circuit.
  void replace_failed_current(const CircuitName& name, Time now) {
    Circuit* const current = current_of(name);
    if (current != nullptr && current->failure.empty()) return;
    const auto next = std::ranges::find_if(circuits_, [&](const auto& entry) {
      const auto& [id, circuit] = entry;
      return id.name() == name && circuit.failure.empty() &&
             may_replace(current == nullptr ? circuit : *current, circuit);
    });
    if (next == circuits_.end()) return;
    next->second.current = true;
    if (current == nullptr) return;
    current->current = false;
    audit_log_.push_back({now,
                          {kNetworkAsAuthor},
                          name.project,
                          text_of_version_change(name.name, current->id.registered()->version,
                                                 next->first.registered()->version)});
  }

  void want_circuit(const Submission& submission) {
    auto [place, is_new] = circuits_.try_emplace(submission.statement.circuit);
    Circuit& circuit = place->second;
    if (circuit.ready) return;
    if (is_new) {
      circuit.id = submission.statement.circuit;
      circuit.created_at = submission.now;
    }
    if (is_new || !circuit.failure.empty()) {
      circuit.failure.clear();
      notifications_.push_back({Notification::Kind::circuit_changed, {}, {}});
    }
  }
  // Nobody here can verify its result, so it says nothing about the circuit.
  static bool is_share(const Row& row) {
    return row.task.statement.inputs == statement::InputKind::share;
  }
  Outcome fail_row(Row& row, Attempt attempt, const task::Failure& failure, Time now) {
    const Outcome outcome = task::fail(row, attempt, failure, now);
    if (outcome == Outcome::superseded || !blames_circuit(row.task)) return outcome;
    Circuit& circuit = circuits_.at(row.task.statement.circuit);
    if (circuit.id.registered() != nullptr && !circuit.proven) {
      circuit.failure = failure.message.empty() ? name_of(failure.code) : failure.message;
      replace_failed_current(circuit.id.name(), now);
    }
    return outcome;
  }

  [[nodiscard]] std::uint64_t large_input_bytes(const ProjectId& project) const {
    std::uint64_t sum = 0;
    for (const auto& [id, row] : rows_) {
      const bool is_large = row.sealed_inputs.size() > kMaxSmallInputBytes;
      if (is_large && row.task.project == project) sum += row.sealed_inputs.size();
    }
    return sum;
  }

  std::recursive_mutex mutex_;  // the uploads share it
  std::map<TaskId, Row> rows_;
  std::map<std::pair<ProjectId, std::string>, TaskId> keys_;  // by idempotency key
  std::map<CircuitId, Circuit> circuits_;
  MemoryUploads uploads_{*this, mutex_, std::bind_front(&MemoryStore::large_input_bytes, this)};
  std::map<std::string, ApiKey> api_keys_;  // by id
  std::vector<AuditEntry> audit_log_;       // oldest first
  std::map<ProjectId, Allowance> allowances_;
  MemoryAccounts accounts_;
  Term term_;
  std::vector<Notification> notifications_;  // of the running write
  const base::Clock* const clock_;
  Notifier notifier_;
};

}  // namespace

std::unique_ptr<Store> make_memory_store(const MemoryOptions& options) {
  return std::make_unique<MemoryStore>(options);
}

void copy_memory_store(const StoreCopy& copy) {
  dynamic_cast<MemoryStore&>(copy.to).copy_from(dynamic_cast<MemoryStore&>(copy.from));
}

}  // namespace zkp::network::store
