#include "cluster/gateway/tasks/batch_wait.h"

#include <algorithm>
#include <set>

#include <boost/asio/this_coro.hpp>
#include <fmt/format.h>

#include "base/json/json_text.h"
#include "cluster/gateway/requests/body_reader.h"
#include "cluster/gateway/requests/replies.h"

namespace zkp::cluster::gateway {
namespace {

constexpr std::uint64_t kMaxResultBytesOfWait = 4 << 20;

}  // namespace

http::Awaitable<BatchWait::Reply> BatchWait::wait(const Caller& caller,
                                                  const std::vector<TaskId>& ids,
                                                  std::chrono::milliseconds max_wait,
                                                  std::function<http::Response(Outcome)> respond) {
  using std::chrono::steady_clock;
  const auto until = steady_clock::now() + max_wait;
  // The watcher is created before the first read, so that no notification is missed.
  const auto watcher =
      deps_.watch.watch_all(ids, TaskWatch::WakeOn::end, co_await boost::asio::this_coro::executor);
  Known known{ids};
  while (true) {
    const base::Status read = co_await deps_.lanes.run(Lane::heavy, caller.project.value, [&] {
      return read_unfinished(caller, known, *watcher);
    });
    if (!read.ok()) co_return read.error();
    // The API key may have been revoked while the request waited.
    const base::Status allowed = co_await deps_.access.check_again(caller);
    if (!allowed.ok()) co_return allowed.error();
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(until - steady_clock::now());
    if (known.unfinished.empty() || left.count() <= 0 || deps_.watch.closed()) break;
    co_await watcher->wait(std::min(left, poll_interval_));
  }
  co_return co_await deps_.lanes.run(Lane::heavy, caller.project.value, [&]() -> Reply {
    ZKP_TRY(Outcome outcome, read_outcome(caller, ids, known));
    return respond(std::move(outcome));
  });
}

base::Status BatchWait::read_unfinished(const Caller& caller, Known& known,
                                        TaskWatch::Watcher& watcher) const {
  ZKP_TRY(const auto tasks, deps_.store.outlines(caller.project, known.unfinished));
  std::set<TaskId> unfinished;
  for (const store::TaskOutline& task : tasks) {
    if (!caller.may_use(task.circuit_type)) continue;
    if (is_terminal(task.status)) {
      known.result_bytes_of_ended[task.id] = task.result_bytes;
    } else {
      unfinished.insert(task.id);
    }
  }
  for (const TaskId& id : known.unfinished) {
    if (!unfinished.contains(id)) watcher.forget(id);
  }
  known.unfinished.assign(unfinished.begin(), unfinished.end());
  return {};
}

base::Result<BatchWait::Outcome> BatchWait::read_outcome(const Caller& caller,
                                                         const std::vector<TaskId>& ids,
                                                         const Known& known) const {
  std::set<TaskId> remaining(known.unfinished.begin(), known.unfinished.end());
  std::vector<TaskId> fitting;
  std::uint64_t size_bytes = 0;
  for (const TaskId& id : ids) {
    if (!known.result_bytes_of_ended.contains(id)) continue;
    size_bytes += known.result_bytes_of_ended.at(id);
    if (fitting.empty() || size_bytes <= kMaxResultBytesOfWait) {
      fitting.push_back(id);
    } else {
      remaining.insert(id);
    }
  }
  Outcome outcome;
  ResultWriter writer(deps_.results, caller);
  ZKP_TRY(const auto tasks, deps_.store.find_all(caller.project, fitting));
  for (const task::Task& task : tasks) {
    ZKP_TRY(outcome.ended[task.id], writer.write(task));
  }
  for (const TaskId& id : ids) {
    if (outcome.ended.contains(id)) continue;
    (remaining.contains(id) ? outcome.remaining : outcome.not_found).push_back(id.to_string());
  }
  return outcome;
}

base::Result<std::vector<BatchWait::TaskId>> BatchWait::parse_ids(std::string_view text) {
  ZKP_TRY(const nlohmann::json body, base::parse_json(text));
  BodyReader reader;
  std::vector<TaskId> ids;
  if (!reader.is_object(body, "", {"task_ids"})) return std::move(reader).status().error();
  const auto list = body.find("task_ids");
  if (list == body.end() || !list->is_array() || list->empty() || list->size() > kMaxTasks) {
    reader.refuse("/task_ids", fmt::format("want a list of 1 to {} ids of tasks", kMaxTasks));
    return std::move(reader).status().error();
  }
  std::set<TaskId> seen;
  for (std::size_t index = 0; index < list->size(); ++index) {
    const nlohmann::json& item = (*list)[index];
    const auto id = TaskId::parse(item.is_string() ? item.get<std::string>() : "");
    if (!id.ok()) reader.refuse(base::pointer_to("/task_ids", index), "want the id of a task");
    if (id.ok() && seen.insert(*id).second) ids.push_back(*id);
  }
  ZKP_CHECK(std::move(reader).status());
  return ids;
}

http::Awaitable<BatchWait::Reply> BatchWait::serve(const Caller& caller,
                                                   const std::vector<TaskId>& ids,
                                                   std::chrono::milliseconds max_wait) {
  return wait(caller, ids, max_wait, [&ids](Outcome outcome) {
    nlohmann::ordered_json body{{"tasks", nlohmann::ordered_json::array()},
                                {"remaining", outcome.remaining},
                                {"not_found", outcome.not_found}};
    for (const TaskId& id : ids) {
      if (outcome.ended.contains(id)) body["tasks"].push_back(std::move(outcome.ended.at(id)));
    }
    http::Response reply = json_reply(200, body);
    reply.is_repeatable = true;
    return reply;
  });
}

}  // namespace zkp::cluster::gateway
