#pragma once

#include <string>
#include <vector>

#include "base/bytes.h"
#include "base/os/pages.h"
#include "base/result.h"
#include "prover/witness/machine/failure.h"
#include "prover/witness/machine/interface.h"
#include "prover/witness/wasm/code.h"

namespace zkp::prover::witness {

// A witness program that is ready to run. Immutable.
struct Image : Interface {
  Code code;
  std::vector<std::uint32_t> table;  // positions in code.functions, or Module::kNoFunction
  std::vector<DataSegment> data;
  std::uint32_t memory_pages = 0, max_memory_pages = 0;  // of Module::kPageBytes
  AssertionLocations locations;
  std::vector<std::string> function_names;  // by position; empty if the program has no names
};

// Errors: see read_module(), translate() and read_interface().
base::Result<Image> read_image(base::ByteView wasm, const ModuleLimits& limits);

// Zeros, as many as the program's memory has at first. They can grow with it.
base::Result<base::Pages> reserve_memory(const Image& image);

}  // namespace zkp::prover::witness
