#include "cluster/store/testing/faulty_store.h"

#include <utility>

namespace zkp::cluster::store {

template <class Call>
std::invoke_result_t<Call> FaultyStore::with_fault(std::string_view name, Call call) {
  const Rule rule = [&] {
    const std::lock_guard lock(mutex_);
    return rule_;
  }();
  const Fault fault = rule ? rule(name) : Fault::none;
  const base::Error no_response{base::ErrorCode::unavailable, "no response from the store"};
  if (fault == Fault::not_sent) return no_response;
  if (fault == Fault::repeated) (void)call();
  auto answer = call();
  if (fault == Fault::answer_lost) return no_response;
  return answer;
}

// Makes a call on the real store, with the fault that the rule chooses for the enclosing function.
#define FORWARD(call) owner_.with_fault(__func__, [&] { return inner_.call; })

class FaultyStore::Tasks final : public TaskStore {
 public:
  explicit Tasks(FaultyStore& owner) : owner_(owner), inner_(owner.store_.tasks()) {}

  base::Result<Submitted> submit(const Submission& submission, std::size_t max_pending) override {
    return FORWARD(submit(submission, max_pending));
  }
  base::Result<std::vector<base::Result<Submitted>>> submit_all(const Batch& batch,
                                                                std::size_t max_pending) override {
    return FORWARD(submit_all(batch, max_pending));
  }
  base::Result<AdmissionState> admission_state(
      const ProjectId& project, const std::vector<std::string>& idempotency_keys) override {
    return FORWARD(admission_state(project, idempotency_keys));
  }
  base::Result<task::Task> cancel(const TaskId& id, base::Time now) override {
    return FORWARD(cancel(id, now));
  }
  base::Result<task::Task> find(const TaskId& id) override { return FORWARD(find(id)); }
  base::Result<std::vector<task::AttemptRecord>> attempts_of(const TaskId& id) override {
    return FORWARD(attempts_of(id));
  }
  base::Result<base::Bytes> sealed_inputs(const TaskId& id) override {
    return FORWARD(sealed_inputs(id));
  }
  base::Result<std::map<TaskId, Unfinished>> find_unfinished(
      const std::vector<TaskId>& ids) override {
    return FORWARD(find_unfinished(ids));
  }
  base::Result<std::vector<task::Task>> find_all(const ProjectId& project,
                                                 const std::vector<TaskId>& ids) override {
    return FORWARD(find_all(project, ids));
  }
  base::Result<std::vector<TaskOutline>> outlines(const ProjectId& project,
                                                  const std::vector<TaskId>& ids) override {
    return FORWARD(outlines(project, ids));
  }
  base::Result<TaskPage> search(const TaskFilter& filter) override {
    return FORWARD(search(filter));
  }
  base::Result<std::vector<task::Task>> in_flight() override { return FORWARD(in_flight()); }
  base::Result<std::vector<task::QueuedTask>> queue_heads(
      std::size_t limit, base::Time now, const std::optional<task::Abilities>& abilities,
      const std::optional<task::SomeProjects>& only) override {
    return FORWARD(queue_heads(limit, now, abilities, only));
  }
  base::Result<std::optional<base::Time>> next_due(base::Time now) override {
    return FORWARD(next_due(now));
  }
  base::Result<Counts> counts() override { return FORWARD(counts()); }
  base::Result<std::optional<base::Time>> oldest_pending() override {
    return FORWARD(oldest_pending());
  }
  base::Result<Activity> activity(const ProjectId& project, const Interval& interval) override {
    return FORWARD(activity(project, interval));
  }
  base::Result<std::vector<Backlog>> backlog() override { return FORWARD(backlog()); }
  base::Result<std::map<TaskId, base::Bytes>> claim_all(Term term, const std::vector<Claim>& claims,
                                                        base::Time now) override {
    std::map<TaskId, base::Bytes> claimed;
    for (const Claim& claim : claims) {
      ZKP_TRY(auto inputs, owner_.claim(term, claim, now));
      claimed.merge(inputs);
    }
    return claimed;
  }
  base::Result<std::set<TaskId>> start_all(Term term, const std::vector<Start>& starts) override {
    return one_by_one("start", starts,
                      [&](const Start& start) { return inner_.start_all(term, {start}); });
  }
  base::Status report_progress(Term term, const std::vector<Progress>& progress) override {
    return FORWARD(report_progress(term, progress));
  }
  base::Result<std::set<TaskId>> complete_all(Term term, const std::vector<Completion>& completions,
                                              base::Time now) override {
    return one_by_one("complete", completions, [&](const Completion& completion) {
      return inner_.complete_all(term, {completion}, now);
    });
  }
  base::Result<Outcome> release(Term term, const TaskId& id, Attempt attempt,
                                const task::Release& release, base::Time now) override {
    return FORWARD(release(term, id, attempt, release, now));
  }
  base::Result<Outcome> fail(Term term, const TaskId& id, Attempt attempt,
                             const task::Failure& failure, base::Time now) override {
    return FORWARD(fail(term, id, attempt, failure, now));
  }
  base::Result<std::vector<TaskId>> fail_overdue(Term term, std::size_t limit,
                                                 base::Time now) override {
    return FORWARD(fail_overdue(term, limit, now));
  }
  base::Result<std::size_t> remove_finished(Term term, base::Time before,
                                            std::size_t limit) override {
    return FORWARD(remove_finished(term, before, limit));
  }
  base::Status hash_keys(const ProjectId& project,
                         const std::vector<std::string>& plain_keys) override {
    return FORWARD(hash_keys(project, plain_keys));
  }
  base::Result<bool> hash_next_keys(std::size_t limit) override {
    return FORWARD(hash_next_keys(limit));
  }

 private:
  template <class Request, class Call>
  base::Result<std::set<TaskId>> one_by_one(std::string_view name,
                                            const std::vector<Request>& requests, Call call) {
    std::set<TaskId> applied;
    for (const Request& request : requests) {
      ZKP_TRY(auto ids, owner_.with_fault(name, [&] { return call(request); }));
      applied.merge(ids);
    }
    return applied;
  }

  FaultyStore& owner_;
  TaskStore& inner_;
};

class FaultyStore::Circuits final : public CircuitStore {
 public:
  explicit Circuits(FaultyStore& owner) : owner_(owner), inner_(owner.store_.circuits()) {}

  base::Result<Circuit> find_circuit(const CircuitId& id) override {
    return FORWARD(find_circuit(id));
  }
  base::Result<Circuit> find_circuit_by_key(const ProjectId& project, const std::string& key_digest,
                                            const std::vector<std::string>& names) override {
    return FORWARD(find_circuit_by_key(project, key_digest, names));
  }
  base::Result<Circuit> current_circuit(const CircuitName& name) override {
    return FORWARD(current_circuit(name));
  }
  base::Result<Circuit> deleted_circuit(const ProjectId& project,
                                        const std::string& id_or_digest) override {
    return FORWARD(deleted_circuit(project, id_or_digest));
  }
  base::Result<std::vector<Circuit>> circuits_of(const CircuitName& name,
                                                 std::size_t limit) override {
    return FORWARD(circuits_of(name, limit));
  }
  base::Result<std::vector<Circuit>> registered_circuits(const CircuitName& after,
                                                         std::size_t limit) override {
    return FORWARD(registered_circuits(after, limit));
  }
  base::Result<std::set<std::string>> existing_names(
      const ProjectId& project, const std::vector<std::string>& names) override {
    return FORWARD(existing_names(project, names));
  }
  base::Result<Inventory> inventory(const ProjectId& project,
                                    const std::set<std::string>& digests) override {
    return FORWARD(inventory(project, digests));
  }
  base::Result<std::set<std::string>> files_of_circuits() override {
    return FORWARD(files_of_circuits());
  }
  base::Result<Circuit> register_circuit(const CircuitName& name, const Circuit& circuit,
                                         const Author& author, const VersionLimits& limits,
                                         std::optional<statement::Timing> timing) override {
    return FORWARD(register_circuit(name, circuit, author, limits, timing));
  }
  base::Result<Circuit> set_references(const ReferencesChange& change,
                                       const VersionLimits& limits) override {
    return FORWARD(set_references(change, limits));
  }
  base::Result<Outcome> set_current(const CircuitName& name, const VersionChange& change) override {
    return FORWARD(set_current(name, change));
  }
  base::Status set_public_names(const CircuitId& id, const statement::PublicNames& names) override {
    return FORWARD(set_public_names(id, names));
  }
  base::Status set_inputs(const CircuitId& id, const statement::InputSignals& inputs) override {
    return FORWARD(set_inputs(id, inputs));
  }
  base::Status delete_circuits(const Deletion& deletion) override {
    return FORWARD(delete_circuits(deletion));
  }
  base::Result<KeyStanding> standing_of(const ProjectKey& key) override {
    return FORWARD(standing_of(key));
  }
  base::Status lower_label(const LabelChange& change) override {
    return FORWARD(lower_label(change));
  }
  base::Status discard_key(const KeyDiscard& discard) override {
    return FORWARD(discard_key(discard));
  }
  base::Status restore_label(const LabelRestoration& restoration) override {
    return FORWARD(restore_label(restoration));
  }
  base::Result<std::vector<CircuitId>> unjudged_versions() override {
    return FORWARD(unjudged_versions());
  }
  base::Status mark_judged(const CircuitId& id) override { return FORWARD(mark_judged(id)); }
  base::Result<std::vector<CircuitId>> set_revoked(const Revocation& revocation) override {
    return FORWARD(set_revoked(revocation));
  }
  base::Result<std::size_t> cancel_tasks_with(const ProjectKey& key, base::Time now) override {
    return FORWARD(cancel_tasks_with(key, now));
  }
  base::Status charge_built_in(const ProjectId& project, const statement::Shape& shape,
                               const BuiltInCharge& charge) override {
    return FORWARD(charge_built_in(project, shape, charge));
  }
  base::Result<std::vector<Circuit>> wanted_circuits() override {
    return FORWARD(wanted_circuits());
  }
  base::Result<Circuit> publish_circuit(Term term, const Circuit& circuit) override {
    return FORWARD(publish_circuit(term, circuit));
  }
  base::Result<std::vector<TaskId>> fail_circuit(Term term, const CircuitId& id,
                                                 const task::Failure& failure,
                                                 base::Time now) override {
    return FORWARD(fail_circuit(term, id, failure, now));
  }

 private:
  FaultyStore& owner_;
  CircuitStore& inner_;
};

class FaultyStore::Accounts final : public AccountStore {
 public:
  explicit Accounts(FaultyStore& owner) : owner_(owner), inner_(owner.store_.accounts()) {}

  base::Status add_api_key(const ApiKey& key, const Author& author) override {
    return FORWARD(add_api_key(key, author));
  }
  base::Result<std::vector<ApiKey>> api_keys(const std::optional<ProjectId>& project) override {
    return FORWARD(api_keys(project));
  }
  base::Status revoke_api_key(const std::string& id, const Author& author,
                              base::Time now) override {
    return FORWARD(revoke_api_key(id, author, now));
  }
  base::Status end_session(const DashboardSession& session) override {
    return FORWARD(end_session(session));
  }
  base::Result<bool> has_ended(const DashboardSession& session) override {
    return FORWARD(has_ended(session));
  }
  base::Result<std::map<ProjectId, Allowance>> allowances() override {
    return FORWARD(allowances());
  }
  base::Status set_allowance(const ProjectId& project, const Allowance& allowance,
                             const Author& author, base::Time now) override {
    return FORWARD(set_allowance(project, allowance, author, now));
  }
  base::Result<std::vector<AuditEntry>> audit_log(const AuditFilter& filter) override {
    return FORWARD(audit_log(filter));
  }
  base::Status add_worker_time(const ProjectId& project, const CircuitId& circuit,
                               base::Duration time, base::Time now) override {
    return FORWARD(add_worker_time(project, circuit, time, now));
  }
  base::Result<UsagePage> usage(const UsageFilter& filter) override {
    return FORWARD(usage(filter));
  }
  base::Result<ProjectsUsage> usage_of_projects(Day first, Day last) override {
    return FORWARD(usage_of_projects(first, last));
  }
  base::Result<std::vector<UsageTotal>> usage_totals(
      std::size_t limit, const std::optional<ProjectId>& project) override {
    return FORWARD(usage_totals(limit, project));
  }
  base::Result<std::vector<Holding>> holdings(const std::optional<ProjectId>& project,
                                              base::Time since) override {
    return FORWARD(holdings(project, since));
  }

 private:
  FaultyStore& owner_;
  AccountStore& inner_;
};

class FaultyStore::Clock final : public ClockStore {
 public:
  explicit Clock(FaultyStore& owner) : owner_(owner), inner_(owner.store_.clock()) {}

  base::Result<ClockReading> read() override {
    ZKP_TRY(ClockReading reading, owner_.with_fault("now", [&] { return inner_.read(); }));
    const std::lock_guard lock(owner_.mutex_);
    reading.database_time += owner_.ahead_;
    return reading;
  }
  base::Result<std::vector<ClockGap>> gaps() override { return FORWARD(gaps()); }
  base::Status set_retention(Term term, base::Duration retention) override {
    return FORWARD(set_retention(term, retention));
  }
  base::Result<bool> write(Term term, const ClockMark& mark, Condition condition) override {
    return owner_.with_fault("mark_clock", [&] { return inner_.write(term, mark, condition); });
  }

 private:
  FaultyStore& owner_;
  ClockStore& inner_;
};

class FaultyStore::Results final : public ResultStore {
 public:
  explicit Results(FaultyStore& owner) : owner_(owner), inner_(owner.store_.results()) {}

  base::Result<std::vector<StreamPiece>> read(const std::vector<StreamPlace>& places,
                                              std::size_t limit) override {
    return FORWARD(read(places, limit));
  }
  base::Result<std::map<ProjectId, std::uint64_t>> heads(
      const std::vector<ProjectId>& projects) override {
    return FORWARD(heads(projects));
  }

 private:
  FaultyStore& owner_;
  ResultStore& inner_;
};

#undef FORWARD

FaultyStore::FaultyStore(Store& store)
    : store_(store),
      tasks_(std::make_unique<Tasks>(*this)),
      circuits_(std::make_unique<Circuits>(*this)),
      accounts_(std::make_unique<Accounts>(*this)),
      clock_(std::make_unique<Clock>(*this)),
      results_(std::make_unique<Results>(*this)) {}

void FaultyStore::set(Rule rule) {
  const std::lock_guard lock(mutex_);
  rule_ = std::move(rule);
}

void FaultyStore::set_clock_ahead(base::Duration ahead) {
  const std::lock_guard lock(mutex_);
  ahead_ = ahead;
}

base::Status FaultyStore::check() {
  return with_fault("check", [&] { return store_.check(); });
}

std::unique_ptr<Store::Subscription> FaultyStore::subscribe(Listener listener) {
  return store_.subscribe(std::move(listener));
}

base::Status FaultyStore::take_leadership(Term term) {
  return with_fault("take_leadership", [&] { return store_.take_leadership(term); });
}

base::Result<Term> FaultyStore::last_term() {
  return with_fault("last_term", [&] { return store_.last_term(); });
}

base::Result<std::map<TaskId, base::Bytes>> FaultyStore::claim(Term term,
                                                               const TaskStore::Claim& claim,
                                                               base::Time now) {
  return with_fault("claim", [&] { return store_.tasks().claim_all(term, {claim}, now); });
}

}  // namespace zkp::cluster::store
