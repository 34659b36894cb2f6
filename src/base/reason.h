#pragma once

#include <cstdint>
#include <string_view>

// What programs decide by, if an error's code does not say enough. The names of these values are part
// of the HTTP API, the C library, --json and the JavaScript client: see docs/guides/errors.md. They
// never change, and later versions may add some.
namespace zkp::base {

// What is wrong.
enum class Reason : std::uint8_t {
  none,
  // Files that cannot be read.
  missing_file,
  io_error,
  wrong_file,    // It is another kind of file, such as a web page.
  damaged_file,  // It ends too early, or cannot be unpacked.
  unsupported_curve,
  // Content that is refused.
  malformed,
  mismatch,  // It belongs to another circuit, ceremony or proof system than the other files.
  wrong_input,
  unsatisfied,
  program_failed,  // The witness program has stopped, for example at a division by zero.
  invalid_proof,
  invalid_ceremony,
  unsafe_key,
  too_few_powers,
  unprepared_powers,
  truncated_powers,
  unusable_cache,
  // Commands and networks.
  wrong_arguments,
  unknown_route,
  upload_lost,
  database_failed,
  storage_failed,
  disk_failed,
};

// Which of the files of a call is at fault.
enum class Subject : std::uint8_t {
  none,
  zkey,
  r1cs,
  ptau,
  wtns,
  wasm,
  sym,
  inputs,
  verification_key,
  proof,
  public_signals,
  challenge,
  response,
  mpcparams,
  cache,
};

// The enumerator's name, such as "missing_file". `none` has the empty name.
const char* name_of(Reason reason);
const char* name_of(Subject subject);

// Both return `none` for a name that this version does not know.
Reason reason_named(std::string_view name);
Subject subject_named(std::string_view name);

}  // namespace zkp::base
