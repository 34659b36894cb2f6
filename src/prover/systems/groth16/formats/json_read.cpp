// Reads proofs, public signals and verification keys in the forms that snarkjs verifies. Like
// snarkjs, ignores "protocol", "nPublic", "vk_alphabeta_12" and the "curve" of a proof: only the
// points decide. The labels serve to explain why a file cannot be read.
#include <algorithm>
#include <cctype>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "base/input_errors.h"
#include "base/json/json_text.h"
#include "prover/field/integer.h"
#include "prover/systems/groth16/formats/json.h"

namespace zkp::prover::groth16 {
namespace {

using base::Error;
using base::ErrorCode;
using curve::Fq2;
using curve::G1Affine;
using curve::G2Affine;
using field::Fq;
using field::Fr;
using nlohmann::json;

base::Result<field::Integer> integer_of(const json& value) {
  if (value.is_string()) return field::integer_of_text(value.get_ref<const std::string&>());
  if (const auto digits = base::whole_number(value)) return field::integer_of_text(*digits);
  if (value.is_number_float()) return field::integer_of_double(value.get<double>());
  return Error{ErrorCode::invalid_argument,
               fmt::format("want an integer, got {}", value.type_name())};
}

// Reads the members of a JSON document, and collects all errors. A wrong value is read as zero.
class JsonReader {
 public:
  enum class Check : std::uint8_t { none, group };

  void wrong(std::string pointer, std::string detail) {
    errors_.add(std::move(pointer), std::move(detail));
  }

  // Never reduces: a contract would refuse the number, and a nullifier could be spent twice.
  template <class Field>
  Field element(const json& value, const std::string& pointer) {
    const auto integer = integer_of(value);
    if (!integer.ok()) {
      wrong(pointer, integer.error().message);
    } else if (!integer->is_below(Field::kModulus)) {
      wrong(pointer, fmt::format("want a number that is not negative, and below the modulus of {}",
                                 std::is_same_v<Field, Fr> ? "Fr" : "Fq"));
    } else {
      return Field::from_standard(integer->magnitude);
    }
    return {};
  }

  // Reads (x, y), or (x, y, z) in Jacobian coordinates. Infinity is (0, 0), or has z = 0.
  template <class Point>
  Point point(const json& value, const std::string& pointer, Check check) {
    if (!value.is_array() || value.size() < 2 || value.size() > 3) {
      wrong(pointer, "want a list of 2 or 3 coordinates");
      return {};
    }
    const auto one = Point::Coordinate::one();
    const std::size_t known = errors_.count();
    Point point;
    auto z = one;
    coordinate(value[0], pointer + "/0", point.x);
    coordinate(value[1], pointer + "/1", point.y);
    if (value.size() == 3) coordinate(value[2], pointer + "/2", z);
    if (errors_.count() != known || z.is_zero()) return Point::infinity();
    if (z != one) {
      const auto inverse = z.inverse();
      point = {point.x * inverse.squared(), point.y * inverse.squared() * inverse};
    }
    if (check == Check::group && !curve::is_in_subgroup(point)) {
      wrong(pointer, "is not a point of its group");
    }
    return point;
  }

  template <class Point>
  Point member(const json& object, const char* key, Check check) {
    if (object.contains(key)) return point<Point>(object[key], base::pointer_to("", key), check);
    wrong(base::pointer_to("", key), "is missing");
    return {};
  }

  [[nodiscard]] base::Status status(const char* name) const { return errors_.status(name); }

 private:
  void coordinate(const json& value, const std::string& pointer, Fq& out) {
    out = element<Fq>(value, pointer);
  }
  void coordinate(const json& value, const std::string& pointer, Fq2& out) {
    if (!value.is_array() || value.size() != 2) return wrong(pointer, "want a list of 2");
    out = {element<Fq>(value[0], pointer + "/0"), element<Fq>(value[1], pointer + "/1")};
  }

  base::InputErrors errors_;
};

// A text member in capitals and without punctuation, as snarkjs compares the names of curves.
std::string label_of(const json& document, const char* key) {
  const auto found = document.find(key);
  std::string label =
      found != document.end() && found->is_string() ? found->get<std::string>() : "";
  std::erase_if(label, [](unsigned char letter) { return std::isalnum(letter) == 0; });
  std::ranges::transform(label, label.begin(), [](unsigned char letter) {
    return static_cast<char>(std::toupper(letter));
  });
  return label;
}

base::Status check_curve(const json& document, const char* name) {
  const std::string label = label_of(document, "curve");
  base::InputErrors errors;
  if (document.contains("curve") && label != "BN128" && label != "BN254" && label != "ALTBN128") {
    errors.add("/curve", fmt::format("want bn128 (BN254), got {}",
                                     label == "BLS12381" ? "BLS12-381: use snarkjs for it"
                                                         : "another curve"));
  }
  return errors.status(name);
}

// What a document is that lacks what its reader looks for first.
std::string describe_document(const json& document) {
  const std::string protocol = label_of(document, "protocol");
  if (protocol == "PLONK" || protocol == "FFLONK") {
    return fmt::format("a file of {}: only Groth16 is supported, so use snarkjs for it", protocol);
  }
  if (document.contains("pi_a")) return "a proof: check the order of the files";
  if (document.contains("IC")) return "a verification key: check the order of the files";
  if (document.contains("proof")) return "an object around a proof: give its members separately";
  if (document.is_array()) return "a list: check the order of the files";
  return document.is_object() ? "another object" : "a single value";
}

// `member`: one that the object must have. Null for a list.
base::Result<json> parse_document(std::string_view text, const char* name, const char* member) {
  auto document = base::parse_json(text);
  if (!document.ok()) {
    Error error = std::move(document).error();
    error.message = fmt::format("{}: {}", name, error.message);
    return error;
  }
  if (member == nullptr ? document->is_array() : document->contains(member)) return document;
  const std::string wanted =
      member == nullptr ? "a list" : fmt::format("an object with {}", member);
  return Error{ErrorCode::invalid_argument,
               fmt::format("{}: want {}, got {}", name, wanted, describe_document(*document))};
}

}  // namespace

base::Result<Proof> read_proof_json(std::string_view text) {
  constexpr const char* kName = "proof";
  constexpr auto kCheck = JsonReader::Check::none;  // the verifier checks the points
  ZKP_TRY(const json document, parse_document(text, kName, "pi_a"));
  JsonReader reader;
  const Proof proof = {reader.member<G1Affine>(document, "pi_a", kCheck),
                       reader.member<G2Affine>(document, "pi_b", kCheck),
                       reader.member<G1Affine>(document, "pi_c", kCheck)};
  const base::Status status = reader.status(kName);
  if (status.ok()) return proof;
  ZKP_CHECK(check_curve(document, kName));
  return status.error();
}

base::Result<std::vector<Fr>> read_public_json(std::string_view text) {
  constexpr const char* kName = "public signals";
  ZKP_TRY(const json document, parse_document(text, kName, nullptr));
  JsonReader reader;
  std::vector<Fr> signals;
  signals.reserve(document.size());
  for (std::size_t i = 0; i < document.size(); ++i) {
    signals.push_back(reader.element<Fr>(document[i], fmt::format("/{}", i)));
  }
  ZKP_CHECK(reader.status(kName));
  return signals;
}

base::Result<VerifyingKey> read_verification_key_json(std::string_view text) {
  constexpr const char* kName = "verification key";
  constexpr auto kCheck = JsonReader::Check::group;
  ZKP_TRY(const json document, parse_document(text, kName, "IC"));
  ZKP_CHECK(check_curve(document, kName));
  JsonReader reader;
  VerifyingKey key;
  key.alpha1 = reader.member<G1Affine>(document, "vk_alpha_1", kCheck);
  key.beta2 = reader.member<G2Affine>(document, "vk_beta_2", kCheck);
  key.gamma2 = reader.member<G2Affine>(document, "vk_gamma_2", kCheck);
  key.delta2 = reader.member<G2Affine>(document, "vk_delta_2", kCheck);
  const json& ic = document["IC"];
  for (std::size_t i = 0; ic.is_array() && i < ic.size(); ++i) {
    key.ic.push_back(reader.point<G1Affine>(ic[i], fmt::format("/IC/{}", i), kCheck));
  }
  if (key.ic.empty()) reader.wrong("/IC", "want a list of one or more points");
  ZKP_CHECK(reader.status(kName));
  return key;
}

}  // namespace zkp::prover::groth16
