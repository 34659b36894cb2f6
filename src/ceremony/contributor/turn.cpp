#include "ceremony/contributor/turn.h"

#include <fmt/format.h>

#include "base/hex.h"
#include "base/os/file_calls.h"
#include "base/os/folder.h"
#include "base/secret.h"

namespace zkp::ceremony::contributor {
namespace {

// The caller waits for a coordinator that is unavailable, but not for our own disk.
base::Status as_lasting(const base::Status& status) {
  if (status.ok()) return status;
  return base::Error{base::ErrorCode::failed_precondition,
                     fmt::format("{}. {} chooses another folder", status.error().message,
                                 base::temporary_place().variable)};
}

}  // namespace

io::HttpRequest TurnWork::request_for(const char* method, const char* path) const {
  return {.method = method,
          .target = fmt::format("{}?circuit={}&position={}", path, circuit().name, turn_.position),
          .stop = context_.job.stop,
          .headers = context_.headers};
}

base::Result<base::Bytes> TurnWork::download(turns::ByteRange range) const {
  base::Bytes bytes;
  bytes.reserve(range.size);
  while (bytes.size() < range.size) {
    const std::size_t had_bytes = bytes.size();
    io::HttpRequest request = request_for("GET", "/api/challenge");
    request.headers.push_back(
        fmt::format("Range: bytes={}-{}", range.offset + had_bytes, range.offset + range.size - 1));
    request.sink = [&](long status, base::ByteView piece) -> base::Status {
      if (status != 206 || piece.size() > range.size - bytes.size()) {
        return base::Error{base::ErrorCode::invalid_argument,
                           "the coordinator or its proxy ignores the header Range"};
      }
      bytes.insert(bytes.end(), piece.begin(), piece.end());
      return {};
    };
    const auto sent = context_.remote.send(std::move(request));
    if (!sent.ok() && (bytes.size() == had_bytes || !may_pass(sent.error()))) return sent.error();
    if (bytes.size() == had_bytes)
      return base::Error{base::ErrorCode::invalid_argument, "the challenge is too short"};
  }
  return bytes;
}

base::Status TurnWork::begin() {
  constexpr std::size_t kPieceBytes = 8 << 20;
  ZKP_TRY(const base::Bytes head, download({0, turn_.head_bytes}));
  auto file = turns::WorkFile::open_unnamed(base::temporary_place().folder);
  ZKP_CHECK(as_lasting(file.ok() ? file->resize(circuit().start.point_bytes) : file.error()));
  response_ = *std::move(file);
  const turns::Seed seed = turns::seed_of(context_.job.random, context_.entropy);
  ZKP_TRY(contributor_, context_.turns.begin({circuit().start, head, seed, kPieceBytes}));
  return {};
}

base::Result<std::string> TurnWork::compute() {
  if (!hash_.empty()) return hash_;
  if (!contributor_) ZKP_CHECK(begin());
  const prover::Job& job = context_.job;
  const std::uint64_t point_bytes = circuit().start.point_bytes;
  for (; done_pieces_ < contributor_->pieces().size(); ++done_pieces_) {
    const turns::ByteRange piece = contributor_->pieces()[done_pieces_];
    if (job.progress)
      job.progress(static_cast<double>(piece.offset) / static_cast<double>(point_bytes),
                   circuit().name.c_str());
    ZKP_TRY(base::Bytes points, download({turn_.head_bytes + piece.offset, piece.size}));
    ZKP_TRY(const base::Bytes summary, contributor_->multiply(done_pieces_, points, job));
    ZKP_CHECK(as_lasting(response_->write(piece.offset, points)));
    contributor_->add(summary);
  }
  ZKP_TRY(const turns::Contributor::Proof proof, contributor_->finish());
  contributor_.reset();
  base::call_and_wipe_stack([] {});
  response_bytes_ = point_bytes + proof.bytes.size();
  ZKP_CHECK(as_lasting(response_->resize(response_bytes_)));
  ZKP_CHECK(as_lasting(response_->write(point_bytes, proof.bytes)));
  hash_ = base::to_hex(proof.hash);
  return hash_;
}

base::Result<nlohmann::json> TurnWork::send(std::uint64_t offset) {
  // nginx takes 1 MiB unless it is told otherwise.
  constexpr std::size_t kMinPartBytes = 64 << 10;
  if (offset >= response_bytes_) offset = 0;
  while (true) {
    base::Bytes part(std::min<std::uint64_t>(response_bytes_ - offset, part_bytes_));
    ZKP_CHECK(as_lasting(response_->read(offset, part)));
    io::HttpRequest request = request_for("PUT", "/api/response");
    request.target += fmt::format("&offset={}&size={}", offset, response_bytes_);
    request.bytes = base::as_text(part);
    if (context_.job.progress)
      context_.job.progress(static_cast<double>(offset) / static_cast<double>(response_bytes_),
                            "upload");
    auto answer = context_.remote.call(std::move(request));
    if (!answer.ok() && answer.error().code == base::ErrorCode::too_large &&
        part_bytes_ > kMinPartBytes) {
      part_bytes_ /= 2;
      continue;
    }
    offset += part.size();
    if (!answer.ok() || offset == response_bytes_) return answer;
  }
}

}  // namespace zkp::ceremony::contributor
