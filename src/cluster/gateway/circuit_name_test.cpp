#include "cluster/gateway/test_gateway.h"

namespace zkp::cluster::gateway {
namespace {

using nlohmann::json;
using statement::SetupKind;
using testing::HasSubstr;

// Tests for the versions of a registered circuit, "vote".
class CircuitNameTest : public GatewayTest {
 protected:
  std::string add(const std::string& verification_key_json, SetupKind setup_kind) {
    store::Circuit circuit;
    circuit.circuit_digest = "sha256:" + std::string(64, 'c');
    circuit.program_digest = "sha256:" + std::string(64, 'd');
    circuit.key_digest = base::digest_name(base::sha256(base::as_bytes(verification_key_json)));
    circuit.verification_key_json = verification_key_json;
    circuit.setup_kind = setup_kind;
    return store_->circuits()
        .register_circuit({statement::kDefaultProject, "vote"}, circuit, {})
        .value()
        .id.id_in_project();
  }
  std::string add(const ProvedCircuit& made, SetupKind setup_kind) {
    return add(made.circuit.verification_key_json, setup_kind);
  }
  // Submits and completes a task for this name. Returns the circuit of the task.
  std::string prove(const std::string& name) {
    submit(json{{"circuit_type", name}, {"inputs", {{"a", "1"}}}}.dump());
    const auto task = run_next();
    complete(task, {"{}", "[]"});
    return task.statement.circuit.id_in_project();
  }
  json verify(const std::string& name, const task::JsonProof& proof) {
    return client().post("/api/v1/verify", claim_of(name, proof).dump()).json();
  }
  io::http::TestReply use(const json& change, const std::string& name = "vote") {
    return client().request("PUT", "/api/v1/circuits/" + name + "/current", change.dump(),
                            {{"Content-Type", "application/json"}});
  }
  json show(const std::string& name) { return client().get("/api/v1/circuits/" + name).json(); }

  // Returns another circuit with as many public signals as `addition`.
  static const ProvedCircuit& proved_square() {
    static const ProvedCircuit made = prove_circuit("test", {.public_inputs = {"5"}});
    return made;
  }
};

TEST_F(CircuitNameTest, ALaterVersionDoesNotBecomeCurrent) {
  add(proved_addition(), SetupKind::contributed);
  EXPECT_EQ(prove("vote"), "vote@1");
  add(proved_square(), SetupKind::development);
  EXPECT_EQ(prove("vote@2"), "vote@2");
  EXPECT_EQ(prove("vote"), "vote@1");
  EXPECT_EQ(show("vote")["circuit"], "vote@1");
  EXPECT_EQ(verify("vote", proved_addition().proof)["verified"], true);
  EXPECT_EQ(verify("vote", proved_square().proof)["verified"], false);
  EXPECT_EQ(verify("vote@2", proved_square().proof)["verified"], true);
}

// If gamma equals delta, anybody can forge proofs from the verification key.
TEST_F(CircuitNameTest, AForgeableKeyDoesNotBecomeCurrent) {
  namespace groth16 = prover::systems::groth16;
  add(proved_addition(), SetupKind::contributed);
  EXPECT_EQ(prove("vote"), "vote@1");
  auto key =
      groth16::read_verification_key_json(proved_addition().circuit.verification_key_json).value();
  key.delta2 = key.gamma2;
  const std::vector<prover::math::Fr> signals{prover::math::Fr::from_u64(999)};
  const auto sum = prover::math::G1::from_affine(key.ic[1]) * signals[0] + key.ic[0];
  const task::JsonProof forged{groth16::write_proof_json({key.alpha1, key.beta2, -sum.to_affine()}),
                               groth16::write_public_json(signals)};
  add(groth16::write_verification_key_json(key), SetupKind::insecure);
  EXPECT_EQ(prove("vote@2"), "vote@2");
  EXPECT_EQ(show("vote")["circuit"], "vote@1");
  EXPECT_EQ(verify("vote@2", forged)["reason"], "unsafe_key");
  json allowed = claim_of("vote@2", forged);
  allowed["allow_insecure_setup"] = true;
  EXPECT_EQ(client().post("/api/v1/verify", allowed.dump()).json()["verified"], true);
  EXPECT_EQ(verify("vote", forged)["verified"], false);
  EXPECT_EQ(verify("vote", proved_addition().proof)["verified"], true);
}

TEST_F(CircuitNameTest, ReturnsTheVerifierOfTheCurrentVersion) {
  add(proved_addition(), SetupKind::contributed);
  EXPECT_EQ(prove("vote"), "vote@1");
  add(proved_square(), SetupKind::contributed);
  const json first = show("vote@1");
  EXPECT_EQ(show("vote")["verifier"], first["verifier"]);
  EXPECT_NE(show("vote@2")["verifier"], first["verifier"]);
  EXPECT_EQ(client().get("/api/v1/circuits/vote/verifier.sol?allow_insecure_setup=true").body,
            client().get(first["verifier"].get<std::string>() + "?allow_insecure_setup=true").body);
  EXPECT_EQ(client().get("/api/v1/circuits/vote@2/verification_key.json").body,
            proved_square().circuit.verification_key_json);
}

TEST_F(CircuitNameTest, TheDigestOfAKeyNamesItsVersion) {
  add(proved_addition(), SetupKind::contributed);
  add(proved_square(), SetupKind::contributed);
  const std::string digest = show("vote@2")["key_digest"];
  EXPECT_EQ(prove(digest), "vote@2");
  EXPECT_EQ(show(digest)["circuit"], "vote@2");
  EXPECT_EQ(verify(digest, proved_square().proof)["verified"], true);
  const json unknown{{"circuit_type", "sha256:" + std::string(64, '0')}, {"inputs", {{"a", "1"}}}};
  EXPECT_EQ(client().post("/api/v1/proof", unknown.dump()).status, 404U);
}

TEST_F(CircuitNameTest, TasksContainTheVersionOfTheirCircuit) {
  add(proved_addition(), SetupKind::contributed);
  auto accepted =
      client().post("/api/v1/proof", R"({"circuit_type": "vote", "inputs": {"a": "1"}})").json();
  EXPECT_EQ(accepted["circuit"], "vote@1");
  EXPECT_EQ(accepted["circuit_type"], "vote");
  EXPECT_EQ(client().post("/api/v1/proof", kAddition).json()["circuit"], "addition");
  json page = client().get("/api/v1/proof").json();
  EXPECT_EQ(page["tasks"].size(), 2U);
  for (json& task : page["tasks"]) {
    EXPECT_EQ(task["circuit"], task["circuit_type"] == "vote" ? "vote@1" : "addition");
  }
}

TEST_F(CircuitNameTest, ClientsCanChangeTheCurrentVersion) {
  add(proved_addition(), SetupKind::contributed);
  add(proved_square(), SetupKind::contributed);
  EXPECT_EQ(prove("vote@1"), "vote@1");
  EXPECT_EQ(prove("vote@2"), "vote@2");
  const auto reply = use({{"version", 2}});
  ASSERT_EQ(reply.status, 200U) << reply.body;
  EXPECT_EQ(reply.json()["circuit"], "vote@2");
  EXPECT_EQ(reply.json()["current"], true);
  EXPECT_EQ(reply.json()["previous"], "vote@1");
  EXPECT_THAT(reply.json()["notice"].get<std::string>(), HasSubstr("needs the new key"));
  EXPECT_EQ(prove("vote"), "vote@2");
  EXPECT_EQ(show("vote@1")["current"], false);
  EXPECT_EQ(verify("vote", proved_square().proof)["circuit"], "vote@2");
  EXPECT_EQ(verify("vote", proved_addition().proof)["verified"], false);
  EXPECT_EQ(verify("vote@1", proved_addition().proof)["verified"], true);
  EXPECT_EQ(use({{"version", 1}}).status, 200U) << "the change can be undone";
  EXPECT_EQ(prove("vote"), "vote@1");
}

TEST_F(CircuitNameTest, DevelopmentKeysReplaceBetterOnesOnlyWithForce) {
  add(proved_addition(), SetupKind::contributed);
  add(proved_square(), SetupKind::development);
  EXPECT_EQ(prove("vote@2"), "vote@2");
  const auto refused = use({{"version", 2}});
  EXPECT_EQ(refused.status, 409U);
  EXPECT_THAT(refused.body, HasSubstr("can forge proofs"));
  EXPECT_EQ(show("vote")["circuit"], "vote@1");
  EXPECT_EQ(use({{"version", 2}, {"force", true}}).status, 200U);
  EXPECT_EQ(show("vote")["circuit"], "vote@2");
}

TEST_F(CircuitNameTest, InsecureKeysAreNeverCurrent) {
  add(proved_addition(), SetupKind::insecure);
  EXPECT_EQ(prove("vote@1"), "vote@1");
  for (const char* path : {"", "/verifier.sol", "/verification_key.json"}) {
    const auto reply = client().get(std::string("/api/v1/circuits/vote") + path);
    EXPECT_EQ(reply.status, 409U) << path;
    EXPECT_THAT(reply.body, HasSubstr("name a version, such as vote@1"));
  }
  EXPECT_EQ(client().post("/api/v1/proof", R"({"circuit_type": "vote", "inputs": {}})").status,
            409U);
  EXPECT_EQ(verify("vote", proved_addition().proof)["status"], 409);
  EXPECT_EQ(use({{"version", 1}, {"force", true}}).status, 409U);
  EXPECT_EQ(client().get("/api/v1/circuits").json()["circuits"].back()["current"], false);
  add(proved_square(), SetupKind::development);
  EXPECT_EQ(show("vote")["circuit"], "vote@2");
  EXPECT_EQ(use({{"version", 1}, {"force", true}}).status, 409U);
  EXPECT_EQ(show("vote")["circuit"], "vote@2");
}

TEST_F(CircuitNameTest, OnlyProvenVersionsBecomeCurrent) {
  add(proved_addition(), SetupKind::contributed);
  add(proved_square(), SetupKind::contributed);
  const auto refused = use({{"version", 2}, {"force", true}});
  EXPECT_EQ(refused.status, 409U);
  EXPECT_THAT(refused.body, HasSubstr("Submit a task for vote@2 first"));
  EXPECT_EQ(use({{"version", 3}}).status, 404U);
  EXPECT_EQ(use({{"version", 1}}, "merkle_tree").status, 404U);
  for (const auto& [body, pointer] :
       {std::pair(json::object(), "/version"), std::pair(json{{"version", 0}}, "/version"),
        std::pair(json{{"version", 1}, {"force", 1}}, "/force"),
        std::pair(json{{"version", 1}, {"name", "x"}}, "/name")}) {
    const auto reply = use(body);
    EXPECT_EQ(reply.status, 422U) << body;
    EXPECT_EQ(reply.json()["errors"][0]["pointer"], pointer) << body;
  }
}

TEST_F(CircuitNameTest, ARevokedKeyNeitherProvesNorVerifiesUnderAnyName) {
  const auto revocation = [&](const char* method, const std::string& name) {
    return client().request(method, "/api/v1/circuits/" + name + "/revocation", "", {});
  };
  add(proved_addition(), SetupKind::contributed);
  add(proved_square(), SetupKind::contributed);
  EXPECT_EQ(prove("vote@1"), "vote@1");
  EXPECT_EQ(prove("vote@2"), "vote@2");
  submit(R"({"circuit_type": "vote", "inputs": {"a": "1"}})");
  for (const char* name : {"vote", "addition"}) EXPECT_EQ(revocation("PUT", name).status, 409U);
  EXPECT_EQ(revocation("PUT", "vote@3").status, 404U);
  EXPECT_EQ(revocation("PUT", "vote@1").json()["cancelled_tasks"], 1);
  const json tasks = client().get("/api/v1/proof").json()["tasks"];
  EXPECT_EQ(tasks.size(), 3U);
  for (const json& listed : tasks) {
    json task = client().get("/api/v1/proof/" + listed["task_id"].get<std::string>()).json();
    EXPECT_EQ(task.contains("key_revoked"), task["circuit"] == "vote@1");
    EXPECT_EQ(task["error"]["reason"] == "unsafe_key", task["status"] == "cancelled");
  }
  const json revoked = show("vote");
  EXPECT_EQ(revoked["status"], "revoked");
  for (const std::string& name :
       std::vector<std::string>{"vote", "vote@1", revoked["key_digest"]}) {
    EXPECT_EQ(verify(name, proved_addition().proof)["reason"], "unsafe_key") << name;
    const json task{{"circuit_type", name}, {"inputs", {{"a", "1"}}}};
    EXPECT_EQ(client().post("/api/v1/proof", task.dump()).status, 409U);
    EXPECT_EQ(client().get("/api/v1/circuits/" + name + "/verifier.sol").status, 409U);
  }
  for (const char* link : {"verifier", "verification_key"})
    EXPECT_EQ(client().get(revoked[link]).status, 409U);
  EXPECT_EQ(use({{"version", 2}}).status, 200U);
  EXPECT_EQ(use({{"version", 1}, {"force", true}}).status, 409U);
  EXPECT_EQ(client().request("DELETE", "/api/v1/circuits/vote@1", "", {}).status, 200U);
  EXPECT_EQ(verify("vote@1", proved_addition().proof)["status"], 409);
  EXPECT_EQ(revocation("DELETE", "vote@1").json()["revoked"], false);
  EXPECT_EQ(verify("vote@1", proved_addition().proof)["verified"], true);
}

TEST_F(CircuitNameTest, AMistypedNameGetsASuggestion) {
  add(proved_addition(), SetupKind::contributed);
  const auto complaint = [&](const std::string& name) {
    return client().get("/api/v1/circuits/" + name).json()["detail"].get<std::string>();
  };
  EXPECT_THAT(complaint("vtoe"), HasSubstr("no circuit of this name. Did you mean 'vote'?"));
  EXPECT_THAT(complaint("merkel_tree"), HasSubstr("Did you mean 'merkle_tree'?"));
  EXPECT_THAT(complaint("banana"), testing::EndsWith("there is no circuit of this name"));
}

}  // namespace
}  // namespace zkp::cluster::gateway
