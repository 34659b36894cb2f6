#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <string_view>
#include <thread>

#include "base/random.h"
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

// Makes the calls of a FaultyStore fail at random.

// The probabilities of faults, from 0 to 1.
struct FaultRates {
  double not_sent = 0, answer_lost = 0;
  double delayed = 0;  // A delayed call waits for up to max_delay.
  base::Duration max_delay{10};
  std::set<std::string, std::less<>> spared = {};  // The calls that never fail.
};

// Returns a rule for FaultyStore. The same seed and order of calls produce the same faults.
inline FaultyStore::Rule random_faults(FaultRates rates, std::uint64_t seed) {
  struct Dice {
    explicit Dice(std::uint64_t from) : random(from) {}
    double roll() { return static_cast<double>(random.next_u64() >> 11U) * 0x1p-53; }
    std::mutex mutex;
    base::SeededRandom random;
  };
  return [rates = std::move(rates), dice = std::make_shared<Dice>(seed)](std::string_view call) {
    if (rates.spared.contains(call)) return FaultyStore::Fault::none;
    double fault = 0;
    base::Duration delay{0};
    {
      const std::lock_guard lock(dice->mutex);
      fault = dice->roll();
      if (dice->roll() < rates.delayed) {
        delay = std::chrono::duration_cast<base::Duration>(dice->roll() * rates.max_delay);
      }
    }
    std::this_thread::sleep_for(delay);
    if (fault < rates.not_sent) return FaultyStore::Fault::not_sent;
    if (fault < rates.not_sent + rates.answer_lost) return FaultyStore::Fault::answer_lost;
    return FaultyStore::Fault::none;
  };
}

}  // namespace zkp::cluster::store
