#pragma once

#include <cstdint>
#include <optional>

#include "base/result.h"
#include "prover/witness/circom/declared_inputs.h"
#include "prover/witness/machine/component.h"
#include "prover/witness/machine/element.h"
#include "prover/witness/wasm/code.h"
#include "prover/witness/wasm/module.h"

namespace zkp::prover::witness {

// Where a program keeps its signals: an Element for each, also for those that are no wire. They are in
// the order of their labels, which are the first numbers in the lines of a .sym file.
struct SignalMemory {
  std::uint32_t address = 0;
  std::uint32_t count = 0;           // It includes the constant 1.
  std::uint32_t labels_address = 0;  // A table there has the label of each wire.

  [[nodiscard]] std::uint32_t address_of(std::uint32_t label) const {
    return address + label * std::uint32_t{Element::kBytes};
  }
  [[nodiscard]] std::optional<std::uint32_t> label_at(std::uint32_t element_address) const {
    const std::uint32_t label = (element_address - address) / std::uint32_t{Element::kBytes};
    return label < count ? std::optional(label) : std::nullopt;
  }
};

// How a program takes its inputs and returns its witness. The caller puts a value into the buffer,
// and calls set_input. The program calculates all signals when it gets the last value.
//
//                circom 2                                  circom 0.5
//   set_input    (high and low half of the hash, index)    (0, 0, signal, address of an Element)
//   get_witness  (wire) puts the value into the buffer     (wire) returns the address of an Element
struct Interface {
  Compiler compiler = Compiler::circom_2;
  // These are positions in Code::functions.
  std::uint32_t init = 0, set_input = 0, get_witness = 0;
  std::optional<std::uint32_t> input_size;         // Programs have it from circom 2.0.4 on.
  std::optional<std::uint32_t> message_character;  // Programs have it from circom 2 on.
  // Before circom 2.0.7, a program logs only numbers, and each is a line.
  bool logs_texts = false;
  std::uint32_t buffer_address = 0;  // The buffer has four limbs, or an Element for circom 0.5.
  std::uint32_t witness_size = 0;    // It counts the wires, including the constant 1.
  std::uint32_t input_count = 0;     // It counts the values of all input signals.
  DeclaredInputs inputs;             // They are always known for circom 0.5.
  bool inputs_are_wires = false;  // circom has removed none, and DeclaredInput::number is the wire
  // A program of circom 0.5 has them, unless its functions were rearranged.
  std::optional<Lookups> lookups;
  // They are absent if the program has another layout than circom gives it.
  std::optional<SignalMemory> signals;
};

// Does not run the program. It fails with invalid_argument if it is not from circom, or has another field.
base::Result<Interface> read_interface(const Module& module, const Code& code,
                                       const ModuleLimits& limits);

}  // namespace zkp::prover::witness
