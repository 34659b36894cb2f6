#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "prover/witness/wasm/code.h"
#include "prover/witness/wasm/module.h"

// The programs of circom 0.5 to 2.2 all begin with the same library of functions on field elements.
// Source: fr-code.wat in github.com/iden3/circom, and the npm package ffwasm.
namespace zkp::prover::witness {

// A function of the library whose calls become one instruction.
struct FieldFunction {
  std::string_view name;
  std::uint32_t position;  // in the library
  Kind kind;
  FieldOperator op = FieldOperator::add;

  [[nodiscard]] FunctionType type() const;
};

// The field function that each function of the module is, or null. They are recognised by their
// positions if the module begins with the whole library, otherwise by their names.
std::vector<const FieldFunction*> find_field_functions(const Module& module);

}  // namespace zkp::prover::witness
