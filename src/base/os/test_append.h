#pragma once

#include "base/os/new_file.h"

// Lets tests and fuzz targets write files to memory.
namespace zkp::base {

inline Append append_to(Bytes& file) {
  return [&file](ByteView piece) {
    file.insert(file.end(), piece.begin(), piece.end());
    return Status();
  };
}

}  // namespace zkp::base
