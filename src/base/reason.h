#pragma once

#include <cstdint>
#include <string_view>

// Defines the details by which programs tell errors apart if the code is not enough. Their names
// are part of the HTTP API, the C library, --json and the JavaScript client
// (docs/guides/errors.md). The names never change, but later versions may add more.
namespace zkp::base {

// Says what is wrong.
enum class Reason : std::uint8_t {
  none,
  // These mean that a file cannot be read.
  missing_file,
  io_error,
  wrong_file,    // It is another kind of file, such as a web page.
  damaged_file,  // It ends too early, or cannot be unpacked.
  unsupported_curve,
  // These mean that the content is rejected.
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
  // These concern commands and the network.
  wrong_arguments,
  unknown_route,
  upload_lost,
  database_failed,
  storage_failed,
  disk_failed,
};

// Says which of the files of a call is at fault.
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

// Returns the enumerator's name, such as "missing_file", or an empty text for `none`.
const char* name_of(Reason reason);
const char* name_of(Subject subject);

// Both return `none` for a name that this version does not know.
Reason reason_named(std::string_view name);
Subject subject_named(std::string_view name);

}  // namespace zkp::base
