#pragma once

#include <span>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "prover/explain/explanation.h"
#include "prover/formats/generic/sym.h"

// These functions take apart the names of a .sym file, such as "main.step[2].out[0]".
namespace zkp::prover::explain {

// A label is circom's number of a signal. It is the index of the signal's symbol.
using Label = std::uint32_t;
using Symbols = std::span<const formats::Symbol>;

// Returns "main.step[2]" for "main.step[2].out", and nothing for "main".
std::string_view parent_of(std::string_view name);
// Returns the first `count` parts of a name, which dots separate.
std::string_view first_parts(std::string_view name, std::size_t count);
// Tells whether `name` is a signal or an instance anywhere below `instance`.
bool is_below(std::string_view name, std::string_view instance);

// Returns the signals and bus fields of an instance, without those of its components.
std::vector<Label> signals_of_instance(Symbols symbols, std::string_view instance);

// Tells the instance that declares a signal. Its name alone does not, because of buses.
class Owners {
 public:
  explicit Owners(Symbols symbols);
  [[nodiscard]] std::string_view of(const formats::Symbol& symbol) const;

 private:
  // It has the column `component` of the signals of each instance and bus.
  std::unordered_map<std::string_view, std::uint32_t> components_;
};

// Joins consecutive elements of an array: "a[0]", "a[1]" and "a[2]" become "a[0..2]".
Listed<std::string> as_ranges(std::span<const std::string_view> names);

// Returns the positions of at most `max` names. Long arrays are cut first, so that the signals after
// them remain.
std::vector<std::size_t> choose_shown(std::span<const std::string_view> names, std::size_t max);

}  // namespace zkp::prover::explain
