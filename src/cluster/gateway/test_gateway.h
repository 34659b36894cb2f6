#pragma once

#include <atomic>
#include <memory>
#include <mutex>
#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/crypto/sha256.h"
#include "base/os/system_random.h"
#include "base/test_timeout.h"
#include "cluster/catalogue/catalogue.h"
#include "cluster/gateway/gateway.h"
#include "cluster/input_seal/test_keys.h"
#include "cluster/proofs/checking/circom_checker.h"
#include "cluster/store/memory/memory_artifacts.h"
#include "cluster/store/memory/memory_store.h"
#include "cluster/store/testing/faulty_store.h"
#include "cluster/store/testing/test_claims.h"
#include "io/http/test_client.h"
#include "prover/systems/groth16/at_once.h"
#include "prover/systems/groth16/formats/json.h"

// The fixture of the gateway's tests: a gateway with a memory store. The test itself acts as the
// leader and its workers.
namespace zkp::cluster::gateway {

class TestClock final : public base::Clock {
 public:
  [[nodiscard]] base::Time now() const override { return base::from_unix_ms(now_ms_); }
  void advance(base::Duration by) { now_ms_ += by.count(); }

 private:
  std::atomic<std::int64_t> now_ms_ = 1'700'000'000'000;
};

class TestCluster final : public ClusterView {
 public:
  [[nodiscard]] ClusterState cluster() const override {
    const std::lock_guard lock(mutex_);
    return state_;
  }
  void set(ClusterState state) {
    const std::lock_guard lock(mutex_);
    state_ = std::move(state);
  }

 private:
  mutable std::mutex mutex_;
  ClusterState state_;
};

struct ProvedCircuit {
  store::Circuit circuit;
  task::JsonProof proof;
};

inline ProvedCircuit prove_circuit(const char* type, const catalogue::Inputs& inputs) {
  namespace groth16 = prover::systems::groth16;
  base::SystemRandom random;
  const auto& kernels = prover::math::portable_kernels();
  const auto shape = catalogue::shape_of(type, inputs).value();
  const auto system = catalogue::build(shape).value();
  const auto witness = catalogue::solve(shape, inputs).value();
  const auto key = groth16::setup(system, {.kernels = kernels, .random = random}).value();
  const auto proof =
      groth16::prove_at_once(key, witness, {.kernels = kernels, .random = random}).value();

  ProvedCircuit made;
  made.circuit.id = shape;
  made.circuit.ready = true;
  made.circuit.circuit_digest = "sha256:" + std::string(64, 'c');
  made.circuit.key_digest = base::digest_name(base::sha256(base::as_bytes(shape.id())));
  made.circuit.verification_key_json = groth16::write_verification_key_json(key.verifying);
  made.circuit.setup_kind = statement::SetupKind::development;
  made.circuit.constraint_count = system.constraint_count();
  made.proof = {groth16::write_proof_json(proof),
                groth16::write_public_json(groth16::public_signals_of(key, witness).value())};
  return made;
}

// Returns the circuit `addition` with a proof of 3 + 4 = 7.
inline const ProvedCircuit& proved_addition() {
  static const ProvedCircuit made = prove_circuit("addition", {.private_inputs = {"3", "4"}});
  return made;
}

// Returns the body of POST /api/v1/verify for this proof.
inline nlohmann::json claim_of(const std::string& circuit, const task::JsonProof& proof) {
  return {{"circuit_type", circuit},
          {"proof", nlohmann::json::parse(proof.proof_json)},
          {"public_signals", nlohmann::json::parse(proof.public_signals_json)}};
}

class GatewayTest : public testing::Test {
 protected:
  static constexpr const char* kAddition =
      R"({"circuit_type": "addition", "private_inputs": ["3", "4"]})";

  GatewayTest() {
    options_.listen = "127.0.0.1:0";
    options_.version = "1.2.3";
    options_.access.needs_api_keys = false;
    options_.store_threads = 4;
    options_.reuse_ready = options_.reuse_statistics = std::chrono::milliseconds(0);
    cluster_.set({.leader = {{"coordinator-1"}}, .term = 1});
    EXPECT_TRUE(store_->take_leadership(kTerm).ok());
  }

  base::Result<std::unique_ptr<Gateway>> new_gateway(store::Store& store,
                                                     const Fingerprints& fingerprints) {
    return Gateway::start(
        options_, {store, *artifacts_, seal_, fingerprints, cluster_, *checker_, clock_, random_});
  }
  // Replaces the gateway by one with the current options.
  void start_on(store::Store& store) {
    gateway_.reset();
    checker_ = std::make_unique<proofs::CircomChecker>(
        proofs::CircomChecker::Options{.kernels = prover::math::portable_kernels(),
                                       .random = random_,
                                       .trusted_powers = trusted_powers_});
    auto gateway = new_gateway(store, fingerprints_);
    ASSERT_TRUE(gateway.ok()) << gateway.error().message;
    gateway_ = *std::move(gateway);
  }
  void start() { start_on(*store_); }
  void SetUp() override { start(); }

  io::http::TestClient client() { return io::http::TestClient(gateway_->address()); }

  // Stores a new API key of the project as the operator would, and returns the key's text.
  std::string issue(const std::string& project, store::Role role, store::ApiKey key = {}) {
    key.project = {project};
    key.role = role;
    key.created_at = clock_.now();
    const std::string text = issue_api_key(key, random_);
    EXPECT_TRUE(store_->accounts().add_api_key(key, {"operator ann"}).ok());
    return text;
  }

  static std::string id_of(const std::string& api_key) { return api_key.substr(4, 16); }

  task::TaskId submit(const std::string& body) {
    const auto reply = client().post("/api/v1/proof", body);
    EXPECT_EQ(reply.status, 202U) << reply.body;
    return task::TaskId::parse(reply.json()["task_id"].get<std::string>()).value();
  }

  void publish(const ProvedCircuit& made) {
    EXPECT_TRUE(store_->circuits().publish_circuit(kTerm, made.circuit).ok());
  }
  // Claims the next task, and starts it on worker-1.
  task::Task run_next() {
    const auto task = claim_first(*store_, kTerm, 1, clock_.now()).value().at(0);
    clock_.advance(base::Duration(3));
    EXPECT_TRUE(start_one(*store_, kTerm, task.id, task.attempt, clock_.now()).ok());
    return task;
  }
  // Returns the task's inputs as a worker would decrypt them.
  std::string inputs_of(const task::Task& task) {
    const auto circuit = store_->circuits().find_circuit(task.statement.circuit).value();
    const InputOwner owner{task.id, task.project, circuit.id, circuit.key_digest,
                           circuit.program_digest};
    const auto sealed = store_->tasks().sealed_inputs(task.id).value();
    return base::to_string(keys_.open(owner, sealed).value().reveal());
  }
  void complete(const task::Task& task, const task::JsonProof& proof) {
    clock_.advance(base::Duration(41));
    EXPECT_TRUE(complete_one(*store_, kTerm, task.id, task.attempt, proof, clock_.now()).ok());
  }

  void fail(const task::Task& task, task::FailureCode code, const char* why) {
    EXPECT_TRUE(store_->tasks().fail(kTerm, task.id, task.attempt, {code, why}, clock_.now()).ok());
  }

  static constexpr task::Term kTerm{1};
  Gateway::Options options_;
  const std::unique_ptr<store::Store> store_ = store::make_memory_store();
  store::FaultyStore faulty_{*store_};  // A gateway uses it after start_on(faulty_).
  std::unique_ptr<store::ArtifactStore> artifacts_ = store::make_memory_artifacts();
  const InputKeys keys_ = test_input_keys();
  const InputSeal seal_ = keys_.seal();
  const Fingerprints fingerprints_{base::SecretBytes(Fingerprints::kKeyBytes)};
  TestCluster cluster_;
  TestClock clock_;
  base::SystemRandom random_;
  base::ByteView trusted_powers_;
  std::unique_ptr<proofs::Checker> checker_;
  std::unique_ptr<Gateway> gateway_;
};

}  // namespace zkp::cluster::gateway
