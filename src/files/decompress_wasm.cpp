#include <fmt/format.h>

#include "files/decompress.h"

namespace zkp::files {

base::Status decompress(base::ByteView file, const Sink& /*sink*/) {
  return base::Error{
      base::ErrorCode::invalid_argument,
      fmt::format("this is {}, which the build for WebAssembly cannot read: unpack it first",
                  describe(kind_of(file)))};
}

}  // namespace zkp::files
