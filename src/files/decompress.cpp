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

namespace zkp::files {
namespace {

using Buffer = std::span<std::uint8_t>;

// Decoders may use a window of 2^28 bytes: twice that of `zstd --long`, and four times xz -9's.
constexpr int kMaxWindowLog = 28;
static_assert(std::uint64_t{1} << kMaxWindowLog == kMaxWindowBytes);

enum class State : std::uint8_t { unfinished, finished, damaged, out_of_memory };

struct DecoderStep {
  State state;
  std::size_t input_left, output_left;
};

// The decoders derive from this, because their state must not be copied or moved. Each decoder
// reads one stream. If it could not be initialized, its first step fails.
struct NonMovable {
  NonMovable() = default;
  NonMovable(const NonMovable&) = delete;
  NonMovable& operator=(const NonMovable&) = delete;
};

class Gzip : NonMovable {
 public:
  Gzip() { inflateInit2(&stream_, MAX_WBITS + 16); }  // Adding 16 selects gzip's header.
  ~Gzip() { inflateEnd(&stream_); }

  DecoderStep step(base::ByteView input, Buffer output) {
    stream_.next_in = input.data();
    stream_.avail_in = static_cast<uInt>(input.size());
    stream_.next_out = output.data();
    stream_.avail_out = static_cast<uInt>(output.size());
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

class Bzip2 : NonMovable {
 public:
  Bzip2() { BZ2_bzDecompressInit(&stream_, 0, 0); }
  ~Bzip2() { BZ2_bzDecompressEnd(&stream_); }

  DecoderStep step(base::ByteView input, Buffer output) {
    stream_.next_in = const_cast<char*>(base::as_text(input).data());
    stream_.avail_in = static_cast<unsigned>(input.size());
    stream_.next_out = reinterpret_cast<char*>(output.data());
    stream_.avail_out = static_cast<unsigned>(output.size());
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

class Xz : NonMovable {
 public:
  Xz() { std::ignore = lzma_stream_decoder(&stream_, std::uint64_t{1} << kMaxWindowLog, 0); }
  ~Xz() { lzma_end(&stream_); }

  DecoderStep step(base::ByteView input, Buffer output) {
    stream_.next_in = input.data();
    stream_.avail_in = input.size();
    stream_.next_out = output.data();
    stream_.avail_out = output.size();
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

class Zstd : NonMovable {
 public:
  Zstd() : context_(ZSTD_createDCtx()) {
    if (context_ != nullptr) ZSTD_DCtx_setParameter(context_, ZSTD_d_windowLogMax, kMaxWindowLog);
  }
  ~Zstd() { ZSTD_freeDCtx(context_); }

  DecoderStep step(base::ByteView input, Buffer output) {
    if (context_ == nullptr) return {State::out_of_memory, input.size(), output.size()};
    ZSTD_inBuffer in{input.data(), input.size(), 0};
    ZSTD_outBuffer out{output.data(), output.size(), 0};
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
  Buffer output = piece.reveal_mutable();
  std::optional<Decoder> decoder;
  while (decoder || !file.empty()) {
    if (!decoder) decoder.emplace();
    const base::ByteView input = file.first(std::min(file.size(), kPieceBytes));
    const auto [state, input_left, output_left] = decoder->step(input, output);
    if (state == State::damaged) return failure("is damaged: download it again");
    if (state == State::out_of_memory) return failure("needs too much memory: unpack it first");
    if (state == State::unfinished && input_left == input.size() && output_left == output.size()) {
      return failure("is incomplete: download it again");
    }
    file = file.subspan(input.size() - input_left);
    output = output.last(output_left);
    if (output.empty()) {
      ZKP_CHECK(sink(piece.reveal()));
      output = piece.reveal_mutable();
    }
    if (state == State::finished) {
      decoder.reset();
      while (!file.empty() && file.front() == 0) file = file.subspan(1);  // Zeros are padding.
    }
  }
  return sink(piece.reveal().first(kPieceBytes - output.size()));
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
