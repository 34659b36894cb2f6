#include "cluster/catalogue/input_reader.h"

#include <algorithm>

#include <fmt/format.h>

namespace zkp::cluster::catalogue::inline ZKP_CURVE {

using base::pointer_to;

InputReader::InputReader(const CatalogueEntry& entry, const Inputs& inputs, Purpose purpose)
    : entry_(entry), purpose_(purpose) {
  for (const InputField& field : entry.fields) {
    std::string pointer = field.is_private ? "/private_inputs" : "/public_inputs";
    if (inputs.named) pointer = pointer_to("/inputs", field.name);
    given_.push_back({.field = &field, .pointer = std::move(pointer), .first = {}, .values = {}});
  }
  if (inputs.named) {
    match_named(inputs.inputs);
  } else {
    match_positional(false, inputs.public_inputs);
    match_positional(true, inputs.private_inputs);
  }
}

void InputReader::match_named(std::span<const NamedInput> inputs) {
  for (const NamedInput& input : inputs) {
    std::string pointer = pointer_to("/inputs", input.name);
    const auto match =
        std::ranges::find(given_, input.name, [](const Given& given) { return given.field->name; });
    if (match == given_.end()) {
      errors_.add(std::move(pointer),
                  fmt::format("there is no such input; want {}", names_of(std::nullopt)));
    } else if (match->present) {
      errors_.add(std::move(pointer), "given more than once");
    } else if (match->field->is_list != input.is_list) {
      match->present = true;
      errors_.add(std::move(pointer), input.is_list ? "want one value" : "want a list of values");
    } else {
      match->present = true;
      match->values = input.values;
      if (input.is_list) match->first = 0;
    }
  }
}

// Assigns the values to the fields in order. A list gets all remaining values. Optional fields get
// a value only if there are more values than required fields, and earlier fields are served first.
void InputReader::match_positional(bool is_private, std::span<const std::string> values) {
  const auto required =
      static_cast<std::size_t>(std::ranges::count_if(entry_.fields, [&](const InputField& field) {
        return field.is_private == is_private && !field.is_list && !field.optional;
      }));
  std::size_t spare = values.size() > required ? values.size() - required : 0;
  std::size_t next = 0;
  for (Given& given : given_) {
    if (given.field->is_private != is_private || next == values.size()) continue;
    if (given.field->optional && !given.field->is_list) {
      if (spare == 0) continue;
      --spare;
    }
    const std::size_t count = given.field->is_list ? values.size() - next : 1;
    given.present = true;
    given.first = next;
    given.values = values.subspan(next, count);
    next += count;
  }
  if (next < values.size()) {
    errors_.add(pointer_to(is_private ? "/private_inputs" : "/public_inputs", next),
                fmt::format("more values than there are inputs; want {}", names_of(is_private)));
  }
}

std::string InputReader::names_of(std::optional<bool> is_private) const {
  std::string names;
  for (const InputField& field : entry_.fields) {
    if (is_private && field.is_private != *is_private) continue;
    if (!names.empty()) names += ", ";
    names += field.name;
  }
  return names.empty() ? "none" : names;
}

InputReader::Given& InputReader::given(std::string_view name) {
  const auto match =
      std::ranges::find(given_, name, [](const Given& given) { return given.field->name; });
  ZKP_ASSERT(match != given_.end());
  return *match;
}

bool InputReader::has(std::string_view name) const {
  return std::ranges::any_of(
      given_, [&](const Given& given) { return given.field->name == name && given.present; });
}

const std::string* InputReader::single(const Given& given) {
  if (!given.present) errors_.add(given.pointer, fmt::format("{} is missing", given.field->name));
  return given.values.size() == 1 ? &given.values[0] : nullptr;
}

math::Fr InputReader::element_at(const Given& given, std::size_t index) {
  base::Result<math::Fr> element =
      field_element_of_text(given.values[index], /*is_accepted=*/purpose_ == Purpose::values);
  if (element.ok()) return *element;
  errors_.add(given.first ? pointer_to(given.pointer, *given.first + index) : given.pointer,
              element.error().message);
  return math::Fr::zero();
}

math::Fr InputReader::element(std::string_view name) {
  const Given& input = given(name);
  return single(input) == nullptr ? math::Fr::zero() : element_at(input, 0);
}

std::optional<math::Fr> InputReader::optional_element(std::string_view name) {
  if (!has(name)) return std::nullopt;
  return element(name);
}

std::uint64_t InputReader::integer(std::string_view name) {
  const Given& input = given(name);
  const std::string* text = single(input);
  if (text == nullptr) return 0;
  const std::optional<math::Uint256> number = number_of_text(*text);
  if (number && ((*number)[1] | (*number)[2] | (*number)[3]) == 0) return (*number)[0];
  add_error(name, "want a number below 2^64");
  return 0;
}

base::SecretVector<math::Fr> InputReader::elements(std::string_view name, std::size_t max) {
  const Given& input = given(name);
  if (input.values.size() > max) {
    errors_.add(input.pointer,
                fmt::format("{} has {} values, want at most {}", name, input.values.size(), max));
    return {};
  }
  base::SecretVector<math::Fr> result(input.values.size());
  for (std::size_t i = 0; i < result.size(); ++i) {
    result.reveal_mutable()[i] = element_at(input, i);
  }
  return result;
}

void InputReader::add_error(std::string_view name, std::string detail) {
  const Given& input = given(name);
  const bool at_value = input.first && !input.field->is_list;
  errors_.add(at_value ? pointer_to(input.pointer, *input.first) : input.pointer,
              std::move(detail));
}

base::Status InputReader::status() const {
  return base::as_wrong_input(errors_.status(fmt::format("inputs of {}", entry_.name)));
}

}  // namespace zkp::cluster::catalogue::inline ZKP_CURVE
