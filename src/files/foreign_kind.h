#pragma once

#include "files/kind.h"

namespace zkp::files {

// Recognises the binary files of gnark, arkworks, bellman and circom, which have no signature, by
// the counts that they must contain. It reads only a few pages. Other files are Kind::unknown.
Kind foreign_kind_of(base::ByteView file);
// REQUIRES: the file is not empty.
bool is_arkworks_proving_key(base::ByteView file);
// The counts that show such a key can lie beyond the first bytes of its file.
bool may_begin_arkworks_key(base::ByteView head);

}  // namespace zkp::files
