#pragma once

#include "cluster/store/testing/conformance_fixture.h"

// Tests for the records of webhooks.
namespace zkp::cluster::store {

inline Webhook webhook_named(const std::string& id, base::Time now) {
  return {.id = id,
          .project = statement::kDefaultProject,
          .url = "https://shop.example/hooks/secret-path",
          .filter = {{task::Status::completed, task::Status::failed}, "vote", {"a=1", "b=it's"}},
          .created_at = now,
          .secret = {"seed 1", "key 1", now}};
}

TEST_P(StoreConformance, ChangesOfAWebhookStayInItsProjectAndAreLogged) {
  WebhookStore& webhooks = store_->webhooks();
  EXPECT_TRUE(ok(webhooks.list({})).empty());
  cancel(submit());
  Webhook webhook = webhook_named("one", now_);
  webhook.head = webhook.progress.position = 1;
  ok(webhooks.add(webhook, kAnn));
  ok(webhooks.add(webhook, kAnn));
  const WebhookChange own{webhook.project, "one", kAnn, now_},
      foreign{{"other"}, "one", kAnn, now_};
  ok(webhooks.replace_secret(foreign, {"seed 9", "key 1", now_}));
  ok(webhooks.resume(foreign));
  ok(webhooks.remove(foreign));
  EXPECT_EQ(ok(webhooks.list(webhook.project)), std::vector{webhook});
  EXPECT_TRUE(ok(webhooks.list(foreign.project)).empty());

  for (int i = 0; i < 2; ++i) ok(webhooks.replace_secret(own, {"seed 2", "key 1", now_}));
  EXPECT_EQ(ok(webhooks.list({})).at(0).previous_seeds, "seed 1");
  ok(webhooks.replace_secret(own, {"seed 4", "key 1", now_}));
  EXPECT_EQ(ok(webhooks.list({})).at(0).previous_seeds, "seed 2,seed 1");
  ok(webhooks.replace_secret(own, {"seed 5", "key 1", now_ + kPreviousSecretLifetime}));
  EXPECT_EQ(ok(webhooks.list({})).at(0).previous_seeds, "seed 4");
  ok(webhooks.replace_secret(own, {"seed 3", "key 2", now_}));
  EXPECT_EQ(ok(webhooks.list({})).at(0).secret, (WebhookSecret{"seed 3", "key 2", now_}));
  EXPECT_EQ(ok(webhooks.list({})).at(0).previous_seeds, "");
  ok(webhooks.remove(own));
  EXPECT_TRUE(ok(webhooks.list({})).empty());
  std::vector<std::string> changes;
  for (const AuditEntry& entry : ok(store_->accounts().audit_log({})))
    changes.push_back(entry.change);
  const std::string replaced = "replaced the secret of webhook one";
  EXPECT_THAT(changes,
              testing::ElementsAre("deleted webhook one", replaced, replaced, replaced, replaced,
                                   "created webhook one for https://shop.example"));
}

TEST_P(StoreConformance, AProjectHasALimitedNumberOfWebhooks) {
  for (std::size_t i = 0; i < kMaxWebhooksOfProject; ++i)
    ok(store_->webhooks().add(webhook_named(std::to_string(i), now_), kAnn));
  ok(store_->webhooks().add(webhook_named("0", now_), kAnn));
  Webhook more = webhook_named("more", now_);
  EXPECT_EQ(code_of(store_->webhooks().add(more, kAnn)), base::ErrorCode::conflict);
  more.project = {"other"};
  ok(store_->webhooks().add(more, kAnn));
}

TEST_P(StoreConformance, OnlyTheLatestRevisionOfAWebhookCanBeUpdated) {
  using std::chrono::hours;
  WebhookStore& webhooks = store_->webhooks();
  ok(webhooks.add(webhook_named("one", now_), kAnn));
  const Retry due{submission().id, 1, now_}, later{submission().id, 2, now_ + hours(1)},
      misplaced{submission().id, 3, now_ + hours(9000)};
  const auto due_now = [&] {
    return ok(webhooks.due_retries("one", {now_, now_ + hours(48), 10}));
  };
  const WebhookProgress progress{
      1, 2, 3, 4, 5, true, true, now_, due.due_at, later.due_at, "status 410"};
  const auto applies = [&](const WebhookUpdate& update) {
    return ok(webhooks.update({update})).contains(update.id);
  };
  EXPECT_TRUE(applies({"one", 0, "a", progress, {misplaced, later, due}}));
  EXPECT_FALSE(applies({"one", 0, "b", {}, {{later.task, 0, now_}}, {due.task}}));
  Webhook stored = ok(webhooks.list({})).at(0);
  EXPECT_EQ(stored.progress, progress);
  EXPECT_EQ(stored.holder, "a");
  EXPECT_EQ(stored.first_retry_at, due.due_at);
  EXPECT_EQ(stored.last_retry_at, misplaced.due_at);
  EXPECT_EQ(due_now(), (std::vector{due, misplaced}));

  const Retry again{due.task, 2, now_ + hours(2)};
  EXPECT_TRUE(applies({"one", 1, "a", progress, {again}, {misplaced.task}}));
  EXPECT_TRUE(due_now().empty());
  ok(webhooks.resume({stored.project, "one", kAnn, now_}));
  EXPECT_EQ(due_now().size(), 2U);
  stored = ok(webhooks.list({})).at(0);
  EXPECT_FALSE(stored.progress.is_disabled);
  EXPECT_EQ(stored.holder, "");
  EXPECT_FALSE(applies({"one", 2, "a", progress}));
  ok(webhooks.remove({stored.project, "one", kAnn, now_}));
  EXPECT_TRUE(due_now().empty());
}

TEST_P(StoreConformance, UpdatesOfManyWebhooksApplySeparately) {
  using std::chrono::hours;
  WebhookStore& webhooks = store_->webhooks();
  const Retry later{submission().id, 1, now_ + hours(1)};
  for (const char* id : {"a", "b", "c"}) ok(webhooks.add(webhook_named(id, now_), kAnn));
  EXPECT_THAT(ok(webhooks.update({{"c", 0, "x", {.delivered = 3}, {later}},
                                  {"gone", 0, "x", {}, {later}},
                                  {"b", 7, "x", {.delivered = 2}, {later}},
                                  {"a", 0, "y", {.delivered = 1}, {later}}})),
              testing::ElementsAre("a", "c"));
  const auto stored = ok(webhooks.list({}));
  EXPECT_EQ(std::tuple(stored[0].holder, stored[0].progress.delivered, stored[0].first_retry_at),
            std::tuple("y", 1U, later.due_at));
  EXPECT_EQ(stored[1], webhook_named("b", now_));
  EXPECT_EQ(std::tuple(stored[2].holder, stored[2].progress.delivered, stored[2].first_retry_at),
            std::tuple("x", 3U, later.due_at));
}

TEST_P(StoreConformance, SeveralStreamsAreReadAtOnce) {
  for (int i = 0; i < 3; ++i) cancel(submit());
  const ProjectId own = statement::kDefaultProject;
  const auto pieces = ok(store_->results().read({{own, 3}, {{"other"}, 0}, {own, 0}}, 2));
  std::vector<std::vector<std::uint64_t>> found;  // Each has the head, and then the positions.
  for (const StreamPiece& piece : pieces) {
    found.push_back({piece.head});
    for (const StreamEntry& entry : piece.entries) found.back().push_back(entry.position);
  }
  EXPECT_EQ(found, (std::vector<std::vector<std::uint64_t>>{{3, 3}, {0}, {3, 1, 2}}));
}

}  // namespace zkp::cluster::store
