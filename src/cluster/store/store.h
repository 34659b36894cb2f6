#pragma once

#include <functional>
#include <memory>
#include <optional>

#include "cluster/store/accounts.h"
#include "cluster/store/circuits.h"
#include "cluster/store/clock_store.h"
#include "cluster/store/results.h"
#include "cluster/store/tasks.h"
#include "cluster/store/upload_store.h"
#include "cluster/store/webhooks.h"

// The store is the network's database. Store hands out one interface for each kind of record:
// tasks, results, circuits, accounts, uploads and webhooks. Its two implementations ("drivers"),
// for SQLite and PostgreSQL, pass the tests of cluster/store/testing/conformance.h. These rules hold for
// all interfaces.
//
// They are thread-safe, and their calls block. A write returns when it is on disk, and the writes
// of concurrent callers are combined into one commit. After `unavailable`, a write may or may not
// have happened, and the caller can repeat it.
//
// A call that takes a Term is made by the leader of that Raft term. If a newer term has taken over,
// the call changes nothing and fails with failed_precondition.
//
// A call's duration does not depend on the number of finished tasks, unless its comment says so.
namespace zkp::cluster::store {

// A hint that a commit may have changed something. Notifications can be merged, late or lost, so a
// listener must read the store to learn the state.
struct Notification {
  enum class Kind { submitted, task_changed, circuit_changed } kind;
  // The task and its new state. Neither is set for circuit_changed.
  TaskId id;
  task::Status status;
};
using Notifications = std::vector<Notification>;
inline const Notification kCircuitChanged{Notification::Kind::circuit_changed, {}, {}};

class Store {
 public:
  virtual ~Store() = default;

  // These interfaces live as long as the store.
  virtual TaskStore& tasks() = 0;
  virtual CircuitStore& circuits() = 0;
  virtual AccountStore& accounts() = 0;
  virtual UploadStore& uploads() = 0;
  virtual ClockStore& clock() = 0;
  virtual ResultStore& results() = 0;
  virtual WebhookStore& webhooks() = 0;

  // Checks that the database is reachable, takes writes and has the expected schema.
  virtual base::Status check() = 0;
  // Returns when this function first noticed that the database was restored from a dump, or nullopt
  // if it was not or if the driver cannot tell.
  virtual base::Result<std::optional<base::Time>> restored_at() {
    return std::optional<base::Time>();
  }

  // Calls `listener` after commits, on a thread of the driver. The listener must be fast and must
  // not call the store. The subscription ends when the returned object is destroyed; the destructor
  // waits for a running call.
  using Listener = std::function<void(const Notification&)>;
  class Subscription {
   public:
    virtual ~Subscription() = default;
  };
  [[nodiscard]] virtual std::unique_ptr<Subscription> subscribe(Listener listener) = 0;

  // Makes the store reject the calls of all older terms.
  virtual base::Status take_leadership(Term term) = 0;
  // Returns the latest term that took leadership, or 0 if there was none.
  virtual base::Result<Term> last_term() = 0;
};

}  // namespace zkp::cluster::store
