#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "prover/circom/formats/generic/sym.h"
#include "prover/tools/explain/listed.h"

// Functions for the signal names of a .sym file, such as "main.step[2].out[0]". An instance is one
// use of a template, such as "main.step[2]", and its components are the instances directly in it.
namespace zkp::prover::tools::explain {

// A label is circom's number of a signal. It is the index of the signal's symbol.
using Label = std::uint32_t;
using Symbols = std::span<const circom::Symbol>;

// Returns "main.step[2]" for "main.step[2].out", and an empty name for "main".
std::string_view parent_of(std::string_view name);
// Returns the first `count` dot-separated parts of a name.
std::string_view first_parts(std::string_view name, std::size_t count);
// Returns whether `name` is a signal or an instance at any depth inside `instance`.
bool is_below(std::string_view name, std::string_view instance);

// Returns the signals and bus fields of an instance, without its components' signals.
std::vector<Label> signals_of_instance(Symbols symbols, std::string_view instance);

// Finds the instance that declares a signal. In "main.a.x", `a` can be an instance or a bus.
class Owners {
 public:
  explicit Owners(Symbols symbols);
  [[nodiscard]] std::string_view owner_of(const circom::Symbol& symbol) const;
  // Returns the `component` column of an instance's signals, if it has any.
  [[nodiscard]] std::optional<std::uint32_t> component_of(std::string_view instance) const {
    const auto found = components_.find(instance);
    return found == components_.end() ? std::nullopt : std::optional(found->second);
  }

 private:
  // For each instance and bus, the `component` column of its signals in the .sym file.
  std::unordered_map<std::string_view, std::uint32_t> components_;
};

// Joins consecutive elements of an array: "a[0]", "a[1]" and "a[2]" become "a[0..2]".
Listed<std::string> as_ranges(std::span<const std::string_view> names);

// Returns the positions of at most `max` names to show. Long arrays are truncated first, so that
// the signals after them still appear.
std::vector<std::size_t> choose_shown(std::span<const std::string_view> names, std::size_t max);

}  // namespace zkp::prover::tools::explain
