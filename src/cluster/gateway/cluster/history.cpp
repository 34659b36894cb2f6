#include "cluster/gateway/cluster/history.h"

#include <algorithm>
#include <vector>

#include "cluster/gateway/requests/caller.h"
#include "cluster/gateway/requests/replies.h"

namespace zkp::cluster::gateway {
namespace {

using nlohmann::ordered_json;
using store::Activity;

using namespace std::chrono_literals;

// The database may record the end of a task up to this long after it happened, because the leader
// retries failed writes. Anything older is "settled", and is read only once.
constexpr base::Duration kSettleTime = 30s;
// One query reads a span of history between kMinRead and kMaxRead. The span doubles after a query
// that took less than kQuick, and halves after one that failed or took more than kSlow. The maximum
// keeps a query from taking too long when a busy time follows a quiet one.
constexpr auto kQuick = 100ms, kSlow = 300ms;
constexpr base::Duration kMinRead = 1s, kMaxRead = 5min;

ordered_json percentile_of(const store::Durations& durations, unsigned percent) {
  const auto value = store::percentile(durations, percent);
  return value ? ordered_json(*value) : ordered_json();
}

using namespace std::chrono_literals;

struct Period {
  std::string_view name;
  base::Duration step;
};
constexpr Period kPeriods[] = {{"15m", 15s}, {"1h", 1min}, {"6h", 6min}, {"24h", 24min}};
constexpr std::chrono::milliseconds kBudget = 500ms;  // One refresh may take this long.
constexpr auto kEvictAfter = 10min;  // An unused History is dropped after this time.

}  // namespace

base::Status History::read(base::Time from, std::optional<base::Time> until, Steps& steps) {
  const auto asked_at = std::chrono::steady_clock::now();
  const auto activity = store_.activity(project_, {from, until, step_});
  const auto took = std::chrono::steady_clock::now() - asked_at;
  if (!activity.ok() || took > kSlow) {
    max_read_ = std::max(max_read_ / 2, kMinRead);
  } else if (took < kQuick) {
    max_read_ = std::min(max_read_ * 2, kMaxRead);
  }
  if (!activity.ok()) return activity.error();
  steps[step_of(from)].add(*activity);
  return {};
}

base::Status History::refresh(base::Time now, std::chrono::milliseconds budget) {
  const auto give_up_at = std::chrono::steady_clock::now() + budget;
  const base::Time first = start_of(step_of(now) - kSteps + 1);
  const base::Time settled = now - kSettleTime;
  if (settled_ <= first || settled_ > now) {  // The data is too old, or the clock was set back.
    past_.clear();
    from_ = settled_ = settled;
  }
  now_ = now;
  while (settled_ < settled) {
    if (std::chrono::steady_clock::now() >= give_up_at) {  // There is too much to catch up with.
      past_.clear();
      from_ = settled_ = settled;
      break;
    }
    const base::Time end =
        std::min({settled, settled_ + max_read_, start_of(step_of(settled_) + 1)});
    ZKP_CHECK(read(settled_, end, past_));
    settled_ = end;
  }

  latest_.clear();
  base::Time latest = settled_;
  while (step_of(latest) < step_of(now)) {
    const base::Time end = start_of(step_of(latest) + 1);
    ZKP_CHECK(read(latest, end, latest_));
    latest = end;
  }
  ZKP_CHECK(read(latest, std::nullopt, latest_));

  while (from_ > first && std::chrono::steady_clock::now() < give_up_at) {
    const base::Time start =
        std::max(from_ - max_read_, start_of(step_of(from_ - base::Duration(1))));
    ZKP_CHECK(read(start, from_, past_));
    from_ = start;
  }
  from_ = std::max(from_, first);
  past_.erase(past_.begin(), past_.lower_bound(step_of(first)));
  return {};
}

ordered_json History::json(bool has_times) const {
  const std::int64_t last = step_of(now_);
  // The series begins with the first step that was read completely, or else with the last step.
  const std::int64_t first = std::min(step_of(from_ + step_ - base::Duration(1)), last);
  Steps steps = past_;
  for (const auto& [step, activity] : latest_) steps[step].add(activity);
  if (!has_times) {
    for (auto& [step, activity] : steps) {
      activity.latency_ms.clear();
      for (auto& [type, circuit] : activity.circuits) circuit.prove_ms.clear();
    }
  }

  Activity total;
  for (std::int64_t step = first; step <= last; ++step) total.add(steps[step]);
  std::vector<std::uint64_t> pending(static_cast<std::size_t>(last - first + 1));
  // The queue's length at the end of each step is reconstructed backwards from its present length.
  std::uint64_t waiting = total.waiting;
  for (auto later = total.left_queue.upper_bound(last); later != total.left_queue.end(); ++later) {
    // If the database's clock is ahead, it reports future steps. They count as the last step.
    total.left_queue[last] += later->second;
  }
  for (std::int64_t step = last; step >= first; --step) {
    pending[static_cast<std::size_t>(step - first)] = waiting;
    waiting += total.left_queue[step];
    waiting -= std::min(waiting, steps[step].submitted);
  }

  ordered_json json{{"from", base::to_rfc3339(start_of(first))},
                    {"to", base::to_rfc3339(now_)},
                    {"step_s", std::chrono::duration_cast<std::chrono::seconds>(step_).count()}};
  // Returns an array with one value for each step.
  const auto series = [&](auto value_of) {
    ordered_json values = ordered_json::array();
    for (std::int64_t step = first; step <= last; ++step) values.push_back(value_of(steps[step]));
    return values;
  };
  const auto sum = [](std::uint64_t Activity::Circuit::* count) {
    return [count](const Activity& activity) {
      std::uint64_t all = 0;
      for (const auto& [type, circuit] : activity.circuits) all += circuit.*count;
      return all;
    };
  };
  json["submitted"] = series([](const Activity& activity) { return activity.submitted; });
  json["completed"] = series(sum(&Activity::Circuit::completed));
  json["failed"] = series(sum(&Activity::Circuit::failed));
  json["pending"] = pending;
  for (const auto& [name, percent] : {std::pair("p50", 50U), std::pair("p95", 95U)}) {
    json["latency_ms"][name] = series([percent](const Activity& activity) {
      return percentile_of(activity.latency_ms, percent);
    });
  }
  json["circuits"] = ordered_json::array();
  for (const auto& [type, circuit] : total.circuits) {
    json["circuits"].push_back({{"circuit_type", type},
                                {"completed", circuit.completed},
                                {"failed", circuit.failed},
                                {"prove_ms",
                                 {{"p50", percentile_of(circuit.prove_ms, 50)},
                                  {"p95", percentile_of(circuit.prove_ms, 95)}}},
                                {"prove_ms_p50", series([&type](const Activity& activity) {
                                   const auto found = activity.circuits.find(type);
                                   return found == activity.circuits.end()
                                              ? ordered_json()
                                              : percentile_of(found->second.prove_ms, 50);
                                 })}});
  }
  return json;
}

Statistics::Reply Statistics::get(const http::Request& request) {
  const std::string name(request.query_value("period").value_or("1h"));
  const auto* const period = std::ranges::find(kPeriods, name, &Period::name);
  if (period == std::end(kPeriods)) {
    return Error{ErrorCode::invalid_argument, "period: want 15m, 1h, 6h or 24h"};
  }
  const SteadyTime now = std::chrono::steady_clock::now();
  const statement::ProjectId& project = project_of(request);
  std::unique_lock lock(mutex_);
  std::erase_if(views_,
                [&](const auto& entry) { return now - entry.second->used_at > kEvictAfter; });
  std::shared_ptr<View>& kept = views_[{project, name}];
  if (!kept) kept = std::make_shared<View>(View{.history = {store_, project, period->step}});
  const std::shared_ptr<View> view = kept;
  view->used_at = now;
  lock.unlock();

  if (!view->refreshed || now - view->made_at >= reuse_) {
    view->refreshed = view->history.refresh(clock_.now(), kBudget);
    view->made_at = std::chrono::steady_clock::now();
  }
  ZKP_CHECK(*view->refreshed);
  // The percentiles of a step with one task are that task's times (Caller::sees_times_of()).
  return json_reply(200, view->history.json(caller_of(request).is_admin()));
}

}  // namespace zkp::cluster::gateway
