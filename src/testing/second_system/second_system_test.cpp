#include <filesystem>

#include <gtest/gtest.h>

#include "base/os/system_random.h"
#include "network/consensus/solo/solo.h"
#include "network/http/test_client.h"
#include "network/rpc/coordinator_server.h"
#include "services/coordinator/coordinator.h"
#include "services/gateway/gateway.h"
#include "services/gateway/lookup/remote_cluster.h"
#include "services/input_seal/test_keys.h"
#include "services/worker/worker.h"
#include "testing/memory_store/memory_artifacts.h"
#include "testing/memory_store/memory_store.h"
#include "testing/second_system/square_system.h"

// The whole network with another proof system than Groth16: nothing in the services depends on it.
namespace zkp::services::second_system {
namespace {

using nlohmann::json;

class SecondSystemTest : public testing::Test {
 protected:
  SecondSystemTest() {
    std::string name = testing::TempDir() + "second_system_XXXXXX";
    folder_ = ::mkdtemp(name.data());
    coordinator_ = value(coordinator::Coordinator::start({}, {.store = *store_,
                                                              .artifacts = *artifacts_,
                                                              .consensus = consensus_,
                                                              .proofs = proofs_,
                                                              .random = random_}));
    server_ = value(network::rpc::CoordinatorServer::start(
        {}, {coordinator_->sessions(), coordinator_->administration(), *artifacts_}));
    const auto make_channel = [this](const std::string&) { return server_->in_process_channel(); };
    worker_ = value(worker::Worker::start(
        {.id = {"worker-1"},
         .data_dir = folder_,
         .memory_bytes = 1 << 30,
         .key_memory_bytes = 1 << 20,
         .key_disk_bytes = 1 << 20,
         .coordinators = {.coordinators = {"in-process"}, .make_channel = make_channel}},
        {.prover = prover_, .inputs = keys_, .random = random_}));
    cluster_ = std::make_unique<gateway::RemoteCluster>(network::rpc::AdministrationClient::Options{
        .coordinators = {"in-process"}, .make_channel = make_channel});
    gateway_ = value(gateway::Gateway::start(
        {.listen = "127.0.0.1:0", .upload_folder = folder_, .access = {.needs_api_keys = false}},
        {.store = *store_,
         .artifacts = *artifacts_,
         .seal = seal_,
         .fingerprints = fingerprints_,
         .cluster = *cluster_,
         .proofs = proofs_,
         .clock = clock_,
         .random = random_}));
  }
  ~SecondSystemTest() override {
    gateway_->stop();
    cluster_.reset();
    worker_.reset();
    server_->stop();
    coordinator_->stop();
    std::filesystem::remove_all(folder_);
  }

  template <class T>
  static T value(base::Result<T> result) {
    EXPECT_TRUE(result.ok()) << result.error().message;
    return std::move(result).value();
  }
  network::http::TestClient client() { return network::http::TestClient(gateway_->address()); }

  // Proves the request, and returns the task when it has ended.
  json prove(const json& request) {
    const auto accepted = client().post("/api/v1/proof", request.dump());
    EXPECT_EQ(accepted.status, 202U) << accepted.body;
    return client().get(accepted.header("Location") + "?wait=60s").json();
  }
  json verify(const json& task, const json& square) {
    const json claim{{"circuit_type", task["circuit"]},
                     {"proof", task["result"]["proof"]},
                     {"public_signals", {square}}};
    return client().post("/api/v1/verify", claim.dump()).json()["verified"];
  }

  std::filesystem::path folder_;
  base::SystemClock clock_;
  base::SystemRandom random_;
  const SquareSystem proofs_;
  const SquareProver prover_;
  const InputKeys keys_ = test_input_keys();
  const InputSeal seal_ = keys_.seal();
  const gateway::Fingerprints fingerprints_{base::SecretBytes(gateway::Fingerprints::kKeyBytes)};
  std::unique_ptr<network::store::Store> store_ = network::store::make_memory_store();
  std::unique_ptr<network::store::ArtifactStore> artifacts_ =
      network::store::make_memory_artifacts();
  network::consensus::Solo consensus_{
      {.node_id = "coordinator-1", .address = "in-process", .term = 1}};
  std::unique_ptr<coordinator::Coordinator> coordinator_;
  std::unique_ptr<network::rpc::CoordinatorServer> server_;
  std::unique_ptr<worker::Worker> worker_;
  std::unique_ptr<gateway::RemoteCluster> cluster_;
  std::unique_ptr<gateway::Gateway> gateway_;
};

TEST_F(SecondSystemTest, ProvesACircuitOfItsFamily) {
  const json task = prove({{"circuit_type", "square"}, {"inputs", {{"root", 12}}}});
  ASSERT_EQ(task["status"], "completed") << task;
  EXPECT_EQ(task["result"]["public_signals"], json({144}));
  EXPECT_EQ(verify(task, 144), true);
  EXPECT_EQ(verify(task, 145), false);
  const std::string id = task["task_id"];
  EXPECT_EQ(client().get("/api/v1/proof/" + id + "/calldata").body, "12\n");
  EXPECT_EQ(client().get("/api/v1/circuits").json()["circuits"][0]["statement"],
            "I know a root of this square");
  EXPECT_EQ(client().post("/api/v1/proof", R"({"circuit_type": "square", "inputs": {}})").status,
            422U);
}

TEST_F(SecondSystemTest, ProvesARegisteredCircuit) {
  std::string body;
  for (const auto& [part, content] :
       {std::pair("r1cs", "x"), std::pair("wasm", "y"), std::pair("zkey", kSquareKey.data())}) {
    body += fmt::format("--limit\r\nContent-Disposition: form-data; name=\"{}\"\r\n\r\n{}\r\n",
                        part, content);
  }
  const auto registered =
      client().request("PUT", "/api/v1/circuits/mine", body + "--limit--\r\n",
                       {{"Content-Type", "multipart/form-data; boundary=limit"}});
  ASSERT_EQ(registered.status, 201U) << registered.body;
  const json task = prove({{"circuit_type", "mine"}, {"inputs", {{"root", 3}}}});
  ASSERT_EQ(task["status"], "completed") << task;
  EXPECT_EQ(task["circuit"], "mine@1");
  EXPECT_EQ(verify(task, 9), true);
  EXPECT_EQ(client().get("/api/v1/circuits/mine").json()["status"], "available");
}

}  // namespace
}  // namespace zkp::services::second_system
