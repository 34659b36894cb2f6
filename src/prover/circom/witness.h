#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <stop_token>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "base/secret.h"
#include "prover/job.h"
#include "prover/math/field/limbs.h"

// Witnesses, the inputs that they are calculated from, and the options of that calculation. These
// types are the same for all curves, because every scalar field fits into 256 bits.
namespace zkp::prover::circom {

// The values of all wires as integers below r, in standard form as in a .wtns file. The first
// value is 1.
using Witness = base::SecretVector<math::Uint256>;

// The beginning of a witness.
struct FirstValues {
  Witness values;
  std::uint64_t value_count = 0;  // The whole witness has this many values.
};

// The values of one input signal, below r and in standard form. Arrays are in row-major order: the
// last index changes fastest.
struct Input {
  std::string name;
  base::SecretVector<math::Uint256> values;
  // The lengths of the nested lists, outermost first: {2, 3} for [[1, 2, 3], [4, 5, 6]], and none
  // for a single value. Lists of unequal lengths count as one flat list.
  std::vector<std::uint32_t> dimensions = {};
};

// The inputs can be in any order. Their values are wiped on destruction.
using Inputs = std::vector<Input>;

// Says how circom's input.json is read. By default, each number keeps its value or is refused.
struct InputOptions {
  // Whether a number with a magnitude of r or more is taken modulo r, as in snarkjs.
  bool reduce = false;
  // Whether a network has accepted and stored these inputs. They are then reduced, and a float is
  // the nearest double, because the rules may have been wider when they were stored.
  bool is_accepted = false;
  // This receives the first few values that were reduced or may have been rounded by their writer.
  std::vector<base::ErrorDetail>* warnings = nullptr;
};

// The maximum size of a .wasm file, and of the memory that the program in it may use.
struct ModuleLimits {
  std::uint64_t module_bytes = std::uint64_t{256} << 20;
  std::uint64_t memory_bytes = std::uint64_t{4} << 30;  // WebAssembly cannot address more.
};

// The same limits, and the maximum time of one calculation.
struct Limits {
  std::chrono::milliseconds time = kDefaultWitnessTime;
  std::uint64_t memory_bytes = ModuleLimits{}.memory_bytes;
  std::uint64_t module_bytes = ModuleLimits{}.module_bytes;
};

struct CalculateOptions {
  Limits limits = {};
  std::stop_token stop = {};
  // The callback for each line that the circuit logs with log(). Lines may contain private inputs.
  std::function<void(std::string_view line)> log = {};
  // Whether the caller will verify the witness's proof, and call the program's refute() if it is
  // invalid. Only then may the program use unrolled steps that come from an untrusted source.
  bool is_verified = false;
  // Whether to avoid the interpreter, whose time depends on the inputs, wherever that is possible.
  bool is_uniform = false;
  const math::Kernels* kernels = nullptr;  // Unrolled steps multiply faster with these.
};

}  // namespace zkp::prover::circom
