#pragma once

#include "cluster/store/tasks.h"
#include "cluster/store/testing/conformance_circuits.h"

// Tests for the labels and revocations of keys.
namespace zkp::cluster::store {

inline Circuit with_verifier(Circuit circuit, const char* verification_key_json) {
  circuit.verification_key_json = verification_key_json;
  return circuit;
}

TEST_P(StoreConformance, ARevokedKeyTakesNoTasksInItsProject) {
  const ProjectKey key{kVote.project, "sha256:key", "first"};
  CircuitStore& circuits = store_->circuits();
  ok(add_version(kVote, with_verifier(circuit("test/1", "sha256:renamed"), "first")));
  ok(add_version({kVote.project, "copy"}, with_verifier(circuit("test/1"), "another spelling")));
  ok(add_version({{"shop"}, "vote"}, with_verifier(circuit("test/1"), "first")));
  ok(add_version(kVote, with_verifier(circuit("test/1", "sha256:other"), "second")));
  ok(circuits.delete_circuits({{kVote.project, "copy"}, {{1, 0}}}));
  const TaskId claimed = submit(submission("default:vote@1"));
  claim();
  std::vector<Submission> batch;
  while (batch.size() < kCancelledAtOnce) batch.push_back(submission("default:vote@1"));
  ok(store_->tasks().submit_all({batch}, kNoLimit));
  const TaskId unrelated = submit(submission("default:vote@2"));

  EXPECT_THAT(ok(circuits.set_revoked({key, true, kAnn, now_, "vote@1"})),
              ElementsAre(CircuitId{"default:copy@1"}, CircuitId{"default:vote@1"}));
  EXPECT_EQ(ok(circuits.cancel_tasks_with(key, now_)), kCancelledAtOnce + 1);
  EXPECT_EQ(find(claimed).status, Status::cancelled);
  EXPECT_EQ(find(unrelated).status, Status::pending);
  EXPECT_EQ(code_of(store_->tasks().submit(submission("default:vote@1"), kNoLimit)),
            ErrorCode::conflict);
  ok(store_->tasks().submit_all({{submission("default:vote@1"), submission("default:vote@2")}},
                                kNoLimit));
  EXPECT_EQ(ok(store_->tasks().counts()).pending, 2U);
  EXPECT_TRUE(ok(circuits.standing_of(key)).is_revoked);
  EXPECT_TRUE(ok(circuits.current_circuit(kVote)).is_revoked);
  EXPECT_TRUE(ok(circuits.deleted_circuit(key.project, "default:copy@1")).is_revoked);
  EXPECT_FALSE(ok(circuits.find_circuit({"shop:vote@1"})).is_revoked);
  ok(add_version({kVote.project, "late"},
                 with_verifier(circuit("test/1", "sha256:late"), "first")));
  EXPECT_EQ(code_of(circuits.current_circuit({kVote.project, "late"})), ErrorCode::not_found);

  ok(circuits.set_revoked({key, false, kAnn, now_}));
  submit(submission("default:vote@1"));
  EXPECT_EQ(std::ranges::count(ok(store_->accounts().audit_log({})),
                               "revoked the key sha256:key of vote@1", &AuditEntry::change),
            1);
}

TEST_P(StoreConformance, ALabelOnlyGetsWorse) {
  const ProjectKey key{kVote.project, "sha256:key"};
  CircuitStore& circuits = store_->circuits();
  Circuit good = circuit("test/1");
  good.setup_kind = SetupKind::contributed;
  for (const CircuitName& name : {kVote, {kVote.project, "copy"}, {{"shop"}, "vote"}})
    ok(add_version(name, good));
  ok(circuits.delete_circuits({{kVote.project, "copy"}, {{1, 0}}}));
  EXPECT_EQ(ok(circuits.standing_of(key)).flaw, "");
  for (const char* flaw : {"", "beacon", "later"})
    ok(circuits.lower_label({key, SetupKind::development, flaw, kAnn, now_}));
  const Circuit deleted = ok(circuits.deleted_circuit(key.project, key.digest));
  EXPECT_EQ(deleted.setup_kind, SetupKind::development);
  EXPECT_EQ(deleted.flaw, "beacon");
  ok(circuits.lower_label({key, SetupKind::insecure, "guessed", kAnn, now_}));
  ok(circuits.lower_label({key, SetupKind::development, "beacon", kAnn, now_}));
  EXPECT_EQ(ok(circuits.standing_of(key)).worst_label, SetupKind::insecure);
  EXPECT_EQ(ok(circuits.current_circuit(kVote)).flaw, "guessed");
  EXPECT_EQ(ok(circuits.find_circuit({"shop:vote@1"})).setup_kind, SetupKind::contributed);
  good.setup_kind = SetupKind::insecure;
  ok(add_version({{"shop"}, "without_flaw"}, good));
  EXPECT_EQ(ok(circuits.standing_of({{"shop"}, key.digest})).flaw, "anyone can forge proofs");
}

TEST_P(StoreConformance, AVersionIsStoredWithItsFlawUntilItsLabelIsRestored) {
  CircuitStore& circuits = store_->circuits();
  Circuit flawed = with_verifier(circuit("test/1"), "first");
  flawed.setup_kind = SetupKind::development;
  flawed.flaw = "beacon";
  for (const CircuitName& name : {kVote, {{"shop"}, "vote"}}) ok(add_version(name, flawed));
  flawed.key_digest = "sha256:copy";
  ok(add_version(kVote, flawed));
  EXPECT_EQ(label_of(ok(circuits.current_circuit(kVote))), SetupKind::insecure);

  ok(circuits.restore_label(
      {{kVote.project, "sha256:key", "first"}, SetupKind::contributed, kAnn, now_}));
  EXPECT_EQ(label_of(ok(circuits.find_circuit({"default:vote@1"}))), SetupKind::contributed);
  EXPECT_EQ(label_of(ok(circuits.find_circuit({"default:vote@2"}))), SetupKind::development);
  EXPECT_EQ(label_of(ok(circuits.find_circuit({"shop:vote@1"}))), SetupKind::insecure);
}

TEST_P(StoreConformance, PlainIdempotencyKeysAreHashed) {
  std::vector<RequestIdentity> identities;
  for (const char* key : {"first", "second", "third"}) {
    const auto& identity =
        identities.emplace_back(RequestIdentity{key, "text", key[0] == 's' ? "" : "values"});
    Submission plain = submission("test/1");
    plain.idempotency_key = identity.key;
    plain.request_digest = identity.request_digest;
    plain.values_digest = identity.values_digest;
    submit(plain);
  }
  const auto is_hashed = [&](const RequestIdentity& identity) {
    const RequestIdentity hashed = identity.hashed(kVote.project);
    const auto earlier = ok(store_->tasks().admission_state(kVote.project, {hashed.key})).earlier;
    return earlier.contains(hashed.key) &&
           earlier.at(hashed.key).request_digest == hashed.request_digest &&
           earlier.at(hashed.key).values_digest == hashed.values_digest;
  };
  ok(store_->tasks().hash_keys(kVote.project, {"third", "unknown"}));
  EXPECT_EQ(std::ranges::count_if(identities, is_hashed), 1);
  while (!ok(store_->tasks().hash_next_keys(1))) {
  }
  EXPECT_EQ(std::ranges::count_if(identities, is_hashed), 3);
}

}  // namespace zkp::cluster::store
