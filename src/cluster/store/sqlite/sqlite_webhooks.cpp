#include "cluster/store/sqlite/parts.h"
#include "cluster/store/sqlite/sqlite_accounts.h"

namespace zkp::cluster::store::sqlite {
namespace {

base::Status log_if_changed(DbConnection& connection, const char* verb,
                            const WebhookChange& change) {
  if (!connection.changed()) return {};
  return log_change(connection, {change.now, change.author, change.project,
                                 text_of_webhook_change(verb, change)});
}

base::Result<Outcome> apply_update(DbConnection& c, const WebhookUpdate& update) {
  const WebhookProgress& to = update.progress;
  ZKP_CHECK(c.run("UPDATE webhooks SET revision = revision + 1, (holder, " ZKP_PROGRESS_COLUMNS
                  ") = (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) WHERE id = ? AND revision = ?",
                  update.holder, to.position, to.retries, to.delivered, to.expired,
                  to.failures_in_a_row, to.is_failing, to.is_disabled, to.paused_until,
                  to.last_delivered_at, to.last_error_at, to.last_error, update.id,
                  update.revision));
  if (!c.changed()) return Outcome::superseded;
  for (const Retry& retry : update.retries) {
    ZKP_CHECK(c.run("INSERT OR REPLACE INTO webhook_retries VALUES (?, ?, ?, ?)", update.id,
                    retry.task.to_string(), retry.failures, retry.due_at));
  }
  for (const TaskId& done : update.done) {
    ZKP_CHECK(c.run("DELETE FROM webhook_retries WHERE webhook_id = ? AND task_id = ?", update.id,
                    done.to_string()));
  }
  return Outcome::applied;
}

class SqliteWebhooks final : public WebhookStore {
 public:
  explicit SqliteWebhooks(Database& database) : database_(database) {}

  base::Status add(const Webhook& webhook, const Author& author) override {
    return database_.write([&](DbConnection& c, Notifications&) -> base::Status {
      ZKP_TRY(const auto same_ids, c.number("SELECT 1 FROM webhooks WHERE id = ?", webhook.id));
      if (same_ids > 0) return {};
      ZKP_TRY(const auto others,
              c.number("SELECT count(*) FROM webhooks WHERE project = ?", webhook.project));
      if (others >= kMaxWebhooksOfProject) return too_many_webhooks();
      ZKP_CHECK(c.run("INSERT INTO webhooks (" ZKP_NEW_WEBHOOK_COLUMNS
                      ", stream_position) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                      webhook.id, webhook.project, webhook.url, statuses_column(webhook.filter),
                      webhook.filter.circuit_type, labels_column(webhook.filter),
                      webhook.created_at, webhook.secret.seed, webhook.secret.key_check,
                      webhook.secret.made_at, webhook.progress.position));
      return log_change(c,
                        {webhook.created_at, author, webhook.project, text_of_creation(webhook)});
    });
  }
  base::Result<std::vector<Webhook>> list(const std::optional<ProjectId>& project) override {
    return database_.all<Webhook>(
        read_webhook,
        "SELECT " ZKP_WEBHOOK_COLUMNS
        ", (SELECT head FROM stream_heads h WHERE h.project = w.project), 0 FROM webhooks w "
        "WHERE project = coalesce(?, project) ORDER BY created_at, id",
        project);
  }

  base::Status remove(const WebhookChange& change) override {
    return database_.write([&](DbConnection& c, Notifications&) -> base::Status {
      ZKP_CHECK(
          c.run("DELETE FROM webhooks WHERE project = ? AND id = ?", change.project, change.id));
      return log_if_changed(c, "deleted", change);
    });
  }
  base::Status replace_secret(const WebhookChange& change, const WebhookSecret& secret) override {
    return database_.write([&](DbConnection& c, Notifications&) -> base::Status {
      ZKP_CHECK(
          c.run("UPDATE webhooks SET previous_seed = CASE WHEN key_check <> ?4 THEN '' "
                "WHEN seed_made_at <= ?7 OR previous_seed = '' THEN seed "
                "ELSE substr(seed || ',' || previous_seed, 1, 2000) END, seed = ?3, "
                "key_check = ?4, seed_made_at = ?5 WHERE project = ?1 AND id = ?2 "
                "AND substr(seed, 1, ?6) <> substr(?3, 1, ?6)",
                change.project, change.id, secret.seed, secret.key_check, secret.made_at,
                kSeedTagBytes, secret.made_at - kPreviousSecretLifetime));
      return log_if_changed(c, "replaced the secret of", change);
    });
  }
  base::Status resume(const WebhookChange& change) override {
    return database_.write([&](DbConnection& c, Notifications&) -> base::Status {
      ZKP_CHECK(
          c.run("UPDATE webhooks SET is_disabled = 0, paused_until = 0, failures_in_a_row = 0, "
                "holder = '', revision = revision + 1 WHERE project = ? AND id = ?",
                change.project, change.id));
      if (!c.changed()) return {};
      ZKP_CHECK(log_if_changed(c, "resumed", change));
      return c.run(
          "UPDATE webhook_retries SET due_at = ?2 WHERE webhook_id = ?1 AND task_id IN "
          "(SELECT task_id FROM webhook_retries WHERE webhook_id = ?1 AND due_at > ?2 ORDER BY "
          "due_at LIMIT ?3)",
          change.id, change.now, kMaxResumedRetries);
    });
  }

  base::Result<std::vector<Retry>> due_retries(const std::string& id, const Due& due) override {
#define RETRIES(condition)                       \
  "SELECT * FROM (SELECT " ZKP_RETRY_COLUMNS     \
  " FROM webhook_retries WHERE webhook_id = ?1 " \
  "AND " condition " ORDER BY due_at LIMIT ?4)"
    constexpr const char* kSql =
        RETRIES("due_at <= ?2") " UNION ALL " RETRIES("due_at > ?3") " ORDER BY 3 LIMIT ?4";
#undef RETRIES
    return database_.all<Retry>(read_retry, kSql, id, due.now, due.horizon, due.limit);
  }
  base::Result<std::set<std::string>> update(const std::vector<WebhookUpdate>& updates) override {
    return database_.write(
        [&](DbConnection& c, Notifications&) -> base::Result<std::set<std::string>> {
          std::set<std::string> applied;
          for (const WebhookUpdate& update : updates) {
            ZKP_TRY(const Outcome outcome, apply_update(c, update));
            if (outcome == Outcome::applied) applied.insert(update.id);
          }
          return applied;
        });
  }

 private:
  Database& database_;
};

}  // namespace

std::unique_ptr<WebhookStore> make_webhooks(Database& database) {
  return std::make_unique<SqliteWebhooks>(database);
}

}  // namespace zkp::cluster::store::sqlite
