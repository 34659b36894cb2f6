#pragma once

#include <string>
#include <vector>

#include "cluster/catalogue/catalogue.h"

// Builds the requests that the tests of this folder use.
namespace zkp::cluster::catalogue::testing {

using Texts = std::vector<std::string>;

inline Inputs positional(Texts public_inputs, Texts private_inputs) {
  return {.named = false,
          .public_inputs = std::move(public_inputs),
          .private_inputs = std::move(private_inputs),
          .inputs = {}};
}
inline Inputs named(std::vector<NamedInput> inputs) {
  return {.named = true, .public_inputs = {}, .private_inputs = {}, .inputs = std::move(inputs)};
}
inline NamedInput one(std::string name, std::string value) {
  return {.name = std::move(name), .values = {std::move(value)}, .is_list = false};
}
inline NamedInput list(std::string name, Texts values) {
  return {.name = std::move(name), .values = std::move(values), .is_list = true};
}

inline Texts numbers(std::uint64_t first, std::size_t count) {
  Texts texts;
  for (std::size_t i = 0; i < count; ++i) texts.push_back(std::to_string(first + i));
  return texts;
}

// A request whose statement is true.
struct Case {
  std::string circuit_type;
  Inputs inputs;
  std::string shape;
  Texts public_signals = {};  // The expected signals. They are not compared if this is empty.
};

// Returns requests for every family and every form of its inputs.
std::vector<Case> good_cases();

}  // namespace zkp::cluster::catalogue::testing
