#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "cluster/store/audit_log.h"
#include "cluster/store/results.h"

// The webhooks of projects, and how far their deliveries have come. A webhook reads its project's
// stream (results.h), so the store keeps a row for a task only while its delivery is outstanding.
// store.h has the rules that hold for all calls.
namespace zkp::cluster::store {

inline constexpr std::size_t kMaxWebhooksOfProject = 10;
inline constexpr std::size_t kSeedTagBytes = 16;
inline constexpr std::chrono::hours kPreviousSecretLifetime{24};
// This limit keeps the call short. The other retries follow once one of these is delivered.
inline constexpr std::size_t kMaxResumedRetries = 20'000;

// Gateways derive a secret from its seed with their key. `key_check` identifies that key.
struct WebhookSecret {
  std::string seed, key_check;
  base::Time made_at{};
  friend bool operator==(const WebhookSecret&, const WebhookSecret&) = default;
};

struct WebhookProgress {
  // Each task up to this position of the stream is delivered, filtered out, or has a Retry.
  std::uint64_t position = 0;
  std::uint64_t retries = 0, delivered = 0, expired = 0;  // These count tasks.
  std::uint64_t failures_in_a_row = 0;  // It counts the answers of an unavailable receiver.
  bool is_failing = false, is_disabled = false;
  base::Time paused_until{};
  std::optional<base::Time> last_delivered_at = {}, last_error_at = {};
  std::string last_error = {};
  friend bool operator==(const WebhookProgress&, const WebhookProgress&) = default;
};

struct Webhook {
  std::string id;
  ProjectId project;
  std::string url;
  ResultFilter filter = {};
  base::Time created_at{};
  WebhookSecret secret = {};
  // Earlier seeds for the same key, newest first, with commas between them. See replace_secret().
  std::string previous_seeds = {};
  WebhookProgress progress = {};
  // The gateway that is delivering, if any. Each change of it or of the progress raises `revision`.
  std::string holder = {};
  std::uint64_t revision = 0;
  // The store fills in the head of the stream, and the earliest and the latest Retry::due_at.
  std::uint64_t head = 0;
  std::optional<base::Time> first_retry_at = {}, last_retry_at = {};
  // The webhook has come back with a dump, and has not been resumed since. It may have been deleted
  // after the dump, or have got another secret.
  bool is_restored = false;
  friend bool operator==(const Webhook&, const Webhook&) = default;
};

// A task that a webhook has taken from the stream, and has not delivered yet.
struct Retry {
  TaskId task;
  std::uint64_t failures = 0;
  base::Time due_at{};
  friend bool operator==(const Retry&, const Retry&) = default;
};

struct WebhookUpdate {
  std::string id;
  std::uint64_t revision = 0;  // The update applies only to this revision, and raises it by one.
  std::string holder;
  WebhookProgress progress;
  // These retries are added or replaced, and those of `done` removed. No task may occur twice.
  std::vector<Retry> retries = {};
  std::vector<TaskId> done = {};
};

// A change that a client makes to a webhook of its project. It goes into the audit log.
struct WebhookChange {
  ProjectId project;
  std::string id;
  Author author;
  base::Time now;
};

class WebhookStore {
 public:
  virtual ~WebhookStore() = default;

  // Stores the members up to `secret`, and progress.position. A repeated call changes nothing.
  // Fails with `conflict` if the project has kMaxWebhooksOfProject.
  virtual base::Status add(const Webhook& webhook, const Author& author) = 0;
  // Lists the webhooks of one project or of all, oldest first.
  virtual base::Result<std::vector<Webhook>> list(const std::optional<ProjectId>& project) = 0;

  // These three change nothing if the project has no such webhook.
  virtual base::Status remove(const WebhookChange& change) = 0;
  // It also changes nothing if the seeds have the same first kSeedTagBytes, as in a repeated request.
  // The replaced seed joins the previous ones if it is younger than kPreviousSecretLifetime, and
  // otherwise takes their place. The list is cut after 2,000 bytes, far behind the seeds that sign.
  virtual base::Status replace_secret(const WebhookChange& change, const WebhookSecret& secret) = 0;
  // Enables the webhook, also after a restore, ends its pause, makes up to kMaxResumedRetries due,
  // and takes it from its holder.
  virtual base::Status resume(const WebhookChange& change) = 0;

  // Returns up to `limit` retries with due_at <= `now`, earliest first. After them come those with
  // due_at > `horizon`, which only a wrong clock can have scheduled.
  struct Due {
    base::Time now, horizon;
    std::size_t limit;
  };
  virtual base::Result<std::vector<Retry>> due_retries(const std::string& id, const Due& due) = 0;
  // Makes all updates in one commit, and returns the ids of those that apply. An update changes
  // nothing if its webhook is gone or has another revision. No id may occur twice.
  virtual base::Result<std::set<std::string>> update(const std::vector<WebhookUpdate>& updates) = 0;
};

base::Error too_many_webhooks();
// Returns the text for AuditEntry::change. It names only the URL's origin, as a path can be secret.
std::string text_of_creation(const Webhook& webhook);
// The verb is "deleted", "resumed" or "replaced the secret of".
std::string text_of_webhook_change(const char* verb, const WebhookChange& change);

}  // namespace zkp::cluster::store
