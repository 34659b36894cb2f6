#pragma once

#include <cstdint>
#include <string_view>

#include "base/bytes.h"
#include "base/result.h"

// Tells what a file is from its content, whatever its name says.
namespace zkp::files {

enum class Kind : std::uint8_t {
  unknown,
  empty,
  ptau,
  zkey,
  r1cs,
  wtns,
  wasm,
  json,
  sym,
  circom_source,
  solidity,
  cache,  // The cache of a prepared key.
  // The wrappings around a file, which unpack.h removes.
  gzip,
  zstd,
  xz,
  bzip2,
  encoded_text,  // The text is UTF-16 or UTF-32, or has a byte order mark.
  // Users often get one of these by mistake, instead of the file that they wanted.
  zip,
  tar,
  seven_zip,
  lfs_pointer,
  web_page,
  javascript,
  executable,
  pem,
  base64,
  witness_graph,
  unsupported_graph,
  // These have no signature, and are recognised by their layouts.
  arkworks_verification_key,
  arkworks_proving_key,
  gnark_verification_key,
  gnark_proving_key,
  gnark_plonk_key,
  gnark_proof,
  gnark_constraints,
  gnark_witness,
  gnark_powers,
  bellman_parameters,
  circom_data,
  rust_witness_graph,
  curve_points,
  zkey_chunk,  // One of the files .zkeyb to .zkeyk, into which a key was split.
};

// Signatures and texts are recognised within this many bytes.
inline constexpr std::size_t kHeadBytes = 4096;

Kind kind_of(base::ByteView file);
// The counts that show a proving key of arkworks can lie beyond the first bytes of its file.
bool may_begin_arkworks_key(base::ByteView head);

// Returns words for messages, such as "a proving key (.zkey)".
std::string_view describe(Kind kind);

// Returns the Error::subject for such a file. It is `none` for JSON, which can be several subjects.
base::Subject subject_of(Kind kind);

// Returns invalid_argument, with a message that says what the file is and what to do.
base::Error wrong_kind(Kind found, Kind wanted);

// Returns whether a file of the kind `found` does where `wanted` is asked for: a witness graph
// stands for a .wasm, and a proving key of arkworks for a .zkey.
bool serves_as(Kind found, Kind wanted);

// Fails with wrong_kind() if the file cannot be of this kind. All other checks, such as those of
// unknown text where JSON is wanted, are left to the parser of the format.
base::Status expect_kind(base::ByteView file, Kind wanted);

}  // namespace zkp::files
