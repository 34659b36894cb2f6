#pragma once

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "cluster/proofs/checker.h"

// A fake proof system whose proofs take no time. The statement is "I know a root of this square",
// and the proof is the root.
namespace zkp::cluster::simulation {

inline const base::Bytes kSquareConstraints = base::to_bytes("square = root * root"),
                         kSquareKey = base::to_bytes("the key of squares");

// `inputs` is {"root": NUMBER}, which padding may follow.
inline base::Result<statement::JsonProof> prove_square(std::string_view inputs) {
  const auto json = nlohmann::json::parse(inputs.substr(0, inputs.find('}') + 1), nullptr, false);
  if (!json.contains("root") || !json["root"].is_number_unsigned()) {
    return base::Error{base::ErrorCode::invalid_argument, "want a number root"};
  }
  const auto root = json["root"].get<std::uint64_t>();
  return statement::JsonProof{fmt::format(R"({{"root": {}}})", root),
                              fmt::format("[{}]", root * root)};
}

class SquareVerifier final : public prover::systems::Verifier {
 public:
  base::Result<statement::JsonProof> verify(const statement::JsonProof& proof) const override {
    ZKP_TRY(const statement::JsonProof right, prove_square(proof.proof_json));
    if (proof.public_signals_json == right.public_signals_json) return proof;
    return base::Error{base::ErrorCode::failed_precondition, "that is not a root of it"};
  }
};

class SquareChecker final : public proofs::Checker {
 public:
  base::Result<proofs::FamilyFiles> files_of(const statement::Shape& shape) const override {
    ZKP_CHECK(check_shape(shape));
    return proofs::FamilyFiles{kSquareConstraints, kSquareKey.size()};
  }
  base::Status check_shape(const statement::Shape& shape) const override {
    if (shape == statement::Shape{"square", {}}) return {};
    return base::Error{base::ErrorCode::not_found, "there are only squares"};
  }
  base::Result<proofs::CheckedKey> check_key(const proofs::CircuitFiles& files,
                                             const proofs::CheckOptions&) const override {
    if (base::as_text(files.key) == base::as_text(kSquareKey))
      return proofs::CheckedKey{.proof_memory_bytes = 1};
    return base::Error{base::ErrorCode::invalid_argument, "that is no key of squares"};
  }
  base::Result<std::shared_ptr<const prover::systems::Verifier>> verifier(
      std::string_view) const override {
    return std::shared_ptr<const prover::systems::Verifier>(std::make_shared<SquareVerifier>());
  }
  base::Status check_family_key(const statement::Shape& shape, base::ByteView,
                                base::ByteView) const override {
    return check_shape(shape);
  }
  [[nodiscard]] Counts counts() const override { return {}; }

  // Only gateways call the functions below, and the simulation has none.
  base::Result<proofs::FamilySize> size_of(const statement::Shape&) const override {
    ZKP_ASSERT(false);
  }
  base::Result<proofs::KeyJudgement> judge_key(base::ByteView) const override { ZKP_ASSERT(false); }
  base::Result<proofs::KeyJudgement> judge_stored_key(std::string_view,
                                                      const proofs::ReadAt&) const override {
    ZKP_ASSERT(false);
  }
  base::Result<prover::systems::Flaws> flaws_of(const proofs::RecordedKey&) const override {
    ZKP_ASSERT(false);
  }
  base::Result<std::string> exported_key(const proofs::RecordedKey&) const override {
    ZKP_ASSERT(false);
  }
  base::Result<std::string> solidity_contract(const proofs::RecordedKey&) const override {
    ZKP_ASSERT(false);
  }
  [[nodiscard]] std::span<const proofs::FamilyInfo> families() const override { ZKP_ASSERT(false); }
  base::Result<proofs::FamilyRequest> read_request(std::string_view,
                                                   const nlohmann::json&) const override {
    ZKP_ASSERT(false);
  }
  [[nodiscard]] std::string proof_system_of(base::ByteView) const override { ZKP_ASSERT(false); }
  [[nodiscard]] std::string proof_system_of(std::string_view) const override { ZKP_ASSERT(false); }
  base::Result<statement::InputSignals> inputs_of(base::ByteView) const override {
    ZKP_ASSERT(false);
  }
  base::Result<proofs::CheckedInputs> check_inputs(base::ByteView, const statement::InputSignals&,
                                                   std::string_view,
                                                   const proofs::InputRules&) const override {
    ZKP_ASSERT(false);
  }
  base::Result<statement::ExpectedSignals> expected_signals(
      const statement::Statement&, base::ByteView, const proofs::RegisteredKey&) const override {
    ZKP_ASSERT(false);
  }
  base::Result<statement::ExpectedSignals> expected_of_beginning(
      const statement::Statement&, base::ByteView, std::uint64_t,
      const proofs::RegisteredKey&) const override {
    ZKP_ASSERT(false);
  }
  base::Result<std::string> solidity_calldata(const statement::JsonProof&) const override {
    ZKP_ASSERT(false);
  }
};

}  // namespace zkp::cluster::simulation
