#pragma once

#include <memory>
#include <utility>

#include "base/bytes.h"

namespace zkp::base {

// Keeps bytes, such as a mapped file's content, valid and unchanged while any copy of it exists.
struct SharedBytes {
  ByteView bytes;
  std::shared_ptr<const void> owner;

  // Takes ownership of any object that has a method bytes(), such as a MappedFile.
  template <class Owner>
  static SharedBytes of(Owner owner) {
    const auto kept = std::make_shared<const Owner>(std::move(owner));
    return {kept->bytes(), kept};
  }
};

}  // namespace zkp::base
