#include "base/assert.h"
#include "files/unpack.h"

using namespace zkp;  // NOLINT: the entry point stands outside of it

// Unpacks any file. The content must stay within the limit, and have no wrapping left if accepted.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  constexpr std::size_t kMaxBytes = 3 * files::kPieceBytes;
  base::Bytes file(data, data + size);
  files::kind_of_content(file);
  const auto keep = [&](const files::Producer& produce) -> base::Result<base::ByteView> {
    base::Bytes plain;
    ZKP_CHECK(produce([&](base::ByteView piece) {
      plain.insert(plain.end(), piece.begin(), piece.end());
      ZKP_ASSERT(plain.size() <= kMaxBytes);
      return base::Status{};
    }));
    file = std::move(plain);
    return base::ByteView(file);
  };
  if (files::unpack(file, {files::Kind::json, kMaxBytes}, keep).ok()) {
    const files::Kind kind = files::kind_of(file);
    ZKP_ASSERT(kind == files::Kind::json || kind == files::Kind::unknown);
  }
  return 0;
}
