#pragma once

#include <functional>
#include <memory>
#include <mutex>
#include <string_view>

#include "cluster/store/store.h"

namespace zkp::cluster::store {

// Simulates a bad connection to another store. For each call, a rule chooses a fault by the name of
// the function. Calls for uploads and webhooks never fail. It is thread-safe.
//
// A call for many tasks is split into one call for each task, named "claim", "start" or "complete".
// A fault can therefore leave a batch partly done, which TaskStore permits.
class FaultyStore : public Store {
 public:
  enum class Fault {
    none,
    not_sent,     // The store is not called, and the caller gets `unavailable`.
    answer_lost,  // The store is called, but the caller gets `unavailable`.
    repeated,     // The store is called twice, and the caller gets the second response.
  };
  using Rule = std::function<Fault(std::string_view call)>;

  // REQUIRES: `store` outlives this object.
  explicit FaultyStore(Store& store);

  void set(Rule rule);
  // Makes all calls fail as `not_sent`, until heal().
  void cut() {
    set([](std::string_view) { return Fault::not_sent; });
  }
  void heal() { set(nullptr); }
  void set_clock_ahead(base::Duration ahead);

  TaskStore& tasks() override { return *tasks_; }
  CircuitStore& circuits() override { return *circuits_; }
  AccountStore& accounts() override { return *accounts_; }
  UploadStore& uploads() override { return store_.uploads(); }
  ClockStore& clock() override { return *clock_; }
  ResultStore& results() override { return *results_; }
  WebhookStore& webhooks() override { return store_.webhooks(); }
  base::Status check() override;
  std::unique_ptr<Subscription> subscribe(Listener listener) override;
  base::Status take_leadership(Term term) override;
  base::Result<Term> last_term() override;

 protected:
  // Makes one claim of TaskStore::claim_all(). A subclass can override it to add other faults.
  virtual base::Result<std::map<TaskId, base::Bytes>> claim(Term term,
                                                            const TaskStore::Claim& claim,
                                                            base::Time now);

 private:
  class Tasks;
  class Circuits;
  class Accounts;
  class Clock;
  class Results;

  template <class Call>
  std::invoke_result_t<Call> with_fault(std::string_view name, Call call);

  Store& store_;
  const std::unique_ptr<TaskStore> tasks_;
  const std::unique_ptr<CircuitStore> circuits_;
  const std::unique_ptr<AccountStore> accounts_;
  const std::unique_ptr<ClockStore> clock_;
  const std::unique_ptr<ResultStore> results_;
  std::mutex mutex_;
  Rule rule_;
  base::Duration ahead_{0};
};

}  // namespace zkp::cluster::store
