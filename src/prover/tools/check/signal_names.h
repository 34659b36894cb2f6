#pragma once

#include <map>

#include "prover/tools/explain/names.h"

namespace zkp::prover::tools::check {

// The names of a circuit's signals, by their labels. Without symbols, signals have only numbers.
class SignalNames {
 public:
  // The label of the constant 1, which no finding is about, stands for the circuit as a whole.
  static constexpr std::uint64_t kWholeCircuit = 0;

  // REQUIRES: the symbols outlive this object.
  explicit SignalNames(explain::Symbols symbols) : symbols_(symbols), owners_(symbols) {}

  [[nodiscard]] bool are_known() const { return !symbols_.empty(); }
  // These return "main.step[2].out[0]", "main.step[2]" and "main.step.out".
  [[nodiscard]] std::string name_of(std::uint64_t label) const;
  [[nodiscard]] std::string instance_of(std::uint64_t label) const;
  [[nodiscard]] std::string path_of(std::uint64_t label) const;
  // Returns a number that is the same for one signal or array in all instances of a template.
  std::uint32_t place_of(std::uint64_t label);
  // Returns a text that is the same for a signal in all instances that one line of source makes.
  [[nodiscard]] std::string use_of(std::uint64_t label) const;
  // Counts the signals that have the same use.
  [[nodiscard]] std::size_t count_with_use_of(std::uint64_t label) const;
  // Names the first signal, and lists the others in parentheses. REQUIRES: there is one.
  [[nodiscard]] std::string subject(std::span<const std::uint64_t> labels) const;
  // Lists the first few signals, with arrays as ranges.
  [[nodiscard]] std::string list(std::span<const std::uint64_t> labels,
                                 std::size_t named_before = 0) const;

 private:
  explain::Symbols symbols_;
  explain::Owners owners_;
  std::map<std::pair<std::uint32_t, std::string>, std::uint32_t> places_;
};

}  // namespace zkp::prover::tools::check
