// `scripts/ci interop chains` gives the exports to the real verifiers.
#include "prover/tools/chains/export.h"

#include <gmock/gmock.h>
#include <nlohmann/json.hpp>

#include "base/hex.h"
#include "prover/circom/formats/test_files.h"
#include "prover/engine/systems.h"
#include "prover/tools/chains/decoder.h"

namespace zkp::prover::tools::chains {
namespace {

using base::Reason;
using base::Subject;
using circom::test_text;
using nlohmann::json;

base::Result<nlohmann::ordered_json> exported(std::string_view target, const Documents& documents) {
  base::SeededRandom random(1);
  return export_for(*target_named(target), documents,
                    {.kernels = math::portable_kernels(), .random = random});
}

std::pair<Reason, Subject> blame_of(const base::Result<nlohmann::ordered_json>& result) {
  if (result.ok()) return {Reason::none, Subject::none};
  return {result.error().reason, result.error().subject};
}

Documents files_of(const std::string& prefix) {
  return {test_text(prefix + "verification_key.json"),
          statement::JsonProof{test_text(prefix + "proof.json"), test_text("public.json")}};
}

// Returns a key of test/data with other points for its signals.
Documents key_with(const std::string& prefix, const json& ic) {
  json key = json::parse(test_text(prefix + "verification_key.json"));
  key["IC"] = ic;
  return {key.dump(), {}};
}

std::string zeros(std::size_t bytes) { return std::string(2 * bytes, '0'); }

const json kInfinity = {"0", "1", "0"}, kGenerator = {"1", "2", "1"};
const json kMinusGenerator = {
    "1", "21888242871839275222246405745257275088696311157297823662689037894645226208581", "1"};

TEST(ChainExport, IsReadBackWithEachTargetAndOption) {
  std::size_t count = 0;
  for (const std::string prefix : {"", "bls12381/"}) {
    if (!prefix.empty() && engine::curves().size() < 2) continue;
    for (const std::string name : {"solana", "sui", "ton", "stellar", "zkverify", "algorand"}) {
      for (const char* option : {"", ",compressed", ",uncompressed", ",little-endian", ",negate-a",
                                 ",counts", ",little-endian-counts"}) {
        const std::string text = name + option;
        const auto written = exported(text, files_of(prefix));
        if (!written.ok()) continue;  // The target lacks the curve.
        const auto read = [&](Subject part, std::string_view key) {
          return read_export(*target_named(text), part, base::as_bytes(written->dump()), key)
              .value();
        };
        const std::string key = read(Subject::verification_key, "");
        const statement::JsonProof proof{read(Subject::proof, key),
                                         read(Subject::public_signals, key)};
        EXPECT_EQ(exported(text, {key, proof}).value(), *written) << prefix << text;
        ++count;
      }
    }
  }
  EXPECT_GE(count, 35U);
}

TEST(ChainExport, NoChangedByteIsReadAsTheSameProof) {
  const Target target = *target_named("solana");
  const auto written = exported("solana", files_of(""));
  const base::Bytes bytes =
      base::from_hex(written->at("proof")["bytes"].get<std::string>()).value();
  ASSERT_TRUE(read_export(target, Subject::proof, bytes, "").ok());
  auto edited = *written;
  edited["public_signals"]["values"][0] = zeros(32);
  EXPECT_EQ(read_export(target, Subject::public_signals, base::as_bytes(edited.dump()), "")
                .error()
                .reason,
            Reason::mismatch);
  for (std::size_t at = 0; at < bytes.size(); at += 16) {
    base::Bytes changed = bytes;
    changed[at] ^= 0x80;
    EXPECT_FALSE(read_export(target, Subject::proof, changed, "").ok()) << at;
  }
}

TEST(ChainExport, CompressesBn254AsArkworks) {
  const auto key = exported("arkworks", key_with("", {kGenerator, kMinusGenerator, kInfinity}))
                       ->at("verification_key");
  const std::vector<std::string> ic = {"01" + zeros(31), "01" + zeros(30) + "80", zeros(31) + "40"};
  EXPECT_EQ(key["ic"], ic);
  // In the keys of snarkjs, gamma is the generator of G2.
  EXPECT_EQ(key["gamma"],
            "edf692d95cbdde46ddda5ef7d422436779445c5e66006a42761e1f12efde0018"
            "c212f3aeb785e49712e7a9353349aaf1255dfb31b7bf60723a480d9293938e19");
  EXPECT_EQ(key["bytes"].get<std::string>().substr(2 * (32 + 3 * 64)),
            "03" + zeros(7) + ic[0] + ic[1] + ic[2]);
}

TEST(ChainExport, NegatesOnlyTheProofsFirstPointForSolana) {
  json proof = json::parse(test_text("proof.json"));
  proof["pi_a"] = proof["pi_c"] = kMinusGenerator;
  const auto result = exported("solana", {{}, statement::JsonProof{proof.dump(), R"(["258"])"}});
  EXPECT_EQ(result->at("proof")["a"], zeros(31) + "01" + zeros(31) + "02");
  EXPECT_THAT(result->at("proof")["c"].get<std::string>(), testing::EndsWith("d87cfd45"));
  EXPECT_EQ(result->at("public_signals")["bytes"], zeros(30) + "0102");
  EXPECT_EQ(
      exported("solana", key_with("", json::array({kInfinity})))->at("verification_key")["ic"][0],
      zeros(64));
}

TEST(ChainExport, CompressesBls12381AsZcashForEveryTarget) {
  if (engine::curves().size() < 2) GTEST_SKIP() << "this build has only one curve";
  for (const char* target : {"arkworks", "sui", "aptos", "ton", "cardano"}) {
    const auto key =
        exported(target, key_with("bls12381/", json::array({kInfinity})))->at("verification_key");
    EXPECT_EQ(key["ic"][0], "c0" + zeros(47)) << target;
    EXPECT_THAT(key["gamma"].get<std::string>(), testing::StartsWith("93e02b6052719f60")) << target;
  }
  EXPECT_EQ(exported("sui", files_of("bls12381/"))->at("public_signals")["bytes"],
            "b2" + zeros(31));
  EXPECT_EQ(exported("ton", files_of("bls12381/"))->at("public_signals")["bytes"],
            zeros(31) + "b2");
  EXPECT_EQ(blame_of(exported("solana", files_of("bls12381/"))),
            std::pair(Reason::unsupported_curve, Subject::verification_key));
}

TEST(ChainExport, WritesUncompressedPointsInEachChainsOrder) {
  const auto key = [](const char* target, const std::string& prefix = "") {
    return exported(target, key_with(prefix, json::array({kInfinity})))->at("verification_key");
  };
  const auto start_of_gamma = [](const json& part) {
    return part["gamma"].get<std::string>().substr(0, 8);
  };
  // The x of G2's generator is 0x1800deef...d992f6ed + 0x198e9393... u.
  EXPECT_EQ(start_of_gamma(key("stellar")), "198e9393");
  EXPECT_EQ(start_of_gamma(key("algorand")), "1800deef");
  EXPECT_EQ(start_of_gamma(key("zkverify")), "edf692d9");
  EXPECT_EQ(key("stellar")["ic"][0], zeros(64));
  EXPECT_EQ(key("zkverify")["ic"][0], zeros(63) + "40");
  if (engine::curves().size() < 2) GTEST_SKIP() << "this build has only one curve";
  EXPECT_EQ(start_of_gamma(key("stellar", "bls12381/")), "13e02b60");
  EXPECT_EQ(start_of_gamma(key("algorand", "bls12381/")), "024aa2b2");
  EXPECT_EQ(key("stellar", "bls12381/")["ic"][0], "40" + zeros(95));
  EXPECT_EQ(key("algorand", "bls12381/")["ic"][0], zeros(96));
}

TEST(ChainExport, OptionsTurnOneTargetIntoAnother) {
  for (const auto& [changed, other] : {std::pair("solana,keep-a", "stellar"),
                                       {"Stellar, negate-a", "solana"},
                                       {"stellar,little-endian,compressed", "sui"},
                                       {"sui,uncompressed", "zkverify"},
                                       {"zkverify,big-endian", "stellar"}}) {
    for (const char* part : {"proof", "public_signals"}) {
      EXPECT_EQ(exported(changed, files_of(""))->at(part), exported(other, files_of(""))->at(part))
          << changed;
    }
  }
  EXPECT_EQ(exported("stellar,counts", files_of(""))->at("public_signals")["bytes"],
            "00000001" + zeros(31) + "b2");
  EXPECT_EQ(exported("stellar,little-endian-counts", files_of(""))->at("public_signals")["bytes"],
            "01000000" + zeros(31) + "b2");
  for (const char* wrong : {"", "solana,", "solana,keep-a,negate-a", "solana,fast", "keep-a"}) {
    EXPECT_FALSE(target_named(wrong).ok()) << wrong;
  }
  EXPECT_THAT(target_named("starknet").error().message, testing::HasSubstr("Garaga"));
}

TEST(ChainExport, RefusesWhatATargetCannotVerify) {
  EXPECT_EQ(blame_of(exported("ton", {{}, files_of("").proof})),
            std::pair(Reason::unsupported_curve, Subject::proof));
  EXPECT_EQ(blame_of(exported("sui", files_of("plonk_"))),
            std::pair(Reason::mismatch, Subject::verification_key));
  EXPECT_EQ(blame_of(exported("sui", {{}, files_of("fflonk_").proof})),
            std::pair(Reason::mismatch, Subject::proof));
  EXPECT_EQ(target_named("ethereum").error().reason, Reason::wrong_arguments);
  EXPECT_EQ(target_named("TON")->name, "ton");
}

TEST(ChainExport, KnowsThatSuiTakesEightSignals) {
  const auto key = [](std::size_t count) {
    return key_with("", std::vector(count + 1, kGenerator));
  };
  const auto proof = [](std::size_t count) {
    return Documents{
        {}, statement::JsonProof{test_text("proof.json"), json(std::vector(count, 1)).dump()}};
  };
  EXPECT_TRUE(exported("sui", key(8)).ok() && exported("sui", proof(8)).ok());
  EXPECT_TRUE(exported("aptos", key(9)).ok() && exported("aptos", proof(9)).ok());
  EXPECT_EQ(blame_of(exported("sui", key(9))),
            std::pair(Reason::mismatch, Subject::verification_key));
  EXPECT_EQ(blame_of(exported("sui", proof(9))),
            std::pair(Reason::mismatch, Subject::public_signals));
}

TEST(ChainExport, VerifiesAProofIfItHasTheKey) {
  Documents files = files_of("");
  files.proof->public_signals_json = R"(["179"])";
  EXPECT_EQ(blame_of(exported("sui", files)), std::pair(Reason::invalid_proof, Subject::proof));
  EXPECT_TRUE(exported("sui", {{}, files.proof}).ok());
}

}  // namespace
}  // namespace zkp::prover::tools::chains
