// Tests the functions for contracts, and the strict verifier. test/languages sends the calls to an EVM.
#include <gmock/gmock.h>
#include <nlohmann/json.hpp>

#include "bindings/c/test_calls.h"

namespace zkp::bindings::calls {
namespace {

using nlohmann::json;

// Returns the call, or else the error's reason and subject.
json call_of(const std::string& proof, const std::string& signals) {
  Output<zkp_buffer> out;
  const Outcome outcome = finish(
      zkp_export_calldata(proof.data(), proof.size(), signals.data(), signals.size(), &out.pointer),
      out);
  return outcome == ZKP_OK ? json::parse(bytes_of(out)) : json(outcome.blame);
}

TEST(Calldata, HasTheSignatureOfEachContract) {
  const auto signature = [](const char* proof, const char* signals) {
    return call_of(read(kProduct + proof), signals)["signature"];
  };
  EXPECT_EQ(signature("proof.json", "[1,2]"),
            "verifyProof(uint256[2],uint256[2][2],uint256[2],uint256[2])");
  EXPECT_EQ(signature("proof.json", "[]"), "verifyProof(uint256[2],uint256[2][2],uint256[2])");
  EXPECT_EQ(signature("plonk_proof.json", "[]"), "verifyProof(uint256[24])");
  EXPECT_EQ(signature("fflonk_proof.json", "[]"), "verifyProof(bytes32[24],uint256[1])");
}

TEST(Calldata, HasTheWordsOfSnarkjs) {
  const json call = call_of(read(kProduct + "proof.json"), "[178]");
  const std::string text = read(kProduct + "calldata.txt"), data = call["data"];
  EXPECT_EQ(call["arguments"], json::parse('[' + text + ']'));
  EXPECT_EQ(call["text"].get<std::string>() + '\n', text);
  EXPECT_TRUE(data.starts_with("0x43753b4d") && data.ends_with("00b2")) << data;
  EXPECT_EQ(data.size(), 10 + 9 * 64);
}

TEST(Calldata, RefusesAProofThatWasSwappedBefore) {
  json proof = json::parse(read(kProduct + "proof.json"));
  EXPECT_EQ(call_of(proof.dump(), "[-1]"), "malformed public_signals");
  for (const std::size_t i : {0U, 1U}) proof["pi_b"][i][0].swap(proof["pi_b"][i][1]);
  EXPECT_EQ(call_of(proof.dump(), "[178]"), "malformed proof");
}

TEST(ExportFor, TakesAKeyOrAProofOrBoth) {
  const std::string key = read(kProduct + "verification_key.json"),
                    proof = read(kProduct + "proof.json");
  const auto outcome_of = [&](const char* target, const char* key_json, const char* proof_json,
                              const char* signals) {
    Output<zkp_buffer> out;
    Outcome outcome = finish(zkp_export_for(target, key_json, key.size(), proof_json, proof.size(),
                                            signals, 5, &out.pointer),
                             out);
    EXPECT_EQ(bytes_of(out).contains("\"proof\""), outcome == ZKP_OK && proof_json != nullptr);
    return outcome;
  };
  EXPECT_EQ(outcome_of("sui", key.data(), proof.data(), "[178]"), ZKP_OK);
  EXPECT_EQ(outcome_of("sui", key.data(), nullptr, nullptr), ZKP_OK);
  EXPECT_EQ(outcome_of("sui", nullptr, proof.data(), "[179]"), ZKP_OK);
  EXPECT_EQ(outcome_of("sui", key.data(), proof.data(), "[179]"), ZKP_INVALID_PROOF);
  EXPECT_EQ(outcome_of("sui", key.data(), proof.data(), nullptr), ZKP_INVALID_ARGUMENT);
  EXPECT_EQ(outcome_of("sui", nullptr, nullptr, nullptr), ZKP_INVALID_ARGUMENT);
  EXPECT_EQ(outcome_of(nullptr, key.data(), nullptr, nullptr), ZKP_INVALID_ARGUMENT);
}

TEST(VerifyStrict, RefusesWhatOnlyTheLenientVerifierReads) {
  Output<zkp_verifier> out;
  ASSERT_EQ(
      finish(zkp_verifier_open((kProduct + "verification_key.json").c_str(), &out.pointer), out),
      ZKP_OK);
  const Owned<zkp_verifier> verifier(out.pointer);
  const auto with = [&](auto* function, const std::string& proof, const std::string& signals) {
    return finish(
        function(verifier.get(), proof.data(), proof.size(), signals.data(), signals.size()));
  };
  const std::string proof = read(kProduct + "proof.json"), signals = R"(["178"])";
  EXPECT_EQ(with(zkp_verify_strict, proof, signals), ZKP_OK);
  EXPECT_EQ(with(zkp_verify_strict, proof, R"(["179"])"), ZKP_INVALID_PROOF);
  for (const auto& [other_proof, other_signals] :
       {std::pair{proof, std::string(R"(["0xb2"])")},
        std::pair{proof, piped_through("gzip", signals)},
        std::pair{piped_through("gzip", proof), signals}}) {
    EXPECT_EQ(with(zkp_verify_lenient, other_proof, other_signals), ZKP_OK);
    EXPECT_EQ(with(zkp_verify_strict, other_proof, other_signals), ZKP_INVALID_ARGUMENT);
  }
}

TEST(Verify, TakesOneTextForEachSignalAndIntegers) {
  const auto verifier = open_verifier(kProduct + "verification_key.json");
  const std::string proof = read(kProduct + "proof.json");
  EXPECT_EQ(verify(verifier, proof, R"([ "178" ])"), ZKP_OK);
  EXPECT_EQ(verify(verifier, proof, "[178]"), ZKP_OK);
  for (const std::string signal :
       {R"("0178")", R"("0xb2")", R"(" 178")", R"("+178")", "1.78e2", "178.0", R"("\u003178")"}) {
    const std::string signals = '[' + signal + ']';
    const Outcome refused = verify(verifier, proof, signals);
    EXPECT_EQ(refused, ZKP_INVALID_ARGUMENT) << signal;
    EXPECT_THAT(refused.message, testing::HasSubstr("zkp_verify_lenient"));
    EXPECT_EQ(finish(zkp_verify_lenient(verifier, proof.data(), proof.size(), signals.data(),
                                        signals.size())),
              ZKP_OK);
  }
}

TEST(UnsafeKey, GivesNoVerdictUnlessThatIsAllowed) {
  const auto key = open_key(kProduct + "product_0000.zkey");
  const auto verifier = verifier_from(export_verification_key(key).bytes);
  const Proof made = prove(key, read(kProduct + "product.wtns"));
  const auto with = [&](auto* function) {
    return finish(function(verifier, made.proof.data(), made.proof.size(), made.signals.data(),
                           made.signals.size()));
  };
  for (auto* function : {zkp_verify, zkp_verify_strict, zkp_verify_lenient}) {
    EXPECT_EQ(with(function), ZKP_UNSAFE_KEY);
    EXPECT_THAT(with(function).message, testing::HasSubstr("ZKP_ALLOW_INSECURE_SETUP"));
  }
  zkp_verifier_allow_insecure_setup(verifier);
  for (auto* function : {zkp_verify, zkp_verify_strict, zkp_verify_lenient}) {
    EXPECT_EQ(with(function), ZKP_OK);
  }
}

TEST(UnsafeKey, IsNotExportedForAChainAndNeitherIsADevelopmentKey) {
  const auto with = [](auto* function, const char* zkey) {
    const std::string key = export_verification_key(open_key(kProduct + zkey)).bytes;
    Output<zkp_buffer> out;
    return Bytes{
        finish(function("sui", key.data(), key.size(), nullptr, 0, nullptr, 0, &out.pointer), out),
        bytes_of(out)};
  };
  EXPECT_EQ(with(zkp_export_for, "product_0000.zkey"), ZKP_UNSAFE_KEY);
  EXPECT_EQ(with(zkp_export_for, "arkworks/own.arkzkey"), ZKP_DEVELOPMENT_KEY);
  for (const char* zkey : {"product_0000.zkey", "arkworks/own.arkzkey"}) {
    EXPECT_THAT(with(zkp_export_for_insecure_setup, zkey).bytes,
                testing::HasSubstr("key_warnings"));
  }
}

}  // namespace
}  // namespace zkp::bindings::calls
