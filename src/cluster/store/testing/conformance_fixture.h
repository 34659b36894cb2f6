#pragma once

#include <filesystem>
#include <functional>
#include <memory>
#include <ostream>
#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/os/test_files.h"
#include "cluster/store/store.h"
#include "cluster/store/testing/test_claims.h"
#include "cluster/store/testing/test_fixture.h"

// The fixture of the conformance tests: a new store, and functions for common steps.
namespace zkp::cluster::store {

using base::ErrorCode;
using task::Status;
using testing::ElementsAre;
using testing::IsEmpty;

struct Driver {
  std::string name;
  // Opens an empty store. `folder` is empty, and is removed after the store is closed.
  std::function<std::unique_ptr<Store>(const std::filesystem::path& folder)> open;

  friend void PrintTo(const Driver& driver, std::ostream* out) { *out << driver.name; }
};

class StoreConformance : public DriverTest, public testing::WithParamInterface<Driver> {
 protected:
  static constexpr Term kTerm{7};

  StoreConformance() {
    store_ = GetParam().open(folder_.path());
    EXPECT_TRUE(store_->take_leadership(kTerm).ok());
  }

  TaskId submit(const Submission& submission) {
    return ok(store_->tasks().submit(submission, kNoLimit)).task.id;
  }
  TaskId submit() { return submit(submission()); }
  task::Task find(const TaskId& id) { return ok(store_->tasks().find(id)); }

  static Circuit circuit(const std::string& id, const std::string& key = "sha256:key") {
    Circuit circuit;
    circuit.id = CircuitId::parse(id).value();
    circuit.circuit_digest = "sha256:r1cs";
    circuit.key_digest = key;
    circuit.verification_key_json = "{}";
    circuit.setup_kind = SetupKind::development;
    circuit.constraint_count = 12;
    circuit.memory_bytes = std::uint64_t{5} << 32;
    return circuit;
  }
  // Gives a built-in circuit its key, so that its tasks can be claimed.
  void publish(const std::string& id = "test/1") {
    ok(store_->circuits().publish_circuit(kTerm, circuit(id)));
  }

  base::Result<Circuit> add_version(const CircuitName& name, const Circuit& circuit) {
    return store_->circuits().register_circuit(name, circuit, kAnn);
  }

  ApiKey new_key(const std::string& project = "default") {
    now_ += std::chrono::milliseconds(1);
    ApiKey key;
    key.project = {project};
    key.role = Role::submit;
    key.max_requests_per_second = 20;
    key.max_pending_tasks = 500;
    key.label = "Ann's laptop";
    key.created_at = now_;
    issue_api_key(key, random_);
    return key;
  }

  std::vector<TaskId> claim(std::size_t limit = 100) {
    std::vector<TaskId> ids;
    for (const auto& task : ok(claim_first(*store_, kTerm, limit, now_))) ids.push_back(task.id);
    return ids;
  }
  // These return a new task in the given state. REQUIRES: no other task can be claimed.
  TaskId claimed_task() {
    const TaskId id = submit();
    publish();
    EXPECT_EQ(claim(), std::vector{id});
    return id;
  }
  TaskId running_task() {
    const TaskId id = claimed_task();
    EXPECT_EQ(start(id, 1), Outcome::applied);
    return id;
  }
  // Returns a pending task whose first attempt was released.
  TaskId released_task() {
    const TaskId id = running_task();
    EXPECT_EQ(release(id, 1, {.not_before = now_}), Outcome::applied);
    return id;
  }

  // Claims one task for a worker. claim() instead takes the first tasks of the queue.
  Outcome assign(const TaskId& id, std::uint64_t attempt, const std::string& worker = "worker-1") {
    return ok(claim_one(*store_, kTerm, id, {attempt}, {worker}, now_)) ? Outcome::applied
                                                                        : Outcome::superseded;
  }
  Outcome start(const TaskId& id, std::uint64_t attempt) {
    return ok(start_one(*store_, kTerm, id, {attempt}, now_));
  }
  Outcome complete(const TaskId& id, std::uint64_t attempt) {
    return ok(complete_one(*store_, kTerm, id, {attempt}, kProof, now_));
  }
  Outcome release(const TaskId& id, std::uint64_t attempt, const task::Release& release) {
    return ok(store_->tasks().release(kTerm, id, {attempt}, release, now_));
  }
  Outcome fail(const TaskId& id, std::uint64_t attempt) {
    return ok(store_->tasks().fail(kTerm, id, {attempt}, kFailure, now_));
  }
  // Submits and completes a task of this circuit, which sets Circuit::proven.
  Outcome prove(const std::string& circuit) {
    const TaskId id = submit(submission(circuit));
    EXPECT_EQ(claim(), std::vector{id});
    return complete(id, 1);
  }
  // Fails a task of this circuit after all attempts, so that the circuit fails too.
  void reject(const std::string& circuit) {
    const TaskId id = submit(submission(circuit));
    EXPECT_EQ(claim(), std::vector{id});
    const task::Failure failure{task::FailureCode::attempts_exhausted, "does not verify"};
    EXPECT_EQ(ok(store_->tasks().fail(kTerm, id, {1}, failure, now_)), Outcome::applied);
  }
  // Returns the current version of "vote".
  std::string current() {
    const Circuit circuit = ok(store_->circuits().current_circuit(kVote));
    EXPECT_TRUE(circuit.current);
    EXPECT_EQ(ok(store_->circuits().find_circuit(circuit.id)).current, true);
    return circuit.id.id_in_project();
  }
  void cancel(const TaskId& id) { ok(store_->tasks().cancel(id, now_)); }
  std::vector<task::AttemptRecord> attempts(const TaskId& id) {
    return ok(store_->tasks().attempts_of(id));
  }

  inline static const CircuitName kVote{statement::kDefaultProject, "vote"};
  inline static const Author kAnn{"operator ann"};
  inline static const task::JsonProof kProof{R"({"pi_a":["1"]})", R"(["1","2"])", "e30.e30.c2ln"};
  inline static const task::Failure kFailure{task::FailureCode::unsatisfied, "constraint 3"};

  const base::TemporaryFolder folder_;
  std::unique_ptr<Store> store_;
};

}  // namespace zkp::cluster::store
