#pragma once

#include <cstdint>
#include <functional>

#include "base/secret.h"
#include "files/kind.h"
#include "files/sink.h"

// Removes the wrappings around a file: compression, and text encodings other than plain UTF-8.
// The caller decides where the content is kept. Any thread.
namespace zkp::files {

struct Wanted {
  Kind kind;
  std::uint64_t max_bytes;  // after unpacking; a file without a wrapping has no limit
};

// The memory that a decoder of xz or zstd may use. It needs no more than it has unpacked.
inline constexpr std::uint64_t kMaxWindowBytes = std::uint64_t{1} << 28;

// The limit for content that is unpacked, or comes from a pipe.
std::uint64_t max_bytes_of(Kind kind);

// Passes content to the sink.
using Producer = std::function<base::Status(const Sink& sink)>;
// Runs the producer, and returns the content. After that it may free what it held before.
using Keeper = std::function<base::Result<base::ByteView>(const Producer& produce)>;

base::Result<base::GrowingSecret<std::uint8_t>> collect_in_memory(const Producer& produce);

// Calls `keep` once for each wrapping, from the outside, and so never for a plain file. Then the
// caller holds the plain content.
//   invalid_argument  the file is damaged, or of another kind: see expect_kind()
//   too_large         the content exceeds wanted.max_bytes
base::Status unpack(base::ByteView file, const Wanted& wanted, const Keeper& keep);

// The kind of what is inside the wrappings, as far as the beginning of the file tells.
Kind kind_of_content(base::ByteView file);

}  // namespace zkp::files
