#include <gmock/gmock.h>
#include <nlohmann/json.hpp>

#include "base/os/file.h"
#include "base/test_source_path.h"
#include "cluster/coordinator/leader_work.h"
#include "cluster/coordinator/messages.h"
#include "cluster/coordinator/test_cluster.h"
#include "prover/circom/formats/wtns.h"
#include "prover/engine/prove.h"

// Tests the leader with real keys and proofs of PLONK and FFLONK.
namespace zkp::cluster::coordinator::proof_systems_test {
namespace {

using nlohmann::json;
using task::JsonProof;
using task::TaskId;
using Verdict = scheduler::ProofVerified::Verdict;

std::string test_file(const std::string& name) {
  return base::read_file(base::source_path("test/data/" + name)).value();
}

// Returns the JSON pointers to a proof's points and numbers.
std::vector<json::json_pointer> elements_of(const json& part, const json::json_pointer& place) {
  if (!part.is_object()) return {place};
  std::vector<json::json_pointer> found;
  for (const auto& [name, member] : part.items()) {
    if (name == "protocol" || name == "curve") continue;
    std::ranges::copy(elements_of(member, place / name), std::back_inserter(found));
  }
  return found;
}

struct System {
  std::string name;
  std::size_t element_count;  // A proof has this many points and numbers.
};

class ProofSystemTest : public CoordinatorTest, public testing::WithParamInterface<System> {
 protected:
  // Submits a task without expected signals, so that only verification can detect a wrong signal.
  TaskId submit_product() {
    const auto key = checker_.check_key({.key = base::as_bytes(zkey_)}, {}).value();
    const store::Circuit circuit{.key_digest = "sha256:product",
                                 .proof_system = key.proof_system,
                                 .verification_key_json = key.verification_key_json,
                                 .memory_bytes = key.proof_memory_bytes};
    const store::Submission submission{
        .id = TaskId::make(clock_.now(), random_),
        .project = statement::kDefaultProject,
        .statement = {store_->circuits()
                          .register_circuit({statement::kDefaultProject, "product"}, circuit, {})
                          ->id},
        .sealed_inputs = base::to_bytes("the encrypted inputs"),
        .expected = {"[null]"},
        .now = clock_.now()};
    return store_->tasks().submit(submission, 10)->task.id;
  }
  JsonProof prove_product() {
    const auto key = prover::engine::load_key(base::as_bytes(zkey_)).value();
    const auto witness = prover::circom::read_wtns(base::as_bytes(test_file("product.wtns")));
    return prover::engine::prove(*key, witness.value(),
                                 {.kernels = prover::math::portable_kernels(), .random = random_})
        .value();
  }

  const std::string zkey_ = test_file("product_" + GetParam().name + ".zkey");
};

INSTANTIATE_TEST_SUITE_P(All, ProofSystemTest,
                         testing::Values(System{"plonk", 15}, System{"fflonk", 20}),
                         [](const auto& info) { return info.param.name; });

TEST_P(ProofSystemTest, OnlyAWorkerThatAnnouncesItAndHasTheMemoryGetsTheTask) {
  publish_key();
  const auto coordinator = lead(2);
  const TaskId id = submit_product();
  v1::Hello small = hello("small"), large = hello("large");
  small.add_proof_systems(GetParam().name);
  small.set_memory_bytes(1000);
  large.add_proof_systems(GetParam().name);
  join(*coordinator, small);
  const WorkerPtr other = join(*coordinator, hello("other", 2));
  const TaskId later = submit();
  EXPECT_EQ(next_assignment(other).task_id(), later.to_string());
  EXPECT_EQ(find(id).attempt.value, 0U);

  const WorkerPtr worker = join(*coordinator, large);
  const JsonProof proof = prove_product();
  succeed(*coordinator, worker, next_assignment(worker), proof);
  EXPECT_EQ(wait_for(id, task::Status::completed).proof, proof);
}

TEST_P(ProofSystemTest, TheLeaderRejectsAProofWithAnyElementOrSignalChanged) {
  constexpr task::Term kTerm{1};
  const task::Task task = find(submit_product());
  const task::AttemptRef ref{task.id, {1}};
  LeaderWork work(*store_, *artifacts_, checker_, clock_);
  ASSERT_TRUE(work.take_over(kTerm).ok());
  ASSERT_TRUE(work.claim(kTerm, {{ref, {"worker"}, task.project, task.statement, {}}}).ok());
  const auto verdict_on = [&](const JsonProof& proof) {
    const auto checks = work.begin_checks({{{"worker"}, ref, proof}});
    const auto answers = work.store_verdicts(kTerm, {work.check(checks->at(0))});
    return std::get<scheduler::ProofVerified>(answers->at(0)).verdict;
  };

  const JsonProof right = prove_product();
  const json proof = json::parse(right.proof_json);
  const auto elements = elements_of(proof, json::json_pointer());
  ASSERT_EQ(elements.size(), GetParam().element_count);
  for (const auto& place : elements) {
    json changed = proof;
    // The changed element is still well-formed.
    changed[place] = proof[place].is_array() ? json{"1", "2", "1"} : json("7");
    EXPECT_EQ(verdict_on({changed.dump(), right.public_signals_json}), Verdict::rejected) << place;
  }
  for (const char* signals : {R"(["179"])", R"(["178", "0"])", "[]"}) {
    EXPECT_EQ(verdict_on({right.proof_json, signals}), Verdict::rejected) << signals;
  }
  EXPECT_EQ(verdict_on({test_file("proof.json"), right.public_signals_json}), Verdict::rejected);
  EXPECT_EQ(verdict_on({right.proof_json, R"(["178"])"}), Verdict::completed);
}

TEST_F(CoordinatorTest, AWorkerAnnouncesFewProofSystemsWithPrintableNames) {
  v1::Hello unprintable = hello("worker"), many = unprintable;
  unprintable.add_proof_systems("plonk\n");
  EXPECT_FALSE(read_hello(unprintable).ok());
  for (int i = 1; i < 64; ++i) many.add_proof_systems(std::to_string(i));
  EXPECT_EQ(read_hello(many).value().proof_systems.size(), 64U);
  many.add_proof_systems("plonk");
  EXPECT_FALSE(read_hello(many).ok());
}

}  // namespace
}  // namespace zkp::cluster::coordinator::proof_systems_test
