#pragma once

#include <memory>
#include <optional>
#include <span>

#include <nlohmann/json.hpp>

#include "base/os/new_file.h"
#include "prover/circom/formats/generic/sym.h"
#include "prover/engine/witness_program.h"
#include "prover/tools/explain/sources/source_file.h"

// Checks witnesses, and explains why they are wrong. prover/tools/explain describes the details.
// All programs and constraints that are passed in must belong to the same curve as the callee.
namespace zkp::prover::tools {

// An explanation for people and for programs. It contains private values, so only the user who has
// asked for it may see it.
struct ExplanationTexts {
  std::string text;
  nlohmann::ordered_json json;
  std::string text_without_values;  // It has only places and names, so it may be logged.
};

// Returns the circuit's .circom files for a failure at this place. If the place is unknown, `file`
// is empty or `line` is 0.
using FindSources =
    std::function<std::vector<explain::SourceFile>(const std::string& file, std::uint32_t line)>;

struct WireValue {
  std::uint32_t wire;
  math::Uint256 value;
};

// What a dishonest prover wants of a witness. All inputs that this does not name stay as they are.
struct Forgery {
  std::vector<WireValue> changes;
  std::vector<std::uint32_t> free_inputs;
};

// The constraints of an .r1cs in memory.
class Constraints {
 public:
  virtual ~Constraints() = default;

  // Returns the first constraint that the witness breaks, if there is one. Fails with
  // invalid_argument if the witness has the wrong size, or does not begin with 1.
  virtual base::Result<std::optional<std::size_t>> find_unsatisfied(
      const circom::Witness& witness) const = 0;
  // Looks for such a witness. Finding none proves nothing. REQUIRES: `honest` satisfies the constraints.
  [[nodiscard]] virtual std::optional<circom::Witness> forge(const circom::Witness& honest,
                                                             const Forgery& forgery,
                                                             const std::stop_token& stop) const = 0;
  // Returns the error for a witness that breaks this constraint.
  [[nodiscard]] virtual base::Error unsatisfied(std::size_t constraint) const = 0;
  // These fail unless the program or the symbols come from the same run of circom as the .r1cs.
  // fit_symbols() also clears the wire numbers of signals that circom has removed.
  virtual base::Status check_fit(const engine::WitnessProgram& program) const = 0;
  virtual base::Status fit_symbols(std::span<circom::Symbol> symbols) const = 0;
  // Explains a broken constraint. REQUIRES: The symbols fit, and find_unsatisfied() finds one.
  [[nodiscard]] virtual ExplanationTexts explain(const circom::Witness& witness,
                                                 std::span<const circom::Symbol> symbols,
                                                 const FindSources& find_sources) const = 0;
};

class WitnessTools {
 public:
  virtual ~WitnessTools() = default;

  virtual base::Result<std::unique_ptr<const Constraints>> read_constraints(
      base::ByteView r1cs) const = 0;
  // Writes the same bytes as Curve::write_witness(), without a copy of the witness.
  virtual base::Status write_wtns(const circom::Witness& witness,
                                  const base::Append& out) const = 0;
  // Reads a .wtns of any of circom's primes, only for export_json().
  virtual base::Result<circom::Witness> read_of_any_prime(base::ByteView wtns) const = 0;
  // Writes the same text as `snarkjs wtns export json`.
  virtual base::Status export_json(const circom::Witness& witness,
                                   const base::Append& out) const = 0;

  // Fails if values are missing or a name is unknown, as far as that shows without a calculation.
  virtual base::Status check_inputs(const engine::WitnessProgram& program,
                                    const circom::Inputs& inputs) const = 0;
  // Returns the names of the inputs that have no value, or nothing if the symbols do not fit.
  [[nodiscard]] virtual std::vector<std::string_view> name_missing_inputs(
      const engine::WitnessProgram& program, const circom::Inputs& inputs,
      std::span<const circom::Symbol> symbols) const = 0;
  // Works like Constraints::fit_symbols(), but compares the symbols with a program.
  virtual base::Status fit_symbols(std::span<circom::Symbol> symbols,
                                   const engine::WitnessProgram& program) const = 0;
  // Explains why the program fails with these inputs, or else why its witness does not satisfy
  // `constraints`, which may be null. REQUIRES: The symbols and the constraints fit the program.
  virtual base::Result<ExplanationTexts> explain(const engine::WitnessProgram& program,
                                                 const circom::Inputs& inputs,
                                                 std::span<const circom::Symbol> symbols,
                                                 const Constraints* constraints,
                                                 const FindSources& find_sources,
                                                 const std::stop_token& stop) const = 0;
};

}  // namespace zkp::prover::tools
