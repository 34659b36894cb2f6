#pragma once

#include <algorithm>
#include <array>
#include <functional>

#include <benchmark/benchmark.h>
#include <fmt/format.h>

#include "cluster/store/testing/test_claims.h"

// A benchmark that compares a store with 1,000,000 finished and 100,000 waiting tasks to a store
// with a tenth as many. The tasks have arrived at 100 a second, up to kBacklogEnd.
namespace zkp::cluster::store {

inline constexpr base::Time kBacklogEnd{std::chrono::seconds(1'800'000'000)};

// A driver's SQL expressions for the id and the time of a task that arrived at the Unix time `ms`.
struct BacklogSql {
  std::string id, time;
};
// Returns SQL that inserts tasks. An age is the number of tasks that arrive until kBacklogEnd.
inline std::string insert_backlog(const BacklogSql& sql, int from_age, int to_age, bool finished) {
  return fmt::format(
      "WITH RECURSIVE arrivals (ms) AS "
      "(SELECT {} UNION ALL SELECT ms + 10 FROM arrivals WHERE ms + 10 < {}) "
      "INSERT INTO tasks (id, created_at, not_before, status, finished_at, proof_json, queue_rank, "
      "project, circuit_type, circuit_id, input_kind, priority, max_attempts, input_bytes) "
      "SELECT {}, {}, {}, {}, ms, 'default', 'test', 'test/1', 'signals', 0, 3, 0 FROM arrivals;",
      base::to_unix_ms(kBacklogEnd) - 10L * from_age, base::to_unix_ms(kBacklogEnd) - 10L * to_age,
      sql.id, sql.time, sql.time,
      finished ? "'completed', " + sql.time + ", '{}'" : "'pending', NULL, NULL");
}

// Reports the median time of each call in the large store, and its ratio to the time in the small
// store. The two stores take turns.
inline void compare_backlogs(benchmark::State& state,
                             const std::function<std::unique_ptr<Store>(int waiting)>& fill) {
  const std::array stores{fill(10'000), fill(100'000)};
  base::SeededRandom random(1);
  const base::Time now = kBacklogEnd;
  const ProjectId project = statement::kDefaultProject;
  const auto submit = [&](Store& store, const CircuitId& circuit) {
    return store.tasks()
        .submit({.id = TaskId::make(now, random),
                 .project = project,
                 .statement = {circuit},
                 .sealed_inputs = base::Bytes(200),
                 .max_pending_of_project = 500'000,
                 .now = now},
                1'000'000)
        .ok();
  };
  // This task keeps waiting for the key of its circuit.
  for (const auto& store : stores) ZKP_ASSERT(submit(*store, {"test/2"}));
  const std::map<std::string, std::function<bool(Store&)>> calls{
      {"submit", [&](Store& store) { return submit(store, {"test/1"}); }},
      {"claim", [&](Store& store) { return claim_first(store, {}, 1, now).ok(); }},
      {"list",
       [&](Store& store) {
         return store.tasks().list({}).ok() &&
                store.tasks().list({.status = task::Status::completed}).ok() &&
                store.tasks().list({.project = {"other"}}).ok();
       }},
      {"statistics",
       [&](Store& store) {
         return store.tasks()
             .activity(project, {now - std::chrono::seconds(30), {}, std::chrono::minutes(1)})
             .ok();
       }},
      {"poll", [&](Store& store) {
         return store.tasks().counts().ok() && store.tasks().oldest_pending().ok() &&
                store.tasks().next_due(now).ok() && store.circuits().wanted_circuits().ok() &&
                store.tasks().in_flight().ok() && store.tasks().fail_overdue({}, 1, now).ok();
       }}};
  std::map<std::string, std::array<std::vector<double>, 2>> times;
  while (state.KeepRunning()) {
    for (const auto& [name, call] : calls) {
      const std::size_t first = times[name][0].size() % 2;
      for (const std::size_t i : {first, 1 - first}) {
        const auto began = std::chrono::steady_clock::now();
        ZKP_ASSERT(call(*stores[i]));
        times[name][i].push_back(
            std::chrono::duration<double>(std::chrono::steady_clock::now() - began).count());
      }
    }
  }
  ZKP_ASSERT(stores[1]->tasks().counts()->assigned == times["claim"][1].size());
  for (auto& [name, both] : times) {
    for (auto& each : both) std::ranges::sort(each);
    const std::size_t middle = both[0].size() / 2;
    state.counters[name + "_s"] = both[1][middle];
    state.counters[name + "_ratio"] = both[1][middle] / both[0][middle];
  }
}

}  // namespace zkp::cluster::store
