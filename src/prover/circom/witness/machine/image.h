#pragma once

#include <string>
#include <vector>

#include "base/bytes.h"
#include "base/os/pages.h"
#include "base/result.h"
#include "prover/circom/witness/machine/failure.h"
#include "prover/circom/witness/machine/interface.h"
#include "prover/circom/witness/wasm/code.h"

namespace zkp::prover::circom::witness::inline ZKP_CURVE {

// A witness program that is parsed, translated and ready to run. It is immutable.
struct Image : Interface {
  Code code;
  // The targets of indirect calls: positions in code.functions, or Module::kNoFunction.
  std::vector<std::uint32_t> table;
  std::vector<DataSegment> data;
  std::uint32_t memory_pages = 0, max_memory_pages = 0;  // A page has Module::kPageBytes.
  AssertionLocations locations;
  // The name of each function in code.functions. It is empty if the program has no names.
  std::vector<std::string> function_names;

  // Returns the name that a template or a function has in the circuit's source, or "".
  [[nodiscard]] std::string source_name(std::uint32_t function) const;
  [[nodiscard]] bool is_template(std::uint32_t function) const;
};

// Parses a .wasm. Fails with the errors of read_module(), translate() and read_interface().
base::Result<Image> read_image(base::ByteView wasm, const ModuleLimits& limits);

// Reserves zeroed pages for the program's initial memory. They can grow to its maximum size.
base::Result<base::Pages> reserve_memory(const Image& image);

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
