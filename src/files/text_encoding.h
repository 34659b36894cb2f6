#pragma once

#include "files/sink.h"

// Text as Windows programs save it. PowerShell's `>`, for one, writes UTF-16.
namespace zkp::files {

// Whether the file begins with a byte order mark, or with ASCII characters in UTF-16 or UTF-32.
bool is_encoded_text(base::ByteView file);

// Passes the text on in UTF-8, without the mark. invalid_argument if it breaks the rules of its
// encoding. REQUIRES: is_encoded_text(file).
base::Status convert_to_utf8(base::ByteView file, const Sink& sink);

}  // namespace zkp::files
