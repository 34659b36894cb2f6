#pragma once

#include <cstdint>
#include <string_view>

// Defines the details by which programs tell errors apart if the code is not enough. Their names
// are part of the HTTP API, the C library, --json and the JavaScript client
// (docs/guides/errors.md). The names never change, but later versions may add more.
namespace zkp::base {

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
  mismatch,        // The file and the others differ in circuit, ceremony or proof system.
  wrong_input,     // An input signal is missing, unknown or malformed.
  unsatisfied,     // The inputs or the witness do not satisfy the circuit.
  program_failed,  // The witness program has stopped, for example at a division by zero.
  invalid_proof,
  invalid_ceremony,
  unsafe_key,
  too_few_powers,     // The .ptau is too small for the circuit.
  unprepared_powers,  // The .ptau has not been prepared for phase 2.
  truncated_powers,   // The .ptau was cut from a larger one, so nobody can contribute to it.
  unusable_cache,     // The cache of a prepared key cannot be used with this key.
  // The reasons that concern commands and the network.
  wrong_arguments,
  unknown_route,
  upload_lost,  // The upload has expired, lacks parts, or was used by another request.
  over_quota,   // The project has stored all that it may, so a repetition does not help.
  database_failed,
  storage_failed,  // The object storage does not work.
  disk_failed,     // A worker's disk does not work.
  unfit_worker,    // A worker cannot decrypt a task's inputs, but another one may.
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
  challenge,  // This and the next two are files that the parties of a ceremony exchange.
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
