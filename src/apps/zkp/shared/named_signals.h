#pragma once

#include "apps/zkp/shared/curve_tools.h"
#include "statement/public_names.h"

// Finds the signals of a witness by the names in circom's .sym file.
namespace zkp::apps {

// Returns whether a pattern selects a signal or a component. The pattern may leave out "main.", `*`
// stands for any text, and the name of an array, a bus or a component selects all that is in it.
bool is_selected(std::string_view name, std::string_view pattern);

std::string decimal_text_of(prover::math::Uint256 value);

base::Result<statement::PublicNames> read_names_of_public_signals(const std::string& sym,
                                                                  std::size_t count);

class NamedSignals {
 public:
  struct NamedValue {
    std::string_view name;
    tools::WireValue value;
  };

  // Fails with the reason `mismatch` unless the file names this many wires.
  static base::Result<NamedSignals> open(const std::string& sym, const prover::engine::Curve& curve,
                                         std::size_t wire_count);

  [[nodiscard]] std::span<const prover::circom::Symbol> symbols() const { return symbols_; }
  // Fails with not_found if the pattern selects no signal.
  [[nodiscard]] base::Result<std::vector<prover::circom::Symbol>> select(
      const std::string& pattern) const;
  // Gives each selected signal its value from the JSON, which is written like an input. Fails if the
  // numbers differ, or if circom has removed one of the signals.
  [[nodiscard]] base::Result<std::vector<NamedValue>> read_values(const std::string& pattern,
                                                                  const std::string& json) const;

 private:
  NamedSignals(UserFile file, const prover::engine::Curve& curve,
               std::vector<prover::circom::Symbol> symbols)
      : file_(std::move(file)), curve_(curve), symbols_(std::move(symbols)) {}

  UserFile file_;  // The names point into it.
  const prover::engine::Curve& curve_;
  std::vector<prover::circom::Symbol> symbols_;
};

}  // namespace zkp::apps
