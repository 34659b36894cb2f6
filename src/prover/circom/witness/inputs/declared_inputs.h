#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "base/bytes.h"
#include "base/result.h"
#include "prover/circom/witness/inputs/inputs.h"
#include "statement/input_signal.h"

namespace zkp::prover::circom::witness::inline ZKP_CURVE {

// A name under which a witness program accepts values. It names an input signal, a bus (circom's
// struct of signals), or a field of a bus.
struct DeclaredInput {
  std::uint64_t name_hash = 0;
  std::uint32_t size = 0;      // The number of values.
  std::uint32_t position = 0;  // The index of the first value among the values of all inputs.
  std::uint32_t signal = 0;    // The index of the first value among the program's signals.
  std::uint32_t number = 0;    // The wire of the first value, if circom has kept all inputs.
};

// The inputs that a witness program declares. The program stores only the hashes of their names.
// Invariant: each value belongs to exactly one signal or bus, and a bus contains its fields.
class DeclaredInputs {
 public:
  // Creates unknown inputs. In that case, only running the program detects wrong inputs.
  DeclaredInputs() = default;
  // Leaves the inputs unknown if they violate the invariant.
  DeclaredInputs(std::vector<DeclaredInput> inputs, std::uint32_t value_count);
  // Parses the hash table of input names in the memory of a circom 2 program.
  static DeclaredInputs from_hash_table(base::ByteView table, std::uint32_t value_count);

  [[nodiscard]] bool are_known() const { return are_known_; }
  [[nodiscard]] std::span<const DeclaredInput> all() const { return inputs_; }
  // Returns null if there is no such input, or if the input has no values.
  [[nodiscard]] const DeclaredInput* find(std::uint64_t name_hash) const;

  // Returns all values, ordered by position. A bus can be given as one list or field by field.
  // Fails with invalid_argument unless each value is given exactly once.
  // REQUIRES: are_known() is true.
  [[nodiscard]] base::Result<base::SecretVector<math::Uint256>> arrange(const Inputs& inputs) const;

  // Returns whether the inputs' wires hold the values in `arranged`, a result of arrange().
  [[nodiscard]] bool matches_wires(std::span<const math::Uint256> wires,
                                   std::span<const math::Uint256> arranged) const;
  // Returns one more than the highest wire of any input value.
  [[nodiscard]] std::uint64_t end_of_numbers() const;

  // Returns the signals and buses, without fields. The result is empty if the inputs are unknown,
  // if there are more than 1024, or if a bus has a single field, which makes its hash ambiguous.
  [[nodiscard]] statement::InputSignals signals() const;

 private:
  [[nodiscard]] base::Error missing_inputs_error(const Inputs& inputs) const;

  std::vector<DeclaredInput> inputs_;  // The inputs, sorted by hash.
  std::uint32_t value_count_ = 0;
  bool are_known_ = false;
};

// Fails with invalid_argument if a name is given twice. REQUIRES: each value is less than r.
base::Status check_inputs(const Inputs& inputs);
// Fails with invalid_argument unless the input has `size` values. For a name that the circuit
// lacks, pass 0: like snarkjs, this accepts such an input if it has no values.
base::Status check_size(const Input& input, std::uint32_t size);
base::Error missing_inputs(std::size_t given_values, std::uint32_t wanted_values);

// Returns the signal or bus that a name begins with, such as "tiles" for "tiles[0].w".
constexpr std::string_view outer_name(std::string_view name) {
  return name.substr(0, name.find_first_of(".["));
}
constexpr bool is_field(std::string_view name) { return name.contains('.'); }

// Returns "1 value", "2 values", and so on.
std::string values_text(std::uint64_t count);

// These functions return snarkjs' error texts. Our errors about inputs end with these texts,
// because the tests of applications search for them.
std::string snarkjs_missing_text(std::size_t given_values, std::size_t wanted_values);
std::string snarkjs_size_text(std::string_view name, std::size_t given_values,
                              std::size_t wanted_values);

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
