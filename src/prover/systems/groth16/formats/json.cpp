#include "prover/systems/groth16/formats/json.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "prover/math/pairing/pairing.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {

using circom::JsonReader;
using nlohmann::json;

// The readers accept the forms that snarkjs verifies. Like snarkjs, they ignore "protocol", "nPublic", "vk_alphabeta_12" and the "curve" of a proof: only the
// points decide. These members serve only to explain why a file cannot be read.
base::Result<Proof> read_proof_json(std::string_view text) {
  constexpr auto kSubject = base::Subject::proof;
  constexpr auto kCheck = JsonReader::Check::none;  // The verifier checks the points.
  ZKP_TRY(const json document, circom::parse_document(text, {kSubject, "pi_a", "groth16"}));
  JsonReader reader;
  const Proof proof = {reader.at<G1Affine>(document, "/pi_a", kCheck),
                       reader.at<G2Affine>(document, "/pi_b", kCheck),
                       reader.at<G1Affine>(document, "/pi_c", kCheck)};
  const base::Status status = reader.status(kSubject);
  // As in snarkjs, the member "curve" of a proof counts only if it explains a wrong point.
  if (!status.ok() || !proof.a.is_on_curve()) ZKP_CHECK(circom::check_curve(document, kSubject));
  ZKP_CHECK(status);
  return proof;
}

base::Result<VerifyingKey> read_verification_key_json(std::string_view text) {
  constexpr auto kSubject = base::Subject::verification_key;
  constexpr auto kCheck = JsonReader::Check::group;
  ZKP_TRY(const json document, circom::parse_document(text, {kSubject, "IC", "groth16"}));
  ZKP_CHECK(circom::check_curve(document, kSubject));
  JsonReader reader;
  VerifyingKey key;
  const bool is_from_snarkjs_0_1 =
      document.contains("vk_alfa_1") && !document.contains("vk_alpha_1");
  key.alpha1 =
      reader.at<G1Affine>(document, is_from_snarkjs_0_1 ? "/vk_alfa_1" : "/vk_alpha_1", kCheck);
  key.beta2 = reader.at<G2Affine>(document, "/vk_beta_2", kCheck);
  key.gamma2 = reader.at<G2Affine>(document, "/vk_gamma_2", kCheck);
  key.delta2 = reader.at<G2Affine>(document, "/vk_delta_2", kCheck);
  const json& ic = document["IC"];
  for (std::size_t i = 0; ic.is_array() && i < ic.size(); ++i) {
    key.ic.push_back(reader.point<G1Affine>(ic[i], fmt::format("/IC/{}", i), kCheck));
  }
  if (key.ic.empty()) reader.wrong("/IC", "want a list of one or more points");
  ZKP_CHECK(reader.status(kSubject));
  return key;
}

namespace {

using circom::json_of;
using nlohmann::ordered_json;

constexpr const char* kProtocol = "groth16";

ordered_json json_of_pairing(const math::Fq12& value) {
  const auto half = [](const math::Fq6& part) {
    return ordered_json::array({json_of(part.c0), json_of(part.c1), json_of(part.c2)});
  };
  return ordered_json::array({half(value.c0), half(value.c1)});
}

}  // namespace

std::string write_proof_json(const Proof& proof) {
  ordered_json json;
  json["pi_a"] = json_of(proof.a);
  json["pi_b"] = json_of(proof.b);
  json["pi_c"] = json_of(proof.c);
  json["protocol"] = kProtocol;
  json["curve"] = math::curve_constants::kName;
  return circom::text_of(json);
}

std::string write_verification_key_json(const VerifyingKey& key) {
  const math::PointPair alpha_beta = {key.alpha1, key.beta2};
  ordered_json json;
  json["protocol"] = kProtocol;
  json["curve"] = math::curve_constants::kName;
  json["nPublic"] = key.public_count();
  json["vk_alpha_1"] = json_of(key.alpha1);
  json["vk_beta_2"] = json_of(key.beta2);
  json["vk_gamma_2"] = json_of(key.gamma2);
  json["vk_delta_2"] = json_of(key.delta2);
  json["vk_alphabeta_12"] = json_of_pairing(math::pairing_product({&alpha_beta, 1}));
  ordered_json& ic = json["IC"] = ordered_json::array();
  for (const G1Affine& point : key.ic) ic.push_back(json_of(point));
  return circom::text_of(json);
}

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
