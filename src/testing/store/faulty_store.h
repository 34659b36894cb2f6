#pragma once

#include <functional>
#include <mutex>
#include <string_view>
#include <utility>

#include "network/store/store.h"

namespace zkp::network::store {

// Simulates a bad connection to another store. For each call, a rule chooses a fault by the name of
// the call. For tests. Thread-safe.
class FaultyStore : public Store {
 public:
  enum class Fault {
    none,
    not_sent,     // the store is not called; the caller gets `unavailable`
    answer_lost,  // the store is called; the caller gets `unavailable`
    repeated,     // the store is called twice; the caller gets the second response
  };
  using Rule = std::function<Fault(std::string_view call)>;

  // REQUIRES: `store` outlives this object.
  explicit FaultyStore(Store& store) : store_(store) {}

  void set(Rule rule) {
    const std::lock_guard lock(mutex_);
    rule_ = std::move(rule);
  }
  void cut() {
    set([](std::string_view) { return Fault::not_sent; });
  }
  void heal() { set(nullptr); }
  // Sets how far the store's clock is ahead.
  void set_clock_ahead(base::Duration ahead) {
    const std::lock_guard lock(mutex_);
    ahead_ = ahead;
  }

  base::Result<Submitted> submit(const Submission& submission, std::size_t max_pending) override {
    return call("submit", [&] { return store_.submit(submission, max_pending); });
  }
  base::Result<std::vector<base::Result<Submitted>>> submit_all(const Batch& batch,
                                                                std::size_t max_pending) override {
    return call("submit_all", [&] { return store_.submit_all(batch, max_pending); });
  }
  base::Result<Standing> standing(const ProjectId& project,
                                  const std::vector<std::string>& keys) override {
    return call("standing", [&] { return store_.standing(project, keys); });
  }
  base::Result<task::Task> find(const TaskId& id) override {
    return call("find", [&] { return store_.find(id); });
  }
  base::Result<std::vector<task::Task>> list(const TaskFilter& filter) override {
    return call("list", [&] { return store_.list(filter); });
  }
  base::Result<Counts> counts() override {
    return call("counts", [&] { return store_.counts(); });
  }
  base::Result<std::optional<base::Time>> oldest_pending() override {
    return call("oldest_pending", [&] { return store_.oldest_pending(); });
  }
  base::Result<Activity> activity(const ProjectId& project, const Interval& interval) override {
    return call("activity", [&] { return store_.activity(project, interval); });
  }
  base::Result<std::vector<Backlog>> backlog() override {
    return call("backlog", [&] { return store_.backlog(); });
  }
  base::Result<UsagePage> usage(const UsageFilter& filter) override {
    return call("usage", [&] { return store_.usage(filter); });
  }
  base::Result<std::vector<UsageTotal>> usage_totals(
      std::size_t limit, const std::optional<ProjectId>& project) override {
    return call("usage_totals", [&] { return store_.usage_totals(limit, project); });
  }
  base::Result<std::vector<task::QueuedTask>> queue_heads(
      std::size_t limit, base::Time now, const std::optional<task::Abilities>& abilities) override {
    return call("queue_heads", [&] { return store_.queue_heads(limit, now, abilities); });
  }
  base::Result<task::Task> cancel(const TaskId& id, base::Time now) override {
    return call("cancel", [&] { return store_.cancel(id, now); });
  }
  base::Result<Circuit> find_circuit(const CircuitId& id) override {
    return call("find_circuit", [&] { return store_.find_circuit(id); });
  }
  base::Result<Circuit> find_circuit_by_key(const ProjectId& project,
                                            const std::string& key_digest) override {
    return call("find_circuit_by_key",
                [&] { return store_.find_circuit_by_key(project, key_digest); });
  }
  base::Result<std::vector<Circuit>> circuits_of(const CircuitName& name,
                                                 std::size_t limit) override {
    return call("circuits_of", [&] { return store_.circuits_of(name, limit); });
  }
  base::Result<Circuit> current_circuit(const CircuitName& name) override {
    return call("current_circuit", [&] { return store_.current_circuit(name); });
  }
  base::Result<Outcome> set_current(const CircuitName& name, const VersionChange& change) override {
    return call("set_current", [&] { return store_.set_current(name, change); });
  }
  base::Result<std::vector<Circuit>> registered_circuits(const CircuitName& after,
                                                         std::size_t limit) override {
    return call("registered_circuits", [&] { return store_.registered_circuits(after, limit); });
  }
  base::Result<Circuit> register_circuit(const CircuitName& name, const Circuit& circuit,
                                         const Author& author, const VersionTerms& terms) override {
    return call("register_circuit",
                [&] { return store_.register_circuit(name, circuit, author, terms); });
  }
  base::Result<std::set<std::string>> existing_names(
      const ProjectId& project, const std::vector<std::string>& names) override {
    return call("existing_names", [&] { return store_.existing_names(project, names); });
  }
  base::Result<Inventory> inventory(const ProjectId& project,
                                    const std::set<std::string>& digests) override {
    return call("inventory", [&] { return store_.inventory(project, digests); });
  }
  base::Status charge_built_in(const ProjectId& project, const statement::Shape& shape,
                               const BuiltInCharge& charge) override {
    return call("charge_built_in", [&] { return store_.charge_built_in(project, shape, charge); });
  }
  base::Status delete_circuits(const Deletion& deletion) override {
    return call("delete_circuits", [&] { return store_.delete_circuits(deletion); });
  }
  base::Result<Circuit> deleted_circuit(const ProjectId& project,
                                        const std::string& id_or_digest) override {
    return call("deleted_circuit", [&] { return store_.deleted_circuit(project, id_or_digest); });
  }
  base::Result<std::vector<Holding>> holdings(const std::optional<ProjectId>& project,
                                              base::Time since) override {
    return call("holdings", [&] { return store_.holdings(project, since); });
  }
  base::Result<std::set<std::string>> files_of_circuits() override {
    return call("files_of_circuits", [&] { return store_.files_of_circuits(); });
  }
  base::Status set_inputs(const CircuitId& id, const statement::InputSignals& inputs) override {
    return call("set_inputs", [&] { return store_.set_inputs(id, inputs); });
  }
  base::Status add_api_key(const ApiKey& key, const Author& author) override {
    return call("add_api_key", [&] { return store_.add_api_key(key, author); });
  }
  base::Result<std::vector<ApiKey>> api_keys(const std::optional<ProjectId>& project) override {
    return call("api_keys", [&] { return store_.api_keys(project); });
  }
  base::Status revoke_api_key(const std::string& id, const Author& author,
                              base::Time now) override {
    return call("revoke_api_key", [&] { return store_.revoke_api_key(id, author, now); });
  }
  base::Result<std::map<ProjectId, Allowance>> allowances() override {
    return call("allowances", [&] { return store_.allowances(); });
  }
  base::Status set_allowance(const ProjectId& project, const Allowance& allowance,
                             const Author& author, base::Time now) override {
    return call("set_allowance",
                [&] { return store_.set_allowance(project, allowance, author, now); });
  }
  base::Result<std::vector<AuditEntry>> audit_log(const AuditFilter& filter) override {
    return call("audit_log", [&] { return store_.audit_log(filter); });
  }
  UploadStore& uploads() override { return store_.uploads(); }
  base::Status check() override {
    return call("check", [&] { return store_.check(); });
  }
  base::Result<base::Time> now() override {
    return call("now", [&]() -> base::Result<base::Time> {
      ZKP_TRY(const base::Time now, store_.now());
      const std::lock_guard lock(mutex_);
      return now + ahead_;
    });
  }
  std::unique_ptr<Subscription> subscribe(Listener listener) override {
    return store_.subscribe(std::move(listener));
  }

  base::Status take_leadership(Term term) override {
    return call("take_leadership", [&] { return store_.take_leadership(term); });
  }
  base::Result<Term> last_term() override {
    return call("last_term", [&] { return store_.last_term(); });
  }
  base::Result<std::optional<base::Bytes>> claim(Term term, const TaskId& id, Attempt attempt,
                                                 const WorkerId& worker, base::Time now) override {
    return call("claim", [&] { return store_.claim(term, id, attempt, worker, now); });
  }
  base::Result<Outcome> start(Term term, const TaskId& id, Attempt attempt,
                              base::Time now) override {
    return call("start", [&] { return store_.start(term, id, attempt, now); });
  }
  base::Status report_progress(Term term, const std::vector<Progress>& progress) override {
    return call("report_progress", [&] { return store_.report_progress(term, progress); });
  }
  base::Result<Outcome> complete(Term term, const TaskId& id, Attempt attempt,
                                 const task::Proof& proof, base::Time now) override {
    return call("complete", [&] { return store_.complete(term, id, attempt, proof, now); });
  }
  base::Result<Outcome> release(Term term, const TaskId& id, Attempt attempt,
                                const Release& release, base::Time now) override {
    return call("release", [&] { return store_.release(term, id, attempt, release, now); });
  }
  base::Result<Outcome> fail(Term term, const TaskId& id, Attempt attempt,
                             const task::Failure& failure, base::Time now) override {
    return call("fail", [&] { return store_.fail(term, id, attempt, failure, now); });
  }
  base::Result<std::vector<TaskId>> fail_overdue(Term term, std::size_t limit,
                                                 base::Time now) override {
    return call("fail_overdue", [&] { return store_.fail_overdue(term, limit, now); });
  }
  base::Result<base::Bytes> sealed_inputs(const TaskId& id) override {
    return call("sealed_inputs", [&] { return store_.sealed_inputs(id); });
  }
  base::Result<statement::ExpectedSignals> expected_signals(const TaskId& id) override {
    return call("expected_signals", [&] { return store_.expected_signals(id); });
  }
  base::Result<std::vector<task::Task>> in_flight() override {
    return call("in_flight", [&] { return store_.in_flight(); });
  }
  base::Result<std::optional<base::Time>> next_due(base::Time now) override {
    return call("next_due", [&] { return store_.next_due(now); });
  }
  base::Result<std::vector<Circuit>> wanted_circuits() override {
    return call("wanted_circuits", [&] { return store_.wanted_circuits(); });
  }
  base::Result<Circuit> publish_circuit(Term term, const Circuit& circuit) override {
    return call("publish_circuit", [&] { return store_.publish_circuit(term, circuit); });
  }
  base::Result<std::vector<TaskId>> fail_circuit(Term term, const CircuitId& id,
                                                 const task::Failure& failure,
                                                 base::Time now) override {
    return call("fail_circuit", [&] { return store_.fail_circuit(term, id, failure, now); });
  }
  base::Result<std::size_t> remove_finished(Term term, base::Time before,
                                            std::size_t limit) override {
    return call("remove_finished", [&] { return store_.remove_finished(term, before, limit); });
  }
  base::Result<std::vector<AttemptRecord>> attempts_of(const TaskId& id) override {
    return call("attempts_of", [&] { return store_.attempts_of(id); });
  }

 private:
  template <class Call>
  std::invoke_result_t<Call> call(std::string_view name, Call call) {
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

  Store& store_;
  std::mutex mutex_;
  Rule rule_;
  base::Duration ahead_{0};
};

}  // namespace zkp::network::store
