#include "ceremony/server/transfers.h"

#include <charconv>

#include <fmt/format.h>

#include "base/os/file_calls.h"
#include "io/http/problem.h"

namespace zkp::ceremony::server {
namespace {

namespace http = io::http;

constexpr std::size_t kDownloadPieceBytes = 256 << 10;

// Reads some of the bytes from `offset` on, and returns their number. It is 0 after an error.
std::size_t read_some(const Content& content, std::uint64_t offset, std::span<std::uint8_t> out) {
  const base::ByteView head = content.head ? base::ByteView(*content.head) : base::ByteView();
  if (offset < head.size()) {
    const base::ByteView some = head.subspan(offset, std::min(out.size(), head.size() - offset));
    std::ranges::copy(some, out.begin());
    return some.size();
  }
  offset -= head.size();
  for (const ByteRange& part : content.parts) {
    if (offset < part.size) {
      const auto file = base::File::open(content.file);
      if (!file.ok()) return 0;
      const auto size =
          file->read(part.offset + offset, out.first(std::min(out.size(), part.size - offset)));
      return size.ok() ? *size : 0;
    }
    offset -= part.size;
  }
  return 0;
}

http::Awaitable<void> send(const Content& content, ByteRange range, http::BlockingPool& disk,
                           http::StreamWriter& out) {
  const auto first = base::status_of(content.file);
  const auto is_replaced = [&] {
    const auto now = base::status_of(content.file);
    return !first || !now || !now->is_same_file(*first);
  };
  base::Bytes buffer(std::min(range.size, kDownloadPieceBytes));
  while (range.size > 0) {
    const auto room = std::span(buffer).first(std::min(buffer.size(), range.size));
    const std::size_t size = co_await disk.run(
        [&] { return is_replaced() ? 0 : read_some(content, range.offset, room); });
    if (size == 0 || !co_await out.write(base::as_text(room.first(size)))) co_return;
    range = {range.offset + size, range.size - size};
  }
}

}  // namespace

std::optional<ByteRange> parse_range(std::string_view header, std::uint64_t size_bytes) {
  constexpr std::string_view kUnit = "bytes=";
  if (!header.starts_with(kUnit)) return {};
  std::uint64_t first = 0, last = UINT64_MAX;
  auto read = std::from_chars(header.begin() + kUnit.size(), header.end(), first);
  if (read.ec != std::errc() || read.ptr == header.end() || *read.ptr != '-') return {};
  if (++read.ptr != header.end()) read = std::from_chars(read.ptr, header.end(), last);
  if (read.ec != std::errc() || read.ptr != header.end() || last < first) return {};
  if (first >= size_bytes) return ByteRange();
  return ByteRange{first, std::min(last, size_bytes - 1) - first + 1};
}

base::Result<std::shared_ptr<void>> Downloads::reserve(Limits limits) {
  const std::lock_guard lock(mutex_);
  const auto count = counts_.find(limits.owner);
  if ((limits.is_public && public_count_ >= kMaxTotal) ||
      (!limits.owner.empty() && count != counts_.end() && count->second >= kMaxPerOwner)) {
    return base::Error{base::ErrorCode::resource_exhausted, "too many downloads at once"};
  }
  ++counts_[limits.owner];
  public_count_ += limits.is_public ? 1 : 0;
  return std::shared_ptr<void>(nullptr, [this, limits](void*) {
    const std::lock_guard again(mutex_);
    public_count_ -= limits.is_public ? 1 : 0;
    if (--counts_[limits.owner] == 0) counts_.erase(limits.owner);
  });
}

base::Result<http::Response> Downloads::respond(const http::Request& request, Content content,
                                                Limits limits) {
  std::uint64_t size_bytes = content.head ? content.head->size() : 0;
  for (const ByteRange& part : content.parts) size_bytes += part.size;
  const std::optional<ByteRange> asked =
      parse_range(request.header("Range").value_or(""), size_bytes);
  if (asked && asked->size == 0) {
    auto response =
        http::problem(416, "wrong_range", "the range begins after the end", request.request_id);
    response.headers.emplace_back("Content-Range", fmt::format("bytes */{}", size_bytes));
    return response;
  }
  ZKP_TRY(std::shared_ptr<void> reservation, reserve(std::move(limits)));
  const ByteRange range = asked.value_or(ByteRange{0, size_bytes});
  http::Response response{.status = asked ? 206 : 200,
                          .content_type = "application/octet-stream",
                          .headers = {{"Accept-Ranges", "bytes"}},
                          .stream_bytes = range.size};
  if (asked) {
    response.headers.emplace_back(
        "Content-Range",
        fmt::format("bytes {}-{}/{}", range.offset, range.offset + range.size - 1, size_bytes));
  }
  response.stream = [this, range, reservation, content = std::move(content)](
                        http::StreamWriter& out) { return send(content, range, disk_, out); };
  return response;
}

}  // namespace zkp::ceremony::server
