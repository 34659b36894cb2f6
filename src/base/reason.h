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
  // The reasons why a file cannot be read.
  missing_file,
  io_error,
  wrong_file,    // The file is of another kind, such as a web page.
  damaged_file,  // The file ends too early, or cannot be unpacked.
  unsupported_curve,
  // The reasons why the content is rejected.
  malformed,
  mismatch,  // The file and the others differ in circuit, ceremony or proof system.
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
  // The reasons that concern commands and the network.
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
