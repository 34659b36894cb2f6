#pragma once

#include <thread>

#include "cluster/store/testing/conformance_fixture.h"

// Tests for built-in and registered circuits.
namespace zkp::cluster::store {

using statement::Timing;

inline std::vector<std::string> names_of(const std::vector<Circuit>& circuits) {
  std::vector<std::string> names;
  for (const Circuit& circuit : circuits) names.push_back(circuit.id.id_in_project());
  return names;
}

TEST_P(StoreConformance, SubmissionsMakeCircuitsWanted) {
  const Submission first = submission("test/2");
  submit(first);
  submit(submission("test/2"));
  submit(submission("addition/1"));
  EXPECT_THAT(names_of(ok(store_->circuits().wanted_circuits())),
              ElementsAre("addition/1", "test/2"));
  const Circuit wanted = ok(store_->circuits().find_circuit({"test/2"}));
  EXPECT_FALSE(wanted.ready);
  EXPECT_EQ(wanted.created_at, first.now);
  EXPECT_EQ(wanted.failure, "");
  EXPECT_EQ(code_of(store_->circuits().find_circuit({"test/3"})), ErrorCode::not_found);
}

// Otherwise, a client could keep workers busy with keys for tasks that it has cancelled.
TEST_P(StoreConformance, OnlyWaitingTasksMakeCircuitsWanted) {
  cancel(submit(submission("test/2")));
  EXPECT_THAT(ok(store_->circuits().wanted_circuits()), IsEmpty());
  submit(submission("test/2"));
  EXPECT_THAT(names_of(ok(store_->circuits().wanted_circuits())), ElementsAre("test/2"));
}

TEST_P(StoreConformance, PublishStoresTheCircuit) {
  const Submission wanted = submission("test/2");
  submit(wanted);
  Circuit made = circuit("test/2", "sha256:a");
  made.ready = false;  // publish_circuit() sets it.
  made.created_at = now_;
  EXPECT_TRUE(ok(store_->circuits().publish_circuit(kTerm, made)).ready);
  for (const Circuit& found :
       {ok(store_->circuits().find_circuit({"test/2"})),
        ok(store_->circuits().find_circuit_by_key(kVote.project, "sha256:a"))}) {
    EXPECT_EQ(found.id.id_in_project(), "test/2");
    EXPECT_TRUE(found.ready);
    EXPECT_EQ(found.circuit_digest, made.circuit_digest);
    EXPECT_EQ(found.key_digest, "sha256:a");
    EXPECT_EQ(found.verification_key_json, made.verification_key_json);
    EXPECT_EQ(found.setup_kind, made.setup_kind);
    EXPECT_EQ(found.constraint_count, made.constraint_count);
    EXPECT_EQ(found.memory_bytes, made.memory_bytes);
    EXPECT_EQ(found.created_at, wanted.now);
  }
  EXPECT_THAT(ok(store_->circuits().wanted_circuits()), IsEmpty());
  EXPECT_EQ(code_of(store_->circuits().find_circuit_by_key(kVote.project, "sha256:b")),
            ErrorCode::not_found);
  EXPECT_EQ(code_of(store_->circuits().find_circuit_by_key(kVote.project, "")),
            ErrorCode::not_found);
}

TEST_P(StoreConformance, ADiscardedKeyIsReplacedOnceNoTaskIsInFlight) {
  CircuitStore& circuits = store_->circuits();
  const KeyDiscard discard{{"test/1"}, kAnn, now_};
  EXPECT_EQ(code_of(circuits.discard_key(discard)), ErrorCode::not_found);
  const TaskId running = running_task();
  submit();
  for (int i = 0; i < 2; ++i) ok(circuits.discard_key(discard));
  EXPECT_THAT(ok(circuits.wanted_circuits()), IsEmpty());
  cancel(running);
  EXPECT_THAT(names_of(ok(circuits.wanted_circuits())), ElementsAre("test/1"));
  EXPECT_TRUE(ok(circuits.standing_of({{}, "sha256:key"})).is_revoked);
  EXPECT_THAT(claim(), IsEmpty());
  Circuit next = circuit("test/1", "sha256:b");
  next.verification_key_json = "{\"next\": 1}";
  EXPECT_EQ(ok(circuits.publish_circuit(kTerm, next)).key_digest, "sha256:b");
  EXPECT_EQ(claim().size(), 1U);
  EXPECT_EQ(ok(store_->accounts().audit_log({})).size(), 1U);
}

TEST_P(StoreConformance, PublishKeepsTheFirstKey) {
  EXPECT_EQ(ok(store_->circuits().publish_circuit(kTerm, circuit("test/1", "sha256:a"))).key_digest,
            "sha256:a");
  EXPECT_EQ(ok(store_->circuits().publish_circuit(kTerm, circuit("test/1", "sha256:b"))).key_digest,
            "sha256:a");
  EXPECT_EQ(ok(store_->circuits().find_circuit({"test/1"})).key_digest, "sha256:a");
}

TEST_P(StoreConformance, CircuitsOfAFamilyAreListed) {
  for (const char* id : {"test/3", "test/1", "test/2"}) {
    now_ += std::chrono::milliseconds(1);
    submit(submission(id));
  }
  publish("merkle_tree/1,1");
  EXPECT_THAT(names_of(ok(store_->circuits().circuits_of({{}, "test"}, kNoLimit))),
              ElementsAre("test/3", "test/1", "test/2"));
  EXPECT_THAT(names_of(ok(store_->circuits().circuits_of({{}, "test"}, 2))),
              ElementsAre("test/1", "test/2"));
  EXPECT_THAT(ok(store_->circuits().circuits_of({{}, "addition"}, kNoLimit)), IsEmpty());
}

TEST_P(StoreConformance, FailCircuitFailsItsTasks) {
  const std::vector<TaskId> ids = {submit(submission("test/2")), submit(submission("test/2"))};
  const TaskId other = submit(submission("test/3"));
  const task::Failure failure{task::FailureCode::internal, "no worker is large enough"};
  EXPECT_THAT(ok(store_->circuits().fail_circuit(kTerm, {"test/2"}, failure, now_)),
              testing::UnorderedElementsAreArray(ids));
  for (const TaskId& id : ids) {
    EXPECT_EQ(find(id).status, Status::failed);
    ASSERT_TRUE(find(id).failure.has_value());
    EXPECT_EQ(find(id).failure->message, failure.message);
    EXPECT_EQ(find(id).finished_at, now_);
    EXPECT_EQ(code_of(store_->tasks().sealed_inputs(id)), ErrorCode::not_found);
  }
  EXPECT_EQ(find(other).status, Status::pending);
  EXPECT_EQ(ok(store_->circuits().find_circuit({"test/2"})).failure, failure.message);
  EXPECT_THAT(names_of(ok(store_->circuits().wanted_circuits())), ElementsAre("test/3"));

  submit(submission("test/2"));
  EXPECT_THAT(names_of(ok(store_->circuits().wanted_circuits())), ElementsAre("test/2", "test/3"));
  EXPECT_EQ(ok(store_->circuits().find_circuit({"test/2"})).failure, "");
}

TEST_P(StoreConformance, FailCircuitStoresTheCodeIfThereIsNoMessage) {
  submit(submission("test/2"));
  ok(store_->circuits().fail_circuit(kTerm, {"test/2"}, {task::FailureCode::out_of_memory, ""},
                                     now_));
  EXPECT_EQ(ok(store_->circuits().find_circuit({"test/2"})).failure, "out_of_memory");
  EXPECT_THAT(ok(store_->circuits().wanted_circuits()), IsEmpty());
}

TEST_P(StoreConformance, FailedCircuitsCanBePublished) {
  submit(submission("test/2"));
  ok(store_->circuits().fail_circuit(kTerm, {"test/2"}, kFailure, now_));
  publish("test/2");
  EXPECT_TRUE(ok(store_->circuits().find_circuit({"test/2"})).ready);
  EXPECT_EQ(ok(store_->circuits().find_circuit({"test/2"})).failure, "");
}

TEST_P(StoreConformance, ReadyCircuitsDoNotFail) {
  publish("test/2");
  const TaskId id = submit(submission("test/2"));
  EXPECT_THAT(ok(store_->circuits().fail_circuit(kTerm, {"test/2"}, kFailure, now_)), IsEmpty());
  EXPECT_THAT(ok(store_->circuits().fail_circuit(kTerm, {"test/3"}, kFailure, now_)), IsEmpty());
  EXPECT_EQ(find(id).status, Status::pending);
  EXPECT_EQ(ok(store_->circuits().find_circuit({"test/2"})).failure, "");
}

inline Circuit with_key(const std::string& key) {
  Circuit circuit;
  circuit.circuit_digest = "sha256:r1cs";
  circuit.key_digest = key;
  circuit.program_digest = "sha256:wasm";
  circuit.verification_key_json = "{}";
  circuit.setup_kind = SetupKind::contributed;
  circuit.constraint_count = 12;
  circuit.memory_bytes = std::uint64_t{5} << 32;
  circuit.created_at = base::from_unix_ms(1'800'000'000'000);
  circuit.inputs = {{UINT64_MAX, 6, "a", {}}, {1, 1, "", {}}};
  return circuit;
}

TEST_P(StoreConformance, OtherProjectsDoNotFindAKey) {
  ok(add_version(kVote, with_key("sha256:a")));
  EXPECT_EQ(code_of(store_->circuits().find_circuit_by_key({"shop"}, "sha256:a")),
            ErrorCode::not_found);
  const Circuit theirs = ok(add_version({{"shop"}, "mint"}, with_key("sha256:a")));
  EXPECT_EQ(ok(store_->circuits().find_circuit_by_key({"shop"}, "sha256:a")).id, theirs.id);
}

// The first registration of a key may have had the wrong witness program.
TEST_P(StoreConformance, AKeyBelongsToACircuitThatHasNotFailed) {
  Circuit circuit = with_key("sha256:a");
  ok(add_version(kVote, circuit));
  circuit.program_digest = "sha256:other";
  ok(add_version(kVote, circuit));
  const auto found = [&] {
    return ok(store_->circuits().find_circuit_by_key(kVote.project, "sha256:a")).id.id_in_project();
  };
  EXPECT_EQ(found(), "vote@1");
  reject("default:vote@1");
  EXPECT_EQ(found(), "vote@2");
  reject("default:vote@2");
  EXPECT_EQ(found(), "vote@1");
}

TEST_P(StoreConformance, AKeyIsFoundAmongTheAllowedNames) {
  ok(add_version(kVote, with_key("sha256:a")));
  ok(add_version({kVote.project, "poll"}, with_key("sha256:a")));
  const auto find = [&](const std::vector<std::string>& names) {
    return store_->circuits().find_circuit_by_key(kVote.project, "sha256:a", names);
  };
  EXPECT_EQ(ok(find({})).id.id_in_project(), "poll@1");
  EXPECT_EQ(ok(find({"other", "vote"})).id.id_in_project(), "vote@1");
  EXPECT_EQ(code_of(find({"other"})), ErrorCode::not_found);
}

TEST_P(StoreConformance, RegisteredCircuitsAreReady) {
  const Circuit asked = with_key("sha256:a");
  const Circuit made = ok(add_version(kVote, asked));
  for (const Circuit& circuit :
       {made, ok(store_->circuits().find_circuit({"default:vote@1"})),
        ok(store_->circuits().find_circuit_by_key(kVote.project, "sha256:a"))}) {
    EXPECT_EQ(circuit.id.id_in_project(), "vote@1");
    EXPECT_TRUE(circuit.ready);
    EXPECT_FALSE(circuit.proven);
    EXPECT_EQ(circuit.circuit_digest, asked.circuit_digest);
    EXPECT_EQ(circuit.key_digest, asked.key_digest);
    EXPECT_EQ(circuit.program_digest, asked.program_digest);
    EXPECT_EQ(circuit.verification_key_json, asked.verification_key_json);
    EXPECT_EQ(circuit.setup_kind, asked.setup_kind);
    EXPECT_EQ(circuit.constraint_count, asked.constraint_count);
    EXPECT_EQ(circuit.memory_bytes, asked.memory_bytes);
    EXPECT_EQ(circuit.created_at, asked.created_at);
    EXPECT_EQ(circuit.inputs, asked.inputs);
    EXPECT_EQ(circuit.failure, "");
  }
  const TaskId id = submit(submission("default:vote@1"));
  EXPECT_EQ(claim(), std::vector{id});
  EXPECT_THAT(ok(store_->circuits().wanted_circuits()), IsEmpty());
}

TEST_P(StoreConformance, EachVersionHasItsProofSystem) {
  Circuit plonk = with_key("sha256:b");
  plonk.proof_system = "plonk";
  EXPECT_EQ(ok(add_version(kVote, with_key("sha256:a"))).proof_system, "groth16");
  EXPECT_EQ(ok(add_version(kVote, plonk)).proof_system, "plonk");
  EXPECT_EQ(ok(store_->circuits().circuits_of(kVote, 2)).at(1).proof_system, "plonk");
  for (const char* id : {"default:vote@1", "default:vote@2", "test/2"}) submit(submission(id));
  std::vector<std::string> systems;
  for (const auto& head : ok(store_->tasks().queue_heads(1, now_)))
    systems.push_back(head.proof_system);
  EXPECT_THAT(systems, ElementsAre("groth16", "plonk", "groth16"));
}

TEST_P(StoreConformance, ATimingChangesWithoutANewVersion) {
  const auto add = [&](std::optional<Timing> timing) {
    return ok(store_->circuits().register_circuit(kVote, with_key("sha256:a"), kAnn, {}, timing))
        .timing;
  };
  EXPECT_EQ(add({}), Timing::uniform);
  EXPECT_EQ(add(Timing::fastest), Timing::fastest);
  EXPECT_EQ(add(Timing::fastest), Timing::fastest);
  EXPECT_EQ(add({}), Timing::fastest);
  EXPECT_EQ(add(Timing::uniform), Timing::uniform);
  std::vector<std::string> changes;
  for (const AuditEntry& entry : ok(store_->accounts().audit_log({.project = kVote.project}))) {
    changes.push_back(entry.change);
  }
  EXPECT_THAT(changes, ElementsAre("set the timing of vote@1 to uniform",
                                   "set the timing of vote@1 to fastest", "registered vote@1"));
}

TEST_P(StoreConformance, ANewVersionInheritsNoTiming) {
  ok(store_->circuits().register_circuit(kVote, with_key("sha256:a"), kAnn, {}, Timing::fastest));
  EXPECT_EQ(ok(add_version(kVote, with_key("sha256:b"))).timing, Timing::uniform);
  ok(add_version({kVote.project, "poll"}, with_key("sha256:a")));
  EXPECT_EQ(ok(store_->circuits().find_circuit_by_key(kVote.project, "sha256:a")).timing,
            Timing::uniform);
}

TEST_P(StoreConformance, InputsCanBeNamedLater) {
  const Circuit made = ok(add_version(kVote, with_key("sha256:a")));
  ok(add_version(kVote, with_key("sha256:b")));
  statement::InputSignals named = made.inputs;
  named[1].name = "b";
  EXPECT_TRUE(store_->circuits().set_inputs(made.id, named).ok());
  EXPECT_TRUE(store_->circuits().set_inputs(made.id, named).ok());
  EXPECT_EQ(ok(store_->circuits().find_circuit({"default:vote@1"})).inputs, named);
  EXPECT_EQ(ok(store_->circuits().find_circuit({"default:vote@2"})).inputs, made.inputs);
  EXPECT_EQ(code_of(store_->circuits().set_inputs({"default:vote@3"}, named)),
            ErrorCode::not_found);
  publish("test/2");
  EXPECT_EQ(code_of(store_->circuits().set_inputs({"test/2"}, named)), ErrorCode::not_found);
}

TEST_P(StoreConformance, TheNamesOfPublicSignalsCanBeCorrected) {
  const CircuitId id = ok(add_version(kVote, with_key("sha256:a"))).id;
  const statement::PublicNames names = {"root", "path[0]"};
  EXPECT_TRUE(store_->circuits().set_public_names(id, {"other"}).ok());
  EXPECT_TRUE(store_->circuits().set_public_names(id, names).ok());
  EXPECT_EQ(ok(store_->circuits().find_circuit(id)).public_names, names);
  EXPECT_EQ(code_of(store_->circuits().set_public_names({"default:vote@2"}, names)),
            ErrorCode::not_found);
}

// Anybody can submit a task or register the same files again, with other names that have the same
// hashes.
TEST_P(StoreConformance, NamesFromARegistrationAreNotReplaced) {
  const Circuit made = ok(add_version(kVote, with_key("sha256:a")));
  const auto inputs = [&] { return ok(store_->circuits().find_circuit(made.id)).inputs; };
  const statement::InputSignals from_task{{UINT64_MAX, 6, "dimensions", {}}, {1, 1, "b", {}}};
  EXPECT_TRUE(store_->circuits().set_inputs(made.id, from_task).ok());
  EXPECT_EQ(inputs(), from_task);
  statement::InputSignals registered = from_task;
  registered[0].dimensions = statement::Dimensions{2, 3};
  registered[1].dimensions = statement::Dimensions{};
  EXPECT_TRUE(store_->circuits().set_inputs(made.id, registered).ok());
  EXPECT_EQ(inputs(), registered);
  statement::InputSignals forged = registered;
  forged[0].name = "c";
  for (const auto& later : {from_task, forged}) {
    EXPECT_TRUE(store_->circuits().set_inputs(made.id, later).ok());
    EXPECT_EQ(inputs(), registered);
  }

  Circuit complete = with_key("sha256:b");
  complete.inputs = registered;
  const CircuitId id = ok(add_version(kVote, complete)).id;
  EXPECT_TRUE(store_->circuits().set_inputs(id, forged).ok());
  EXPECT_EQ(ok(store_->circuits().find_circuit(id)).inputs, registered);
}

TEST_P(StoreConformance, AllSetupKindsAreStored) {
  for (const SetupKind kind :
       {SetupKind::insecure, SetupKind::development, SetupKind::contributed, SetupKind::verified}) {
    Circuit circuit = with_key(std::string("sha256:") + name_of(kind));
    circuit.setup_kind = kind;
    EXPECT_EQ(ok(add_version(kVote, circuit)).setup_kind, kind);
  }
}

TEST_P(StoreConformance, NewFilesGetTheNextVersion) {
  EXPECT_EQ(ok(add_version(kVote, with_key("sha256:1"))).id.id_in_project(), "vote@1");
  EXPECT_EQ(ok(add_version({kVote.project, "mint"}, with_key("sha256:1"))).id.id_in_project(),
            "mint@1");
  for (int version = 2; version <= 11; ++version) {
    const std::string key = "sha256:" + std::to_string(version);
    EXPECT_EQ(ok(add_version(kVote, with_key(key))).id.id_in_project(),
              "vote@" + std::to_string(version));
  }
  EXPECT_EQ(ok(add_version(kVote, with_key("sha256:4"))).id.id_in_project(), "vote@4");
  EXPECT_THAT(names_of(ok(store_->circuits().circuits_of(kVote, 2))),
              ElementsAre("vote@10", "vote@11"));
  EXPECT_EQ(ok(store_->circuits().circuits_of(kVote, kNoLimit)).size(), 11U);
}

// Registers the next versions of "vote", with keys of these kinds.
inline void register_versions(Store& store, const std::vector<SetupKind>& setup_kinds) {
  const CircuitName vote{statement::kDefaultProject, "vote"};
  for (const SetupKind kind : setup_kinds) {
    const std::size_t count = store.circuits().circuits_of(vote, 100).value().size();
    Circuit circuit = with_key("sha256:" + std::to_string(count + 1));
    circuit.setup_kind = kind;
    EXPECT_TRUE(store.circuits().register_circuit(vote, circuit, {"operator ann"}).ok());
  }
}

TEST_P(StoreConformance, TheFirstVersionStaysCurrent) {
  EXPECT_EQ(code_of(store_->circuits().current_circuit(kVote)), ErrorCode::not_found);
  register_versions(*store_, {SetupKind::development, SetupKind::contributed});
  EXPECT_EQ(current(), "vote@1");
  EXPECT_EQ(prove("default:vote@2"), Outcome::applied);
  EXPECT_EQ(current(), "vote@1");
  EXPECT_EQ(prove("default:vote@1"), Outcome::applied);
  register_versions(*store_, {SetupKind::contributed});
  EXPECT_EQ(current(), "vote@1");
  reject("default:vote@1");  // The failure has no effect, because the version is proven.
  EXPECT_EQ(current(), "vote@1");
}

TEST_P(StoreConformance, AFailedCurrentVersionIsReplaced) {
  register_versions(*store_, {SetupKind::contributed});
  reject("default:vote@1");
  EXPECT_EQ(current(), "vote@1") << "there is no other version";
  register_versions(*store_,
                    {SetupKind::contributed, SetupKind::contributed, SetupKind::contributed});
  EXPECT_EQ(current(), "vote@2");
  reject("default:vote@3");
  EXPECT_EQ(current(), "vote@2");
  reject("default:vote@2");
  EXPECT_EQ(current(), "vote@4");
}

TEST_P(StoreConformance, RegisteringTheSameFilesKeepsTheCurrentVersion) {
  register_versions(*store_, {SetupKind::contributed, SetupKind::contributed});
  reject("default:vote@1");
  reject("default:vote@2");
  EXPECT_EQ(current(), "vote@2");
  EXPECT_EQ(ok(add_version(kVote, with_key("sha256:1"))).id.id_in_project(), "vote@1");
  EXPECT_EQ(current(), "vote@2");
  EXPECT_EQ(ok(add_version(kVote, with_key("sha256:2"))).id.id_in_project(), "vote@2");
  EXPECT_EQ(current(), "vote@2");
}

TEST_P(StoreConformance, InsecureKeysAreNeverCurrent) {
  register_versions(*store_, {SetupKind::insecure});
  EXPECT_EQ(code_of(store_->circuits().current_circuit(kVote)), ErrorCode::not_found);
  EXPECT_FALSE(ok(store_->circuits().find_circuit({"default:vote@1"})).current);
  register_versions(*store_, {SetupKind::development, SetupKind::insecure});
  EXPECT_EQ(current(), "vote@2");
  reject("default:vote@2");
  EXPECT_EQ(current(), "vote@2");
  register_versions(*store_, {SetupKind::development});
  EXPECT_EQ(current(), "vote@4");
}

TEST_P(StoreConformance, DevelopmentKeysDoNotReplaceBetterOnes) {
  register_versions(*store_, {SetupKind::contributed, SetupKind::development});
  reject("default:vote@1");
  register_versions(*store_, {SetupKind::development});
  EXPECT_EQ(current(), "vote@1");
  register_versions(*store_, {SetupKind::contributed});
  EXPECT_EQ(current(), "vote@4");
}

TEST_P(StoreConformance, SetCurrentExpectsThePreviousVersion) {
  EXPECT_EQ(ok(store_->circuits().set_current(kVote, {.from = 1, .to = 2})), Outcome::superseded);
  register_versions(*store_,
                    {SetupKind::contributed, SetupKind::contributed, SetupKind::contributed});
  for (const char* id : {"default:vote@2", "default:vote@3"}) {
    EXPECT_EQ(prove(id), Outcome::applied);
  }
  EXPECT_EQ(ok(store_->circuits().set_current(kVote, {.from = 2, .to = 3})), Outcome::superseded);
  EXPECT_EQ(current(), "vote@1");
  for (const char* answer : {"lost", "received"}) {
    EXPECT_EQ(ok(store_->circuits().set_current(kVote, {.from = 1, .to = 3})), Outcome::applied)
        << answer;
    EXPECT_EQ(current(), "vote@3");
  }
  EXPECT_EQ(ok(store_->circuits().set_current(kVote, {.from = 1, .to = 2})), Outcome::superseded);
  EXPECT_EQ(current(), "vote@3");
}

TEST_P(StoreConformance, ConcurrentRegistrationsMakeTheFirstVersionCurrent) {
  {
    std::vector<std::jthread> threads;
    for (int i = 0; i < 8; ++i) {
      threads.emplace_back(
          [this, i] { ok(add_version(kVote, with_key("sha256:" + std::to_string(i)))); });
    }
  }
  EXPECT_EQ(ok(store_->circuits().circuits_of(kVote, kNoLimit)).size(), 8U);
  EXPECT_EQ(current(), "vote@1");
}

TEST_P(StoreConformance, RegisteredCircuitsListsCurrentVersions) {
  publish("test/1");
  for (const char* key : {"sha256:1", "sha256:2"}) {
    for (const char* name : {"vote", "Mint", "mint"}) {
      ok(add_version({kVote.project, name}, with_key(key)));
    }
    Circuit insecure = with_key(key);
    insecure.setup_kind = SetupKind::insecure;
    ok(add_version({kVote.project, "open"}, insecure));
  }
  EXPECT_EQ(prove("default:mint@2"), Outcome::applied);
  EXPECT_EQ(ok(store_->circuits().set_current({kVote.project, "mint"}, {.from = 1, .to = 2})),
            Outcome::applied);
  EXPECT_THAT(names_of(ok(store_->circuits().registered_circuits({kVote.project, ""}, 10))),
              ElementsAre("Mint@1", "mint@2", "open@2", "vote@1"));
  EXPECT_THAT(names_of(ok(store_->circuits().registered_circuits({kVote.project, ""}, 2))),
              ElementsAre("Mint@1", "mint@2"));
  EXPECT_THAT(names_of(ok(store_->circuits().registered_circuits({kVote.project, "mint"}, 2))),
              ElementsAre("open@2", "vote@1"));
  EXPECT_THAT(ok(store_->circuits().registered_circuits({kVote.project, "vote"}, 2)), IsEmpty());
}

// One request lists many circuits, and each can have large keys and many inputs.
TEST_P(StoreConformance, ListsHaveNeitherKeysNorInputs) {
  const Circuit made = ok(add_version(kVote, with_key("sha256:a")));
  EXPECT_FALSE(made.inputs.empty());
  for (const auto& list : {ok(store_->circuits().circuits_of(kVote, kNoLimit)),
                           ok(store_->circuits().registered_circuits({kVote.project, ""}, 10))}) {
    ASSERT_THAT(names_of(list), ElementsAre("vote@1"));
    EXPECT_EQ(list[0].verification_key_json, "");
    EXPECT_THAT(list[0].inputs, IsEmpty());
    EXPECT_EQ(list[0].key_digest, made.key_digest);
    EXPECT_EQ(list[0].created_at, made.created_at);
  }
}

TEST_P(StoreConformance, FilesOfCircuitsAreThoseOfAllVersions) {
  using testing::UnorderedElementsAre;
  EXPECT_THAT(ok(store_->circuits().files_of_circuits()), IsEmpty());
  submit(submission("test/1"));  // The task adds a circuit without files.
  publish("test/2");
  const Circuit built_in = ok(store_->circuits().find_circuit({"test/2"}));
  Circuit first = with_key("sha256:a"), second = with_key("sha256:b");
  first.circuit_digest = "";
  second.circuit_digest = "sha256:c";
  first.program_digest = second.program_digest = "sha256:p";
  ok(add_version(kVote, first));
  ok(add_version(kVote, second));
  ok(add_version({{"other"}, "vote"}, second));
  const Inventory own = ok(store_->circuits().inventory(kVote.project, {"sha256:a", "sha256:p"}));
  EXPECT_EQ(own.versions, 2U);
  EXPECT_EQ(own.files.at("sha256:a"), (Inventory::File{1, true}));
  EXPECT_EQ(own.files.at("sha256:p"), (Inventory::File{2, true}));
  const Inventory foreign = ok(store_->circuits().inventory({"other"}, {"sha256:a", "sha256:z"}));
  EXPECT_EQ(foreign.files.at("sha256:a"), (Inventory::File{0, true}));
  EXPECT_EQ(foreign.files.at("sha256:z"), (Inventory::File{0, false}));
  EXPECT_THAT(ok(store_->circuits().files_of_circuits()),
              UnorderedElementsAre("sha256:a", "sha256:b", "sha256:c", "sha256:p",
                                   built_in.circuit_digest, built_in.key_digest));
}

TEST_P(StoreConformance, ReferencesChangeWithoutANewVersion) {
  const auto set = [&](std::uint64_t version, const char* digest) {
    return store_->circuits().set_references({{kVote, version}, digest, kAnn, now_}, {});
  };
  ok(add_version(kVote, with_key("sha256:a")));
  ok(add_version({{"other"}, "vote"}, with_key("sha256:a")));
  EXPECT_EQ(ok(set(1, "sha256:r")).references_digest, "sha256:r");
  ok(set(1, "sha256:r"));
  EXPECT_EQ(code_of(set(2, "sha256:r")), ErrorCode::not_found);

  const Circuit again = ok(add_version(kVote, with_key("sha256:a")));
  EXPECT_EQ(again.id, CircuitId("default:vote@1"));
  EXPECT_EQ(again.references_digest, "sha256:r");
  EXPECT_EQ(ok(store_->circuits().circuits_of(kVote, 1)).at(0).references_digest, "sha256:r");
  EXPECT_EQ(ok(store_->circuits().find_circuit({"other:vote@1"})).references_digest, "");

  EXPECT_EQ(ok(set(1, "")).references_digest, "");
  std::vector<std::string> changes;
  for (const AuditEntry& entry : ok(store_->accounts().audit_log({.project = kVote.project}))) {
    EXPECT_EQ(entry.author, kAnn);
    changes.push_back(entry.change);
  }
  EXPECT_THAT(changes,
              ElementsAre("removed the references of vote@1",
                          "set the references of vote@1 to sha256:r", "registered vote@1"));
}

TEST_P(StoreConformance, ReferencesCountAsAFileOfTheirVersion) {
  const auto set = [&](std::uint64_t version, const char* digest) {
    ok(store_->circuits().set_references({{kVote, version}, digest, kAnn, now_}, {}));
  };
  const auto uses_of = [&](const std::string& digest) {
    const auto file = ok(store_->circuits().inventory(kVote.project, {digest})).files.at(digest);
    EXPECT_EQ(file.is_used, file.uses > 0);
    EXPECT_EQ(ok(store_->circuits().files_of_circuits()).contains(digest), file.uses > 0);
    return file.uses;
  };
  Circuit second = with_key("sha256:b");
  second.references_digest = "sha256:r";  // A registration ignores it.
  ok(add_version(kVote, with_key("sha256:a")));
  ok(add_version(kVote, second));
  EXPECT_EQ(uses_of("sha256:r"), 0U);
  set(1, "sha256:r");
  set(2, "sha256:r");
  EXPECT_EQ(uses_of("sha256:r"), 2U);
  set(2, "sha256:s");
  EXPECT_EQ(uses_of("sha256:r"), 1U);
  EXPECT_EQ(uses_of("sha256:s"), 1U);
  EXPECT_EQ(uses_of("sha256:wasm"), 2U);
  EXPECT_EQ(ok(store_->circuits().inventory(kVote.project, {})).versions, 2U);
  EXPECT_TRUE(
      ok(store_->accounts().holdings(kVote.project, now_)).at(1).files.contains("sha256:s"));

  ok(store_->circuits().delete_circuits({kVote, {{2, 0}}}));
  EXPECT_EQ(uses_of("sha256:s"), 0U);
  EXPECT_EQ(code_of(store_->circuits().set_references({{kVote, 2}, "sha256:r"}, {})),
            ErrorCode::not_found);
  set(1, "");
  EXPECT_EQ(uses_of("sha256:r"), 0U);
}

TEST_P(StoreConformance, ProjectsHaveSeparateCircuits) {
  const CircuitName other{{"other"}, "vote"};
  ok(add_version(kVote, with_key("sha256:a")));
  ok(add_version(kVote, with_key("sha256:b")));
  const Circuit first = ok(add_version(other, with_key("sha256:b")));
  EXPECT_EQ(first.id, CircuitId("other:vote@1"));
  EXPECT_EQ(ok(store_->circuits().current_circuit(other)).id, first.id);
  EXPECT_EQ(ok(store_->circuits().circuits_of(other, kNoLimit)).size(), 1U);
  EXPECT_THAT(names_of(ok(store_->circuits().registered_circuits({{"other"}, ""}, 10))),
              ElementsAre("vote@1"));
  reject("default:vote@1");
  EXPECT_EQ(current(), "vote@2");
  EXPECT_EQ(ok(store_->circuits().current_circuit(other)).id, first.id);
  EXPECT_EQ(prove("default:vote@1"), Outcome::applied);
  EXPECT_EQ(ok(store_->circuits().set_current(kVote, {.from = 2, .to = 1})), Outcome::applied);
  EXPECT_FALSE(ok(store_->circuits().find_circuit(first.id)).proven);
}

TEST_P(StoreConformance, AProofMakesItsCircuitProven) {
  ok(add_version(kVote, with_key("sha256:a")));
  const TaskId id = submit(submission("default:vote@1"));
  claim();
  assign(id, 1);
  EXPECT_FALSE(ok(store_->circuits().find_circuit({"default:vote@1"})).proven);
  EXPECT_EQ(complete(id, 1), Outcome::applied);
  EXPECT_TRUE(ok(store_->circuits().find_circuit({"default:vote@1"})).proven);
  EXPECT_EQ(find(id).key_digest, "sha256:a");
}

TEST_P(StoreConformance, WrongConstraintsRejectAProvenVersionOnlyInATrial) {
  ok(add_version(kVote, with_key("sha256:a")));
  const auto is_rejected_after = [&](const task::Labels& labels) {
    Submission asked = submission("default:vote@1");
    asked.options.labels = labels;
    const TaskId id = submit(asked);
    EXPECT_EQ(claim(), std::vector{id});
    ok(store_->tasks().fail(kTerm, id, {1}, {task::FailureCode::wrong_constraints, "row"}, now_));
    const Circuit circuit = ok(store_->circuits().find_circuit({"default:vote@1"}));
    return circuit.failure == "row" && !circuit.proven;
  };
  EXPECT_TRUE(is_rejected_after({}));
  ok(add_version(kVote, with_key("sha256:a")));
  EXPECT_EQ(prove("default:vote@1"), Outcome::applied);
  EXPECT_FALSE(is_rejected_after({}));
  EXPECT_TRUE(is_rejected_after({{task::kTrialLabel, "true"}}));
}

TEST_P(StoreConformance, UnprovenCircuitsFailWhenATaskExhaustsItsAttempts) {
  ok(add_version(kVote, with_key("sha256:a")));
  const auto failure_after = [&](const task::Failure& failure, int max_attempts = 3) {
    Submission asked = submission("default:vote@1");
    asked.options.max_attempts = max_attempts;
    const TaskId id = submit(asked);
    EXPECT_EQ(claim(), std::vector{id});
    assign(id, 1);
    EXPECT_EQ(ok(store_->tasks().fail(kTerm, id, {1}, failure, now_)), Outcome::applied);
    return ok(store_->circuits().find_circuit({"default:vote@1"})).failure;
  };
  using task::FailureCode;
  EXPECT_EQ(failure_after({FailureCode::unsatisfied, "line 3"}), "");
  EXPECT_EQ(failure_after({FailureCode::invalid_input, "no such signal"}), "");
  EXPECT_EQ(failure_after({FailureCode::witness_error, "took too long"}), "");
  EXPECT_EQ(failure_after({FailureCode::internal, "a damaged record"}), "");
  EXPECT_EQ(failure_after({FailureCode::attempts_exhausted, "a broken disk"}, 2), "");
  EXPECT_EQ(failure_after({FailureCode::attempts_exhausted, "does not verify"}), "does not verify");
  EXPECT_EQ(failure_after({FailureCode::attempts_exhausted, ""}, 10), "attempts_exhausted");

  EXPECT_EQ(ok(add_version(kVote, with_key("sha256:a"))).failure, "");
  EXPECT_EQ(failure_after({FailureCode::attempts_exhausted, "again"}), "again");
  const TaskId id = submit(submission("default:vote@1"));
  claim();
  assign(id, 1);
  EXPECT_EQ(complete(id, 1), Outcome::applied);
  EXPECT_EQ(ok(store_->circuits().find_circuit({"default:vote@1"})).failure, "");
  EXPECT_EQ(failure_after({FailureCode::attempts_exhausted, "a broken disk"}), "");
}

TEST_P(StoreConformance, AnswersToSharesSayNothingAboutTheirCircuit) {
  ok(add_version(kVote, with_key("sha256:a")));
  const auto begin = [&] {
    Submission asked = submission("default:vote@1");
    asked.statement.inputs = statement::InputKind::share;
    const TaskId id = submit(asked);
    claim();
    assign(id, 1);
    return id;
  };
  EXPECT_EQ(complete(begin(), 1), Outcome::applied);
  EXPECT_FALSE(ok(store_->circuits().find_circuit({"default:vote@1"})).proven);
  const task::Failure failure{task::FailureCode::attempts_exhausted, "a broken disk"};
  EXPECT_EQ(ok(store_->tasks().fail(kTerm, begin(), {1}, failure, now_)), Outcome::applied);
  EXPECT_EQ(ok(store_->circuits().find_circuit({"default:vote@1"})).failure, "");
}

}  // namespace zkp::cluster::store
