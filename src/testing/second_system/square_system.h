#pragma once

#include <array>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "prover/checker.h"
#include "prover/prover.h"

// The smallest proof system that the network can run. The statement is "I know a root of this
// square", and the proof is the root, so it hides nothing.
namespace zkp::services::second_system {

inline constexpr std::string_view kSquareKey = "the key of squares";

inline base::Result<std::uint64_t> read_number(std::string_view text, const char* member) {
  text = text.substr(0, text.find('}') + 1);  // the simulation pads inputs, to make them large
  const auto json = nlohmann::json::parse(text, nullptr, false);
  if (json.is_object() && json.contains(member) && json[member].is_number_unsigned()) {
    return json[member].get<std::uint64_t>();
  }
  const std::string problem = fmt::format("want a number {}", member);
  return base::Error{base::ErrorCode::invalid_argument, problem, {{"/inputs", problem}}};
}

class SquareVerifier final : public prover::Verifier {
 public:
  base::Result<statement::Proof> verify(const statement::Proof& proof) const override {
    ZKP_TRY(const std::uint64_t root, read_number(proof.proof_json, "root"));
    if (proof.public_signals_json == fmt::format("[{}]", root * root)) return proof;
    return base::Error{base::ErrorCode::failed_precondition, "that is not a root of it"};
  }
  [[nodiscard]] std::string solidity_contract() const override { return "contract Square {}"; }
};

class SquareSystem final : public prover::Checker {
 public:
  [[nodiscard]] std::span<const prover::Family> families() const override {
    static constexpr std::array<std::string_view, 1> kSignals{"square"};
    static constexpr std::array kFields{
        statement::InputField{"root", true, false, false, "a number"}};
    static const std::array kFamilies{
        prover::Family{{"square", "I know a root of this square", kSignals, kFields, "square"}, 1}};
    return kFamilies;
  }
  base::Status check_shape(const statement::Shape& shape) const override {
    if (shape == statement::Shape{"square", {}}) return {};
    return base::Error{base::ErrorCode::not_found, "there are only squares"};
  }
  base::Result<prover::FamilyFiles> files_of(const statement::Shape& shape) const override {
    ZKP_CHECK(check_shape(shape));
    return prover::FamilyFiles{base::to_bytes("square = root * root"), kSquareKey.size()};
  }

  base::Result<prover::FamilyRequest> read_request(std::string_view /*family*/,
                                                   const nlohmann::json& body) const override {
    const std::string inputs = body.value("inputs", nlohmann::json()).dump();
    ZKP_CHECK(read_number(inputs, "root"));
    return prover::FamilyRequest{{"square", {}},
                                 base::SecretBytes::copy_of(base::as_bytes(inputs))};
  }
  base::Result<statement::InputSignals> inputs_of(base::ByteView /*program*/) const override {
    return statement::InputSignals{};
  }
  base::Result<prover::CheckedInputs> check_inputs(
      base::ByteView inputs, const statement::InputSignals& signals) const override {
    ZKP_CHECK(read_number(base::as_text(inputs), "root"));
    return prover::CheckedInputs{signals};
  }
  base::Result<statement::ExpectedSignals> expected_signals(
      const statement::Statement& /*statement*/, base::ByteView inputs,
      const prover::RegisteredKey& /*key*/) const override {
    ZKP_TRY(const std::uint64_t root, read_number(base::as_text(inputs), "root"));
    return statement::ExpectedSignals{fmt::format("[{}]", root * root)};
  }

  base::Result<prover::CheckedKey> check_key(
      const prover::CircuitFiles& files, const prover::CheckOptions& /*options*/) const override {
    if (base::as_text(files.key) != kSquareKey) {
      return base::Error{base::ErrorCode::invalid_argument, "that is no key of squares"};
    }
    return prover::CheckedKey{.verification_key_json = R"({"protocol": "square"})",
                              .constraint_count = 1,
                              .proof_memory_bytes = 1,
                              .public_signal_count = 1,
                              .setup_kind = statement::SetupKind::contributed};
  }
  base::Result<std::shared_ptr<const prover::Verifier>> verifier(
      std::string_view /*verification_key_json*/) const override {
    return std::shared_ptr<const prover::Verifier>(std::make_shared<SquareVerifier>());
  }
  base::Result<std::string> solidity_calldata(const statement::Proof& proof) const override {
    ZKP_TRY(const std::uint64_t root, read_number(proof.proof_json, "root"));
    return std::to_string(root);
  }
  [[nodiscard]] Counts counts() const override { return {}; }
};

class SquareProver final : public prover::Prover {
 public:
  [[nodiscard]] std::string_view kernels() const override { return "none"; }

  base::Result<prover::LoadedFileRef> load(prover::FileKind /*kind*/,
                                           base::MappedFile /*file*/) const override {
    struct Loaded final : prover::LoadedFile {
      [[nodiscard]] std::uint64_t memory_bytes() const override { return 1; }
    };
    return prover::LoadedFileRef(std::make_shared<Loaded>());
  }
  base::Result<statement::Proof> prove(const prover::ProofTask& task,
                                       const prover::GetFile& get_file,
                                       const prover::ProveOptions& options) const override {
    ZKP_CHECK(get_file(prover::FileKind::key, options.stop));
    ZKP_TRY(const base::SecretBytes inputs, task.open_inputs());
    ZKP_TRY(const std::uint64_t root, read_number(base::as_text(inputs.reveal()), "root"));
    return statement::Proof{fmt::format(R"({{"root": {}}})", root),
                            fmt::format("[{}]", root * root)};
  }
  base::Result<prover::NewKey> make_key(const statement::Shape& shape,
                                        const prover::ProveOptions& /*options*/) const override {
    ZKP_TRY(prover::FamilyFiles files, SquareSystem().files_of(shape));
    return prover::NewKey{std::move(files.constraints), base::to_bytes(std::string(kSquareKey))};
  }
};

}  // namespace zkp::services::second_system
