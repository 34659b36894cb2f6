#include "files/unpack.h"

#include <fmt/format.h>

#include "base/secret.h"
#include "files/decompress.h"
#include "files/kind.h"
#include "files/text_encoding.h"

namespace zkp::files {
namespace {

// Three wrappings allow for encoded text that its author and then a web server have compressed.
constexpr int kMaxWrappings = 3;

bool is_wrapping(Kind kind) { return is_compressed(kind) || kind == Kind::encoded_text; }

base::Status unwrap(base::ByteView file, const Sink& sink) {
  return is_compressed(kind_of(file)) ? decompress(file, sink) : convert_to_utf8(file, sink);
}

// Refuses the wrong file before gigabytes of it are unpacked.
base::Status check_first_piece(base::ByteView piece, Kind wanted) {
  const Kind found = kind_of(piece);
  if (is_wrapping(found)) return {};
  // Some callers take the small binary keys and proofs of other provers in place of JSON.
  if (constexpr std::size_t kSmallBytes = 1 << 15;
      wanted == Kind::json && piece.size() < kSmallBytes)
    return {};
  if (wanted == Kind::zkey && (found == Kind::unknown || found == Kind::curve_points) &&
      may_begin_arkworks_key(piece))
    return {};
  if (wanted == Kind::cache && found != wanted) return wrong_kind(found, wanted);
  return expect_kind(piece, wanted);
}

base::Status unwrap_wanted(base::ByteView file, const Wanted& wanted, const Sink& sink) {
  std::uint64_t size_bytes = 0;
  return unwrap(file, [&](base::ByteView piece) -> base::Status {
    if (size_bytes == 0) ZKP_CHECK(check_first_piece(piece, wanted.kind));
    size_bytes += piece.size();
    if (size_bytes <= wanted.max_bytes) return sink(piece);
    return base::Error{base::ErrorCode::too_large,
                       fmt::format("this is {}, and unpacked it exceeds the limit of {} bytes",
                                   describe(kind_of(file)), wanted.max_bytes)};
  });
}

}  // namespace

base::Status unpack(base::ByteView file, const Wanted& wanted, const Keeper& keep) {
  for (int removed = 0; is_wrapping(kind_of(file)); ++removed) {
    if (removed == kMaxWrappings) {
      return base::Error{
          base::ErrorCode::invalid_argument,
          fmt::format("it is compressed or encoded more than {} times: unpack it first", removed)}
          .with(base::Reason::wrong_file);
    }
    ZKP_TRY(file, keep([&](const Sink& sink) { return unwrap_wanted(file, wanted, sink); }));
  }
  return expect_kind(file, wanted.kind);
}

Kind kind_of_content(base::ByteView file) {
  base::SecretBytes head;
  for (int removed = 0; removed < kMaxWrappings && is_wrapping(kind_of(file)); ++removed) {
    base::SecretBytes inner;
    std::ignore = unwrap(file, [&](base::ByteView piece) -> base::Status {
      inner = base::SecretBytes::copy_of(piece);
      return base::Error{base::ErrorCode::cancelled, "the first piece is enough"};
    });
    if (inner.empty()) break;
    head = std::move(inner);
    file = head.reveal();
  }
  return kind_of(file);
}

std::uint64_t max_bytes_of(Kind kind) {
  constexpr std::uint64_t kMiB = 1 << 20, kGiB = 1 << 30;
  // This is the size of Node's longest string, and so of the largest JSON that snarkjs reads.
  if (kind == Kind::json) return 512 * kMiB;
  if (kind == Kind::wasm) return kGiB;  // Node accepts no larger module.
  if (kind == Kind::wtns) return 4 * kGiB;
  return 64 * kGiB;
}

base::Result<base::GrowingSecret<std::uint8_t>> collect_in_memory(const Producer& produce) {
  base::GrowingSecret<std::uint8_t> content;
  ZKP_CHECK(produce([&](base::ByteView piece) {
    content.append(piece);
    return base::Status{};
  }));
  return content;
}

}  // namespace zkp::files
