#include "base/os/test_files.h"
#include "cluster/gateway/test_circuit_files.h"
#include "cluster/gateway/test_gateway.h"
#include "prover/circom/formats/points.h"
#include "prover/circom/formats/r1cs.h"
#include "prover/systems/groth16/formats/zkey.h"
#include "prover/systems/groth16/formats/zkey_layout.h"
#include "statement/references.h"

namespace zkp::cluster::gateway {
namespace {

namespace groth16 = prover::systems::groth16;
namespace math = prover::math;

// Tests the registration of circuits, and tasks for registered circuits.

using nlohmann::json;

class RegistrationTest : public GatewayTest {
 protected:
  io::http::TestReply put(const std::string& target, const std::vector<Part>& parts) {
    return client().request("PUT", target, multipart(parts),
                            {{"Content-Type", "multipart/form-data; boundary=limit"}});
  }
  // Submits a task as multipart/form-data, with an optional idempotency key.
  io::http::TestReply post_parts(const std::vector<Part>& parts, const std::string& key = "") {
    io::http::TestClient::Headers headers{{"Content-Type", "multipart/form-data; boundary=limit"}};
    if (!key.empty()) headers.emplace_back("Idempotency-Key", key);
    return client().request("POST", "/api/v1/proof", multipart(parts), headers);
  }

  // Returns the circuit's files, with `content` as the content of the part `changed`.
  std::vector<Part> files(const std::string& changed = "", const std::string& content = "") {
    std::vector<Part> parts{{"r1cs", r1cs_}, {"wasm", wasm_}, {"zkey", zkey_}};
    for (Part& part : parts) {
      if (part.name == changed) part.content = content;
    }
    return parts;
  }
  // Expects that the registration fails because of this part. Returns the error message.
  std::string refusal(const std::vector<Part>& parts, const std::string& part,
                      const std::string& target = "/api/v1/circuits/product") {
    const auto reply = put(target, parts);
    EXPECT_EQ(reply.status, 422U) << reply.body;
    const json errors = reply.json()["errors"];
    EXPECT_EQ(errors[0]["pointer"], "/" + part) << reply.body;
    EXPECT_EQ(
        store_->circuits().registered_circuits({statement::kDefaultProject, ""}, 10).value().size(),
        0U);
    return errors[0]["detail"];
  }
  // Returns the key with the point at this offset of its header replaced.
  std::string with_header_point(std::size_t place, base::ByteView point) {
    const auto layout = groth16::ZkeyLayout::parse(base::as_bytes(zkey_)).value();
    std::string changed = zkey_;
    const auto from = layout.header_points.data() - base::as_bytes(zkey_).data();
    std::copy(point.begin(), point.end(),
              changed.begin() + from + static_cast<std::ptrdiff_t>(place));
    return changed;
  }

  const std::string r1cs_ = test_file("product.r1cs"), zkey_ = test_file("product.zkey"),
                    wasm_ = program_of_wires(5);
};

TEST_F(RegistrationTest, ReportsAFullDisk) {
  {
    const base::InjectedFault full(base::file_faults().front());
    const auto reply = put("/api/v1/circuits/product", files());
    EXPECT_EQ(reply.status, 503U);
    EXPECT_NE(reply.body.find("its disk may be full"), std::string::npos) << reply.body;
  }
  EXPECT_EQ(put("/api/v1/circuits/product", files()).status, 201U);
}

TEST_F(RegistrationTest, AProjectHasAStorageQuota) {
  const std::string other_wasm = wasm_ + std::string("\0\x02\x01x", 4);
  options_.max_project_bytes = r1cs_.size() + zkey_.size() + wasm_.size() + other_wasm.size() - 1;
  start();
  EXPECT_EQ(put("/api/v1/circuits/product", files()).status, 201U);
  EXPECT_EQ(put("/api/v1/circuits/copy", files()).status, 201U);  // A copy needs no more storage.
  const auto refused = put("/api/v1/circuits/product", files("wasm", other_wasm));
  EXPECT_EQ(refused.status, 429U);
  EXPECT_NE(refused.body.find("may have"), std::string::npos) << refused.body;
}

TEST_F(RegistrationTest, NewEvidenceLowersTheLabelOfEachVersionWithTheKey) {
  EXPECT_EQ(put("/api/v1/circuits/copy", files()).json()["setup"], "contributed");
  EXPECT_EQ(put("/api/v1/circuits/product", files()).json()["setup"], "contributed");
  json lowered =
      put("/api/v1/circuits/product?unsafe_powers=true&allow_insecure_setup=true", files()).json();
  EXPECT_EQ(lowered["circuit"], "product@1");
  EXPECT_EQ(lowered["setup"], "insecure");
  EXPECT_EQ(lowered["key_warnings"].size(), 1U);
  EXPECT_THAT(client().get("/api/v1/circuits/copy/verifier.sol").body,
              testing::HasSubstr("unsafe powers of tau"));
  for (const std::string name : {"product", "later"}) {
    EXPECT_EQ(put("/api/v1/circuits/" + name, files()).json()["reason"], "unsafe_key");
  }
}

TEST_F(RegistrationTest, OnlyAnAdminRestoresALabelAndNeverBeyondWhatTheFileShows) {
  options_.access.needs_api_keys = true;
  start();
  const auto put_as = [&](store::Role role, const std::string& query, const std::string& zkey) {
    return client()
        .request("PUT", "/api/v1/circuits/product?" + query, multipart(files("zkey", zkey)),
                 {{"Content-Type", "multipart/form-data; boundary=limit"},
                  {"Authorization", "Bearer " + issue("default", role)}})
        .json();
  };
  using enum store::Role;
  EXPECT_EQ(
      put_as(register_circuits, "unsafe_powers=true&allow_insecure_setup=true", zkey_)["setup"],
      "insecure");
  EXPECT_EQ(put_as(register_circuits, "restore_label=true", zkey_)["status"], 403);
  EXPECT_EQ(put_as(admin, "restore_label=true&unsafe_powers=true", zkey_)["reason"], "unsafe_key");
  EXPECT_EQ(put_as(admin, "restore_label=true", test_file("product_0000.zkey"))["reason"],
            "unsafe_key");
  EXPECT_EQ(put_as(admin, "restore_label=true", zkey_)["setup"], "contributed");
}

TEST_F(RegistrationTest, AKnownKeyIsJudgedAgainByTodaysRules) {
  const std::string weak = test_file("product_0000.zkey");
  const auto digest = [](const std::string& file) {
    return base::digest_name(base::sha256(base::as_bytes(file)));
  };
  const store::Circuit known{.circuit_digest = digest(r1cs_),
                             .key_digest = digest(weak),
                             .program_digest = digest(wasm_),
                             .setup_kind = statement::SetupKind::development,
                             .wire_count = 5};
  const auto id =
      store_->circuits().register_circuit({statement::kDefaultProject, "product"}, known, {})->id;
  EXPECT_EQ(put("/api/v1/circuits/product", files("zkey", weak)).status, 422U);
  EXPECT_EQ(store_->circuits().find_circuit(id)->setup_kind, statement::SetupKind::insecure);
}

TEST_F(RegistrationTest, ARevokedKeyCannotBeRegisteredAgain) {
  EXPECT_EQ(put("/api/v1/circuits/product", files()).status, 201U);
  EXPECT_EQ(client().request("PUT", "/api/v1/circuits/product@1/revocation", "", {}).status, 200U);
  EXPECT_EQ(client().request("DELETE", "/api/v1/circuits/product", "", {}).status, 200U);
  EXPECT_EQ(put("/api/v1/circuits/other", files()).json()["reason"], "unsafe_key");
  EXPECT_EQ(put("/api/v1/circuits/other", files("zkey", zkey_ + "\n")).json()["reason"],
            "unsafe_key");
}

TEST_F(RegistrationTest, CompressedFilesAreTheSameCircuit) {
  std::vector<Part> parts = files();
  EXPECT_EQ(put("/api/v1/circuits/product", parts).status, 201U);
  for (Part& part : parts) part.content = base::piped_through("gzip", part.content);
  EXPECT_EQ(put("/api/v1/circuits/product", parts).json()["circuit"], "product@1");
}

TEST_F(RegistrationTest, TheLimitsApplyToUnpackedContent) {
  options_.max_circuit_bytes = 100'000;
  options_.max_body_bytes = options_.max_witness_bytes = 50'000;
  start();
  const auto padded = [](const std::string& content) {
    return base::piped_through("gzip", content + std::string(60'000, ' '));
  };
  const std::string target = "/api/v1/circuits/product";
  EXPECT_EQ(put(target, files("zkey", padded(zkey_))).status, 201U);
  EXPECT_EQ(put(target, {{"wasm", wasm_}, {"zkey", padded(zkey_)}, {"r1cs", padded(r1cs_)}}).status,
            413U);
  EXPECT_EQ(put(target, {{"wasm", wasm_}, {"zkey", zkey_}, {"input", padded("{}")}}).status, 413U);
  for (const char* path : {"/api/v1/proof", "/api/v1/verify"}) {
    EXPECT_EQ(
        client().request("POST", path, padded("{}"), {{"Content-Type", "application/json"}}).status,
        413U);
  }
  EXPECT_EQ(
      post_parts({{"task", "{}"}, {"witness", padded(std::string("wtns\2\0\0\0", 8))}}).status,
      413U);
}

TEST_F(RegistrationTest, SaysWhatAWrongFileIs) {
  EXPECT_EQ(refusal(files("zkey", "version https://git-lfs.github.com/spec/v1\n"), "zkey"),
            "want a proving key (.zkey), got a Git LFS pointer: fetch the file itself with `git "
            "lfs pull`");
}

TEST_F(RegistrationTest, StoresTheFilesOfACircuit) {
  const auto reply = put("/api/v1/circuits/product", files());
  ASSERT_EQ(reply.status, 201U) << reply.body;
  EXPECT_EQ(reply.header("Location"), "/api/v1/circuits/product@1");
  const json circuit = reply.json();
  EXPECT_EQ(circuit["circuit"], "product@1");
  EXPECT_EQ(circuit["circuit_type"], "product");
  EXPECT_EQ(circuit["status"], "trial");
  EXPECT_EQ(circuit["setup"], "contributed");
  EXPECT_EQ(circuit["constraint_count"],
            prover::circom::read_r1cs(base::as_bytes(r1cs_)).value().constraint_count());
  for (const auto& [member, file] :
       {std::pair("circuit_digest", &r1cs_), std::pair("key_digest", &zkey_),
        std::pair("program_digest", &wasm_)}) {
    const std::string digest = circuit[member];
    EXPECT_EQ(digest, base::digest_name(base::sha256(base::as_bytes(*file))));
    EXPECT_EQ(base::as_text(artifacts_->read(digest, 0, file->size()).value()), *file);
  }
  const auto key = client().get(circuit["verification_key"]);
  EXPECT_EQ(key.json(), json::parse(test_file("verification_key.json")));
  EXPECT_EQ(client().get("/api/v1/circuits/product/verification_key.json").json(), key.json());
}

TEST_F(RegistrationTest, OnlyNewFilesGetANewVersion) {
  EXPECT_EQ(put("/api/v1/circuits/product", files()).status, 201U);
  clock_.advance(base::Duration(5));
  const auto again = put("/api/v1/circuits/product", files());
  EXPECT_EQ(again.status, 200U);
  EXPECT_EQ(again.json()["circuit"], "product@1");
  const auto other =
      put("/api/v1/circuits/product", files("wasm", wasm_ + std::string("\0\x02\x01x", 4)));
  EXPECT_EQ(other.status, 201U) << other.body;
  EXPECT_EQ(other.json()["circuit"], "product@2");
  EXPECT_EQ(other.json()["current"], false);
  EXPECT_EQ(client().get("/api/v1/circuits/product").json()["versions"],
            json({"product@1", "product@2"}));
  EXPECT_EQ(client().get("/api/v1/circuits/product").json()["circuit"], "product@1");
  EXPECT_EQ(client().get("/api/v1/circuits/product@2").json()["circuit"], "product@2");
  EXPECT_EQ(client().get("/api/v1/circuits").json()["circuits"].back()["circuit"], "product@1");
}

TEST_F(RegistrationTest, SubmitsATaskForTheExample) {
  auto parts = files();
  parts.push_back({"input", R"({"a": "3", "b": ["4", "5"]})"});
  const auto reply = put("/api/v1/circuits/product", parts);
  ASSERT_EQ(reply.status, 201U) << reply.body;
  const auto task = run_next();
  EXPECT_EQ(reply.json()["trial_task"], task.id.to_string());
  EXPECT_EQ(task.statement, (statement::Statement{"default:product@1"}));
  const std::string zeros = "0x" + std::string(63, '0');
  EXPECT_EQ(json::parse(inputs_of(task)), (json{{"a", json::array({zeros + "3"})},
                                                {"b", json::array({zeros + "4", zeros + "5"})}}));
  complete(task, {"{}", "[]"});
  EXPECT_EQ(client().get("/api/v1/circuits/product").json()["status"], "available");

  parts.back().content = R"({"a": 1.5})";
  const auto wrong = put("/api/v1/circuits/other", parts);
  EXPECT_EQ(wrong.status, 422U);
  EXPECT_EQ(wrong.json()["errors"][0]["pointer"], "/input/a");
}

class ReferencesTest : public RegistrationTest {
 protected:
  static constexpr const char* kTarget = "/api/v1/circuits/product";
  static constexpr const char *kFirst = R"({"x": 1, "y": 2})", *kSecond = R"({"x": 3, "y": 4})";

  std::vector<Part> files_with(const std::vector<std::string>& references) {
    std::vector<Part> parts = files("wasm", program_);
    for (const std::string& reference : references) parts.push_back({"reference", reference});
    return parts;
  }
  static std::vector<Part> with_removal(std::vector<Part> parts, const char* value = "true") {
    parts.push_back({"remove_references", value});
    return parts;
  }
  // Registers the files as product@1, and returns the digest of its references, or "".
  std::string add(const std::vector<std::string>& references, bool removes = false) {
    clock_.advance(base::Duration(5));
    const auto reply =
        put(kTarget, removes ? with_removal(files_with(references)) : files_with(references));
    EXPECT_EQ(reply.json()["circuit"], "product@1") << reply.body;
    std::string digest = reply.json().value("references_digest", "");
    EXPECT_EQ(client().get(kTarget).json().value("references_digest", ""), digest);
    EXPECT_EQ(reply.json()["has_references"], !digest.empty());
    return digest;
  }
  bool is_stored(const std::string& digest) { return artifacts_->size_bytes(digest).ok(); }

  const std::string program_ = test_file("product.wasm");
};

TEST_F(ReferencesTest, AreStoredUnpackedInOneFileWithoutTheExample) {
  auto parts = files_with({kFirst, base::piped_through("gzip", kSecond)});
  parts.push_back({"input", R"({"x": 5, "y": 6})"});
  const auto reply = put(kTarget, parts);
  ASSERT_EQ(reply.status, 201U) << reply.body;
  const base::Bytes file = artifacts_->read(reply.json()["references_digest"], 0, 1000).value();
  EXPECT_EQ(statement::split_references(base::as_text(file)),
            (std::vector<std::string_view>{kFirst, kSecond}));

  parts.erase(parts.end() - 3, parts.end() - 1);
  EXPECT_FALSE(put("/api/v1/circuits/other", parts).json().contains("references_digest"));
}

TEST_F(ReferencesTest, AreAddedKeptReplacedAndRemovedWithinOneVersion) {
  options_.max_project_versions = 1;
  start();
  EXPECT_EQ(add({}), "");
  const std::string first = add({kFirst});
  EXPECT_TRUE(is_stored(first));
  EXPECT_EQ(add({}), first);
  EXPECT_EQ(add({kFirst}), first);
  const std::string both = add({kFirst, kSecond});
  EXPECT_TRUE(is_stored(both));
  EXPECT_FALSE(is_stored(first));
  EXPECT_EQ(put(kTarget, with_removal(files_with({kFirst}))).status, 422U);
  EXPECT_EQ(put(kTarget, with_removal(files_with({}), "false")).status, 422U);
  EXPECT_EQ(add({}, true), "");
  EXPECT_FALSE(is_stored(both));
}

class TimingTest : public ReferencesTest {
 protected:
  std::vector<Part> timed(const char* timing, const std::vector<std::string>& references = {}) {
    std::vector<Part> parts = files_with(references);
    parts.push_back({"timing", timing});
    return parts;
  }
  // Returns the timing of the answer and whether it warns, or the pointer of a refusal.
  std::string outcome(const std::vector<Part>& parts) {
    json answer = put(kTarget, parts).json();
    if (answer.contains("errors")) return answer["errors"][0]["pointer"];
    return answer.value("timing", "") + (answer.contains("warnings") ? ", warned" : "");
  }
};

TEST_F(TimingTest, IsUniformUnlessARequestAsksForFastestWhichGetsAWarning) {
  EXPECT_EQ(outcome(timed("unifrom")), "/timing");
  EXPECT_EQ(put(kTarget + std::string("?timing=uniform"), files_with({})).status, 400U);
  EXPECT_EQ(outcome(files_with({})), "uniform");
  EXPECT_EQ(outcome(timed("fastest")), "fastest, warned");
  EXPECT_EQ(outcome(files_with({})), "fastest, warned");
  EXPECT_EQ(outcome(files()), "uniform");  // This is a new version.
  EXPECT_EQ(outcome(timed("default")), "uniform");
  EXPECT_EQ(client().get(kTarget).json()["timing"], "uniform");
}

TEST_F(TimingTest, ABuiltInCircuitShowsNoneBecauseItsWorkersChoose) {
  submit(kAddition);
  publish(proved_addition());
  const json family = client().get("/api/v1/circuits/addition").json();
  EXPECT_THAT(family.dump(), testing::HasSubstr("key_digest"));
  EXPECT_THAT(family.dump(), testing::Not(testing::HasSubstr("timing")));
}

TEST_F(TimingTest, ATaskThatNeedsUniformTimingIsRefusedByOtherCircuits) {
  const auto answers = [&](const char* timing) {
    const json task{{"circuit_type", "product"}, {"timing", timing}};
    json with_inputs = task;
    with_inputs["inputs"] = json::parse(kFirst);
    const json batch =
        client().post("/api/v1/proofs", json{{"tasks", {with_inputs}}}.dump()).json();
    return std::array<unsigned, 3>{
        client().post("/api/v1/proof", with_inputs.dump()).status,
        post_parts({{"task", task.dump()}, {"witness", test_file("product.wtns")}}).status,
        batch["results"][0].value(json::json_pointer("/problem/status"), 202U)};
  };
  put(kTarget, timed("fastest"));
  EXPECT_THAT(answers("uniform"), testing::Each(409U));
  EXPECT_THAT(answers("fastest"), testing::Each(422U));
  put(kTarget, timed("uniform"));
  EXPECT_THAT(answers("uniform"), testing::Each(202U));
  const auto built_in = post_parts({{"task", R"({"circuit_type": "test/2", "timing": "uniform"})"},
                                    {"witness", test_file("product.wtns")}});
  EXPECT_EQ(built_in.status, 409U);
  EXPECT_EQ(built_in.json()["errors"][0]["pointer"], "/timing");
}

TEST_F(TimingTest, WaitsAndStreamsSayWhetherTheTimeOfAWitnessVaries) {
  put(kTarget, timed("uniform"));
  const json task{{"circuit_type", "product"}, {"inputs", json::parse(kFirst)}};
  for (const bool varies : {false, true}) {
    const auto id = submit(task.dump());
    const auto running = run_next();
    const task::Stages stages{.timing = statement::Timing::uniform, .witness_time_varies = varies};
    const task::JsonProof proof{.proof_json = "{}", .public_signals_json = "[]"};
    ASSERT_TRUE(store_->tasks()
                    .complete_all(kTerm, {{id, running.attempt, proof, {}, stages}}, clock_.now())
                    .ok());
    const std::string ids = json{{"task_ids", {id.to_string()}}}.dump();
    json waited = client().post("/api/v1/proofs/wait", ids).json();
    EXPECT_EQ(waited["tasks"][0]["witness_time_varies"], varies);
    json streamed = client().get("/api/v1/results").json();
    EXPECT_EQ(streamed["results"].back()["task"]["witness_time_varies"], varies);
  }
}

TEST_F(TimingTest, ReferencesAskForFastest) {
  EXPECT_EQ(outcome(timed("uniform", {kFirst})), "/timing");
  EXPECT_EQ(outcome(files_with({})), "uniform");
  EXPECT_EQ(outcome(files_with({kFirst})), "fastest, warned");
  EXPECT_EQ(outcome(timed("uniform")), "uniform");
  EXPECT_EQ(outcome(files_with({kFirst})), "fastest, warned");
  EXPECT_EQ(outcome(with_removal(files_with({}))), "uniform");
}

TEST_F(ReferencesTest, AreDeletedWithTheLastCircuitThatHasThem) {
  const std::string digest = add({kFirst});
  EXPECT_EQ(put("/api/v1/circuits/other", files_with({kFirst})).status, 201U);
  add({kSecond});
  EXPECT_TRUE(is_stored(digest));
  EXPECT_EQ(client().request("DELETE", "/api/v1/circuits/other", "", {}).status, 200U);
  EXPECT_FALSE(is_stored(digest));
}

TEST_F(ReferencesTest, CountTowardsTheQuota) {
  options_.max_project_bytes = r1cs_.size() + zkey_.size() + program_.size() + 20;
  start();
  EXPECT_EQ(put(kTarget, files_with({kFirst, kSecond})).status, 429U);
  EXPECT_EQ(client().get(kTarget).status, 404U);
  const std::string digest = add({kFirst});
  EXPECT_EQ(put(kTarget, files_with({kFirst, kSecond})).status, 429U);
  EXPECT_EQ(add({kFirst}), digest);
}

TEST_F(ReferencesTest, MakeRoomForThoseThatReplaceThemUnlessAnotherCircuitHasThem) {
  const std::string three = add({kFirst, kSecond, kFirst});
  options_.max_project_bytes = r1cs_.size() + zkey_.size() + program_.size() + 20;
  start();
  EXPECT_NE(add({kFirst, kSecond}), three);  // The project stays above its quota.
  add({kFirst});
  add({kSecond});
  EXPECT_EQ(put("/api/v1/circuits/other", files_with({kSecond})).status, 201U);
  EXPECT_EQ(put(kTarget, files_with({kFirst})).status, 429U);
}

TEST_F(ReferencesTest, ARemovalNeedsTheFilesOfAVersionIfOneHasReferences) {
  EXPECT_EQ(add({}, true), "");
  const std::string digest = add({kFirst});
  const auto other_files = with_removal({{"wasm", program_}, {"zkey", zkey_}});
  const auto refused = put(kTarget, other_files);
  EXPECT_EQ(refused.status, 422U);
  EXPECT_NE(refused.body.find("product@1 would keep"), std::string::npos) << refused.body;
  EXPECT_EQ(add({}), digest);
  EXPECT_EQ(add({}, true), "");
  EXPECT_EQ(put(kTarget, other_files).status, 201U);
}

TEST_F(ReferencesTest, ARepeatedRequestCompletesAnInterruptedOne) {
  using store::FaultyStore;
  start_on(faulty_);
  faulty_.set([](std::string_view call) {
    return call.starts_with("set_references") ? FaultyStore::Fault::not_sent
                                              : FaultyStore::Fault::none;
  });
  const auto reply = put(kTarget, files_with({kFirst}));
  EXPECT_EQ(reply.status, 503U);
  EXPECT_NE(reply.body.find("product@1 is registered, but"), std::string::npos) << reply.body;
  faulty_.heal();
  EXPECT_TRUE(is_stored(add({kFirst})));
}

TEST_F(ReferencesTest, AreCheckedForNewAndKnownVersions) {
  for (const unsigned status : {201U, 200U}) {
    clock_.advance(base::Duration(5));
    EXPECT_EQ(put(kTarget, files_with({R"({"x": [1, 2], "y": 2})"})).status, 422U);
    const auto reply = put(kTarget, files_with({kFirst, R"({"x": 9007199254740993, "y": 2})"}));
    EXPECT_EQ(reply.status, status);
    EXPECT_EQ(reply.json()["warnings"][0]["pointer"], "/reference/1/x") << reply.body;
  }
}

TEST_F(ReferencesTest, CountUnpackedTowardsTheSizeOfACircuit) {
  options_.max_circuit_bytes = r1cs_.size() + zkey_.size() + program_.size() + 25'000;
  start();
  const std::string packed = base::piped_through("gzip", kFirst + std::string(10'000, ' '));
  EXPECT_EQ(put(kTarget, files_with({packed, packed, packed})).status, 413U);
  EXPECT_NE(add({packed, packed}), "");
}

// The key is damaged, so these errors come before its check.
TEST_F(ReferencesTest, AnErrorNamesTheReference) {
  const auto refuse = [&](const std::string& reference, const std::string& part) {
    auto parts = files_with({kFirst, reference});
    parts[2].content.pop_back();
    refusal(parts, part);
  };
  refuse(R"({"x": 1.5, "y": 2})", "reference/1/x");
  refuse(R"({"x": [1, 2], "y": 2})", "reference/1/x");
  refuse(std::string(kFirst) + "\x1e" + kSecond, "reference/1");
  refuse(test_file("product.wtns"), "reference/1");
  refuse(std::string(kFirst) + '\0' + "\x1e" + kSecond, "reference/1");
  refuse(std::string(kFirst) + '\0' + kSecond, "reference/1");
  refuse("", "reference/1");
}

TEST_F(ReferencesTest, HaveLimits) {
  options_.max_body_bytes = 1000;
  start();
  refusal(files_with(std::vector<std::string>(33, kFirst)), "reference/32");
  const std::string large = kFirst + std::string(1000, ' ');
  for (const std::string& reference : {large, base::piped_through("gzip", large)}) {
    const auto reply = put(kTarget, files_with({kFirst, reference}));
    EXPECT_EQ(reply.status, 413U);
    EXPECT_NE(reply.body.find("/reference/1"), std::string::npos) << reply.body;
  }
  EXPECT_NE(add(std::vector<std::string>(32, large.substr(0, 1000))), "");
}

TEST_F(ReferencesTest, NeedAProgramAndAKeyForGroth16) {
  auto parts = files_with({kFirst});
  parts[2].content = test_file("product_plonk.zkey");
  EXPECT_NE(refusal(parts, "reference").find("only Groth16"), std::string::npos);
  EXPECT_NE(refusal({{"zkey", zkey_}, {"reference", kFirst}}, "wasm").find("missing"),
            std::string::npos);
}

TEST_F(RegistrationTest, RejectsForgeableKeys) {
  const auto key = groth16::read_zkey_verifying_key(base::as_bytes(zkey_)).value();
  const auto bytes = [](const math::G2Affine& point) {
    return prover::circom::bytes_of(std::span(&point, 1));
  };
  constexpr std::size_t kGamma2 = 2 * 64 + 128;
  const std::string gamma_is_delta = with_header_point(kGamma2, bytes(key.delta2));
  EXPECT_NE(refusal(files("zkey", gamma_is_delta), "zkey").find("gamma and delta are equal"),
            std::string::npos);
  const std::string no_delta = test_file("product_0000.zkey");
  EXPECT_NE(refusal(files("zkey", no_delta), "zkey").find("anyone can forge"), std::string::npos);
  const auto allowed =
      put("/api/v1/circuits/product?allow_insecure_setup=true", files("zkey", no_delta));
  EXPECT_EQ(allowed.status, 201U) << allowed.body;
  EXPECT_EQ(allowed.json()["setup"], "insecure");
  EXPECT_NE(allowed.json()["key_warnings"].dump().find("phase 2 has no contribution"),
            std::string::npos);
  for (const char* sent : {"at first", "again"}) {
    const auto task = post_parts(
        {{"task", R"({"circuit_type": "product@1"})"}, {"witness", test_file("product.wtns")}},
        "key");
    EXPECT_NE(task.body.find("anyone can forge"), std::string::npos) << sent << task.body;
  }
}

TEST_F(RegistrationTest, RejectsKeysWithoutZeroKnowledge) {
  constexpr std::size_t kBeta1 = 64, kDelta1 = 2 * 64 + 2 * 128;
  const base::Bytes infinity(64);
  EXPECT_EQ(refusal(files("zkey", with_header_point(kDelta1, infinity)), "zkey"),
            "zkey: delta1 is the point at infinity");
  EXPECT_EQ(refusal(files("zkey", with_header_point(kBeta1, infinity)), "zkey"),
            "zkey: beta1 is the point at infinity");
}

TEST_F(RegistrationTest, VerifiesKeysAgainstTrustedPowers) {
  const std::string powers = test_file("product.ptau");
  trusted_powers_ = base::as_bytes(powers);
  start();
  EXPECT_EQ(put("/api/v1/circuits/product", files()).json()["setup"], "verified");
  auto without_constraints = files();
  without_constraints.erase(without_constraints.begin());
  EXPECT_EQ(put("/api/v1/circuits/published", without_constraints).json()["setup"], "contributed");
  // The contributions are valid, but one point does not follow from the powers of tau.
  auto key = groth16::read_zkey(base::as_bytes(zkey_), prover::circom::PointChecks::none);
  std::swap(key->h[0], key->h[1]);
  const std::string other = base::to_string(groth16::write_zkey(*key));
  EXPECT_EQ(put("/api/v1/circuits/other", files("zkey", other)).json()["setup"], "contributed");
}

TEST_F(RegistrationTest, RejectsTheProgramOfAnotherCircuit) {
  EXPECT_EQ(
      refusal(files("wasm", program_of_wires(6)), "wasm"),
      "the witness program has 6 wires, the key has 5: they come from other circuits, or from "
      "circom with other --O levels");
}

TEST_F(RegistrationTest, NeedsNoConstraintSystem) {
  auto parts = files();
  parts.erase(parts.begin());
  const auto reply = put("/api/v1/circuits/product", parts);
  ASSERT_EQ(reply.status, 201U) << reply.body;
  const json with_it = put("/api/v1/circuits/other", files()).json();
  const json circuit = reply.json();
  EXPECT_FALSE(circuit.contains("circuit_digest"));
  EXPECT_NE(circuit["not_checked"].get<std::string>().find("r1cs"), std::string::npos);
  EXPECT_THAT(with_it["not_checked"].get<std::string>(), testing::HasSubstr("linear constraints"));
  for (const char* member : {"constraint_count", "key_digest", "program_digest", "setup"}) {
    EXPECT_EQ(circuit[member], with_it[member]);
  }
  EXPECT_EQ(put("/api/v1/circuits/product", parts).json()["circuit"], "product@1");

  parts[0].content = program_of_wires(6);
  EXPECT_EQ(put("/api/v1/circuits/third", parts).status, 422U);
}

TEST_F(RegistrationTest, RejectsDamagedFiles) {
  EXPECT_NE(refusal(files("zkey", zkey_.substr(0, zkey_.size() - 1)), "zkey"), "");
  EXPECT_NE(refusal(files("r1cs", r1cs_.substr(0, r1cs_.size() / 2)), "r1cs"), "");
  EXPECT_NE(refusal(files("wasm", wasm_.substr(0, wasm_.size() / 2)), "wasm"), "");
  EXPECT_NE(refusal(files("wasm", ""), "wasm"), "");
  EXPECT_NE(refusal(files("r1cs", test_file("programs/weigh.r1cs")), "zkey"), "");

  std::string off_curve = zkey_;
  const auto layout = groth16::ZkeyLayout::parse(base::as_bytes(zkey_)).value();
  off_curve[static_cast<std::size_t>(layout.b2.data() - base::as_bytes(zkey_).data())] ^= 1;
  EXPECT_EQ(refusal(files("zkey", off_curve), "zkey"), "zkey: B2[0] is not on its curve");

  std::string huge = zkey_;  // The header will claim 2^32 - 1 wires.
  const auto from =
      static_cast<std::size_t>(layout.header_points.data() - base::as_bytes(zkey_).data()) - 12;
  std::fill_n(huge.begin() + static_cast<std::ptrdiff_t>(from), 4, '\xff');
  EXPECT_NE(refusal(files("zkey", huge), "zkey"), "");
}

// The proofs would not fit into the network's messages.
TEST_F(RegistrationTest, RejectsTooManyPublicSignals) {
  prover::circom::ConstraintSystem system;
  system.public_input_count = statement::kMaxPublicSignals + 1;
  system.wire_count = system.label_count = system.public_input_count + 1;
  const math::Fr one = math::Fr::one();
  for (const auto& [matrix, wire] :
       {std::pair(&system.a, 1U), std::pair(&system.b, 0U), std::pair(&system.c, 1U)}) {
    matrix->terms.push_back({wire, one});
    matrix->row_start.push_back(1);
  }
  const math::Kernels& fastest = **math::choose_kernels(math::detect_cpu(), "");
  auto key = groth16::setup(system, {.kernels = fastest, .random = random_}).value();
  auto parts = files("r1cs", base::to_string(prover::circom::write_r1cs(system)));
  parts[1].content = program_of_wires(system.wire_count);
  parts[2].content = base::to_string(groth16::write_zkey(key));
  EXPECT_EQ(refusal(parts, "zkey"), "the circuit has 8193 public signals, want at most 8192");
}

TEST_F(RegistrationTest, ReportsMissingAndUnknownParts) {
  auto parts = files();
  parts.erase(parts.begin() + 1);
  EXPECT_NE(refusal(parts, "wasm").find("missing"), std::string::npos);
  parts = files();
  parts.push_back({"ptau", "x"});
  refusal(parts, "ptau");
  parts.back() = {"r1cs", "x"};
  refusal(parts, "r1cs");
  EXPECT_EQ(
      client()
          .request("PUT", "/api/v1/circuits/product", "{}", {{"Content-Type", "application/json"}})
          .status,
      415U);
}

// weigh.wasm was compiled by circom, and has the inputs a[3][2] and b.
class InputNamesTest : public RegistrationTest {
 protected:
  std::vector<Part> weigh() {
    const std::string r1cs = test_file("programs/weigh.r1cs");
    const auto system = prover::circom::read_r1cs(base::as_bytes(r1cs)).value();
    base::SeededRandom random{5};  // The key is the same each time.
    auto key =
        groth16::setup(system, {.kernels = math::portable_kernels(), .random = random}).value();
    return {{"wasm", test_file("programs/weigh.wasm")},
            {"zkey", base::to_string(groth16::write_zkey(key))}};
  }
  json schema() { return client().get("/api/v1/circuits/weigh").json()["input_schema"]; }
  io::http::TestReply post(const std::string& inputs) {
    return client().post("/api/v1/proof", R"({"circuit_type": "weigh", "inputs": )" + inputs + "}");
  }
  // Returns the errors of a submission in the form "POINTER: DETAIL".
  std::vector<std::string> errors_of(const std::string& inputs) {
    const auto reply = post(inputs);
    EXPECT_EQ(reply.status, 422U) << reply.body;
    std::vector<std::string> errors;
    const json body = reply.json();
    for (const json& error : body["errors"]) {
      errors.push_back(error["pointer"].get<std::string>() + ": " +
                       error["detail"].get<std::string>());
    }
    return errors;
  }
  // Expects the full schema from a registration. Names from a task would have only a description.
  void expect_known_names() {
    const json shown = schema();
    EXPECT_EQ(shown["required"], json({"b", "a"}));
    EXPECT_EQ(shown["additionalProperties"], false);
    const json& a = shown["properties"]["a"];
    EXPECT_EQ(a["minItems"], 3);
    EXPECT_EQ(a["items"]["maxItems"], 2);
    EXPECT_EQ(shown["properties"]["b"]["type"], json({"string", "integer", "boolean"}));
  }

  const std::string inputs_ = test_file("programs/weigh.json");
};

TEST_F(InputNamesTest, ComeFromTheFirstTask) {
  ASSERT_EQ(put("/api/v1/circuits/weigh", weigh()).status, 201U);
  EXPECT_FALSE(schema().contains("properties"));
  EXPECT_NE(schema()["description"].get<std::string>().find("1, 6"), std::string::npos);
  EXPECT_EQ(errors_of(R"({"a": [1, 2, 3], "c": 1})"),
            (std::vector<std::string>{"/inputs/a: has 3 values, want 6",
                                      "/inputs/c: the circuit has no input of this name",
                                      "/inputs: an input of 1 value is missing"}));
  EXPECT_EQ(post(R"({"a": [1, 2, 3], "c": 1})").json()["detail"],
            "/inputs/a: has 3 values, want 6 (the first of 3 errors) (Not enough values for input "
            "signal a)");
  EXPECT_FALSE(schema().contains("properties"));
  EXPECT_EQ(post(inputs_).status, 202U);
  const json named = schema();
  EXPECT_EQ(named["required"], json({"b", "a"}));
  EXPECT_EQ(named["properties"]["a"].value("description", ""),
            "6 values, nested in any way; the name comes from a task");
  EXPECT_EQ(errors_of(R"({"a": [1, 2, 3, 4, 5, 6]})"),
            std::vector<std::string>{"/inputs/b: is missing: want 1 value"});
  EXPECT_EQ(post(R"({"a": [1, 2, 3, 4, 5, 6], "b": [1]})").status, 202U);
  EXPECT_EQ(schema(), named);

  auto parts = weigh();
  parts.push_back({"input", inputs_});
  clock_.advance(base::Duration(5));
  EXPECT_EQ(put("/api/v1/circuits/weigh", parts).status, 200U);
  expect_known_names();
}

TEST_F(InputNamesTest, ComeFromTheExample) {
  auto parts = weigh();
  parts.push_back({"input", R"({"a": 1, "b": 1})"});
  const auto refused = put("/api/v1/circuits/weigh", parts);
  EXPECT_EQ(refused.status, 422U);
  EXPECT_EQ(refused.json()["errors"][0]["pointer"], "/input/a");
  parts.back().content = inputs_;
  const auto reply = put("/api/v1/circuits/weigh", parts);
  ASSERT_EQ(reply.status, 201U) << reply.body;
  EXPECT_EQ(reply.json()["input_schema"], schema());
  expect_known_names();
}

TEST_F(InputNamesTest, CanBeAddedByRegisteringTheSameFilesWithSymbols) {
  auto parts = weigh();
  EXPECT_EQ(put("/api/v1/circuits/weigh", parts).status, 201U);
  parts.push_back({"sym", "1,1,0,main.b\n"});
  EXPECT_EQ(put("/api/v1/circuits/weigh", parts).json()["errors"][0]["pointer"], "/sym");
  for (const char* element : {"[0][0]", "[0][1]", "[1][0]", "[1][1]", "[2][0]", "[2][1]"}) {
    parts.back().content += std::string("2,2,0,main.a") + element + "\n";
  }
  clock_.advance(base::Duration(5));
  const auto again = put("/api/v1/circuits/weigh", parts);
  EXPECT_EQ(again.status, 200U) << again.body;
  EXPECT_EQ(again.json()["circuit"], "weigh@1");
  expect_known_names();

  // The first registration with names is final.
  parts.back() = {"input", R"({"a": [1, 2, 3, 4, 5, 6], "b": [1]})"};
  const auto later = put("/api/v1/circuits/weigh", parts);
  EXPECT_EQ(later.status, 200U) << later.body;
  EXPECT_EQ(later.json()["input_schema"], schema());
  expect_known_names();
}

TEST_F(RegistrationTest, RejectsInvalidNames) {
  for (const char* name : {"merkle_tree", "1st", "a%20b", "a@1", "%2e"}) {
    EXPECT_EQ(put(std::string("/api/v1/circuits/") + name, files()).status, 400U) << name;
  }
  EXPECT_EQ(put("/api/v1/circuits/" + std::string(49, 'a'), files()).status, 400U);
}

TEST_F(RegistrationTest, SucceedsWithAFullQueue) {
  options_.max_pending = 0;
  start();
  auto parts = files();
  parts.push_back({"input", R"({"a": "3"})"});
  const auto reply = put("/api/v1/circuits/product", parts);
  EXPECT_EQ(reply.status, 201U) << reply.body;
  EXPECT_FALSE(reply.json().contains("trial_task"));
  EXPECT_NE(reply.json()["trial_problem"].get<std::string>().find("waiting"), std::string::npos);
}

TEST_F(RegistrationTest, ShowsTheFailedTaskOfATrial) {
  auto parts = files();
  parts.push_back({"input", R"({"a": "3"})"});
  put("/api/v1/circuits/product", parts);
  EXPECT_FALSE(client().get("/api/v1/circuits/product").json().contains("failed_task"));
  const auto task = run_next();
  using task::FailureCode;
  fail(task, FailureCode::witness_error, "the program traps");
  const auto shown = [&](const char* version) {
    return client().get(std::string("/api/v1/circuits/") + version).json();
  };
  EXPECT_EQ(shown("product")["status"], "trial");
  EXPECT_EQ(shown("product")["failed_task"]["task_id"], task.id.to_string());
  EXPECT_EQ(shown("product")["failed_task"]["error"]["message"], "the program traps");

  put("/api/v1/circuits/product", files("wasm", wasm_ + std::string("\0\x02\x01x", 4)));
  submit(R"({"circuit_type": "product@2", "inputs": {"a": "1"}})");
  fail(run_next(), FailureCode::witness_error, "of version 2");
  EXPECT_EQ(shown("product@1")["failed_task"]["task_id"], task.id.to_string());
  EXPECT_EQ(shown("product@2")["failed_task"]["error"]["message"], "of version 2");
  submit(R"({"circuit_type": "product@1", "inputs": {"a": "1"}})");
  complete(run_next(), {"{}", "[]"});
  EXPECT_FALSE(shown("product@1").contains("failed_task"));
}

TEST_F(RegistrationTest, FailedCircuitsAcceptNoTasks) {
  put("/api/v1/circuits/product", files());
  const std::string body = R"({"circuit_type": "product", "inputs": {"a": "1"}})";
  submit(body);
  fail(run_next(), task::FailureCode::attempts_exhausted, "it does not verify");
  const auto refused = client().post("/api/v1/proof", body);
  EXPECT_EQ(refused.status, 409U) << refused.body;
  EXPECT_NE(refused.body.find("it does not verify"), std::string::npos);
  EXPECT_EQ(client().get("/api/v1/circuits/product").json()["status"], "rejected");
  put("/api/v1/circuits/product", files());
  submit(body);
}

TEST_F(RegistrationTest, ChecksThatInputsAreNumbers) {
  put("/api/v1/circuits/product", files());
  const auto refused = [&](const std::string& inputs) {
    const auto reply =
        client().post("/api/v1/proof", R"({"circuit_type": "product", )" + inputs + "}");
    EXPECT_EQ(reply.status, 422U) << inputs << reply.body;
    return reply.json()["errors"][0]["pointer"].get<std::string>();
  };
  EXPECT_EQ(refused(R"("inputs": {"a": [["1", "x"]]})"), "/inputs/a/0/1");
  EXPECT_EQ(refused(R"("inputs": {"a": 1.5})"), "/inputs/a");
  EXPECT_EQ(refused(R"("inputs": {"a": ""})"), "/inputs/a");
  EXPECT_EQ(refused(R"("inputs": [1])"), "/inputs");
  EXPECT_EQ(refused(R"("public_inputs": ["1"])"), "/inputs");
  constexpr const char* kModulus =
      "21888242871839275222246405745257275088548364400416034343698204186575808495617";
  EXPECT_EQ(refused(R"("inputs": {"a": ")" + std::string(kModulus) + R"("})"), "/inputs/a");
  const json body = {
      {"circuit_type", "product"}, {"inputs", {{"a", kModulus}}}, {"reduce_inputs", true}};
  const auto reduced = client().post("/api/v1/proof", body.dump());
  EXPECT_EQ(reduced.status, 202U);
  EXPECT_EQ(reduced.json()["warnings"][0]["pointer"], "/inputs/a");
}

TEST_F(RegistrationTest, AnIdempotencyKeyComparesValues) {
  put("/api/v1/circuits/product", files());
  const std::string minus_one =
      "21888242871839275222246405745257275088548364400416034343698204186575808495616";
  // A long body finds its earlier task before it is parsed, and a batch has a way of its own.
  for (const std::string way : {"short", "long", "batch"}) {
    const auto send = [&](const std::string& circuit, const std::string& members) {
      const std::string task = "{" + members + R"(, "circuit_type": ")" + circuit + "\"}" +
                               std::string(way == "long" ? 300 : 0, ' ');
      const io::http::TestClient::Headers key{{"Idempotency-Key", way + circuit}};
      const auto reply = way == "batch"
                             ? client().post("/api/v1/proofs", R"({"tasks": [)" + task + "]}", key)
                             : client().post("/api/v1/proof", task, key);
      EXPECT_EQ(reply.header("Idempotency-Key"), way + circuit);
      const json answer = way == "batch" ? reply.json()["results"][0].front() : reply.json();
      return answer.value("task_id", answer["status"]);
    };
    const json first = send("product", R"("inputs": {"a": [1, 33], "b": -1})");
    ASSERT_TRUE(first.is_string()) << first;
    EXPECT_EQ(send("product", R"("inputs": {"b": ["-1"], "a": [[true], "0x21"]})"), first) << way;
    EXPECT_EQ(send("product", R"("options": {"priority": 5}, "inputs": {"a": [1.0, "033"], "b": )" +
                                  minus_one + "}"),
              first);
    EXPECT_EQ(send("product", R"("inputs": {"a": [33, 1], "b": -1})"), 409);
    EXPECT_EQ(send("product", R"("inputs": {"a": [1], "b": [33, -1]})"), 409);
    EXPECT_EQ(send("product", R"("inputs": {"a": [1, 33], "b": -1}, "options": {"priority": 6})"),
              409);

    const json sum = send("addition", R"("private_inputs": [3, 17])");
    ASSERT_TRUE(sum.is_string()) << sum;
    EXPECT_EQ(send("addition", R"("private_inputs": ["3", "0x11"])"), sum);
    // A built-in circuit hashes this text.
    EXPECT_EQ(send("addition", R"("private_inputs": ["three", 17])"), 409);
  }
}

TEST_F(RegistrationTest, AcceptsTasksWithAWitness) {
  put("/api/v1/circuits/product", files());
  const std::string witness = test_file("product.wtns");

  const Part task{"task", R"({"circuit_type": "product", "options": {"priority": 7}})"};
  const auto reply = post_parts({task, {"witness", witness}}, "key");
  ASSERT_EQ(reply.status, 202U) << reply.body;
  const Part reordered{"task", R"({"options":{"priority":7},"circuit_type":"product"})"};
  EXPECT_EQ(post_parts({{"witness", witness}, reordered}, "key").json()["task_id"],
            reply.json()["task_id"]);
  EXPECT_EQ(
      post_parts({{"task", R"({"circuit_type": "product"})"}, {"witness", witness}}, "key").status,
      409U);
  const auto running = run_next();
  EXPECT_EQ(running.priority, 7);
  EXPECT_EQ(running.statement,
            (statement::Statement{"default:product@1", statement::InputKind::witness}));
  EXPECT_EQ(inputs_of(running), witness);

  EXPECT_EQ(post_parts({task, {"witness", witness.substr(1)}}).status, 422U);
  EXPECT_EQ(post_parts({task}).status, 400U);
  EXPECT_EQ(post_parts({task, {"witness", witness}, {"more", "x"}}).status, 422U);
  EXPECT_EQ(
      post_parts({{"task", R"({"circuit_type": "product", "inputs": {}})"}, {"witness", witness}})
          .json()["errors"][0]["pointer"],
      "/inputs");
  EXPECT_EQ(post_parts({{"task", R"({"circuit_type": "test/2"})"}, {"witness", witness}}).status,
            202U);
}

TEST_F(RegistrationTest, AcceptsSharesWithoutReadingThem) {
  put("/api/v1/circuits/product", files());
  const auto reply =
      post_parts({{"task", R"({"circuit_type": "product"})"}, {"share", "encrypted"}});
  ASSERT_EQ(reply.status, 202U) << reply.body;
  const auto running = run_next();
  EXPECT_EQ(running.statement,
            (statement::Statement{"default:product@1", statement::InputKind::share}));
  EXPECT_EQ(inputs_of(running), "encrypted");
}

// Tests keys of the proof systems that need no ceremony for each circuit.
class UniversalKeyTest : public RegistrationTest, public testing::WithParamInterface<std::string> {
 protected:
  const std::string key_ = test_file("product_" + GetParam() + ".zkey");
};
INSTANTIATE_TEST_SUITE_P(All, UniversalKeyTest, testing::Values("plonk", "fflonk"));

TEST_P(UniversalKeyTest, NamesItsProofSystemAndCountsAsContributed) {
  EXPECT_EQ(put("/api/v1/circuits/product", files()).json()["proof_system"], "groth16");
  const json added = put("/api/v1/circuits/product", files("zkey", key_)).json();
  EXPECT_EQ(added["circuit"], "product@2");
  EXPECT_EQ(added["proof_system"], GetParam());
  EXPECT_EQ(added["setup"], "contributed");
  EXPECT_EQ(client().get(added["verification_key"]).json()["protocol"], GetParam());
  EXPECT_THAT(client().get(added["verifier"]).body, testing::HasSubstr("verifyProof"));
  EXPECT_GT(store_->circuits().find_circuit("default:product@2")->memory_bytes, key_.size());
}

TEST_P(UniversalKeyTest, IsVerifiedOnlyWithItsPowersAndItsConstraints) {
  const std::string own = test_file("powers6.ptau"), other = test_file("product.ptau");
  trusted_powers_ = base::as_bytes(own);
  start();
  EXPECT_EQ(put("/api/v1/circuits/a", files("zkey", key_)).json()["setup"], "verified");
  EXPECT_EQ(put("/api/v1/circuits/b", {{"wasm", wasm_}, {"zkey", key_}}).json()["setup"],
            "contributed");
  trusted_powers_ = base::as_bytes(other);
  start();
  EXPECT_EQ(put("/api/v1/circuits/c", files("zkey", key_)).json()["setup"], "contributed");
}

TEST_P(UniversalKeyTest, MustBeCompleteAndMatchTheCircuit) {
  refusal(files("zkey", key_.substr(0, key_.size() - 1)), "zkey");
  refusal({{"wasm", program_of_wires(6)}, {"zkey", key_}}, "wasm");
}

TEST_P(UniversalKeyTest, TakesWitnessesButNoShares) {
  put("/api/v1/circuits/product", files("zkey", key_));
  const auto post = [&](const Part& inputs) {
    return post_parts({{"task", R"({"circuit_type": "product"})"}, inputs});
  };
  const auto refused = post({"share", "encrypted"});
  EXPECT_EQ(refused.status, 422U);
  EXPECT_THAT(
      refused.body,
      testing::HasSubstr("private proving needs a key for groth16, but that of product@1 is for " +
                         GetParam()));
  ASSERT_EQ(post({"witness", test_file("product.wtns")}).status, 202U);
  EXPECT_EQ(expected_signals_of(*store_, run_next().id).value(),
            statement::ExpectedSignals{R"(["178"])"});
}

}  // namespace
}  // namespace zkp::cluster::gateway
