#include <future>

#include "base/hex.h"
#include "base/os/test_files.h"
#include "cluster/gateway/test_circuit_files.h"
#include "cluster/gateway/test_gateway.h"
#include "cluster/input_seal/sealed_parts.h"
#include "cluster/store/tasks.h"

namespace zkp::cluster::gateway {
namespace {

// Tests uploads: witnesses, shares and circuit files that arrive in parts.

using io::http::TestReply;
using nlohmann::json;
using testing::HasSubstr;

class PartsTest : public GatewayTest {
 protected:
  static constexpr std::size_t kPart = 200;
  static constexpr const char* kOrigin = "https://shop.example";

  PartsTest() {
    options_.access = {.needs_api_keys = true,
                       .key_refresh_interval = std::chrono::milliseconds(10)};
    options_.cors_origins = {kOrigin};
    options_.upload_part_bytes = kPart;
    options_.max_small_witness_bytes = 300;
    options_.sweep = std::chrono::milliseconds(2);
  }
  void SetUp() override {
    start();
    ASSERT_EQ(put_circuit({{"wasm", program_of_wires(5)}, {"zkey", zkey_}}).status, 201U);
  }

  std::string new_token(const std::string& visitor) {
    const json wanted{{"circuits", {"product"}},
                      {"origin", kOrigin},
                      {"visitor", visitor},
                      {"most_request_kib", 1},
                      {"most_requests_per_second", 1000}};
    return send("POST", "/api/v1/tokens", wanted.dump()).json().at("token");
  }

  TestReply send(const std::string& method, const std::string& path, const std::string& body = "",
                 const std::string& type = "application/json") {
    io::http::TestClient::Headers headers{{"Content-Type", type},
                                          {"Authorization", "Bearer " + key_}};
    if (!idempotency_key_.empty()) headers.emplace_back("Idempotency-Key", idempotency_key_);
    if (!key_.starts_with("zkp_") || key_.size() > 100) headers.emplace_back("Origin", kOrigin);
    return client().request(method, path, body, headers);
  }
  TestReply put_circuit(const std::vector<Part>& parts) {
    return send("PUT", "/api/v1/circuits/product", multipart(parts),
                "multipart/form-data; boundary=limit");
  }
  TestReply post_parts(const std::vector<Part>& parts) {
    return send("POST", "/api/v1/proof", multipart(parts), "multipart/form-data; boundary=limit");
  }
  TestReply begin(const std::string& kind, const std::string& file) {
    json body{{"kind", kind},
              {"size_bytes", file.size()},
              {"sha256", base::to_hex(base::sha256(base::as_bytes(file)))}};
    if (kind == "witness" || kind == "share") body["circuit_type"] = "product";
    return send("POST", "/api/v1/uploads", body.dump());
  }
  TestReply put_part(const std::string& id, std::size_t number, const std::string& file) {
    return send("PUT", "/api/v1/uploads/" + id + "/parts/" + std::to_string(number),
                file.substr(number * kPart, kPart), "application/octet-stream");
  }
  std::string upload(const std::string& kind, const std::string& file) {
    const json begun = begin(kind, file).json();
    for (const json& number : begun.at("missing_parts")) {
      EXPECT_EQ(put_part(begun["upload_id"], number, file).status, 200U);
    }
    return begun["upload_id"];
  }
  TestReply submit_upload(const std::string& id, const std::string& circuit = "product") {
    return send("POST", "/api/v1/proof", json{{"circuit_type", circuit}, {"upload_id", id}}.dump());
  }

  // Returns the next task's decrypted inputs. Expects that the stored parts do not reveal them.
  std::string next_inputs() {
    const auto task = run_next();
    const auto circuit = store_->circuits().find_circuit(task.statement.circuit).value();
    const auto parts = read_parts_reference(store_->tasks().sealed_inputs(task.id).value()).value();
    const auto fetch = [&](std::size_t number) {
      auto part = read_artifact(*artifacts_, store::part_name(task.id, number));
      EXPECT_THAT(base::to_string(part.value()), testing::Not(HasSubstr("sssssssssssssss")));
      return part;
    };
    const InputOwner owner{task.id, task.project, circuit.id, circuit.key_digest,
                           circuit.program_digest};
    return base::to_string(open_parts(keys_, owner, parts, fetch).value().reveal());
  }
  bool nothing_is_left() {
    return base::eventually([&] {
      return artifacts_->uploads_with_parts()->empty() && store_->uploads().ids()->empty();
    });
  }
  // Returns a padded witness. Readers ignore what follows the last section.
  static std::string witness_of(std::size_t size_bytes) {
    std::string witness = test_file("product.wtns");
    witness.resize(size_bytes, 's');
    return witness;
  }

  const std::string admin_ = issue("default", store::Role::admin);
  std::string key_ = admin_, idempotency_key_;
  const std::string zkey_ = test_file("product.zkey"), witness_ = witness_of(700);
  const Part task_{"task", R"({"circuit_type": "product"})"};
};

TEST_F(PartsTest, LargeWitnessesCanNeedUniformTiming) {
  put_circuit({{"wasm", program_of_wires(5)}, {"zkey", zkey_}, {"timing", "fastest"}});
  json task{{"circuit_type", "product"}, {"timing", "uniform"}};
  EXPECT_EQ(post_parts({{"task", task.dump()}, {"witness", witness_}}).status, 409U);
  task["upload_id"] = upload("witness", witness_);
  key_ = new_token("visitor");
  EXPECT_EQ(
      send("POST", "/api/v1/proof", R"({"circuit_type": "product", "timing": "uniform"})").status,
      409U);
  key_ = admin_;
  EXPECT_EQ(send("POST", "/api/v1/proof", task.dump()).status, 409U);
  put_circuit({{"wasm", program_of_wires(5)}, {"zkey", zkey_}, {"timing", "uniform"}});
  EXPECT_EQ(send("POST", "/api/v1/proof", task.dump()).status, 202U);
}

TEST_F(PartsTest, WitnessesOfEachKindTakeLabels) {
  const auto task_with = [](const char* order) {
    return json{{"circuit_type", "product"}, {"labels", {{"order", order}}}};
  };
  for (const std::size_t size_bytes : {290U, 700U}) {
    idempotency_key_ = std::to_string(size_bytes);
    const auto post = [&](const char* order) {
      return post_parts({{"task", task_with(order).dump()}, {"witness", witness_of(size_bytes)}});
    };
    EXPECT_EQ(post("1").json()["labels"], task_with("1")["labels"]);
    EXPECT_EQ(post("1").status, 202U);
    EXPECT_EQ(post("2").status, 409U);
  }
  idempotency_key_ = "upload";
  const auto post = [&](const std::string& id, const char* order) {
    json task = task_with(order);
    task["upload_id"] = id;
    return send("POST", "/api/v1/proof", task.dump());
  };
  const std::string first = upload("witness", witness_);
  EXPECT_EQ(post(first, "1").status, 202U);
  EXPECT_EQ(post(first, "2").status, 409U);
  const std::string second = upload("witness", witness_);
  EXPECT_EQ(post(second, "2").status, 409U);
  EXPECT_EQ(post(second, "1").json()["task_id"], first);
  EXPECT_EQ(send("GET", "/api/v1/proof?label=order=1").json()["tasks"].size(), 3U);
}

TEST_F(PartsTest, ContinuesOnAnotherGatewayAndEndsWithItsTask) {
  const TestReply first = begin("witness", witness_);
  ASSERT_EQ(first.status, 201U) << first.body;
  const std::string id = first.json()["upload_id"];
  EXPECT_EQ(put_part(id, 3, witness_).status, 200U);
  EXPECT_EQ(put_part(id, 0, witness_).status, 200U);
  EXPECT_THAT(submit_upload(id).body, HasSubstr("lacks 2 of its 4 parts, the first is part 1"));

  start();
  const TestReply again = begin("witness", witness_);
  EXPECT_EQ(again.status, 200U);
  EXPECT_EQ(again.json()["missing_parts"], json({1, 2}));
  EXPECT_EQ(upload("witness", witness_), id);
  EXPECT_EQ(put_part(id, 1, std::string(700, 'x')).status, 200U);  // The stored part stays.
  EXPECT_EQ(submit_upload(id, "test/1").status, 409U);
  EXPECT_EQ(submit_upload(id).json()["task_id"], id);
  EXPECT_EQ(submit_upload(id).json()["task_id"], id);
  EXPECT_EQ(send("DELETE", "/api/v1/uploads/" + id).status, 409U);
  EXPECT_EQ(next_inputs(), witness_);

  const TestReply small = post_parts({task_, {"witness", witness_of(300)}});
  const auto expected_of = [&](const std::string& task) {
    return expected_signals_of(*store_, task::TaskId::parse(task).value()).value();
  };
  EXPECT_EQ(expected_of(id), expected_of(small.json()["task_id"]));
  EXPECT_EQ(send("DELETE", "/api/v1/proof/" + id).status, 200U);
  EXPECT_TRUE(nothing_is_left());
  EXPECT_EQ(submit_upload(id).json()["status"], "cancelled");
}

TEST_F(PartsTest, TheSameIdempotencyKeyFindsTheTaskOfAnEarlierUpload) {
  idempotency_key_ = "order-1";
  const std::string id = upload("witness", witness_);
  ASSERT_EQ(submit_upload(id).status, 202U);
  const std::string second = upload("witness", witness_);
  EXPECT_NE(second, id);
  EXPECT_EQ(submit_upload(second).json()["task_id"], id);
  EXPECT_EQ(send("GET", "/api/v1/uploads/" + second).status, 404U);
  EXPECT_EQ(submit_upload(upload("witness", witness_of(701))).status, 409U);
  idempotency_key_ = "order-2";
  EXPECT_THAT(submit_upload(id).body, HasSubstr("another request has used this upload"));
}

// Otherwise the leader would expect other signals than the worker proves, and blame the worker.
TEST_F(PartsTest, TheFirstPartCannotChangeItsPublicSignals) {
  const std::string id = upload("witness", witness_);
  std::string other = witness_;
  other[76 + 32] ^= 1;
  EXPECT_EQ(put_part(id, 0, other).status, 409U);
  EXPECT_EQ(put_part(id, 0, witness_).status, 200U);
}

TEST_F(PartsTest, NamesWhatIsWrong) {
  const auto first_part = [&](const std::string& file) {
    const TestReply reply = put_part(begin("witness", file).json()["upload_id"], 0, file);
    EXPECT_EQ(reply.status, 422U) << reply.body;
    return reply.body;
  };
  EXPECT_THAT(first_part(witness_.substr(0, 210)), HasSubstr("incomplete"));
  EXPECT_THAT(first_part(zkey_), HasSubstr("proving key"));
  EXPECT_THAT(first_part(base::piped_through("gzip", witness_)), HasSubstr("compressed"));

  const std::string id = begin("witness", witness_).json()["upload_id"];
  const std::string parts = "/api/v1/uploads/" + id + "/parts/";
  EXPECT_THAT(send("PUT", parts + "4", "x").body, HasSubstr("want a part from 0 to 3, got 4"));
  EXPECT_THAT(send("PUT", parts + "3", "x").body, HasSubstr("want 100 bytes, got 1"));
  EXPECT_EQ(send("PUT", parts + "1", std::string(kPart + 1, 'x')).status, 413U);
  for (const char* number : {"-1", "1x", "99999999999999999999"}) {
    EXPECT_EQ(send("PUT", parts + number, "x").status, 400U) << number;
  }
  EXPECT_EQ(send("GET", "/api/v1/uploads/none").status, 404U);
  EXPECT_EQ(send("POST", "/api/v1/uploads", R"({"kind": "ptau", "size_bytes": 0, "sha256": 1})")
                .json()["errors"]
                .size(),
            3U);
  EXPECT_EQ(submit_upload(upload("zkey", zkey_)).status, 422U);
}

TEST_F(PartsTest, BelongsToItsProjectRoleAndVisitor) {
  const std::string witness = upload("witness", witness_), key = upload("zkey", zkey_);
  const std::string ann = new_token("ann"), bob = new_token("bob");
  key_ = issue("other", store::Role::admin);
  EXPECT_EQ(put_part(witness, 0, witness_).status, 404U);
  EXPECT_EQ(send("DELETE", "/api/v1/uploads/" + witness).status, 404U);
  EXPECT_EQ(submit_upload(witness).status, 404U);
  key_ = issue("default", store::Role::submit);
  EXPECT_EQ(begin("zkey", zkey_).status, 403U);
  EXPECT_EQ(send("DELETE", "/api/v1/uploads/" + key).status, 404U);

  key_ = ann;
  EXPECT_EQ(submit_upload(witness).status, 404U);
  EXPECT_EQ(begin("wasm", "x").status, 403U);
  EXPECT_EQ(begin("witness", witness_of(1025)).status, 413U);
  const std::string own = upload("witness", witness_);
  EXPECT_NE(own, witness);
  for (std::size_t i = 1; i <= 4; ++i) {
    EXPECT_EQ(begin("witness", witness_of(700 + i)).status, i < 4 ? 201U : 429U);
  }
  key_ = bob;
  EXPECT_EQ(submit_upload(own).status, 404U);
  key_ = ann;
  EXPECT_EQ(submit_upload(own).status, 202U);
}

TEST_F(PartsTest, HasLimitsAndAQuota) {
  options_.max_witness_bytes = 701;
  options_.max_project_bytes = 1400;
  start();
  EXPECT_EQ(begin("witness", witness_of(702)).status, 413U);
  EXPECT_EQ(post_parts({task_, {"witness", witness_of(702)}}).status, 413U);
  const std::string id = upload("witness", witness_);
  EXPECT_EQ(begin("witness", witness_of(701)).status, 429U);
  EXPECT_EQ(send("DELETE", "/api/v1/uploads/" + id).status, 200U);
  EXPECT_TRUE(nothing_is_left());
  EXPECT_EQ(begin("witness", witness_of(701)).status, 201U);
}

TEST_F(PartsTest, ALargeWitnessInOneRequestBecomesAnUpload) {
  for (const std::size_t size : {301U, 399U, 400U, 401U, 4001U}) {
    const std::string witness = witness_of(size);
    idempotency_key_ = std::to_string(size);
    const TestReply reply = post_parts({task_, {"witness", witness}});
    ASSERT_EQ(reply.status, 202U) << reply.body;
    EXPECT_EQ(next_inputs(), witness);
    const json id = reply.json()["task_id"];
    EXPECT_EQ(post_parts({{"witness", witness}, task_}).json()["task_id"], id);
    EXPECT_EQ(
        post_parts({task_, {"witness", base::piped_through("gzip", witness)}}).json()["task_id"],
        id);
    EXPECT_EQ(artifacts_->uploads_with_parts()->size(), 1U);
    send("DELETE", "/api/v1/proof/" + id.get<std::string>());
    EXPECT_TRUE(nothing_is_left());
  }
  idempotency_key_ = "";
  EXPECT_EQ(post_parts({task_, {"share", std::string(500, 's')}}).status, 202U);
  EXPECT_EQ(next_inputs(), std::string(500, 's'));
}

TEST_F(PartsTest, ARequestThatFailsLeavesNothing) {
  std::string cut = witness_;
  cut[61] = 1;  // The header now claims 256 more values.
  cut[69] = 32;
  EXPECT_THAT(post_parts({task_, {"witness", cut}}).body,
              HasSubstr("has 261 values, the circuit 5 wires"));
  EXPECT_EQ(post_parts({task_, {"witness", witness_}, {"more", "x"}}).status, 422U);
  options_.max_pending = 0;
  start();
  EXPECT_EQ(post_parts({task_, {"witness", witness_}}).status, 429U);
  EXPECT_TRUE(nothing_is_left());
}

TEST_F(PartsTest, DeletesOrphanedAndExpiredUploads) {
  const auto orphan = task::TaskId::make(clock_.now(), random_);
  const auto expired = task::TaskId::make(clock_.now(), random_);
  ASSERT_TRUE(store_->uploads().add({.id = expired}).ok());
  for (const auto& id : {orphan, expired}) {
    ASSERT_TRUE(artifacts_->put_part(id, 0, base::as_bytes("x")).ok());
  }
  EXPECT_TRUE(nothing_is_left());
}

TEST_F(PartsTest, RegistersACircuitFromUploads) {
  const std::string r1cs = base::piped_through("gzip", test_file("product.r1cs"));
  const Part wasm{"wasm", program_of_wires(5)}, zkey{"zkey_upload", upload("zkey", zkey_)};
  const Part constraints{"r1cs_upload", upload("r1cs", r1cs) + "\n"};
  EXPECT_EQ(put_circuit({wasm, zkey, {"zkey", zkey_}}).status, 422U);
  EXPECT_EQ(put_circuit({wasm, {"zkey_upload", constraints.content}}).status, 422U);
  EXPECT_EQ(put_circuit({wasm, {"zkey_upload", "none"}}).status, 404U);
  EXPECT_EQ(put_circuit({{"wasm", program_of_wires(6)}, zkey}).status, 422U);
  const TestReply reply = put_circuit({wasm, zkey, constraints});
  ASSERT_EQ(reply.status, 201U) << reply.body;
  const std::string digest = base::digest_name(base::sha256(base::as_bytes(zkey_)));
  EXPECT_EQ(reply.json()["key_digest"], digest);
  EXPECT_TRUE(nothing_is_left());

  const std::string damaged = begin("zkey", zkey_).json()["upload_id"];
  put_part(damaged, 1, std::string(zkey_.size(), 'x'));
  upload("zkey", zkey_);
  EXPECT_EQ(put_circuit({wasm, {"zkey_upload", damaged}}).json()["reason"], "damaged_file");
  EXPECT_TRUE(nothing_is_left());
}

TEST_F(PartsTest, ARegistrationWithOtherReferencesIsNoRepetition) {
  const Part wasm{"wasm", test_file("product.wasm")};
  const Part zkey{"zkey_upload", upload("zkey", zkey_)};
  const Part reference{"reference", R"({"x": 1, "y": 2})"};
  ASSERT_EQ(put_circuit({wasm, zkey, reference}).status, 201U);
  EXPECT_EQ(put_circuit({wasm, zkey, reference}).status, 200U);
  EXPECT_THAT(put_circuit({wasm, zkey, reference, reference}).body, HasSubstr("upload_lost"));
}

TEST_F(PartsTest, RecognizesTheFingerprintsOfDataFormat1) {
  Fingerprints fingerprints{base::SecretBytes(Fingerprints::kKeyBytes)};
  fingerprints.set_format_1_key(SharedKey(base::SecretBytes(SharedKey::kBytes)));
  gateway_ = new_gateway(*store_, fingerprints).value();
  const auto store_task = [&](const char* key, std::initializer_list<base::ByteView> parts) {
    const auto id = task::TaskId::make(clock_.now(), random_);
    idempotency_key_ = key;
    const auto hashed =
        store::RequestIdentity{key, fingerprints.compute_for_parts(parts).at(1)}.hashed(
            statement::kDefaultProject);
    EXPECT_TRUE(store_->tasks()
                    .submit({.id = id,
                             .project = statement::kDefaultProject,
                             .statement = {"default:product@1"},
                             .idempotency_key = hashed.key,
                             .request_digest = hashed.request_digest,
                             .now = clock_.now()},
                            10)
                    .ok());
    return id.to_string();
  };
  const std::string body = kAddition, witness = witness_of(300);
  const std::string with_inputs = store_task("inputs", {base::as_bytes(body)});
  EXPECT_EQ(send("POST", "/api/v1/proof", body).json()["task_id"], with_inputs);
  const std::string with_witness =
      store_task("witness", {base::as_bytes(task_.content), base::as_bytes(witness)});
  EXPECT_EQ(post_parts({task_, {"witness", witness}}).json()["task_id"], with_witness);
  gateway_.reset();
}

// The gateway looks for the earlier task of JSON at a moment that depends on the body's size.
enum class Way { short_json, medium_json, long_json, batch, small_witness, large_witness, upload };

// Tests repeated requests for each way to submit a task.
class RepetitionTest : public PartsTest, public testing::WithParamInterface<Way> {
 protected:
  RepetitionTest() { idempotency_key_ = "once"; }

  // Returns the task's id, or the status of the refusal.
  json post(int priority = 5) {
    const TestReply reply =
        send_task({{"circuit_type", "product"}, {"options", {{"priority", priority}}}});
    const json answer =
        GetParam() == Way::batch ? reply.json()["results"][0].front() : reply.json();
    return answer.value("task_id", answer.at("status"));
  }
  TestReply send_task(json task) {
    const Way way = GetParam();
    if (way == Way::small_witness || way == Way::large_witness) {
      return post_parts(
          {{"task", task.dump()}, {"witness", witness_of(way == Way::small_witness ? 300 : 700)}});
    }
    if (way == Way::upload) {
      if (upload_id_.empty()) upload_id_ = upload("witness", witness_);
      task["upload_id"] = upload_id_;
    } else {
      task["inputs"] = {{"a", 1}};
    }
    if (way == Way::batch) return send("POST", "/api/v1/proofs", json{{"tasks", {task}}}.dump());
    const std::size_t padding = way == Way::long_json ? 20'000 : way == Way::medium_json ? 300 : 0;
    return send("POST", "/api/v1/proof", task.dump() + std::string(padding, ' '));
  }

  std::string upload_id_;
};
INSTANTIATE_TEST_SUITE_P(Ways, RepetitionTest,
                         testing::Values(Way::short_json, Way::medium_json, Way::long_json,
                                         Way::batch, Way::small_witness, Way::large_witness,
                                         Way::upload));

TEST_P(RepetitionTest, GetsItsTaskAlthoughTheQueueIsFull) {
  options_.max_pending = 1;
  start();
  const json id = post();
  ASSERT_TRUE(id.is_string()) << id;
  EXPECT_EQ(post(), id);
  upload_id_ = "";
  EXPECT_EQ(post(6), 409);
  EXPECT_EQ(post(), id);
  idempotency_key_ = "another";
  upload_id_ = "";
  EXPECT_EQ(post(), 429);
}

TEST_P(RepetitionTest, GetsItsTaskAlthoughTheCircuitWasDeleted) {
  const json id = post();
  ASSERT_EQ(send("DELETE", "/api/v1/proof/" + id.get<std::string>()).status, 200U);
  ASSERT_EQ(send("DELETE", "/api/v1/circuits/product").status, 200U);
  EXPECT_EQ(post(), id);
  EXPECT_EQ(post(6), GetParam() == Way::short_json ? 404 : 409);
}

TEST_P(RepetitionTest, AnInvalidRequestWithAUsedKeyIsAConflictUnlessItIsShort) {
  ASSERT_TRUE(post().is_string());
  const bool is_short = GetParam() == Way::short_json || GetParam() == Way::upload;
  EXPECT_EQ(post(10), is_short ? 422 : 409);
}

TEST_P(RepetitionTest, TwoRacingRequestsGetOneTask) {
  auto other = std::exchange(gateway_, new_gateway(faulty_, fingerprints_).value());
  // The second request goes to another gateway, while the first is about to store its task.
  std::promise<json> winner;
  faulty_.set([&](std::string_view call) {
    if (call.starts_with("submit")) {
      faulty_.heal();
      gateway_.swap(other);
      winner.set_value(post());
    }
    return store::FaultyStore::Fault::none;
  });
  const json id = post();
  ASSERT_TRUE(id.is_string()) << id;
  EXPECT_EQ(winner.get_future().get(), id);
  EXPECT_EQ(store_->tasks().counts()->pending, 1U);
}

}  // namespace
}  // namespace zkp::cluster::gateway
