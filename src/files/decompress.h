#pragma once

#include "files/kind.h"
#include "files/sink.h"

namespace zkp::files {

// The memory limit of an xz or zstd decoder. It never needs more than the size of its output.
inline constexpr std::uint64_t kMaxWindowBytes = std::uint64_t{1} << 28;

inline bool is_compressed(Kind kind) {
  return kind == Kind::gzip || kind == Kind::zstd || kind == Kind::xz || kind == Kind::bzip2;
}

// Decompresses all streams of the file into `sink`. Parallel compressors write several streams.
// Fails with invalid_argument if the file is damaged or incomplete.
// REQUIRES: is_compressed(kind_of(file)) is true.
base::Status decompress(base::ByteView file, const Sink& sink);

}  // namespace zkp::files
