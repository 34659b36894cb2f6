#include "cluster/proofs/checking/circom_checker.h"

#include <algorithm>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "base/crypto/sha256.h"
#include "cluster/catalogue/catalogue.h"
#include "cluster/catalogue/inputs_json.h"
#include "cluster/proofs/checking/curve_checks.h"
#include "cluster/proofs/checking/padded_inputs.h"
#include "prover/circom/formats/r1cs.h"
#include "prover/circom/witness.h"
#include "prover/circom/witness/inputs/input_names.h"
#include "prover/engine/all_curves.h"
#include "prover/engine/systems.h"
#include "prover/systems/groth16/formats/zkey.h"
#include "prover/tools/solidity/contract.h"

namespace zkp::cluster::proofs {
namespace {

// Hashes inputs by their values. The store keeps keyed hashes of the results, so the bytes that are
// hashed must never change.
InputsDigest digest_of_inputs(const prover::circom::Inputs& inputs) {
  std::map<std::string_view, std::span<const prover::math::Uint256>> by_name;
  for (const prover::circom::Input& input : inputs) {
    if (!input.values.empty()) by_name.emplace(input.name, input.values.reveal());
  }
  base::Sha256Stream hash;
  for (const auto& [name, values] : by_name) {
    hash.update(base::as_bytes(fmt::format("{} {} {}", name.size(), values.size(), name)));
    hash.update({reinterpret_cast<const std::uint8_t*>(values.data()), values.size_bytes()});
  }
  return hash.finish();
}

}  // namespace

namespace engine = prover::engine;

using base::Result;
using statement::ExpectedSignals;

namespace {

// The expected signals of a task for which no valid proof can exist. They match no proof.
constexpr const char* kNoProof = "null";

// Returns the number of public signals of a registered circuit. It does not read the key's points,
// which would take most of the time of a submission.
Result<std::size_t> public_count_of(std::string_view verification_key_json) {
  const auto key = nlohmann::json::parse(verification_key_json, nullptr, false);
  const auto count = key.is_object() ? key.value("nPublic", nlohmann::json()) : nlohmann::json();
  if (count.is_number_unsigned() && count <= statement::kMaxPublicSignals) {
    return count.get<std::size_t>();
  }
  return base::Error{base::ErrorCode::data_loss, "the verification key has no valid nPublic"};
}

using KnownSignals = std::vector<std::optional<prover::math::Uint256>>;

ExpectedSignals write_expected(const KnownSignals& known) {
  nlohmann::json list = nlohmann::json::array();
  for (auto signal : known) {
    list.push_back(signal ? nlohmann::json(prover::math::decimal_text(*signal)) : nlohmann::json());
  }
  return {list.dump()};
}

Result<std::size_t> public_count_of(const CircuitId& id, const RegisteredKey& key) {
  if (id.shape() == nullptr) return public_count_of(key.verification_key_json);
  return catalogue::public_signal_count(*id.shape());
}

base::Status check_value_count(std::uint64_t count, const RegisteredKey& key) {
  if (key.wire_count == 0 || count == key.wire_count) return {};
  return base::Error{
      base::ErrorCode::invalid_argument,
      fmt::format("the witness has {} values, the circuit {} wires", count, key.wire_count)}
      .with(base::Reason::mismatch, base::Subject::wtns);
}

ExpectedSignals signals_in(const prover::circom::Witness& witness, std::size_t count) {
  if (witness.size() <= count) return ExpectedSignals{kNoProof};
  const auto signals = witness.reveal().subspan(1, count);
  return write_expected({signals.begin(), signals.end()});
}

// Fails if a later version has registered the circuit, with a curve that this one does not know.
Result<const engine::Curve*> curve_of_system(std::string_view proof_system) {
  const engine::Curve* const curve = engine::curve_named(statement::curve_of(proof_system));
  if (curve != nullptr) return curve;
  return base::Error{base::ErrorCode::failed_precondition,
                     fmt::format("this gateway does not know {}: upgrade it", proof_system)};
}

Result<InputsDigest> digest_of_built_in(const catalogue::Inputs& inputs) {
  prover::circom::Inputs numbers;
  const auto add = [&](std::string name, const std::vector<std::string>& texts) -> base::Status {
    base::SecretVector<prover::math::Uint256> values(texts.size());
    for (std::size_t i = 0; i < texts.size(); ++i) {
      ZKP_TRY(const prover::math::Fr value, catalogue::field_element_of_text(texts[i]));
      values.reveal_mutable()[i] = value.to_standard();
    }
    numbers.push_back({std::move(name), std::move(values)});
    return {};
  };
  ZKP_CHECK(add("public_inputs", inputs.public_inputs));
  ZKP_CHECK(add("private_inputs", inputs.private_inputs));
  for (const auto& input : inputs.inputs) ZKP_CHECK(add("inputs/" + input.name, input.values));
  return digest_of_inputs(numbers);
}

}  // namespace

std::span<const FamilyInfo> CircomChecker::families() const {
  static const std::vector<FamilyInfo> families = [] {
    std::vector<FamilyInfo> all;
    for (const statement::CatalogueEntry& entry : catalogue::catalogue()) {
      const Shape example = Shape::parse(entry.example_shape).value();
      all.push_back({entry, catalogue::build(example).value().constraint_count()});
    }
    return all;
  }();
  return families;
}

base::Status CircomChecker::check_shape(const Shape& shape) const {
  return catalogue::check_shape(shape);
}

Result<FamilyFiles> CircomChecker::files_of(const Shape& shape) const {
  ZKP_TRY(const auto system, catalogue::build(shape));
  ZKP_TRY(const auto sizes, prover::systems::groth16::key_sizes_of(system));
  return FamilyFiles{.constraints = prover::circom::write_r1cs(system),
                     .key_bytes = prover::systems::groth16::zkey_bytes(sizes)};
}

Result<FamilySize> CircomChecker::size_of(const Shape& shape) const {
  // The files of the circuits with Poseidon have about this size, and the others are smaller.
  constexpr std::uint64_t kFileBytesPerWire = 1000;
  constexpr std::size_t kMaxKnownSizes = 4096;
  std::unique_lock lock(mutex_);
  if (const auto known = sizes_.find(shape); known != sizes_.end()) return known->second;
  lock.unlock();
  ZKP_TRY(const std::size_t wires, catalogue::wire_count(shape));
  lock.lock();
  if (sizes_.size() >= kMaxKnownSizes) sizes_.clear();
  return sizes_[shape] = {.wire_count = wires, .file_bytes = kFileBytesPerWire * wires};
}

Result<FamilyRequest> CircomChecker::read_request(std::string_view family,
                                                  const nlohmann::json& body) const {
  ZKP_TRY(auto read, catalogue::read_inputs(body));
  const base::Wiped inputs(std::move(read));
  ZKP_TRY(Shape shape, catalogue::shape_of(family, inputs));
  ZKP_TRY(const InputsDigest digest, digest_of_built_in(inputs));
  ZKP_TRY(base::SecretBytes padded, write_padded(shape, body));
  return FamilyRequest{std::move(shape), std::move(padded), digest};
}

Result<CheckedInputs> CircomChecker::check_inputs(base::ByteView inputs,
                                                  const statement::InputSignals& signals,
                                                  std::string_view proof_system,
                                                  const InputRules& rules) const {
  ZKP_TRY(const engine::Curve* curve, curve_of_system(proof_system));
  CheckedInputs checked;
  ZKP_TRY(const auto read,
          curve->read_inputs(base::as_text(inputs),
                             {.reduce = rules.reduces, .warnings = &checked.warnings}));
  ZKP_TRY(checked.signals, prover::circom::witness::match_inputs(read, signals));
  checked.digest = digest_of_inputs(read);
  if (rules.pads) {
    ZKP_TRY(checked.padded, write_padded(read));
  }
  return checked;
}

Result<ExpectedSignals> CircomChecker::expected_signals(const statement::Statement& statement,
                                                        base::ByteView inputs,
                                                        const RegisteredKey& key) const {
  if (statement.inputs == InputKind::share) return ExpectedSignals{"[]"};
  const Shape* shape = statement.circuit.shape();
  if (shape != nullptr && statement.inputs == InputKind::signals) {
    ZKP_TRY(const auto read, catalogue::parse_inputs(inputs));
    const auto signals = catalogue::public_signals_of(*shape, read);
    if (!signals.ok()) return ExpectedSignals{kNoProof};
    KnownSignals known;
    for (const prover::math::Fr& signal : *signals) known.emplace_back(signal.to_standard());
    return write_expected(known);
  }
  ZKP_TRY(const engine::Curve* curve, curve_of_system(key.proof_system));
  ZKP_TRY(const std::size_t count, public_count_of(statement.circuit, key));
  if (statement.inputs == InputKind::signals) {
    ZKP_TRY(const auto read, curve->read_inputs(base::as_text(inputs), {.is_accepted = true}));
    return write_expected(prover::circom::witness::known_public_signals(read, key.inputs, count));
  }
  ZKP_TRY(const auto witness, curve->read_witness(inputs, count));
  ZKP_CHECK(check_value_count(witness.size(), key));
  return signals_in(witness, count);
}

Result<ExpectedSignals> CircomChecker::expected_of_beginning(const statement::Statement& statement,
                                                             base::ByteView beginning,
                                                             std::uint64_t file_bytes,
                                                             const RegisteredKey& key) const {
  if (statement.inputs == InputKind::share) return ExpectedSignals{"[]"};
  ZKP_TRY(const std::size_t count, public_count_of(statement.circuit, key));
  ZKP_TRY(const engine::Curve* curve, curve_of_system(key.proof_system));
  ZKP_TRY(const auto first, engine::implementation_for<CurveChecks>(*curve).read_first_values(
                                beginning, file_bytes, 1 + count));
  ZKP_CHECK(check_value_count(first.value_count, key));
  return signals_in(first.values, count);
}

Result<std::shared_ptr<const prover::systems::Verifier>> CircomChecker::verifier(
    std::string_view verification_key_json) const {
  auto verifier = engine::system_of_json(verification_key_json)
                      .verifier(verification_key_json, {.kernels = options_.kernels,
                                                        .random = options_.random,
                                                        .batches = &counters_});
  if (verifier.ok()) return {*std::move(verifier)};
  return base::Error{base::ErrorCode::data_loss, verifier.error().message};
}

Result<prover::systems::Flaws> CircomChecker::flaws_of(const RecordedKey& key) const {
  using prover::systems::Flaw;
  auto flaws = engine::find_flaws({.verification_key_json = key.verification_key_json});
  if (!flaws.ok()) return base::Error{base::ErrorCode::data_loss, flaws.error().message};
  if (std::ranges::any_of(*flaws, &Flaw::is_public)) return flaws;
  if (!key.flaw.empty()) return prover::systems::Flaws{{Flaw::Kind::marked, std::string(key.flaw)}};
  if (key.label == statement::SetupKind::insecure) {
    return prover::systems::Flaws{
        {Flaw::Kind::marked, "anyone can forge proofs with this key. `zkp audit` says why"}};
  }
  if (flaws->empty() && key.label == statement::SetupKind::development)
    flaws->push_back(prover::systems::development_flaw());
  return flaws;
}

Result<std::string> CircomChecker::exported_key(const RecordedKey& key) const {
  ZKP_TRY(const auto flaws, flaws_of(key));
  return engine::marked_verification_key(std::string(key.verification_key_json), flaws);
}

Result<std::string> CircomChecker::solidity_contract(const RecordedKey& key) const {
  ZKP_TRY(const auto flaws, flaws_of(key));
  return prover::tools::solidity::contract_for(
      key.verification_key_json, prover::systems::texts_of(flaws), {.signals = key.public_names});
}

Result<std::string> CircomChecker::solidity_calldata(const statement::JsonProof& proof) const {
  auto calldata = engine::system_of_json(proof.proof_json).solidity_calldata(proof);
  if (calldata.ok()) return calldata;
  return base::Error{base::ErrorCode::data_loss, "the stored proof is damaged"};
}

}  // namespace zkp::cluster::proofs
