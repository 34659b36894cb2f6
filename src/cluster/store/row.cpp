#include "cluster/store/row.h"

#include <algorithm>
#include <ranges>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

namespace zkp::cluster::store {
namespace {

using base::Error;
using task::Stages;
using task::Task;

// Old attempts can have the name "default", which was not uniform. They count as having no timing.
std::optional<statement::Timing> stored_timing(std::string_view name) {
  if (name.empty()) return std::nullopt;
  const auto timing = statement::timing_named(name);
  return timing.ok() && name_of(*timing) == name ? std::optional(*timing) : std::nullopt;
}

base::Result<Task> parse_task(const Row& row) {
  Task task;
  ZKP_TRY(task.id, TaskId::parse(row.text(0)));
  task.project = {row.text(1)};
  ZKP_TRY(task.statement.circuit, CircuitId::parse(row.text(2)));
  ZKP_TRY(task.status, task::parse_status(row.text(3)));
  task.priority = static_cast<int>(row.number(4));
  task.max_attempts = static_cast<int>(row.number(5));
  task.attempt = {row.unsigned_number(6)};
  task.failures = static_cast<int>(row.number(7));
  task.worker = {row.text(8)};
  task.progress = row.real(9);
  task.created_at = row.time(10);
  task.not_before = row.time(11);
  task.deadline_at = row.optional_time(12);
  task.assigned_at = row.optional_time(13);
  task.started_at = row.optional_time(14);
  task.finished_at = row.optional_time(15);
  task.memory_floor_bytes = row.unsigned_number(16);
  if (!row.is_null(17)) task.proof = {row.text(17), row.text(18), row.text(25)};
  task.circuit_digest = row.text(19);
  task.key_digest = row.text(20);
  if (!row.is_null(21)) {
    ZKP_TRY(const task::FailureCode code, task::parse_failure_code(row.text(21)));
    task.failure = {code, row.text(22)};
  }
  task.input_bytes = row.unsigned_number(23);
  ZKP_TRY(task.statement.inputs, statement::parse_input_kind(row.text(24)));
  task.trace = base::Trace::parse(row.text(26)).value_or(base::Trace());
  task.losses = static_cast<int>(row.number(27));
  task.is_from_visitor = row.flag(28);
  task.has_upload = row.flag(29);
  task.labels = task::labels_from_text(row.text(30));
  task.submitter = row.text(31);
  task.timing = stored_timing(row.text(32));
  task.witness_time_varies = row.flag(33);
  const std::string failed_on = row.text(34);
  for (const auto id : failed_on | std::views::split(' ')) {
    if (!id.empty()) task.failed_on.push_back({std::string(id.begin(), id.end())});
  }
  return task;
}

base::Result<Circuit> parse_circuit(const Row& row) {
  Circuit circuit;
  ZKP_TRY(circuit.id, CircuitId::parse(row.text(0)));
  circuit.ready = row.flag(1);
  circuit.proven = row.flag(2);
  circuit.current = row.flag(3);
  circuit.circuit_digest = row.text(4);
  circuit.key_digest = row.text(5);
  circuit.program_digest = row.text(6);
  circuit.verification_key_json = row.text(7);
  ZKP_TRY(circuit.setup_kind, statement::parse_setup_kind(row.text(8)));
  circuit.constraint_count = row.unsigned_number(9);
  circuit.memory_bytes = row.unsigned_number(10);
  circuit.failure = row.text(11);
  circuit.created_at = row.time(12);
  ZKP_TRY(circuit.inputs, statement::parse_input_signals(row.text(13)));
  circuit.proof_system = row.text(14);
  circuit.wire_count = row.unsigned_number(15);
  circuit.references_digest = row.text(16);
  ZKP_TRY(circuit.timing, statement::timing_named(row.text(17)));
  circuit.is_revoked = row.flag(18);
  circuit.flaw = row.text(19);
  circuit.is_unjudged = row.flag(20);
  ZKP_TRY(circuit.public_names, statement::parse_public_names(row.text(21)));
  return circuit;
}

Usage read_usage(const Row& row) {
  const auto at = [&](int column) { return row.unsigned_number(column); };
  return {at(2), at(3), at(4), at(5), at(6)};
}

constexpr std::pair<const char*, Stages::Duration Stages::*> kStageTimes[] = {
    {"queue", &Stages::queue},     {"key", &Stages::key},
    {"program", &Stages::program}, {"witness", &Stages::witness},
    {"proof", &Stages::proof},     {"verification", &Stages::verification}};
constexpr std::pair<const char*, bool Stages::*> kStageFlags[] = {
    {"prepared", &Stages::is_key_prepared}, {"references", &Stages::has_references}};

}  // namespace

std::optional<base::Time> Row::optional_time(int column) const {
  if (is_null(column)) return std::nullopt;
  return time(column);
}

std::string read_text(const Row& row) { return row.text(0); }

base::Result<TaskId> read_id(const Row& row) { return TaskId::parse(row.text(0)); }

base::Result<Task> read_task(const Row& row) {
  auto task = parse_task(row);
  if (task) return task;
  return Error{base::ErrorCode::data_loss, "database: tasks: " + task.error().message};
}

base::Result<task::QueuedTask> read_queued_task(const Row& row) {
  constexpr int kAt = kTaskColumns;
  ZKP_TRY(Task task, read_task(row));
  return task::QueuedTask{.task = std::move(task),
                          .has_key = row.flag(kAt),
                          .key_digest = row.text(kAt + 1),
                          .memory_bytes = row.unsigned_number(kAt + 2),
                          .allowance = {row.unsigned_number(kAt + 3), row.unsigned_number(kAt + 4)},
                          .proof_system = row.text(kAt + 5),
                          .is_partial = row.flag(kAt + 6)};
}

base::Result<TaskStore::Unfinished> read_unfinished(const Row& row) {
  ZKP_TRY(task::Task task, read_task(row));
  return TaskStore::Unfinished{
      std::move(task), {row.text(kTaskColumns)}, row.text(kTaskColumns + 1)};
}

base::Result<TaskOutline> read_outline(const Row& row) {
  ZKP_TRY(const TaskId id, read_id(row));
  ZKP_TRY(const task::Status status, task::parse_status(row.text(1)));
  const std::string labels = row.text(3);
  return TaskOutline{id, status, row.text(2), task::labels_from_text(labels),
                     row.unsigned_number(4) + row.unsigned_number(5) + labels.size()};
}

base::Result<StreamEntry> read_stream_entry(const Row& row) {
  ZKP_TRY(TaskOutline outline, read_outline(row));
  return StreamEntry{row.unsigned_number(6), row.number(7), std::move(outline)};
}

base::Result<Webhook> read_webhook(const Row& row) {
  const auto at = [&](int column) { return row.unsigned_number(column); };
  ResultFilter filter{.circuit_type = row.text(4),
                      .labels = task::label_lines(task::labels_from_text(row.text(5)))};
  for (const auto status :
       {task::Status::completed, task::Status::failed, task::Status::cancelled}) {
    if (row.text(3).contains(name_of(status))) filter.statuses.insert(status);
  }
  return Webhook{
      .id = row.text(0),
      .project = {row.text(1)},
      .url = row.text(2),
      .filter = std::move(filter),
      .created_at = row.time(6),
      .secret = {row.text(7), row.text(8), row.time(9)},
      .previous_seeds = row.text(10),
      .progress = {at(13), at(14), at(15), at(16), at(17), row.flag(18), row.flag(19), row.time(20),
                   row.optional_time(21), row.optional_time(22), row.text(23)},
      .holder = row.text(11),
      .revision = at(12),
      .head = at(26),
      .first_retry_at = row.optional_time(24),
      .last_retry_at = row.optional_time(25),
      .is_restored = row.flag(27)};
}

std::string statuses_column(const ResultFilter& filter) {
  std::vector<const char*> names;
  names.reserve(filter.statuses.size());
  for (const task::Status status : filter.statuses) names.push_back(name_of(status));
  return fmt::format("{}", fmt::join(names, " "));
}

std::string labels_column(const ResultFilter& filter) {
  return fmt::format("{}", fmt::join(filter.labels, "\n"));
}

base::Result<Retry> read_retry(const Row& row) {
  ZKP_TRY(const TaskId id, read_id(row));
  return Retry{id, row.unsigned_number(1), row.time(2)};
}

task::AttemptRecord read_attempt(const Row& row) { return read_attempt_at(row, 0); }

task::AttemptRecord read_attempt_at(const Row& row, int first_column) {
  return {.attempt = {row.unsigned_number(first_column)},
          .worker = {row.text(first_column + 1)},
          .term = {row.unsigned_number(first_column + 2)},
          .assigned_at = row.time(first_column + 3),
          .started_at = row.optional_time(first_column + 4),
          .ended_at = row.optional_time(first_column + 5),
          .outcome = row.text(first_column + 6),
          .stages = parse_stages(row.text(first_column + 7))};
}

Counts read_counts(const Row& row) {
  const auto at = [&](int column) { return row.unsigned_number(column); };
  return {at(0), at(1), at(2), at(3), at(4), at(5)};
}

UnfinishedTasks read_unfinished_tasks(const Row& row) {
  const auto at = [&](int column) { return row.unsigned_number(column); };
  return {at(0), at(1), at(2), at(3), at(4), at(5), row.text(6)};
}

base::Result<Circuit> read_circuit(const Row& row) {
  auto circuit = parse_circuit(row);
  if (circuit) return circuit;
  return Error{base::ErrorCode::data_loss, "database: circuits: " + circuit.error().message};
}

base::Result<Circuit> read_deleted_circuit(const Row& row) {
  Circuit circuit{.id = {}, .key_digest = row.text(1), .verification_key_json = row.text(2)};
  ZKP_TRY(circuit.id, CircuitId::parse(row.text(0)));
  ZKP_TRY(circuit.setup_kind, statement::parse_setup_kind(row.text(3)));
  circuit.is_revoked = row.flag(4);
  circuit.flaw = row.text(5);
  return circuit;
}

base::Result<CircuitId> read_circuit_id(const Row& row) { return CircuitId::parse(row.text(0)); }

base::Result<KeyStanding> read_key_standing(const Row& row) {
  if (row.text(0) == "revoked") return KeyStanding{.is_revoked = true};
  ZKP_TRY(const SetupKind label, statement::parse_setup_kind(row.text(0)));
  if (!row.text(1).empty()) return KeyStanding{.worst_label = label, .flaw = row.text(1)};
  if (label != SetupKind::insecure) return KeyStanding{};
  return KeyStanding{.worst_label = label,
                     .flaw = "anyone can forge proofs"};  // Old versions have no stored flaw.
}

KeyStanding worst_of(const std::vector<KeyStanding>& standings) {
  if (standings.empty()) return {};
  KeyStanding worst = std::ranges::min(standings, {}, &KeyStanding::worst_label);
  worst.is_revoked = std::ranges::any_of(standings, &KeyStanding::is_revoked);
  return worst;
}

Holding read_holding(const Row& row) {
  Holding holding{.circuit = {{{row.text(0)}, row.text(1)}, row.unsigned_number(2)},
                  .files = {},
                  .created_at = row.time(3),
                  .deleted_at = row.optional_time(4),
                  .deleted_bytes = row.unsigned_number(5)};
  if (!holding.deleted_at) holding.files = {row.text(6), row.text(7), row.text(8), row.text(9)};
  holding.files.erase("");
  return holding;
}

base::Result<ApiKey> read_api_key(const Row& row) {
  ApiKey key;
  key.id = row.text(0);
  key.project = {row.text(1)};
  const auto role = parse_role(row.text(2));
  const base::Bytes hash = row.bytes(3);
  if (!role || hash.size() != key.secret_hash.size()) {
    return Error{base::ErrorCode::data_loss, "database: api_keys: key " + key.id + " is damaged"};
  }
  key.role = *role;
  std::ranges::copy(hash, key.secret_hash.begin());
  key.max_requests_per_second = row.unsigned_number(4);
  key.max_pending_tasks = row.unsigned_number(5);
  key.label = row.text(6);
  key.created_at = row.time(7);
  key.revoked_at = row.optional_time(8);
  key.sees_all_metrics = row.flag(9);
  return key;
}

std::pair<ProjectId, Allowance> read_allowance(const Row& row) {
  return {ProjectId{row.text(0)}, Allowance{row.unsigned_number(1), row.unsigned_number(2)}};
}

AuditEntry read_audit_entry(const Row& row) {
  return {row.time(0), {row.text(1)}, {row.text(2)}, row.text(3), row.number(4)};
}

std::pair<UsageKey, Usage> read_usage_row(const Row& row) {
  return {UsageKey{Day(std::chrono::days(row.number(0))), row.text(1)}, read_usage(row)};
}

UsageTotal read_usage_total(const Row& row) {
  return {{row.text(0)}, row.text(1), read_usage(row)};
}

base::Result<Upload> read_upload(const Row& row) {
  Upload upload{.project = {row.text(1)},
                .visitor = row.text(2),
                .kind = row.text(3),
                .parts = {row.unsigned_number(5), row.unsigned_number(6)},
                .fingerprint = row.text(7),
                .expires_at = row.time(8),
                .expected = {row.text(9)}};
  ZKP_TRY(upload.id, read_id(row));
  if (const std::string circuit = row.text(4); !circuit.empty()) {
    ZKP_TRY(upload.circuit, CircuitId::parse(circuit));
  }
  return upload;
}

ClockMark read_clock_mark(const Row& row) { return {row.time(0), row.time(1), row.time(2)}; }

ClockGap read_clock_gap(const Row& row) { return {row.time(0), row.time(1)}; }

std::optional<std::string> write_stages(const std::optional<Stages>& stages) {
  if (!stages) return std::nullopt;
  nlohmann::json json;
  for (const auto& [name, time] : kStageTimes) json[name] = ((*stages).*time).count();
  for (const auto& [name, flag] : kStageFlags) json[name] = (*stages).*flag;
  if (stages->timing) json["timing"] = name_of(*stages->timing);
  if (stages->witness_time_varies) json["varies"] = true;
  if (!stages->witness_time_warning.empty()) json["warning"] = stages->witness_time_warning;
  return json.dump();
}

std::optional<Stages> parse_stages(std::string_view text) {
  if (text.empty()) return std::nullopt;
  nlohmann::json json = nlohmann::json::parse(text, nullptr, false);
  if (!json.is_object()) return std::nullopt;
  Stages stages;
  for (const auto& [name, time] : kStageTimes) {
    if (json[name].is_number_integer())
      stages.*time = Stages::Duration(json[name].get<std::int64_t>());
  }
  for (const auto& [name, flag] : kStageFlags) stages.*flag = json[name] == true;
  if (json["timing"].is_string()) stages.timing = stored_timing(json["timing"].get<std::string>());
  stages.witness_time_varies = json["varies"] == true;
  if (json["warning"].is_string()) stages.witness_time_warning = json["warning"].get<std::string>();
  return stages;
}

}  // namespace zkp::cluster::store
