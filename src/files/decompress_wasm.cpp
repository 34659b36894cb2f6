// Implements decompress() in WebAssembly with the decoders of the JavaScript host.
#include <cerrno>
#include <memory>

#include <fmt/format.h>

#include "base/os/host.h"
#include "base/secret.h"
#include "files/decompress.h"

namespace zkp::files {
namespace {

const char* name_of_compression(Kind kind) {
  if (kind == Kind::gzip) return "gzip";
  if (kind == Kind::zstd) return "zstd";
  return kind == Kind::xz ? "xz" : "bzip2";
}

base::Error not_unpacked(Kind kind, int reason) {
  const char* what = "is damaged: download it again";
  if (reason == ENODATA) what = "is incomplete: download it again";
  if (reason == ENOSYS) what = "cannot be unpacked on this platform: unpack it first";
  return base::Error{base::ErrorCode::invalid_argument,
                     fmt::format("this is {}, but it {}", describe(kind), what)}
      .with(reason == ENOSYS ? base::Reason::wrong_file : base::Reason::damaged_file);
}

}  // namespace

base::Status decompress(base::ByteView file, const Sink& sink) {
  const Kind kind = kind_of(file);
  const int stream = base::host::call("beginUnpacking", {name_of_compression(kind), file});
  if (stream < 0) return not_unpacked(kind, errno);
  const auto end = [](const int* ended) { base::host::call("endUnpacking", {*ended}); };
  const std::unique_ptr<const int, decltype(end)> ending(&stream, end);

  base::SecretBytes piece(kPieceBytes);
  while (true) {
    const int size = base::host::call("unpack", {stream, piece.reveal_mutable()});
    if (size < 0) return not_unpacked(kind, errno);
    ZKP_CHECK(sink(piece.reveal().first(size)));
    if (size < static_cast<int>(kPieceBytes)) return {};
  }
}

}  // namespace zkp::files
