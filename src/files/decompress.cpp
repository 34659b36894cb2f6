#include "files/decompress.h"

#define ZLIB_CONST
#include <algorithm>
#include <bzlib.h>
#include <lzma.h>
#include <optional>
#include <zlib.h>
#include <zstd.h>
#include <zstd_errors.h>

#include <fmt/format.h>

#include "base/secret.h"
#include "files/unpack.h"

namespace zkp::files {
namespace {

using Room = std::span<std::uint8_t>;

// This allows twice the window of `zstd --ultra -22` or `zstd --long`, and four times that of xz
// -9.
constexpr int kMaxWindowLog = 28;
static_assert(std::uint64_t{1} << kMaxWindowLog == kMaxWindowBytes);

enum class State : std::uint8_t { unfinished, finished, damaged, out_of_memory };

struct Step {
  State state;
  std::size_t input_left, room_left;
};

// The decoders derive from this, because their state must not be copied or moved. Each decoder
// reads one stream. If it could not be initialized, its first step fails.
struct Pinned {
  Pinned() = default;
  Pinned(const Pinned&) = delete;
  Pinned& operator=(const Pinned&) = delete;
};

class Gzip : Pinned {
 public:
  Gzip() { inflateInit2(&stream_, MAX_WBITS + 16); }  // Adding 16 selects gzip's header.
  ~Gzip() { inflateEnd(&stream_); }

  Step step(base::ByteView input, Room room) {
    stream_.next_in = input.data();
    stream_.avail_in = static_cast<uInt>(input.size());
    stream_.next_out = room.data();
    stream_.avail_out = static_cast<uInt>(room.size());
    return {state_of(inflate(&stream_, Z_NO_FLUSH)), stream_.avail_in, stream_.avail_out};
  }

 private:
  static State state_of(int code) {
    if (code == Z_OK || code == Z_BUF_ERROR) return State::unfinished;
    if (code == Z_STREAM_END) return State::finished;
    return code == Z_DATA_ERROR ? State::damaged : State::out_of_memory;
  }
  z_stream stream_{};
};

class Bzip2 : Pinned {
 public:
  Bzip2() { BZ2_bzDecompressInit(&stream_, 0, 0); }
  ~Bzip2() { BZ2_bzDecompressEnd(&stream_); }

  Step step(base::ByteView input, Room room) {
    stream_.next_in = const_cast<char*>(base::as_text(input).data());
    stream_.avail_in = static_cast<unsigned>(input.size());
    stream_.next_out = reinterpret_cast<char*>(room.data());
    stream_.avail_out = static_cast<unsigned>(room.size());
    return {state_of(BZ2_bzDecompress(&stream_)), stream_.avail_in, stream_.avail_out};
  }

 private:
  static State state_of(int code) {
    if (code == BZ_OK) return State::unfinished;
    if (code == BZ_STREAM_END) return State::finished;
    return code == BZ_MEM_ERROR || code == BZ_PARAM_ERROR ? State::out_of_memory : State::damaged;
  }
  bz_stream stream_{};
};

class Xz : Pinned {
 public:
  Xz() { std::ignore = lzma_stream_decoder(&stream_, std::uint64_t{1} << kMaxWindowLog, 0); }
  ~Xz() { lzma_end(&stream_); }

  Step step(base::ByteView input, Room room) {
    stream_.next_in = input.data();
    stream_.avail_in = input.size();
    stream_.next_out = room.data();
    stream_.avail_out = room.size();
    return {state_of(lzma_code(&stream_, LZMA_RUN)), stream_.avail_in, stream_.avail_out};
  }

 private:
  static State state_of(lzma_ret code) {
    if (code == LZMA_OK || code == LZMA_BUF_ERROR) return State::unfinished;
    if (code == LZMA_STREAM_END) return State::finished;
    const bool lacks_memory =
        code == LZMA_MEM_ERROR || code == LZMA_MEMLIMIT_ERROR || code == LZMA_PROG_ERROR;
    return lacks_memory ? State::out_of_memory : State::damaged;
  }
  lzma_stream stream_{};
};

class Zstd : Pinned {
 public:
  Zstd() : context_(ZSTD_createDCtx()) {
    if (context_ != nullptr) ZSTD_DCtx_setParameter(context_, ZSTD_d_windowLogMax, kMaxWindowLog);
  }
  ~Zstd() { ZSTD_freeDCtx(context_); }

  Step step(base::ByteView input, Room room) {
    if (context_ == nullptr) return {State::out_of_memory, input.size(), room.size()};
    ZSTD_inBuffer in{input.data(), input.size(), 0};
    ZSTD_outBuffer out{room.data(), room.size(), 0};
    const State state = state_of(ZSTD_decompressStream(context_, &out, &in));
    return {state, in.size - in.pos, out.size - out.pos};
  }

 private:
  static State state_of(std::size_t result) {
    switch (ZSTD_getErrorCode(result)) {
      case ZSTD_error_no_error:
        return result == 0 ? State::finished : State::unfinished;
      case ZSTD_error_frameParameter_windowTooLarge:
      case ZSTD_error_memory_allocation:
        return State::out_of_memory;
      default:
        return State::damaged;
    }
  }
  ZSTD_DCtx* context_;
};

template <class Decoder>
base::Status decode(base::ByteView file, const Sink& sink) {
  const auto failure = [kind = kind_of(file)](std::string_view what) {
    return base::Error{base::ErrorCode::invalid_argument,
                       fmt::format("this is {}, but it {}", describe(kind), what)}
        .with(base::Reason::damaged_file);
  };
  base::SecretBytes piece(kPieceBytes);
  Room room = piece.reveal_mutable();
  std::optional<Decoder> decoder;
  while (decoder || !file.empty()) {
    if (!decoder) decoder.emplace();
    const base::ByteView input = file.first(std::min(file.size(), kPieceBytes));
    const auto [state, input_left, room_left] = decoder->step(input, room);
    if (state == State::damaged) return failure("is damaged: download it again");
    if (state == State::out_of_memory) return failure("needs too much memory: unpack it first");
    if (state == State::unfinished && input_left == input.size() && room_left == room.size()) {
      return failure("is incomplete: download it again");
    }
    file = file.subspan(input.size() - input_left);
    room = room.last(room_left);
    if (room.empty()) {
      ZKP_CHECK(sink(piece.reveal()));
      room = piece.reveal_mutable();
    }
    if (state == State::finished) {
      decoder.reset();
      while (!file.empty() && file.front() == 0) file = file.subspan(1);  // This skips padding.
    }
  }
  return sink(piece.reveal().first(kPieceBytes - room.size()));
}

}  // namespace

base::Status decompress(base::ByteView file, const Sink& sink) {
  const Kind kind = kind_of(file);
  ZKP_ASSERT(is_compressed(kind));
  if (kind == Kind::gzip) return decode<Gzip>(file, sink);
  if (kind == Kind::zstd) return decode<Zstd>(file, sink);
  if (kind == Kind::xz) return decode<Xz>(file, sink);
  return decode<Bzip2>(file, sink);
}

}  // namespace zkp::files
