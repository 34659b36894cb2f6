#pragma once

#include "cluster/store/testing/conformance_fixture.h"

// Tests for API keys and the audit log.
namespace zkp::cluster::store {

TEST_P(StoreConformance, ApiKeysAreStored) {
  const ApiKey first = new_key("shop"), second = new_key();
  ok(store_->accounts().add_api_key(first, kAnn));
  ok(store_->accounts().add_api_key(second, kAnn));
  EXPECT_THAT(ok(store_->accounts().api_keys(std::nullopt)), testing::ElementsAre(first, second));
  EXPECT_THAT(ok(store_->accounts().api_keys(first.project)), testing::ElementsAre(first));
  EXPECT_THAT(ok(store_->accounts().api_keys(ProjectId{"nobody"})), testing::IsEmpty());
}

TEST_P(StoreConformance, AnIdIsNotUsedForTwoApiKeys) {
  const ApiKey key = new_key();
  ok(store_->accounts().add_api_key(key, kAnn));
  ApiKey other = new_key("shop");
  other.id = key.id;
  EXPECT_EQ(code_of(store_->accounts().add_api_key(other, kAnn)), base::ErrorCode::conflict);
  EXPECT_THAT(ok(store_->accounts().api_keys(std::nullopt)), testing::ElementsAre(key));
}

TEST_P(StoreConformance, ARevocationIsFinal) {
  ApiKey key = new_key();
  const ApiKey other = new_key();
  ok(store_->accounts().add_api_key(key, kAnn));
  ok(store_->accounts().add_api_key(other, kAnn));
  const base::Time revoked_at = now_;
  ok(store_->accounts().revoke_api_key(key.id, kAnn, revoked_at));
  ok(store_->accounts().revoke_api_key(key.id, kAnn, revoked_at + std::chrono::hours(1)));
  ok(store_->accounts().add_api_key(key, kAnn));  // A client repeats this after a lost response.
  key.revoked_at = revoked_at;
  EXPECT_THAT(ok(store_->accounts().api_keys(std::nullopt)), testing::ElementsAre(key, other));
  EXPECT_EQ(code_of(store_->accounts().revoke_api_key(new_key().id, kAnn, now_)),
            base::ErrorCode::not_found);
}

TEST_P(StoreConformance, AnEndedSessionStaysEndedAfterManyOthers) {
  AccountStore& accounts = store_->accounts();
  const auto session = [&](std::size_t ms, const char* id = "a") {
    return DashboardSession{"key", now_ + base::Duration(ms), id};
  };
  EXPECT_FALSE(ok(accounts.has_ended(session(1))));
  ok(accounts.end_session(session(1)));
  ok(accounts.end_session(session(1)));
  EXPECT_TRUE(ok(accounts.has_ended(session(1))));
  EXPECT_FALSE(ok(accounts.has_ended(session(1, "b"))));
  EXPECT_FALSE(ok(accounts.has_ended(session(0, "b"))));

  constexpr std::size_t kCount = AccountStore::kMaxEndedSessions + 5;
  for (std::size_t ms = 2; ms <= kCount; ++ms) ok(accounts.end_session(session(ms, "c")));
  EXPECT_TRUE(ok(accounts.has_ended(session(1))));
  for (std::size_t ms = 2; ms <= kCount; ++ms)
    EXPECT_TRUE(ok(accounts.has_ended(session(ms, "c"))));
  EXPECT_FALSE(ok(accounts.has_ended(session(10, "b"))));
  EXPECT_FALSE(ok(accounts.has_ended({"other key", now_, "c"})));
}

TEST_P(StoreConformance, TheAuditLogSaysWhoChangedWhat) {
  const Author client{"key 0123456789abcdef"};
  const ApiKey key = new_key("shop");
  ok(store_->accounts().add_api_key(key, kAnn));
  Circuit vote = circuit("default:vote@1", "sha256:1");
  vote.created_at = now_;
  ok(store_->circuits().register_circuit(kVote, vote, client));
  vote.key_digest = "sha256:2";
  for (const char* answer : {"lost", "received"}) {
    EXPECT_EQ(ok(store_->circuits().register_circuit(kVote, vote, client)).id.id_in_project(),
              "vote@2")
        << answer;
  }
  prove("default:vote@2");
  EXPECT_EQ(
      ok(store_->circuits().set_current(kVote, {.from = 1, .to = 2, .author = client, .at = now_})),
      Outcome::applied);
  EXPECT_EQ(
      ok(store_->circuits().set_current(kVote, {.from = 1, .to = 3, .author = client, .at = now_})),
      Outcome::superseded);
  ok(store_->accounts().revoke_api_key(key.id, kAnn, now_));

  std::vector<AuditEntry> expected{
      {now_, kAnn, key.project, text_of_revocation(key.id)},
      {now_, client, kVote.project, text_of_version_change("vote", 1, 2)},
      {vote.created_at, client, kVote.project, text_of_registration({"default:vote@2"})},
      {vote.created_at, client, kVote.project, text_of_registration({"default:vote@1"})},
      {key.created_at, kAnn, key.project, text_of_creation(key)}};
  const std::vector<AuditEntry> entries = ok(store_->accounts().audit_log({}));
  ASSERT_EQ(entries.size(), expected.size());
  for (std::size_t i = 0; i < entries.size(); ++i) expected[i].id = entries[i].id;
  EXPECT_EQ(entries, expected);
  // The limit does not count the entries of other projects.
  const auto page = [&](const ProjectId& project, std::int64_t before) {
    return ok(store_->accounts().audit_log({.project = project, .before = before, .limit = 1}));
  };
  EXPECT_THAT(page(kVote.project, entries[0].id), testing::ElementsAre(entries[1]));
  EXPECT_THAT(page(kVote.project, entries[1].id), testing::ElementsAre(entries[2]));
  EXPECT_THAT(page(key.project, entries[0].id), testing::ElementsAre(entries.back()));
  EXPECT_THAT(page(key.project, entries.back().id), testing::IsEmpty());
}

}  // namespace zkp::cluster::store
