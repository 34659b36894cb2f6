#include "prover/circom/formats/generic/json_kind.h"

#include <algorithm>

#include "base/json/json_text.h"

namespace zkp::prover::circom {
namespace {

// A document with values at both JSON pointers has these facts.
struct JsonSignature {
  const char *pointer, *other_pointer;
  JsonFacts facts;
};

constexpr std::string_view kMisplacedProof = "a proof: check the order of the files";
constexpr std::string_view kMisplacedKey = "a verification key: check the order of the files";
constexpr JsonFacts kOfGnarkProof = {JsonKind::other,
                                     "a proof in gnark's JSON: `zkp groth16 verify` reads it"};
constexpr JsonFacts kOfGnarkKey = {JsonKind::other,
                                   "a verification key in gnark's JSON: `zkp zkey export "
                                   "verificationkey` converts it"};
constexpr JsonFacts kOfExport = {JsonKind::other,
                                 "the output of `zkp export`: `zkp groth16 verify --for TARGET` "
                                 "reads it. All else needs the files that it was made from"};
constexpr JsonFacts kOfCall = {JsonKind::other,
                               "a proof with the points a, b and c, as a contract takes them: use "
                               "the proof.json that it was made from"};

constexpr JsonSignature kJsonSignatures[] = {
    {"/IC/0/0/0",
     "/vk_delta_2/0/0/0",
     {JsonKind::other,
      "several verification keys in one file, as Semaphore has one for each depth: keep one entry "
      "of vk_delta_2 and of IC"}},
    {"/pi_a", "", {JsonKind::proof, kMisplacedProof, "groth16"}},
    {"/Wxi", "", {JsonKind::proof, kMisplacedProof, "plonk"}},
    {"/polynomials", "", {JsonKind::proof, kMisplacedProof, "fflonk"}},
    {"/IC", "", {JsonKind::verification_key, kMisplacedKey, "groth16"}},
    {"/X_2", "/C0", {JsonKind::verification_key, kMisplacedKey, "fflonk"}},
    {"/X_2", "", {JsonKind::verification_key, kMisplacedKey, "plonk"}},
    {"/Ar", "/Krs", kOfGnarkProof},
    {"/LRO",
     "/BatchedProof",
     {JsonKind::other, "a PLONK proof in gnark's JSON: only gnark reads it"}},
    {"/G1/K", "/G2/Gamma", kOfGnarkKey},
    {"/SizeInv", "/Ql", {JsonKind::other, "a PLONK key in gnark's JSON: only gnark reads it"}},
    {"/alpha",
     "/gamma_abc",
     {JsonKind::other,
      "a verification key of ZoKrates: use ZoKrates, or convert it to snarkjs' JSON"}},
    {"/scheme",
     "/proof/a",
     {JsonKind::other, "a proof of ZoKrates: use ZoKrates, or convert it to snarkjs' JSON"}},
    {"/eliptic_curve_id",
     "",
     {JsonKind::other,
      "a key or a proof in Garaga's own JSON: use the files that it was made from"}},
    {"/alpha_g1",
     "/gamma_abc_g1",
     {JsonKind::other,
      "a verification key with the members of arkworks, but not in zkVerify's hexadecimal: write "
      "it with serialize_compressed"}},
    {"/target", "/verification_key/bytes", kOfExport},
    {"/target", "/proof/bytes", kOfExport},
    {"/export/target", "", kOfExport},
    {"/pA/1", "/pB/1/1", kOfCall},
    {"/c/1", "/b/1/1", kOfCall},
    {"/proof/a/1", "/proof/b/1/1", kOfCall},
    {"/merkleTreeDepth",
     "/points",
     {JsonKind::other, "a proof of Semaphore: unpack its points with its library"}},
    {"/nConstraints", "/constraints", {JsonKind::other, "a constraint system in JSON"}},
};

// Estimates the size of a decimal or hexadecimal number from its digits.
std::size_t estimated_bits(const nlohmann::json& number) {
  const std::string text =
      number.is_string() ? number.get<std::string>() : base::integer_digits(number).value_or("");
  const std::size_t first = text.find_first_not_of(" +0xX");
  if (first == std::string::npos || text.find_first_of("oO") != std::string::npos ||
      text.starts_with("0b"))
    return 0;
  const std::size_t digits = text.size() - first;
  return text.find_first_of("xX") < first ? 4 * digits : 10 * digits / 3;
}

}  // namespace

JsonFacts json_facts_of(const nlohmann::json& document) {
  using Pointer = nlohmann::json::json_pointer;
  if (document.is_array()) return {JsonKind::list, "a list: check the order of the files"};
  for (const auto& [pointer, other_pointer, facts] : kJsonSignatures) {
    if (document.contains(Pointer(pointer)) && document.contains(Pointer(other_pointer)))
      return facts;
  }
  for (const char* name : {"proof", "result"}) {
    const auto inner = document.find(name);
    if (inner == document.end() || !inner->is_object()) continue;
    const JsonFacts facts = json_facts_of(*inner);
    if (facts.kind == JsonKind::other) return facts;
    if (facts.kind == JsonKind::verification_key) continue;
    return {JsonKind::around_proof, "an object around a proof: give its members separately"};
  }
  // gnark writes the members of a Go struct, whose names begin with capitals.
  const auto is_of_go = [](const auto& item) { return item.first >= "A" && item.first < "["; };
  if (document.is_object() && !document.empty() &&
      std::ranges::all_of(document.get_ref<const nlohmann::json::object_t&>(), is_of_go)) {
    return {JsonKind::other,
            "an object of an unknown kind. If it is a witness in gnark's JSON, which does not give "
            "the order of its values, write the public witness with its method WriteTo instead"};
  }
  return {JsonKind::other,
          document.is_object() ? "an object of an unknown kind" : "a single value"};
}

std::string_view curve_by_size(const nlohmann::json& document) {
  for (const char* place : {"/pi_a", "/vk_beta_2/0", "/X_2/0", "/Wxi", "/polynomials/C1"}) {
    const nlohmann::json::json_pointer first(std::string(place) + "/0"),
        second(std::string(place) + "/1");
    if (!document.contains(first) || !document.contains(second)) continue;
    const auto [least, most] =
        std::minmax({estimated_bits(document[first]), estimated_bits(document[second])});
    if (least > 200 && most <= 260) return "BN254";
    if (least > 320 && most <= 388) return "BLS12-381";
  }
  return {};
}

}  // namespace zkp::prover::circom
