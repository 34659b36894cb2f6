#include "prover/tools/chains/export.h"

#include <algorithm>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "base/hex.h"
#include "prover/engine/systems.h"
#include "statement/proof_systems.h"

namespace zkp::prover::tools::chains {
namespace {

using base::Subject;
using base::to_hex;
using Json = nlohmann::ordered_json;

base::Status check_system(const Target& target, std::string_view json, Subject subject) {
  const std::string_view system = engine::system_of_json(json).name();
  if (system == statement::kGroth16) return {};
  return fault_in(
      subject, base::Reason::mismatch,
      fmt::format("this file is for {}, but the target {} takes only groth16. Make a Groth16 key, "
                  "or give these files to the tool that made your verifier",
                  system, target.name));
}

base::Result<Encoding> encoding_for(const Target& target, const engine::Curve& curve,
                                    const Documents& documents) {
  const bool is_bn254 = curve.title() == "BN254";
  if (const auto& encoding = is_bn254 ? target.bn254 : target.bls12_381) return *encoding;
  // A file that cannot be read has no curve.
  const auto& [key, proof] = documents;
  const systems::ProofSystem& groth16 = engine::system_named(curve, statement::kGroth16);
  if (key) ZKP_CHECK(groth16.normalize_verification_key(*key));
  if (!key && proof) ZKP_CHECK(groth16.check_proof_points(proof->proof_json));
  return fault_in(key ? Subject::verification_key : Subject::proof, base::Reason::unsupported_curve,
                  fmt::format("this file is for the curve {}, but the target {} takes only {}. "
                              "Compile the circuit for that curve, and make new keys",
                              curve.title(), target.name, is_bn254 ? "BLS12-381" : "BN254"));
}

base::Status check_signal_count(const Target& target, std::size_t count, Subject subject) {
  if (!target.max_signals || count <= *target.max_signals) return {};
  return fault_in(subject, base::Reason::mismatch,
                  fmt::format("the circuit has {} public signals, but the target {} takes at most "
                              "{}. Hash them in the circuit, and make only the hash public",
                              count, target.name, *target.max_signals));
}

std::vector<std::string> hex_of_each(const std::vector<base::Bytes>& parts) {
  std::vector<std::string> texts;
  texts.reserve(parts.size());
  for (const base::Bytes& part : parts) texts.push_back(to_hex(part));
  return texts;
}

std::string concatenated(const std::vector<std::string>& texts) {
  std::string all;
  for (const std::string& text : texts) all += text;
  return all;
}

std::string hex_of_count(std::uint64_t count, Encoding encoding) {
  base::Bytes bytes(sizeof count);
  base::store_le(bytes.data(), count);
  bytes.resize(encoding.count_bytes);
  if (!encoding.has_little_endian_signals && !encoding.has_little_endian_counts)
    std::ranges::reverse(bytes);
  return to_hex(bytes);
}

Json json_of(const EncodedKey& key, Encoding encoding) {
  const auto points = hex_of_each({key.alpha, key.beta, key.gamma, key.delta});
  const auto ic = hex_of_each(key.ic);
  return {{"bytes", concatenated(points) + hex_of_count(ic.size(), encoding) + concatenated(ic)},
          {"alpha", points[0]},
          {"beta", points[1]},
          {"gamma", points[2]},
          {"delta", points[3]},
          {"ic", ic}};
}

Json json_of(const EncodedProof& proof) {
  const auto points = hex_of_each({proof.a, proof.b, proof.c});
  return {{"bytes", concatenated(points)}, {"a", points[0]}, {"b", points[1]}, {"c", points[2]}};
}

// Verifies the proof if there is a key, and otherwise checks that its points are in their groups.
base::Status check_proof(const engine::Curve& curve, const Documents& documents,
                         const statement::JsonProof& proof,
                         const systems::VerifierOptions& options) {
  const systems::ProofSystem& groth16 = engine::system_named(curve, statement::kGroth16);
  if (!documents.verification_key) return groth16.check_proof_points(proof.proof_json);
  ZKP_TRY(const auto verifier, groth16.verifier(*documents.verification_key, options));
  const auto verified = verifier->check(proof).result;
  if (verified.ok()) return {};
  base::Error error = verified.error();
  if (error.reason == base::Reason::invalid_proof) error.message.insert(0, "invalid proof: ");
  return error;
}

}  // namespace

base::Result<Json> export_for(const Target& target, const Documents& documents,
                              const systems::VerifierOptions& options) {
  const auto& [key_json, proof] = documents;
  ZKP_ASSERT(key_json || proof);
  if (key_json) ZKP_CHECK(check_system(target, *key_json, Subject::verification_key));
  if (proof) ZKP_CHECK(check_system(target, proof->proof_json, Subject::proof));
  // As in a verification, the key alone says which curve a proof has.
  const std::string& first = key_json ? *key_json : proof->proof_json;
  const engine::Curve& curve = engine::curve_of_json(first);
  ZKP_TRY(const Encoding encoding, encoding_for(target, curve, documents));
  const Encoder& encoder = encoder_for(curve);

  Json result = {{"target", target.name}, {"curve", curve.name()}};
  if (key_json) {
    ZKP_TRY(const auto key, encoder.encode_key(*key_json, encoding));
    ZKP_CHECK(check_signal_count(target, key.ic.size() - 1, Subject::verification_key));
    result["verification_key"] = json_of(key, encoding);
  }
  if (proof) {
    ZKP_CHECK(check_proof(curve, documents, *proof, options));
    ZKP_TRY(const auto points, encoder.encode_proof(proof->proof_json, encoding));
    ZKP_TRY(const auto signals, encoder.encode_signals(proof->public_signals_json, encoding));
    ZKP_CHECK(check_signal_count(target, signals.size(), Subject::public_signals));
    const auto values = hex_of_each(signals);
    result["proof"] = json_of(points);
    const std::string count = encoding.counts_signals ? hex_of_count(values.size(), encoding) : "";
    result["public_signals"] = {{"bytes", count + concatenated(values)}, {"values", values}};
  }
  return result;
}

}  // namespace zkp::prover::tools::chains
