#include "cluster/gateway/tasks/proof_handler.h"

#include <algorithm>

#include <boost/asio/this_coro.hpp>
#include <fmt/format.h>

#include "base/json/json_text.h"
#include "base/json/wiped.h"
#include "base/log/log.h"
#include "cluster/gateway/requests/plain_content.h"
#include "cluster/gateway/requests/replies.h"
#include "cluster/gateway/requests/request_parameters.h"
#include "cluster/gateway/tasks/task_json.h"

namespace zkp::cluster::gateway {
namespace {

using std::chrono::steady_clock;
using task::TaskId;

}  // namespace

http::Awaitable<ProofHandler::Reply> ProofHandler::accept(const Request& request,
                                                          http::BodySource& body) {
  const auto wait = wait_of(request);
  if (!wait.ok()) co_return wait.error();
  base::Result<AcceptedTask> accepted = Error{ErrorCode::internal, ""};
  if (has_json_body(request)) {
    accepted = co_await submit_json(request, body);
  } else {
    auto parts = http::MultipartReader::open(request, body);
    if (!parts.ok()) {
      co_return unsupported_media_type(request,
                                       "application/json, or multipart/form-data with task "
                                       "and witness");
    }
    auto task = co_await deps_.witnesses.receive(request, body, *parts);
    if (!task.ok()) co_return task.error();
    accepted = AcceptedTask{*std::move(task)};
  }
  if (!accepted.ok()) co_return accepted.error();
  task::Task task = std::move(accepted->task);
  const statement::CircuitId& id = task.statement.circuit;
  if (task.statement.inputs != statement::InputKind::signals && id.registered() != nullptr) {
    const auto circuit = co_await deps_.lanes.run(Lane::quick, request.owner, [&] {
      return deps_.directory.find_for_proofs(task.project, id.id_in_project());
    });
    if (circuit.ok()) accepted->warnings = warnings_about(*circuit);
  }
  base::Result<nlohmann::ordered_json> json = task_json(task, {}, caller_of(request));
  if (wait->count() > 0 || task.attempt.value > 0 || is_terminal(task.status)) {
    auto history = co_await wait_for_end(caller_of(request), task.id, *wait);
    if (!history.ok()) co_return history.error();
    json = co_await describe(caller_of(request), *history);
    task = std::move(history->task);
  }
  if (!json.ok()) co_return json.error();
  for (const base::ErrorDetail& warning : accepted->warnings) add_warning(warning, *json);
  auto reply = json_reply(wait->count() > 0 && is_terminal(task.status) ? 200 : 202, *json);
  reply.headers.emplace_back("Location", "/api/v1/proof/" + task.id.to_string());
  co_return reply;
}

http::Awaitable<base::Result<AcceptedTask>> ProofHandler::submit_json(const Request& request,
                                                                      http::BodySource& body) {
  const Caller& caller = caller_of(request);
  auto whole = co_await http::read_buffered_body(body, caller.max_bytes(options_.max_body_bytes));
  if (!whole.ok()) co_return whole.error();
  co_return co_await deps_.lanes.run(lane_for(whole->reveal(), files::Kind::json), request.owner,
                                     [&] { return submit_text(request, *whole, body); });
}

base::Result<AcceptedTask> ProofHandler::submit_text(const Request& request,
                                                     http::BufferedBody& text,
                                                     http::BodySource& body) {
  const Caller& caller = caller_of(request);
  ZKP_CHECK(
      unpack_in_memory(text, {files::Kind::json, caller.max_bytes(options_.max_body_bytes)}, body));
  IdempotentRequest once(request, deps_.submissions, deps_.fingerprints);
  ZKP_CHECK(once.admit_json(text.size()));
  ZKP_TRY(nlohmann::json parsed, base::parse_json(base::as_text(text.reveal())));
  const base::Wiped json(std::move(parsed));
  if ((*json).contains("upload_id")) {
    ZKP_TRY(auto task, deps_.witnesses.submit_upload(request, *json));
    return AcceptedTask{std::move(task)};
  }
  const KnownCircuits circuits = known_circuits(deps_.checker, deps_.directory, caller);
  const SentTask sent{.fingerprint = {deps_.fingerprints.compute_for_parts({text.reveal()})},
                      .inputs = SentTask::Inputs{*json, circuits}};
  return once.answer(sent, [&]() -> base::Result<ProofRequest> {
    ZKP_TRY(ProofRequest proof, read_proof_request(*json, circuits));
    ZKP_CHECK(body.keep(memory_to_store(proof)));
    return proof;
  });
}

ProofHandler::Reply ProofHandler::cancel(const Request& request) {
  ZKP_TRY(const auto id, task_id(request));
  const Caller& caller = caller_of(request);
  ZKP_CHECK(find_task(caller, id));
  ZKP_TRY(const auto task, deps_.store.cancel(id, deps_.clock.now()));
  base::log_info(log_fields(task), "Task cancelled");
  // The task has been cancelled even if these calls fail.
  const auto history = deps_.store.attempts_of(id);
  const auto json =
      history.ok() ? task_json(task, *history, caller) : task_summary_json(task, caller);
  const auto completed = writer(caller).complete(task, json);
  return json_reply(200, completed.ok() ? *completed : json);
}

ProofHandler::Reply ProofHandler::list(const Request& request) {
  ZKP_TRY(const auto filter, filter_of(request));
  ZKP_TRY(const auto page, deps_.store.search(filter));
  nlohmann::ordered_json body{{"tasks", nlohmann::ordered_json::array()}};
  if (page.next) body["next_cursor"] = page.next->to_string();
  ResultWriter results = writer(caller_of(request));
  for (const auto& task : page.tasks) {
    ZKP_TRY(body["tasks"].emplace_back(), results.summarize(task));
  }
  return json_reply(200, body);
}

// The tasks of other projects are reported as not found.
ProofHandler::Found ProofHandler::find_task(const Caller& caller, const TaskId& id) const {
  ZKP_TRY(auto history, deps_.store.history_of(id));
  const task::Task& task = history.task;
  if (task.project == caller.project && caller.may_use(task.statement.circuit.name().name)) {
    return history;
  }
  return Error{ErrorCode::not_found, fmt::format("there is no task {}", id.to_string())};
}

http::Awaitable<ProofHandler::Found> ProofHandler::find(const Caller& caller, const TaskId& id) {
  auto task = co_await deps_.lanes.run(Lane::quick, caller.project.value,
                                       [&] { return find_task(caller, id); });
  // The API key may have been revoked while the request waited, which can take minutes.
  const base::Status allowed = co_await deps_.access.check_again(caller);
  if (!allowed.ok()) co_return allowed.error();
  co_return task;
}

http::Awaitable<base::Result<nlohmann::ordered_json>> ProofHandler::describe(
    const Caller& caller, const store::TaskHistory& found) {
  const task::Task& task = found.task;
  co_return co_await deps_.lanes.run(
      Lane::quick, task.project.value, [&]() -> base::Result<nlohmann::ordered_json> {
        auto json = task_json(task, found.attempts, caller);
        if (const auto why = deps_.wait_reasons.find(task, found.attempts)) {
          json["waiting"] = {{"code", why->code}, {"message", why->message}};
        }
        return writer(caller).complete(task, std::move(json));
      });
}

http::Awaitable<ProofHandler::Reply> ProofHandler::get(const Request& request) {
  const auto id = task_id(request);
  if (!id.ok()) co_return id.error();
  const auto wait = wait_of(request);
  if (!wait.ok()) co_return wait.error();
  const auto task = co_await wait_for_end(caller_of(request), *id, *wait);
  if (!task.ok()) co_return task.error();
  const auto json = co_await describe(caller_of(request), *task);
  if (!json.ok()) co_return json.error();
  co_return json_reply(200, *json);
}

http::Awaitable<ProofHandler::Found> ProofHandler::wait_for_end(const Caller& caller,
                                                                const TaskId& id,
                                                                std::chrono::milliseconds wait) {
  const auto until = steady_clock::now() + wait;
  // The watcher is created before the first read, so that no notification is missed.
  std::unique_ptr<TaskWatch::Watcher> watcher;
  if (wait.count() > 0) {
    watcher =
        deps_.watch.watch(id, TaskWatch::WakeOn::end, co_await boost::asio::this_coro::executor);
  }
  while (true) {
    auto found = co_await find(caller, id);
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(until - steady_clock::now());
    if (!found.ok() || is_terminal(found->task.status) || left.count() <= 0 ||
        deps_.watch.closed()) {
      co_return found;
    }
    co_await watcher->wait(std::min(left, options_.poll_interval));
  }
}

ProofHandler::Reply ProofHandler::calldata(const Request& request) {
  ZKP_TRY(const auto id, task_id(request));
  ZKP_TRY(const auto found, find_task(caller_of(request), id));
  const task::Task& task = found.task;
  if (task.statement.inputs == statement::InputKind::share) {
    return Error{ErrorCode::conflict,
                 "this task is for a share, so only its client can put the proof together"};
  }
  if (!task.proof) {
    return Error{ErrorCode::conflict,
                 fmt::format("there is no proof: the task is {}", name_of(task.status))};
  }
  ZKP_TRY(const std::string arguments, deps_.checker.solidity_calldata(*task.proof));
  http::Response reply{.content_type = "text/plain; charset=utf-8", .body = arguments + "\n"};
  // The body has no room for the warnings about the key.
  ZKP_TRY(auto json, writer(caller_of(request)).complete(task, {}));
  for (const auto& warning : json["warnings"])
    reply.headers.emplace_back("Warning", "299 - " + warning["detail"].dump());
  return reply;
}

http::Awaitable<ProofHandler::Reply> ProofHandler::events(const Request& request) {
  const auto id = task_id(request);
  if (!id.ok()) co_return id.error();
  const Caller& caller = caller_of(request);
  const auto stream = deps_.streams.open(request);
  if (!stream) co_return stream.error();
  const auto task = co_await find(caller, *id);
  if (!task.ok()) co_return task.error();
  co_return (*stream)->respond([this, caller, id = *id, &open = **stream](http::StreamWriter& out) {
    return follow(caller, id, open, out);
  });
}

// Writes a server-sent event for each change of the task, until the task ends or the time is up.
http::Awaitable<void> ProofHandler::follow(Caller caller, TaskId id, EventStream& stream,
                                           http::StreamWriter& out) {
  const auto watcher = deps_.watch.watch(id, TaskWatch::WakeOn::any_change,
                                         co_await boost::asio::this_coro::executor);
  std::optional<task::Task> last_sent;
  auto last_sent_at = steady_clock::now();
  const auto end = last_sent_at + options_.max_stream_time;
  while (!deps_.watch.closed() && steady_clock::now() < end) {
    const auto found = co_await find(caller, id);
    if (!found.ok()) co_return;  // The task or the key is gone, or the store is unreachable.
    const task::Task* const task = &found->task;
    const bool new_state =
        !last_sent || last_sent->status != task->status || last_sent->attempt != task->attempt;
    std::string text;
    if (new_state) {
      const auto json = co_await describe(caller, *found);
      if (!json.ok()) co_return;
      text = EventStreams::event("status", *json);
    } else if (last_sent->progress != task->progress) {
      text = EventStreams::event("progress",
                                 {{"task_id", id.to_string()}, {"progress", task->progress}});
    } else if (steady_clock::now() - last_sent_at >= options_.heartbeat) {
      text = EventStreams::kHeartbeat;
    }
    if (!text.empty()) {
      last_sent_at = steady_clock::now();
      // The task is held beside its text. Without memory, the client connects again.
      if (!stream.hold(2 * text.size()) || !co_await out.write(text)) co_return;
    }
    if (is_terminal(task->status)) co_return;
    last_sent = *task;
    co_await watcher->wait(std::min(options_.poll_interval, options_.heartbeat));
  }
}

}  // namespace zkp::cluster::gateway
