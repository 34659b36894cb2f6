#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "cluster/store/store.h"
#include "cluster/task/stages.h"

// The conversion of SQL rows to the store's types, which both drivers use. Each macro lists the
// columns that the functions below it read. Macros are needed because only literals can be
// concatenated at compile time. A function fails with data_loss if a row has values that no driver
// writes.
namespace zkp::cluster::store {

// One row of a query's result. Columns are counted from 0, and NULL reads as 0 or as empty.
// REQUIRES: each column is read with the function for its SQL type.
class Row {
 public:
  virtual ~Row() = default;

  [[nodiscard]] virtual bool is_null(int column) const = 0;
  [[nodiscard]] virtual std::string text(int column) const = 0;
  [[nodiscard]] virtual base::Bytes bytes(int column) const = 0;
  [[nodiscard]] virtual std::int64_t number(int column) const = 0;
  [[nodiscard]] virtual double real(int column) const = 0;
  [[nodiscard]] virtual base::Time time(int column) const = 0;
  [[nodiscard]] bool flag(int column) const { return number(column) != 0; }
  [[nodiscard]] std::uint64_t unsigned_number(int column) const {
    return static_cast<std::uint64_t>(number(column));
  }
  [[nodiscard]] std::optional<base::Time> optional_time(int column) const;
};

// read_text() and read_id() read the first column.
std::string read_text(const Row& row);
base::Result<TaskId> read_id(const Row& row);

// The query must give the table `tasks` the alias `t`.
#define ZKP_TASK_COLUMNS                                                                        \
  "CAST(t.id AS text), t.project, t.circuit_id, t.status, t.priority, t.max_attempts, "         \
  "t.attempt, t.failures, t.worker_id, t.progress, t.created_at, t.not_before, t.deadline_at, " \
  "t.assigned_at, t.started_at, t.finished_at, t.memory_floor_bytes, t.proof_json, "            \
  "t.public_signals_json, t.circuit_digest, t.key_digest, t.failure_code, t.failure_message, "  \
  "t.input_bytes, t.input_kind, t.receipt, t.traceparent, t.losses, t.is_of_visitor, "          \
  "coalesce(t.has_upload, t.input_kind <> 'signals'), t.labels, t.submitter, t.timing, "        \
  "t.witness_time_varies, t.failed_on"
// The number of these columns, which is the index of the next column.
inline constexpr int kTaskColumns = 35;
base::Result<task::Task> read_task(const Row& row);
// Reads a task's columns, and then one column for each other field of QueuedTask, in their order.
base::Result<task::QueuedTask> read_queued_task(const Row& row);

// Reads a task's columns, its expected signals, and ZKP_READY_KEY_COLUMN.
#define ZKP_READY_KEY_COLUMN \
  "(SELECT c.key_digest FROM circuits c WHERE c.id = t.circuit_id AND c.ready)"
base::Result<TaskStore::Unfinished> read_unfinished(const Row& row);

// `length` names the driver's SQL function for the size of a text.
#define ZKP_OUTLINE_COLUMNS(length)                                                           \
  "CAST(t.id AS text), t.status, t.circuit_type, t.labels, " length "(t.proof_json), " length \
  "(t.public_signals_json)"
base::Result<TaskOutline> read_outline(const Row& row);
// Reads an outline, and then the entry's position and tag.
inline constexpr int kStreamEntryColumns = 8;
base::Result<StreamEntry> read_stream_entry(const Row& row);

#define ZKP_PROGRESS_COLUMNS                                                                   \
  "stream_position, retries, delivered, expired, failures_in_a_row, is_failing, is_disabled, " \
  "paused_until, last_delivered_at, last_error_at, last_error"
#define ZKP_NEW_WEBHOOK_COLUMNS \
  "id, project, url, statuses, circuit_type, labels, created_at, seed, key_check, seed_made_at"
// The table `webhooks` must have the alias `w`. The head of the stream and `is_restored` follow
// these columns.
#define ZKP_WEBHOOK_COLUMNS                                                                     \
  ZKP_NEW_WEBHOOK_COLUMNS ", previous_seed, holder, revision, " ZKP_PROGRESS_COLUMNS            \
                          ", (SELECT min(due_at) FROM webhook_retries WHERE webhook_id = w.id)" \
                          ", (SELECT max(due_at) FROM webhook_retries WHERE webhook_id = w.id)"
base::Result<Webhook> read_webhook(const Row& row);
// Return a filter's values for the columns `statuses` and `labels`.
std::string statuses_column(const ResultFilter& filter);
std::string labels_column(const ResultFilter& filter);
#define ZKP_RETRY_COLUMNS "CAST(task_id AS text), failures, due_at"
base::Result<Retry> read_retry(const Row& row);

#define ZKP_ATTEMPT_COLUMNS \
  "attempt, worker_id, term, assigned_at, started_at, ended_at, outcome, stages"
task::AttemptRecord read_attempt(const Row& row);
task::AttemptRecord read_attempt_at(const Row& row, int first_column);

// The circuits' table must have the alias `c`. Lists leave out the two columns that can be large.
#define ZKP_IS_REVOKED                                                                          \
  "(SELECT 1 FROM revoked_keys r WHERE r.project = c.project AND (r.key_digest = c.key_digest " \
  "OR r.verification_key_json = c.verification_key_json) LIMIT 1) IS NOT NULL"
#define ZKP_STANDING \
  ZKP_IS_REVOKED ", coalesce((SELECT f.flaw FROM version_flaws f WHERE f.id = c.id), '')"
#define ZKP_IS_UNJUDGED "(SELECT 1 FROM unjudged_versions u WHERE u.id = c.id) IS NOT NULL"
#define ZKP_CIRCUIT_COLUMNS_WITH(verification_key, inputs, public_names)                 \
  "c.id, c.ready, c.proven, EXISTS (SELECT 1 FROM circuit_names n "                      \
  "WHERE n.project = c.project AND n.circuit_type = c.circuit_type "                     \
  "AND n.version = c.version), c.circuit_digest, c.key_digest, "                         \
  "c.program_digest, " verification_key                                                  \
  ", c.setup_kind, c.constraint_count, c.memory_bytes, c.failure, c.created_at, " inputs \
  ", c.proof_system, c.wire_count, c.references_digest, c.timing, " ZKP_STANDING         \
  ", " ZKP_IS_UNJUDGED ", " public_names
#define ZKP_CIRCUIT_COLUMNS \
  ZKP_CIRCUIT_COLUMNS_WITH("c.verification_key_json", "c.inputs_json", "c.public_names_json")
#define ZKP_LISTED_CIRCUIT_COLUMNS ZKP_CIRCUIT_COLUMNS_WITH("''", "'[]'", "'[]'")
base::Result<Circuit> read_circuit(const Row& row);

#define ZKP_DELETED_CIRCUIT_COLUMNS \
  "id, key_digest, verification_key_json, setup_kind, " ZKP_STANDING
base::Result<Circuit> read_deleted_circuit(const Row& row);
base::Result<CircuitId> read_circuit_id(const Row& row);
// Reads a label and its flaw. The label "revoked" stands for a revocation.
base::Result<KeyStanding> read_key_standing(const Row& row);
KeyStanding worst_of(const std::vector<KeyStanding>& standings);

#define ZKP_API_KEY_COLUMNS                                                        \
  "id, project, role, secret_hash, most_requests_per_second, most_pending_tasks, " \
  "label, created_at, revoked_at, sees_all_metrics"
base::Result<ApiKey> read_api_key(const Row& row);

// The id comes before these columns, and the expected signals come after them.
#define ZKP_UPLOAD_COLUMNS \
  "project, visitor, kind, circuit_id, size_bytes, part_bytes, fingerprint, expires_at"
base::Result<Upload> read_upload(const Row& row);

// These functions read the fields of their results in the order of declaration. A Holding's four
// digests come last, and a day is the number of days since 1970-01-01.
Counts read_counts(const Row& row);
UnfinishedTasks read_unfinished_tasks(const Row& row);
Holding read_holding(const Row& row);
std::pair<ProjectId, Allowance> read_allowance(const Row& row);
AuditEntry read_audit_entry(const Row& row);
std::pair<UsageKey, Usage> read_usage_row(const Row& row);
UsageTotal read_usage_total(const Row& row);
ClockMark read_clock_mark(const Row& row);
ClockGap read_clock_gap(const Row& row);

// The column `stages` of an attempt, which is a JSON object with times in microseconds.
std::optional<std::string> write_stages(const std::optional<task::Stages>& stages);
// Returns nullopt unless the text is a JSON object. Members that a later version adds are ignored.
std::optional<task::Stages> parse_stages(std::string_view text);

}  // namespace zkp::cluster::store
