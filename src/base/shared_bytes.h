#pragma once

#include <memory>
#include <utility>

#include "base/bytes.h"

namespace zkp::base {

// Bytes that stay valid and unchanged while a copy of this exists, such as those of a mapped file.
struct SharedBytes {
  ByteView bytes;
  std::shared_ptr<const void> owner;

  // Takes anything that has bytes(), such as a MappedFile.
  template <class Owner>
  static SharedBytes of(Owner owner) {
    const auto kept = std::make_shared<const Owner>(std::move(owner));
    return {kept->bytes(), kept};
  }
};

}  // namespace zkp::base
