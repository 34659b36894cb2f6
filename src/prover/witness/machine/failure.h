#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/bytes.h"
#include "base/result.h"
#include "prover/witness/wasm/module.h"

namespace zkp::prover::witness {

// The source locations that a program can print when an assertion fails, such as "Error in template
// Range_3". Only texts that are constants in the .wasm are known. Any other message was composed at
// run time, possibly from private values, and is not shown.
class AssertionLocations {
 public:
  AssertionLocations() = default;
  explicit AssertionLocations(base::ByteView wasm);
  // Returns whether `message` is a known location, followed by " line: " and a number.
  [[nodiscard]] bool contains(std::string_view message) const;

 private:
  std::vector<std::string> locations_;  // sorted
};

// The error for a call of runtime.exceptionHandler, after the program has printed `messages`.
base::Error error_of_exception(std::uint32_t code, std::span<const std::string> messages,
                               const AssertionLocations& locations);

// A program of circom 0.5 calls runtime.error for each check that fails, and can go on afterwards.
// snarkjs switches most checks off, so published circuits may fail some that do no harm.
class FailedChecks {
 public:
  // Notes a call with this code, and returns whether the calculation ends.
  bool is_fatal(std::uint32_t code);

 private:
  // Then a constraint can fail although the witness will satisfy it.
  bool has_read_unassigned_signal_ = false;
};

// "FILE:LINE:COLUMN" if the call of runtime.error is for a constraint or an assertion.
std::optional<std::string> location_of_check(const std::array<std::uint32_t, 3>& arguments,
                                             std::span<const DataSegment> data);

// The error for a call of runtime.error. The source location comes from `data`, which is constant.
// `arguments`: see Kind::call_import.
base::Error error_of_check(const std::array<std::uint32_t, 3>& arguments,
                           std::span<const DataSegment> data);

}  // namespace zkp::prover::witness
