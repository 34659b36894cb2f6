#pragma once

#include <memory>
#include <set>
#include <string>
#include <utility>

#include "cluster/store/testing/conformance_fixture.h"
#include "cluster/store/testing/faulty_store.h"

namespace zkp::cluster::store {

// A base class that constructs the owned store before the FaultyStore that refers to it.
struct StoreOwner {
  std::unique_ptr<Store> owned;
};

// Makes every call twice and returns the second result, like a leader that repeats a call because
// the response was lost. The conformance tests must pass with this store too.
class RepeatedStore final : private StoreOwner, public FaultyStore {
 public:
  explicit RepeatedStore(std::unique_ptr<Store> store)
      : StoreOwner{std::move(store)}, FaultyStore(*owned) {
    set([](std::string_view call) { return kOnce.contains(call) ? Fault::none : Fault::repeated; });
  }

 private:
  // These calls are not repeated, because the second result differs: `conflict`, `superseded`, or
  // only the remaining tasks. The test RandomCallsMatchTheTransitions repeats those for one task.
  // add_worker_time() must not be repeated.
  inline static const std::set<std::string, std::less<>> kOnce = {"submit",
                                                                  "cancel",
                                                                  "claim",
                                                                  "start",
                                                                  "complete",
                                                                  "release",
                                                                  "fail",
                                                                  "fail_overdue",
                                                                  "fail_circuit",
                                                                  "remove_finished",
                                                                  "submit_all",
                                                                  "delete_circuits",
                                                                  "cancel_tasks_with",
                                                                  "add_worker_time"};
};

inline Driver repeated(const Driver& driver) {
  return {driver.name + ", repeated", [open = driver.open](const std::filesystem::path& folder) {
            return std::make_unique<RepeatedStore>(open(folder));
          }};
}

}  // namespace zkp::cluster::store
