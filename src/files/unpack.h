#pragma once

#include <cstdint>
#include <functional>

#include "base/secret.h"
#include "files/kind.h"
#include "files/sink.h"

// Removes the wrappings around a file, which are compression and text encodings other than plain
// UTF-8. The caller decides where the content is kept. All functions are thread-safe.
namespace zkp::files {

struct Wanted {
  Kind kind;
  std::uint64_t max_bytes;  // The maximum unpacked size. A plain file has no limit.
};

// An xz or zstd decoder may use this much memory, but never needs more than it has unpacked.
inline constexpr std::uint64_t kMaxWindowBytes = std::uint64_t{1} << 28;

// Returns the size limit for content that is unpacked, or comes from a pipe.
std::uint64_t max_bytes_of(Kind kind);

using Producer = std::function<base::Status(const Sink& sink)>;
// A Keeper runs the producer, stores its output and returns it. It may then free earlier content.
using Keeper = std::function<base::Result<base::ByteView>(const Producer& produce)>;

base::Result<base::GrowingSecret<std::uint8_t>> collect_in_memory(const Producer& produce);

// Calls `keep` once for each wrapping, outermost first, and so never for a plain file. Afterwards,
// the caller holds the plain content. The errors are:
//   invalid_argument  the file is damaged, or of another kind: see expect_kind()
//   too_large         the content exceeds wanted.max_bytes
base::Status unpack(base::ByteView file, const Wanted& wanted, const Keeper& keep);

// Returns the kind of the content inside the wrappings, as far as the start of the file shows it.
Kind kind_of_content(base::ByteView file);

}  // namespace zkp::files
