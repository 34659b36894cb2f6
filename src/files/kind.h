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
  // Files of a circom project.
  ptau,
  zkey,
  r1cs,
  wtns,
  wasm,
  json,
  sym,
  circom_source,
  solidity,
  cache,  // of a prepared key
  // Wrappings around them, which unpack.h removes.
  gzip,
  zstd,
  xz,
  bzip2,
  encoded_text,  // in UTF-16 or UTF-32, or after a byte order mark
  // What users get in place of the file that they wanted.
  zip,
  tar,
  seven_zip,
  lfs_pointer,
  web_page,
  javascript,
  executable,
  pem,
  base64,
  zkey_chunk,
};

// kind_of() looks at no more than this.
inline constexpr std::size_t kHeadBytes = 4096;

Kind kind_of(base::ByteView file);

// For messages: "a proving key (.zkey)".
std::string_view describe(Kind kind);

// What errors about such a file are about. JSON has no subject of its own.
base::Subject subject_of(Kind kind);

// invalid_argument, with a message that says what the file is and what to do.
base::Error wrong_kind(Kind found, Kind wanted);

// wrong_kind() if the file is known to be something else. All other faults are left to the reader of
// the format.
base::Status expect_kind(base::ByteView file, Kind wanted);

}  // namespace zkp::files
