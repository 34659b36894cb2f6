#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "base/bytes.h"
#include "base/result.h"
#include "prover/witness/circom/inputs.h"
#include "statement/input_signal.h"

namespace zkp::prover::witness {

// A name by which a program takes values: that of a signal, a bus, or a field of a bus.
struct DeclaredInput {
  std::uint64_t name_hash = 0;
  std::uint32_t size = 0;  // number of values
  // Of the first value:
  std::uint32_t position = 0;  // among the values of all inputs
  std::uint32_t signal = 0;    // among the program's signals
  std::uint32_t number = 0;    // see statement::InputSignal
};

// The inputs that a witness program declares. It has only the hashes of their names.
// Invariant: each value belongs to one signal or bus, and a bus contains its fields.
class DeclaredInputs {
 public:
  // They are unknown. Then only the program itself finds errors in the inputs.
  DeclaredInputs() = default;
  // They are unknown, too, if the invariant does not hold.
  DeclaredInputs(std::vector<DeclaredInput> inputs, std::uint32_t value_count);
  // Reads the hash table of a program of circom 2.
  static DeclaredInputs from_hash_table(base::ByteView table, std::uint32_t value_count);

  [[nodiscard]] bool are_known() const { return are_known_; }
  [[nodiscard]] std::span<const DeclaredInput> all() const { return inputs_; }
  // Null if there is no such input, or if it has no values.
  [[nodiscard]] const DeclaredInput* find(std::uint64_t name_hash) const;

  // Puts the values at their positions. A bus can be given as one list, or field by field.
  // invalid_argument unless each value is given once. REQUIRES: are_known().
  [[nodiscard]] base::Result<base::SecretVector<field::Uint256>> arrange(
      const Inputs& inputs) const;

  // Whether `wires` has the result of arrange() at the numbers of the inputs.
  [[nodiscard]] bool matches_wires(std::span<const field::Uint256> wires,
                                   std::span<const field::Uint256> arranged) const;
  // One more than the highest number of a value.
  [[nodiscard]] std::uint64_t end_of_numbers() const;

  // The signals and buses, without fields. Empty if they are unknown or more than 1024, or if a bus
  // has a single field: nothing says which of the two hashes is that of the bus.
  [[nodiscard]] statement::InputSignals signals() const;

 private:
  [[nodiscard]] base::Error missing_inputs_error(const Inputs& inputs) const;

  std::vector<DeclaredInput> inputs_;  // sorted by hash
  std::uint32_t value_count_ = 0;
  bool are_known_ = false;
};

// invalid_argument unless the input has this many values. `size` is 0 for an unknown name, which
// snarkjs ignores if it has no values.
base::Status check_size(const Input& input, std::uint32_t size);
base::Error missing_inputs(std::size_t given_values, std::uint32_t wanted_values);

// The signal or bus that a name begins with: "tiles" for "tiles[0].w".
constexpr std::string_view outer_name(std::string_view name) {
  return name.substr(0, name.find_first_of(".["));
}
constexpr bool is_field(std::string_view name) { return name.find('.') != std::string_view::npos; }

// Errors about inputs end with snarkjs' words, because the tests of applications look for them.
std::string snarkjs_missing_text(std::size_t given_values, std::size_t wanted_values);
std::string snarkjs_size_text(std::string_view name, std::size_t given_values,
                              std::size_t wanted_values);

}  // namespace zkp::prover::witness
