#include "cluster/store/postgres/parts.h"

namespace zkp::cluster::store::postgres {
namespace {

// All parts of a statement see the tables as they were before it.
constexpr PgQuery kAddWebhook{
    "add_webhook",
    "WITH added AS (INSERT INTO webhooks (" ZKP_NEW_WEBHOOK_COLUMNS
    ", stream_position, known_restore) SELECT $1::text, $2::text, $3::text, $4::text, $5::text, "
    "$6::text, "
    "$7::timestamptz, $8::text, $9::text, $10::timestamptz, $11::bigint, note_restore() "
    "WHERE has_room_for_webhook($2, $12) ON CONFLICT DO NOTHING RETURNING id), "
    "logged AS (INSERT INTO audit_log (at, author, project, change) "
    "SELECT $7, $13::text, $2, $14::text FROM added) "
    "SELECT id FROM added UNION ALL SELECT id FROM webhooks WHERE id = $1"};
constexpr PgQuery kWebhooks{"webhooks",
                            "SELECT " ZKP_WEBHOOK_COLUMNS
                            ", stream_head(project), known_restore IS DISTINCT FROM (SELECT "
                            "last_restore()) FROM webhooks w "
                            "WHERE $1::text IS NULL OR project = $1 ORDER BY created_at, id"};
constexpr PgQuery kHasWebhooks{"has_webhooks", "SELECT FROM webhooks LIMIT 1"};

// $1 to $5 are the project, the id, the time, the author and the text for the audit log.
#define LOGGED(change, condition, more)                                                        \
  "WITH changed AS (" change " WHERE project = $1 AND id = $2" condition " RETURNING id)" more \
  " INSERT INTO audit_log (at, author, project, change) "                                      \
  "SELECT $3::timestamptz, $4::text, $1, $5::text FROM changed"
constexpr PgQuery kRemoveWebhook{"remove_webhook", LOGGED("DELETE FROM webhooks", "", "")};
constexpr PgQuery kReplaceSecret{
    "replace_secret",
    LOGGED("UPDATE webhooks SET previous_seed = CASE WHEN key_check <> $7 THEN '' "
           "WHEN seed_made_at <= $10 OR previous_seed = '' THEN seed "
           "ELSE left(seed || ',' || previous_seed, 2000) END, "
           "seed = $6, key_check = $7, seed_made_at = $8",
           " AND left(seed, $9::bigint::int) <> left($6, $9::bigint::int)", "")};
constexpr PgQuery kResumeWebhook{
    "resume_webhook", LOGGED("UPDATE webhooks SET is_disabled = false, paused_until = 'epoch', "
                             "failures_in_a_row = 0, holder = '', revision = revision + 1, "
                             "known_restore = note_restore()",
                             "",
                             ", hastened AS (UPDATE webhook_retries SET due_at = $3 "
                             "WHERE webhook_id = (SELECT id FROM changed) AND task_id IN (SELECT "
                             "task_id FROM webhook_retries "
                             "WHERE webhook_id = $2 AND due_at > $3 ORDER BY due_at LIMIT $6))")};
#undef LOGGED

#define RETRIES(condition)                                                                  \
  "(SELECT " ZKP_RETRY_COLUMNS " FROM webhook_retries WHERE webhook_id = $1 AND " condition \
  " ORDER BY due_at LIMIT $4)"
constexpr PgQuery kDueRetries{"due_retries", RETRIES("due_at <= $2") " UNION ALL " RETRIES(
                                                 "due_at > $3") " ORDER BY 3 LIMIT $4"};
#undef RETRIES
constexpr PgQuery kUpdateWebhooks{
    "update_webhooks",
    "SELECT update_webhooks($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, "
    "$16::text[]::uuid[], $17, $18)"};

Params params_of(const char* verb, const WebhookChange& change) {
  Params params;
  params.text(change.project.value).text(change.id).time(change.now).text(change.author.name);
  return params.text(text_of_webhook_change(verb, change));
}

// The writes do not use the writer, so that submissions never wait for them.
class PostgresWebhooks final : public WebhookStore {
 public:
  explicit PostgresWebhooks(PgDatabase& database) : database_(database) {}

  base::Status add(const Webhook& webhook, const Author& author) override {
    Params params;
    params.text(webhook.id).text(webhook.project.value).text(webhook.url);
    params.text(statuses_column(webhook.filter)).text(webhook.filter.circuit_type);
    params.text(labels_column(webhook.filter)).time(webhook.created_at);
    params.text(webhook.secret.seed).text(webhook.secret.key_check).time(webhook.secret.made_at);
    params.count(webhook.progress.position).count(kMaxWebhooksOfProject);
    params.text(author.name).text(text_of_creation(webhook));
    // Only a second statement sees what a concurrent repetition of this call has added.
    for (int tries = 0; tries < 2; ++tries) {
      ZKP_TRY(const Rows rows, run_separately(database_.pool, kAddWebhook, params));
      if (!rows.empty()) return {};
    }
    return too_many_webhooks();
  }
  base::Result<std::vector<Webhook>> list(const std::optional<ProjectId>& project) override {
    // Every gateway asks each second, which must cost next to nothing without webhooks.
    ZKP_TRY(const Rows any, database_.pool.read(kHasWebhooks));
    if (any.empty()) return std::vector<Webhook>();
    database_.usage_counter.catch_up();  // This moves the heads of the streams.
    return database_.all<Webhook>(read_webhook, kWebhooks,
                                  Params().text_or_null(project ? project->value : ""));
  }

  base::Status remove(const WebhookChange& change) override {
    return write(kRemoveWebhook, params_of("deleted", change));
  }
  base::Status replace_secret(const WebhookChange& change, const WebhookSecret& secret) override {
    Params params = params_of("replaced the secret of", change);
    return write(kReplaceSecret, params.text(secret.seed)
                                     .text(secret.key_check)
                                     .time(secret.made_at)
                                     .count(kSeedTagBytes)
                                     .time(secret.made_at - kPreviousSecretLifetime));
  }
  base::Status resume(const WebhookChange& change) override {
    return write(kResumeWebhook, params_of("resumed", change).count(kMaxResumedRetries));
  }

  base::Result<std::vector<Retry>> due_retries(const std::string& id, const Due& due) override {
    return database_.all<Retry>(read_retry, kDueRetries,
                                Params().text(id).time(due.now).time(due.horizon).count(due.limit));
  }
  base::Result<std::set<std::string>> update(const std::vector<WebhookUpdate>& updates) override {
    std::vector<Params> webhooks, retries;
    for (const WebhookUpdate& update : updates) {
      const WebhookProgress& to = update.progress;
      Params& row = webhooks.emplace_back();
      row.text(update.id).count(update.revision).text(update.holder);
      row.count(to.position).count(to.retries).count(to.delivered).count(to.expired);
      row.count(to.failures_in_a_row).flag(to.is_failing).flag(to.is_disabled);
      row.time(to.paused_until).time(to.last_delivered_at).time(to.last_error_at);
      row.text(to.last_error);
      const auto row_of = [&](const TaskId& task) -> Params& {
        return retries.emplace_back().text(update.id).text(task.to_string());
      };
      for (const Retry& retry : update.retries)
        row_of(retry.task).count(retry.failures).time(retry.due_at);
      for (const TaskId& task : update.done) row_of(task).count(0).time(std::nullopt);
    }
    using enum Params::Type;
    Params params;
    params.columns(webhooks, {text, bigint, text, bigint, bigint, bigint, bigint, bigint, boolean,
                              boolean, timestamptz, timestamptz, timestamptz, text});
    params.columns(retries, {text, text, bigint, timestamptz});
    ZKP_TRY(const Rows rows, run_separately(database_.pool, kUpdateWebhooks, params));
    std::set<std::string> applied;
    for (int row = 0; row < rows.count(); ++row) applied.insert(rows.text(row, 0));
    return applied;
  }

 private:
  base::Status write(const PgQuery& query, const Params& params) {
    ZKP_CHECK(run_separately(database_.pool, query, params));
    return {};
  }

  PgDatabase& database_;
};

}  // namespace

std::unique_ptr<WebhookStore> make_webhooks(PgDatabase& database) {
  return std::make_unique<PostgresWebhooks>(database);
}

}  // namespace zkp::cluster::store::postgres
