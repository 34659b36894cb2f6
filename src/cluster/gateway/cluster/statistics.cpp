#include "cluster/gateway/cluster/statistics.h"

#include <algorithm>

#include <fmt/format.h>

#include "cluster/gateway/requests/caller.h"
#include "cluster/gateway/requests/replies.h"

namespace zkp::cluster::gateway {
namespace {

using namespace std::chrono_literals;

struct Period {
  std::string_view name;
  base::Duration step;
};
constexpr Period kPeriods[] = {{"15m", 15s}, {"1h", 1min}, {"6h", 6min}, {"24h", 24min}};
constexpr std::chrono::milliseconds kBudget = 500ms;  // One refresh may take this long.
constexpr auto kEvictAfter = 10min;  // An unused History is dropped after this time.

}  // namespace

Statistics::Reply Statistics::refresh(History& history, base::Time now) {
  ZKP_CHECK(history.refresh(now, kBudget));
  return json_reply(200, history.json());
}

Statistics::Reply Statistics::get(const io::http::Request& request) {
  const std::string name(request.query_value("period").value_or("1h"));
  const auto* const period = std::ranges::find(kPeriods, name, &Period::name);
  if (period == std::end(kPeriods)) {
    return base::Error{base::ErrorCode::invalid_argument, "period: want 15m, 1h, 6h or 24h"};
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

  if (!view->reply || now - view->made_at >= reuse_) {
    view->reply = refresh(view->history, clock_.now());
    view->made_at = std::chrono::steady_clock::now();
  }
  return *view->reply;
}

}  // namespace zkp::cluster::gateway
