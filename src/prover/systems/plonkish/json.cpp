#include "prover/systems/plonkish/json.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "prover/circom/formats/json_values.h"

namespace zkp::prover::systems::plonkish::inline ZKP_CURVE {
namespace {

using circom::json_of;
using circom::JsonReader;
using nlohmann::json;
using nlohmann::ordered_json;

std::uint32_t read_count(const json& document, const std::string& pointer, JsonReader& reader) {
  const math::Uint256 number = reader.at<Fr>(document, pointer).to_standard();
  const auto count = static_cast<std::uint32_t>(number[0]);
  if (number != math::Uint256{count, 0, 0, 0}) reader.wrong(pointer, "want a number below 2^32");
  return count;
}

}  // namespace

base::Result<ProofParts> read_proof_json(std::string_view text, const Dialect& dialect) {
  constexpr auto kSubject = base::Subject::proof;
  ZKP_CHECK(dialect.check_curve(kSubject));
  ZKP_TRY(const json document,
          circom::parse_document(text, {kSubject, dialect.proof_member, dialect.name}));
  JsonReader reader;
  ProofParts proof;
  for (const char* pointer : dialect.commitment_pointers) {
    proof.commitments.push_back(reader.at<math::G1Affine>(document, pointer));
  }
  for (const char* pointer : dialect.value_pointers) {
    proof.values.push_back(reader.at<Fr>(document, pointer));
  }
  proof.is_before_snarkjs_0_7 = document.contains("eval_r");
  const base::Status status = reader.status(kSubject);
  // As in snarkjs, the member "curve" of a proof counts only if it explains a wrong point.
  if (!status.ok() || !proof.commitments.front().is_on_curve())
    ZKP_CHECK(circom::check_curve(document, kSubject));
  ZKP_CHECK(status);
  return proof;
}

std::string write_proof_json(const ProofParts& proof, const Dialect& dialect) {
  using Pointer = ordered_json::json_pointer;
  ordered_json document;
  for (std::size_t i = 0; i < proof.commitments.size(); ++i) {
    document[Pointer(dialect.commitment_pointers[i])] = json_of(proof.commitments[i]);
  }
  for (std::size_t i = 0; i < proof.values.size(); ++i) {
    document[Pointer(dialect.value_pointers[i])] = json_of(proof.values[i]);
  }
  document["protocol"] = dialect.name;
  document["curve"] = math::curve_constants::kName;
  return circom::text_of(document);
}

base::Result<VerifierKey> read_verification_key_json(std::string_view text,
                                                     const Dialect& dialect) {
  constexpr auto kSubject = base::Subject::verification_key;
  constexpr auto kCheck = JsonReader::Check::group;
  ZKP_CHECK(dialect.check_curve(kSubject));
  const KeyMember& telling =
      *std::ranges::find(dialect.key_members, KeyMember::Kind::commitment, &KeyMember::kind);
  ZKP_TRY(const json document,
          circom::parse_document(text, {kSubject, telling.name, dialect.name}));
  ZKP_CHECK(circom::check_curve(document, kSubject));
  JsonReader reader;
  VerifierKey key{.table = {.domain_log2 = read_count(document, "/power", reader),
                            .public_count = read_count(document, "/nPublic", reader),
                            .k1 = reader.at<Fr>(document, "/k1"),
                            .k2 = reader.at<Fr>(document, "/k2")}};
  ZKP_CHECK(reader.status(kSubject));
  if (const std::string fault = key.table.find_fault(); !fault.empty()) {
    return fault_in(kSubject, base::Reason::malformed, fault);
  }
  for (const auto& [name, kind, root] : dialect.key_members) {
    const std::string pointer = base::pointer_to("", name);
    if (kind == KeyMember::Kind::commitment) {
      key.commitments.push_back(reader.at<math::G1Affine>(document, pointer, kCheck));
    } else if (kind == KeyMember::Kind::tau) {
      key.tau = reader.at<math::G2Affine>(document, pointer, kCheck);
    } else if (document.contains(name) && reader.at<Fr>(document, pointer) != root(key.table)) {
      reader.wrong(pointer, "is not the usual root of unity");
    }
  }
  ZKP_CHECK(reader.status(kSubject));
  if (key.tau.is_infinity()) reader.wrong("/X_2", "is the point at infinity");
  ZKP_CHECK(reader.status(kSubject));
  return key;
}

std::string write_verification_key_json(const VerifierKey& key, const Dialect& dialect) {
  ordered_json document;
  document["protocol"] = dialect.name;
  document["curve"] = math::curve_constants::kName;
  document["nPublic"] = key.table.public_count;
  document["power"] = key.table.domain_log2;
  document["k1"] = json_of(key.table.k1);
  document["k2"] = json_of(key.table.k2);
  auto commitment = key.commitments.begin();
  for (const auto& [name, kind, root] : dialect.key_members) {
    if (kind == KeyMember::Kind::commitment) {
      document[name] = json_of(*commitment++);
    } else {
      document[name] = kind == KeyMember::Kind::tau ? json_of(key.tau) : json_of(root(key.table));
    }
  }
  return circom::text_of(document);
}

// snarkjs prints only one space, which follows the first word.
std::string write_calldata(const ProofParts& proof, std::span<const Fr> public_signals,
                           const Dialect& dialect) {
  const auto append = [&](std::vector<std::string>& list, const auto& value) {
    for (const std::string& word : circom::hex_words(value.to_standard())) {
      list.push_back(fmt::format("{0}{1}{0}", dialect.calldata_quote, word));
    }
  };
  std::vector<std::string> words, signals;
  for (const auto& [x, y] : proof.commitments) {
    append(words, x);
    append(words, y);
  }
  for (const Fr& value : proof.values) append(words, value);
  for (const Fr& signal : public_signals) append(signals, signal);
  return fmt::format("[{}, {}]{}[{}]", words[0], fmt::join(words.begin() + 1, words.end(), ","),
                     dialect.calldata_separator, fmt::join(signals, ","));
}

}  // namespace zkp::prover::systems::plonkish::inline ZKP_CURVE
