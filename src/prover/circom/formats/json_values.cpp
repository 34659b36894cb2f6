#include "prover/circom/formats/json_values.h"

#include <algorithm>
#include <cctype>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "base/json/json_text.h"
#include "prover/circom/formats/generic/json_kind.h"
#include "prover/circom/formats/points.h"
#include "prover/math/field/integer.h"
#include "prover/math/field/prime_name.h"

namespace zkp::prover::circom::inline ZKP_CURVE {
namespace {

using base::Error;
using base::ErrorCode;
using math::Fq;
using math::Fq2;
using math::Fr;
using math::G1Affine;
using math::G2Affine;
using nlohmann::json;
using nlohmann::ordered_json;

base::Result<math::Integer> integer_of(const json& value) {
  if (value.is_string()) return math::integer_of_text(value.get_ref<const std::string&>());
  if (const auto digits = base::integer_digits(value)) return math::integer_of_text(*digits);
  if (value.is_number_float()) return math::integer_of_double(value.get<double>());
  return Error{ErrorCode::invalid_argument,
               fmt::format("want an integer, got {}", value.type_name())};
}

// Returns the text in capitals and without punctuation, as snarkjs compares the names of curves.
std::string to_label(std::string text) {
  std::erase_if(text, [](unsigned char letter) { return std::isalnum(letter) == 0; });
  std::ranges::transform(text, text.begin(), [](unsigned char letter) {
    return static_cast<char>(std::toupper(letter));
  });
  return text;
}

std::string label_of(const json& document, const char* key) {
  const auto found = document.find(key);
  return found != document.end() && found->is_string() ? to_label(found->get<std::string>()) : "";
}

std::string describe_document(const JsonFacts& facts, const DocumentKind& wanted) {
  const bool is_wanted_kind =
      (facts.kind == JsonKind::proof) == (wanted.subject == base::Subject::proof);
  if (facts.protocol.empty() || wanted.protocol.empty() || !is_wanted_kind)
    return std::string(facts.description);
  if (facts.protocol == wanted.protocol) return "one without it";
  return "a file of another proof system, " + to_label(std::string(facts.protocol));
}

// Explains wrong points by their size, if that belongs to the other curve.
base::Status check_size_of_points(const json& document, base::Subject subject) {
  const std::string_view found = curve_by_size(document);
  if (found.empty() || found == math::curve_constants::kTitle) return {};
  return fault_in(
      subject, base::Reason::unsupported_curve,
      fmt::format("its coordinates have the size of those of {}, want {}: {}", found,
                  math::curve_constants::kTitle,
                  document.contains("curve") ? "check its member \"curve\"" : math::kOneCurveOnly));
}

Error in_document(base::Subject subject, base::Reason reason, const Error& error) {
  Error whole = fault_in(subject, reason, error.message, error.code);
  whole.details = error.details;
  return whole;
}

}  // namespace

base::Status JsonReader::status(base::Subject subject) const {
  const base::Status status = errors_.status();
  return status.ok() ? status : in_document(subject, base::Reason::malformed, status.error());
}

bool is_curve_name(std::string_view text) {
  const std::string label = to_label(std::string(text));
  return std::ranges::count(math::curve_constants::kAcceptedNames, label) != 0;
}

base::Status check_curve(const json& document, base::Subject subject) {
  const std::string label = label_of(document, "curve");
  if (!document.contains("curve") || is_curve_name(label))
    return check_size_of_points(document, subject);
  base::InputErrors errors;
  const bool is_bn254 = std::ranges::count(math::curves::bn254::kAcceptedNames, label) != 0;
  if (is_bn254 || std::ranges::count(math::curves::bls12_381::kAcceptedNames, label) != 0) {
    errors.add("/curve",
               fmt::format("want {} ({}), got {}: {}", math::curve_constants::kName,
                           math::curve_constants::kTitle,
                           is_bn254 ? math::curves::bn254::kTitle : math::curves::bls12_381::kTitle,
                           math::kOneCurveOnly));
  } else {
    errors.add("/curve", fmt::format("{}, got another curve", math::kSupportedCurves));
  }
  return in_document(subject, base::Reason::unsupported_curve, errors.status().error());
}

base::Result<json> parse_document(std::string_view text, const DocumentKind& kind) {
  auto document = base::parse_json(text);
  if (!document.ok()) return in_document(kind.subject, base::Reason::malformed, document.error());
  const JsonFacts facts = json_facts_of(*document);
  if (kind.member == nullptr ? document->is_array() : document->contains(kind.member)) {
    if (facts.kind != JsonKind::other || !document->contains("IC")) return document;
    return fault_in(kind.subject, base::Reason::wrong_file,
                    fmt::format("want one key, got {}", facts.description));
  }
  const std::string wanted =
      kind.member == nullptr ? "a list" : fmt::format("an object with {}", kind.member);
  return fault_in(kind.subject, base::Reason::wrong_file,
                  fmt::format("want {}, got {}", wanted, describe_document(facts, kind)));
}

template <class Field>
Field JsonReader::element(const json& value, const std::string& pointer) {
  const auto integer = integer_of(value);
  if (!integer.ok()) {
    wrong(pointer, integer.error().message);
  } else if (const auto reduced = integer->below_modulus<Field>()) {
    return Field::from_standard(*reduced);
  } else {
    wrong(pointer, fmt::format("want a number that is not negative, and below the modulus of {}",
                               std::is_same_v<Field, Fr> ? "Fr" : "Fq"));
  }
  return {};
}

template <class Point>
Point JsonReader::point(const json& value, const std::string& pointer, Check check) {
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
  if constexpr (std::is_same_v<Point, G2Affine>) {
    // Whoever swaps the parts of x and y often swaps those of z = 1 too.
    if (z == Fq2{Fq::zero(), Fq::one()} && has_swapped_parts(point)) z = one;
  }
  if (z != one) {
    const auto inverse = z.inverse();
    point = {point.x * inverse.squared(), point.y * inverse.squared() * inverse};
  }
  if (check == Check::group && !math::is_in_subgroup(point)) {
    wrong(pointer, has_swapped_parts(point) ? kSwappedParts : "is not a point of its group");
  }
  return point;
}

template <class Value>
Value JsonReader::at(const json& document, const std::string& pointer, Check check) {
  const json::json_pointer path(pointer);
  if (!document.contains(path)) {
    wrong(pointer, "is missing");
    return {};
  }
  if constexpr (std::is_same_v<Value, Fr>) {
    return element<Fr>(document[path], pointer);
  } else {
    return point<Value>(document[path], pointer, check);
  }
}

void JsonReader::coordinate(const json& value, const std::string& pointer, Fq& out) {
  out = element<Fq>(value, pointer);
}
void JsonReader::coordinate(const json& value, const std::string& pointer, Fq2& out) {
  if (!value.is_array() || value.size() != 2) return wrong(pointer, "want a list of 2");
  out = {element<Fq>(value[0], pointer + "/0"), element<Fq>(value[1], pointer + "/1")};
}

template Fq JsonReader::element(const json&, const std::string&);
template Fr JsonReader::at(const json&, const std::string&, Check);
template G1Affine JsonReader::at(const json&, const std::string&, Check);
template G2Affine JsonReader::at(const json&, const std::string&, Check);
template G1Affine JsonReader::point(const json&, const std::string&, Check);

base::Result<std::vector<Fr>> read_public_json(std::string_view text) {
  constexpr auto kSubject = base::Subject::public_signals;
  ZKP_TRY(const json document, parse_document(text, {kSubject}));
  JsonReader reader;
  std::vector<Fr> signals;
  signals.reserve(document.size());
  for (std::size_t i = 0; i < document.size(); ++i) {
    signals.push_back(reader.element<Fr>(document[i], fmt::format("/{}", i)));
  }
  ZKP_CHECK(reader.status(kSubject));
  return signals;
}

std::string write_public_json(std::span<const math::Fr> public_signals) {
  if (public_signals.empty()) return "[\n]";  // snarkjs writes it this way.
  ordered_json json = ordered_json::array();
  for (const math::Fr& signal : public_signals) json.push_back(signal.to_decimal());
  return text_of(json);
}

ordered_json json_of(const Fr& value) { return value.to_decimal(); }

// The arrays are explicit, because an initializer list would turn ["text", value] into an object.
ordered_json json_of(const Fq2& value) {
  return ordered_json::array({value.c0.to_decimal(), value.c1.to_decimal()});
}

ordered_json json_of(const G1Affine& point) {
  if (point.is_infinity()) return ordered_json::array({"0", "1", "0"});
  return ordered_json::array({point.x.to_decimal(), point.y.to_decimal(), "1"});
}

ordered_json json_of(const G2Affine& point) {
  if (point.is_infinity()) {
    return ordered_json::array({json_of(Fq2::zero()), json_of(Fq2::one()), json_of(Fq2::zero())});
  }
  return ordered_json::array({json_of(point.x), json_of(point.y), json_of(Fq2::one())});
}

std::string text_of(const ordered_json& document) { return document.dump(1); }

std::vector<std::string> hex_words(std::span<const std::uint64_t> number) {
  constexpr std::size_t kLimbsOfWord = 4;
  std::vector<std::string> words((number.size() + kLimbsOfWord - 1) / kLimbsOfWord, "0x");
  for (std::size_t i = words.size() * kLimbsOfWord; i-- > 0;) {
    words[words.size() - 1 - i / kLimbsOfWord] +=
        fmt::format("{:016x}", i < number.size() ? number[i] : 0);
  }
  return words;
}

}  // namespace zkp::prover::circom::inline ZKP_CURVE
