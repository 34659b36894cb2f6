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
  std::uint64_t max_bytes;  // The maximum unpacked size. It does not apply to a plain file.
};

// Returns the size limit for content that is unpacked, or comes from a pipe.
std::uint64_t max_bytes_of(Kind kind);

// A Producer passes the content inside one wrapping to the sink, piece by piece.
using Producer = std::function<base::Status(const Sink& sink)>;
// A Keeper runs the producer, and stores and returns its output. It may then free earlier outputs.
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
