#include "cluster/gateway/tasks/batch_handler.h"

#include <functional>
#include <map>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "base/json/json_text.h"
#include "base/json/wiped.h"
#include "base/os/this_thread.h"
#include "cluster/gateway/requests/body_reader.h"
#include "cluster/gateway/requests/request_parameters.h"
#include "cluster/gateway/tasks/idempotency.h"

namespace zkp::cluster::gateway {
namespace {

namespace http = io::http;
using nlohmann::json;

// A task needs this much memory beyond the body, for its rows and for a result with 20 errors.
constexpr std::size_t kMemoryPerTask = 8 << 10;
// The expected signals are copied to the request, the submission, the row and the SQL message.
constexpr std::size_t kCopiesOfExpected = 5;
// One commit stores at most this many bytes of padded inputs.
constexpr std::size_t kMaxInputBytes = 32 << 20;

base::Status check_batch(const json& body) {
  BodyReader reader;
  if (reader.is_object(body, "", {"tasks"})) {
    const auto tasks = body.find("tasks");
    const std::size_t count = tasks != body.end() && tasks->is_array() ? tasks->size() : 0;
    if (count == 0 || count > BatchHandler::kMaxTasks) {
      reader.refuse("/tasks", fmt::format("want a list of 1 to {} tasks, got {}",
                                          BatchHandler::kMaxTasks, count));
    }
  }
  return std::move(reader).status();
}

// Looks up each circuit once per batch, so that all tasks with one name get the same version.
class BatchCircuits {
 public:
  BatchCircuits(const BatchHandler::Dependencies& deps, const Caller& caller, const json& tasks,
                http::BodySource& memory)
      : deps_(deps), caller_(caller), tasks_(tasks), memory_(memory) {}

  base::Result<store::Circuit> find(const std::string& name) {
    if (const auto known = found_.find(name); known != found_.end()) return known->second;
    if (misses_ >= kMaxSuggestions && !name.starts_with("sha256:")) {
      ZKP_TRY(const bool is_known, exists(without_version(name)));
      if (!is_known) return unknown_circuit();
    }
    auto circuit = find_for_tasks(deps_.directory, caller_, name);
    if (circuit.ok()) {
      ZKP_CHECK(memory_.keep(circuit->verification_key_json.size() +
                             2 * circuit->inputs.size() * sizeof(statement::InputSignal)));
    } else {
      ++misses_;
    }
    return found_.emplace(name, std::move(circuit)).first->second;
  }

 private:
  // Suggesting a similar name is slow, so only this many unknown names of a batch get a suggestion.
  // After those, one query checks all other names.
  static constexpr std::size_t kMaxSuggestions = 3;

  static std::string without_version(const std::string& name) {
    return name.substr(0, name.find('@'));
  }

  base::Result<bool> exists(const std::string& wanted) {
    if (!existing_) {
      std::vector<std::string> names;
      for (const json& task : tasks_) {
        if (!task.contains("circuit_type") || !task["circuit_type"].is_string()) continue;
        std::string name = without_version(task["circuit_type"].get_ref<const std::string&>());
        if (statement::CircuitReference::parse(caller_.project, name).ok())
          names.push_back(std::move(name));
      }
      ZKP_TRY(existing_, deps_.store.circuits().existing_names(caller_.project, names));
    }
    return existing_->contains(wanted);
  }

  const BatchHandler::Dependencies& deps_;
  const Caller& caller_;
  const json& tasks_;
  http::BodySource& memory_;
  std::map<std::string, base::Result<store::Circuit>> found_;
  std::size_t misses_ = 0;
  std::optional<std::set<std::string>> existing_;
};

// Derives an idempotency key for each task, unless the batch has no key. Clients' keys contain no
// spaces, so the derived keys cannot collide with the keys of single tasks.
std::vector<std::string> keys_of_tasks(const std::string& key, std::size_t count) {
  std::vector<std::string> keys;
  for (std::size_t index = 0; index < count && !key.empty(); ++index) {
    keys.push_back(fmt::format("task {} of {}", index, key));
  }
  return keys;
}

// Returns whether the other tasks would get the same error, for lack of the database or of memory.
bool ends_batch(const base::Error& error) {
  return error.code == base::ErrorCode::unavailable || error.code == base::ErrorCode::too_large;
}

// If the limiter admits another task, parses it, and charges any new built-in key to the project.
base::Result<ProofRequest> parse_and_charge(const json& task, const KnownCircuits& circuits,
                                            BatchLimiter& limiter, Submissions& submissions) {
  ZKP_CHECK(limiter.take());
  auto proof = read_proof_request(task, circuits);
  if (!proof.ok()) {
    limiter.give_back();
    return proof;
  }
  // Even if charge() refuses the task, the parsing has been done, so the limiter still counts it.
  ZKP_CHECK(submissions.charge(circuits.caller, *proof));
  return proof;
}

}  // namespace

BatchLimiter::BatchLimiter(const Caller& caller, const store::Pending& pending,
                           const store::PendingLimits& limits, std::chrono::milliseconds max_time)
    : caller_(caller),
      pending_(pending),
      limits_(limits),
      end_(base::thread_cpu_time() + max_time) {}

base::Status BatchLimiter::take() {
  if (status_.ok()) status_ = check();
  if (status_.ok()) ++taken_;
  return status_;
}

void BatchLimiter::give_back() {
  if (--taken_ == 0) return;  // The request itself counted for the first task.
  for (const auto& rate : caller_.rates) rate->give_back();
}

base::Error BatchLimiter::end(const std::string& cause) {
  give_back();
  status_ =
      base::Error{base::ErrorCode::resource_exhausted, cause + "; send the remaining tasks again"};
  return status_.error();
}

// The first task is exempt from the time limit.
base::Status BatchLimiter::check() {
  ZKP_CHECK(check_room({pending_.total + taken_, pending_.in_project + taken_}, limits_));
  if (std::exchange(is_first_, false)) return {};
  if (base::thread_cpu_time() > end_) {
    return base::Error{base::ErrorCode::resource_exhausted,
                       "the batch has used up its processor time; send the remaining tasks again"};
  }
  // The rate limits have already counted the request itself, which covers the first task.
  if (taken_ == 0 || take_request()) return {};
  return base::Error{
      base::ErrorCode::resource_exhausted,
      "the rate limit allows no more tasks now: each new task counts as one request"};
}

// Counts a request for all of the caller's limits, or for none.
bool BatchLimiter::take_request() {
  for (std::size_t i = 0; i < caller_.rates.size(); ++i) {
    if (caller_.rates[i]->try_acquire(RateLimit::Clock::now())) continue;
    for (std::size_t earlier = 0; earlier < i; ++earlier) caller_.rates[earlier]->give_back();
    return false;
  }
  return true;
}

base::Result<BatchReply> BatchHandler::accept(const http::Request& request, std::string_view text,
                                              http::BodySource& memory) const {
  ZKP_TRY(const std::string key, idempotency_key(request));
  ZKP_TRY(json parsed, base::parse_json(text));
  const base::Wiped body(std::move(parsed));
  ZKP_CHECK(check_batch(*body));
  const json& tasks = (*body)["tasks"];
  ZKP_CHECK(memory.keep(tasks.size() * kMemoryPerTask));

  const Caller& caller = caller_of(request);
  const std::vector<std::string> keys = keys_of_tasks(key, tasks.size());
  ZKP_TRY(const auto admission, deps_.submissions.admission_state(caller, keys));
  BatchLimiter limiter(caller, admission.pending, deps_.submissions.limits_of(caller), max_time_);
  BatchCircuits found(deps_, caller, tasks, memory);
  const KnownCircuits circuits{deps_.checker, std::bind_front(&BatchCircuits::find, &found),
                               caller};
  const auto fingerprint_of_text = [&](std::size_t index) {
    return deps_.fingerprints.compute(base::write_json(tasks[index]).reveal());
  };
  BatchReply reply(tasks.size(), request.request_id,
                   {{deps_.directory, deps_.retention}, caller_of(request)});
  std::vector<Submissions::Item> items;
  std::vector<std::size_t> indexes;  // The items' positions in the batch.
  std::size_t input_bytes = 0;
  for (std::size_t index = 0; index < tasks.size(); ++index) {
    if (!keys.empty() && admission.earlier.contains(keys[index])) {
      const SentTask sent{.fingerprint = {{fingerprint_of_text(index)}},
                          .inputs = SentTask::Inputs{tasks[index], circuits}};
      const auto again = answer_repetition(admission.earlier.at(keys[index]), keys[index], sent,
                                           deps_.fingerprints);
      if (!again.ok() && ends_batch(again.error())) return again.error();
      if (again.ok()) ZKP_CHECK(reply.accept(index, again->task, again->warnings));
      if (!again.ok()) reply.refuse(index, again.error());
      continue;
    }
    auto proof = parse_and_charge(tasks[index], circuits, limiter, deps_.submissions);
    if (!proof.ok() && ends_batch(proof.error())) return proof.error();
    if (!proof.ok()) {
      reply.refuse(index, std::move(proof).error());
      continue;
    }
    ZKP_CHECK(memory.keep(kCopiesOfExpected * proof->expected.json.size()));
    input_bytes += proof->inputs.size();
    if (items.empty()) {
      ZKP_CHECK(memory.keep(memory_to_store(*proof)));
    } else if (input_bytes > kMaxInputBytes || !memory.keep(memory_to_store(*proof)).ok()) {
      reply.refuse(index, limiter.end("the batch has too many input values"));
      continue;
    }
    Submissions::Idempotency idempotency;
    if (!keys.empty()) {
      idempotency = {keys[index], fingerprint_of_text(index),
                     proof->values.fingerprint(deps_.fingerprints)};
    }
    items.push_back({*std::move(proof), std::move(idempotency)});
    indexes.push_back(index);
  }
  if (items.empty()) return reply;

  ZKP_TRY(const auto results, deps_.submissions.submit_all(caller, request.trace, items));
  for (std::size_t i = 0; i < items.size(); ++i) {
    if (results[i].ok()) {
      ZKP_CHECK(reply.accept(indexes[i], results[i]->task, items[i].request.warnings));
    } else {
      reply.refuse(indexes[i], results[i].error());
    }
  }
  return reply;
}

}  // namespace zkp::cluster::gateway
