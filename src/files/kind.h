#pragma once

#include <cstdint>
#include <string_view>

#include "base/bytes.h"
#include "base/result.h"

// Tells what a file is from its first bytes, whatever its name says.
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
  zkey_chunk,  // One of the files .zkeyb to .zkeyk, into which a key was split.
};

// kind_of() reads at most this many bytes.
inline constexpr std::size_t kHeadBytes = 4096;

Kind kind_of(base::ByteView file);

// Returns words for messages, such as "a proving key (.zkey)".
std::string_view describe(Kind kind);

// Returns the Error::subject for such a file. It is `none` for JSON, which can be several subjects.
base::Subject subject_of(Kind kind);

// Returns invalid_argument, with a message that says what the file is and what to do.
base::Error wrong_kind(Kind found, Kind wanted);

// Fails with wrong_kind() if the file is known to be of another kind. All other checks are left to
// the parser of the format.
base::Status expect_kind(base::ByteView file, Kind wanted);

}  // namespace zkp::files
