#include "cluster/tracing/task_spans.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/crypto/sha256.h"
#include "base/hex.h"
#include "base/trace.h"

namespace zkp::cluster::tracing {
namespace {

using otlp::Span;
using task::AttemptRecord;
using task::Task;

constexpr std::size_t kTraceIdDigits = 32, kSpanIdDigits = 16;

std::string derived_id(const std::string& text, std::size_t digits) {
  return base::to_hex(base::sha256(base::as_bytes(text))).substr(0, digits);
}

// Old tasks were stored without a trace.
std::string trace_id_of(const Task& task) {
  const std::string id = task.trace.id();
  return id.empty() ? derived_id("trace " + task.id.to_string(), kTraceIdDigits) : id;
}

struct TimeSpan {
  base::Time start, end;
};

// `number` tells the parent's children with the same name apart.
Span child_of(const Span& parent, const char* name, TimeSpan period, std::uint64_t number = 0) {
  const base::Time start = std::clamp(period.start, parent.start, parent.end);
  return {
      .trace_id = parent.trace_id,
      .span_id = derived_id(fmt::format("{} {} {}", parent.span_id, name, number), kSpanIdDigits),
      .parent_id = parent.span_id,
      .name = name,
      .start = start,
      .end = std::clamp(period.end, start, parent.end)};
}

Span span_of_task(const Task& task, const std::vector<AttemptRecord>& attempts) {
  // The time of the submission is the gateway's, which may be a little ahead of the leader's.
  const base::Time end = task.finished_at.value_or(task.created_at);
  base::Time start = std::min(task.created_at, end);
  if (!attempts.empty()) start = std::min(start, attempts.front().assigned_at);
  const auto parent = base::parent_of(task.trace);
  return {.trace_id = trace_id_of(task),
          .span_id = derived_id("span " + task.id.to_string(), kSpanIdDigits),
          .parent_id = parent ? parent->span_id : "",
          .name = "zkp.task",
          .kind = Span::Kind::consumer,
          .start = start,
          .end = end,
          .attributes = {{"zkp.task.id", task.id.to_string()},
                         {"zkp.task.status", std::string(name_of(task.status))},
                         {"zkp.task.priority", std::int64_t{task.priority}},
                         {"zkp.task.attempts", std::int64_t{std::ssize(attempts)}},
                         {"zkp.task.input_kind", std::string(name_of(task.statement.inputs))},
                         {"zkp.project", task.project.value},
                         {"zkp.circuit", task.statement.circuit.id_in_project()}},
          .error = task.failure ? name_of(task.failure->code) : ""};
}

bool is_failure(const std::string& outcome) {
  return outcome != "completed" && outcome != "cancelled" && outcome != "superseded" &&
         outcome != "declined";
}

// Returns the span of an attempt, followed by its children.
std::vector<Span> spans_of_attempt(const Span& task, const AttemptRecord& attempt) {
  Span span =
      child_of(task, "zkp.attempt", {attempt.assigned_at, attempt.ended_at.value_or(task.end)},
               attempt.attempt.value);
  span.attributes = {{"zkp.attempt.number", static_cast<std::int64_t>(attempt.attempt.value)},
                     {"zkp.attempt.outcome", attempt.outcome},
                     {"zkp.worker.id", attempt.worker.value}};
  if (is_failure(attempt.outcome)) span.error = attempt.outcome;
  if (!attempt.stages) return {span};

  const task::Stages& stages = *attempt.stages;
  span.attributes["zkp.key.prepared"] = stages.is_key_prepared;
  span.attributes["zkp.key.references"] = stages.has_references;
  const std::pair<const char*, std::chrono::microseconds> times[] = {
      {"zkp.key", stages.key},
      {"zkp.program", stages.program},
      {"zkp.witness", stages.witness},
      {"zkp.proof", stages.proof},
      {"zkp.verification", stages.verification}};
  std::chrono::microseconds total{0}, passed{0};
  for (const auto& [name, time] : times) total += time;
  const auto in_ms = [](auto time) { return std::chrono::round<base::Duration>(time); };
  // The leader hears of a start late, so the worker may have begun before the stored time.
  const base::Time began =
      std::min(attempt.started_at.value_or(span.start), span.end - in_ms(total));
  std::vector<Span> spans = {span};
  for (const auto& [name, time] : times) {
    if (time.count() == 0) continue;
    spans.push_back(child_of(span, name, {began + in_ms(passed), began + in_ms(passed + time)}));
    passed += time;
  }
  spans.push_back(child_of(span, "zkp.storing", {began + in_ms(total), span.end}));
  return spans;
}

}  // namespace

bool is_sampled(const Task& task, const otlp::Sampler& sampler) {
  const auto parent = base::parent_of(task.trace);
  return sampler.samples(trace_id_of(task),
                         parent ? std::optional(parent->is_sampled) : std::nullopt);
}

std::vector<Span> spans_of(const Task& task, const std::vector<AttemptRecord>& attempts) {
  const Span whole = span_of_task(task, attempts);
  std::vector<Span> spans = {whole};
  base::Time waits_since = whole.start;
  for (const AttemptRecord& attempt : attempts) {
    // An attempt that was given up can still deliver the proof, and then overlaps the later ones.
    if (waits_since <= attempt.assigned_at) {
      spans.push_back(
          child_of(whole, "zkp.wait", {waits_since, attempt.assigned_at}, attempt.attempt.value));
    }
    std::ranges::move(spans_of_attempt(whole, attempt), std::back_inserter(spans));
    waits_since = std::max(waits_since, attempt.ended_at.value_or(whole.end));
  }
  // A task can be cancelled, or reach its deadline, while it waits.
  if (attempts.empty() || waits_since < whole.end) {
    spans.push_back(child_of(whole, "zkp.wait", {waits_since, whole.end}));
  }
  return spans;
}

}  // namespace zkp::cluster::tracing
