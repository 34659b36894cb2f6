#include "statement/statement.h"

#include <algorithm>
#include <charconv>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace zkp::statement {
namespace {

using base::Error;
using base::ErrorCode;

// Rejects 0 and leading zeros, because versions begin at 1 and each has only one spelling.
std::optional<std::uint64_t> parse_version(std::string_view digits) {
  std::uint64_t version = 0;
  const char* const end = digits.data() + digits.size();
  const auto [stopped, error] = std::from_chars(digits.data(), end, version);
  if (error != std::errc{} || stopped != end || digits.starts_with('0')) return std::nullopt;
  return version;
}

}  // namespace

base::Result<ProjectId> ProjectId::parse(std::string_view text) {
  constexpr std::string_view kAllowed = "abcdefghijklmnopqrstuvwxyz0123456789-";
  constexpr std::size_t kMaxCharacters = 48;
  if (!text.empty() && text.size() <= kMaxCharacters && text.front() >= 'a' &&
      text.find_first_not_of(kAllowed) == std::string_view::npos) {
    return ProjectId{std::string(text)};
  }
  return Error{
      ErrorCode::invalid_argument,
      fmt::format("project: want 1 to {} lower-case letters, digits and '-', beginning with "
                  "a letter, got '{}'",
                  kMaxCharacters, text)};
}

base::Result<CircuitReference> CircuitReference::parse(ProjectId project, std::string_view text) {
  const std::size_t at = text.find('@');
  CircuitReference reference{
      .name = {.project = std::move(project), .name = std::string(text.substr(0, at))},
      .version = {}};
  if (at != std::string_view::npos) reference.version = parse_version(text.substr(at + 1));
  if (!reference.name.name.empty() && (reference.version || at == std::string_view::npos)) {
    return reference;
  }
  return Error{ErrorCode::invalid_argument, "circuit: want NAME or NAME@VERSION, such as vote@2"};
}

std::string RegisteredCircuit::id_in_project() const {
  return fmt::format("{}@{}", name.name, version);
}

std::string CircuitId::to_string() const {
  const RegisteredCircuit* circuit = registered();
  if (circuit == nullptr) return shape()->id();
  return fmt::format("{}:{}", circuit->name.project.value, circuit->id_in_project());
}

base::Result<CircuitId> CircuitId::parse(std::string_view text) {
  if (const std::size_t colon = text.find(':'); colon != std::string_view::npos) {
    ZKP_TRY(CircuitReference circuit,
            CircuitReference::parse({std::string(text.substr(0, colon))}, text.substr(colon + 1)));
    if (colon > 0 && circuit.version) {
      return CircuitId(RegisteredCircuit{std::move(circuit.name), *circuit.version});
    }
    return Error{ErrorCode::invalid_argument,
                 "circuit id: want PROJECT:NAME@VERSION, such as default:vote@2"};
  }
  ZKP_TRY(Shape shape, Shape::parse(text));
  return CircuitId(std::move(shape));
}

CircuitName CircuitId::name() const {
  return shape() != nullptr ? CircuitName{.project = {}, .name = shape()->circuit_type}
                            : registered()->name;
}

std::string CircuitId::id_in_project() const {
  return shape() != nullptr ? shape()->id() : registered()->id_in_project();
}

const char* name_of(InputKind kind) {
  switch (kind) {
    case InputKind::signals:
      return "signals";
    case InputKind::witness:
      return "witness";
    case InputKind::share:
      return "share";
  }
  ZKP_ASSERT(false);
}

base::Result<InputKind> parse_input_kind(std::string_view text) {
  for (const InputKind kind : {InputKind::signals, InputKind::witness, InputKind::share}) {
    if (name_of(kind) == text) return kind;
  }
  return Error{ErrorCode::invalid_argument,
               fmt::format("inputs: want signals, witness or share, got '{}'", text)};
}

bool are_expected(const std::string& public_signals_json, const ExpectedSignals& expected) {
  const auto proved = nlohmann::json::parse(public_signals_json, nullptr, false);
  const auto wanted = nlohmann::json::parse(expected.json, nullptr, false);
  return proved.is_array() && wanted.is_array() &&
         std::ranges::equal(proved, wanted, [](const auto& signal, const auto& want) {
           return want.is_null() || signal == want;
         });
}

}  // namespace zkp::statement
