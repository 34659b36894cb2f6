#pragma once

#include "base/secret.h"
#include "files/sink.h"

// Converts text that Windows programs have saved. For example, PowerShell's `>` writes UTF-16.
namespace zkp::files {

// Returns whether the file begins with a byte order mark. Text without one is taken for UTF-8.
bool is_encoded_text(base::ByteView file);

// Passes the text to `sink` in UTF-8, without the mark. Fails with invalid_argument if the text is
// invalid in its encoding. REQUIRES: is_encoded_text(file) is true.
base::Status convert_to_utf8(base::ByteView file, const Sink& sink);

// Does the same for a short text, which may be secret, and may be in UTF-8 without a mark already.
base::Result<base::SecretBytes> to_utf8(base::ByteView file);

}  // namespace zkp::files
