#include "cluster/gateway/results/result_handler.h"

#include <algorithm>

#include <fmt/format.h>

#include "cluster/gateway/requests/replies.h"
#include "cluster/gateway/requests/request_parameters.h"
#include "cluster/gateway/results/stream_cursor.h"
#include "io/http/problem.h"

namespace zkp::cluster::gateway {
namespace {

using nlohmann::ordered_json;
using std::chrono::steady_clock;
using store::ResultPage;

// A long poll returns after this many pages without a match, although the stream has more.
constexpr int kMaxSkippedPages = 10;
// A slow client keeps one page of events in memory. Pages grow as the client reads them, but only
// while its project has little of the memory.
constexpr std::uint64_t kMaxEventPageBytes = 256 << 10, kGrowthOfPages = 4;
constexpr double kShareForLargePages = 0.25;

std::chrono::milliseconds time_until(steady_clock::time_point end) {
  return std::chrono::ceil<std::chrono::milliseconds>(end - steady_clock::now());
}

http::Response gap_problem(ResultPage::Gap gap, const std::string& next_cursor,
                           const std::string& request_id) {
  http::Response problem =
      gap == ResultPage::Gap::expired
          ? http::problem(410, "cursor_expired",
                          "the tasks after this cursor were deleted. To go on with those that "
                          "remain, use next_cursor",
                          request_id)
          : http::problem(410, "database_restored",
                          "the database went back to a backup, so tasks can be lost or end again. "
                          "To go on, use next_cursor",
                          request_id);
  ordered_json body = ordered_json::parse(problem.body);
  body["next_cursor"] = next_cursor;
  problem.body = json_text(body);
  return problem;
}

std::string cursor_event(const std::string& cursor) {
  return EventStreams::event("cursor", {{"cursor", cursor}}, cursor);
}

std::string problem_event(const http::Response& problem) {
  return EventStreams::event("problem", ordered_json::parse(problem.body));
}

}  // namespace

std::string ResultHandler::Reader::cursor() const {
  return write_stream_cursor(*request.after, request.project);
}

base::Result<ResultHandler::Reader> ResultHandler::reader_of(const Request& request,
                                                             std::string_view cursor) {
  Reader reader{caller_of(request), request.request_id, {project_of(request)}};
  ZKP_TRY(reader.request.filter, result_filter_of(request));
  const std::string_view from = request.query_value("from").value_or("");
  if (!from.empty() && from != "oldest" && from != "now")
    return Error{ErrorCode::invalid_argument, "from: want oldest or now"};
  reader.begins_now = from == "now";
  if (!cursor.empty()) {
    ZKP_TRY(reader.request.after, parse_stream_cursor(cursor, reader.request.project));
  }
  return reader;
}

base::Result<ResultHandler::Piece> ResultHandler::read_piece(Reader& reader) const {
  store::ResultRequest& request = reader.request;
  if (reader.stream != nullptr && !reader.stream->hold(request.max_bytes, kShareForLargePages))
    request.max_bytes = EventStream::kFreeBytes;
  ResultPage page;
  if (!request.after && reader.begins_now) {
    ZKP_TRY(page.next, end_of_stream(deps_.store.results(), request.project));
  } else {
    ZKP_TRY(page, read_results(deps_.store, request));
  }
  std::optional<store::StreamCursor> shown = std::exchange(request.after, page.next);
  reader.has_more = page.has_more;
  if (page.gap != ResultPage::Gap::none)
    return Piece{"", gap_problem(page.gap, reader.cursor(), reader.request_id)};

  Piece piece;
  ResultWriter writer(deps_.results, reader.caller);
  for (const auto& [place, task] : page.results) {
    ZKP_TRY(const ordered_json json, writer.write(task));
    const std::string cursor = write_stream_cursor(place, request.project);
    const std::string text =
        reader.stream != nullptr
            ? EventStreams::event("result", json, cursor)
            : fmt::format(R"({}{{"cursor":"{}","task":{}}})", piece.text.empty() ? "" : ",", cursor,
                          json_text(json));
    // The store has only estimated the size.
    if (!piece.text.empty() && piece.text.size() + text.size() > request.max_bytes) {
      request.after = shown;
      reader.has_more = true;
      break;
    }
    piece.text += text;
    shown = place;
  }
  if (reader.stream == nullptr) return piece;
  if (shown != request.after) piece.text += cursor_event(reader.cursor());
  piece.text.shrink_to_fit();
  if (!reader.stream->hold(piece.text.size()))
    return Error{ErrorCode::unavailable,
                 "too much memory is in use by other requests; try again later"};
  request.max_bytes = std::min(request.max_bytes * kGrowthOfPages, kMaxEventPageBytes);
  return piece;
}

http::Awaitable<base::Result<ResultHandler::Piece>> ResultHandler::next(Reader& reader) {
  // A project's readers have a queue of their own, so that its other requests do not wait for them.
  const std::string owner = reader.caller.project.value + " results";
  auto piece = co_await deps_.lanes.run(Lane::heavy, owner, [&] { return read_piece(reader); });
  const base::Status allowed = co_await deps_.access.check_again(reader.caller);
  if (!allowed.ok()) co_return allowed.error();
  co_return piece;
}

http::Awaitable<ResultHandler::Reply> ResultHandler::page(const Request& request) {
  auto reader = reader_of(request, cursor_of(request));
  if (!reader.ok()) co_return reader.error();
  const auto wait = wait_of(request);
  if (!wait.ok()) co_return wait.error();
  const auto limit = limit_of(request);
  if (!limit.ok()) co_return limit.error();
  reader->request.limit = *limit;

  const auto end = steady_clock::now() + *wait;
  std::string results;
  for (int skipped = 0;;) {
    auto piece = co_await next(*reader);
    if (!piece.ok()) co_return piece.error();
    if (piece->gap) co_return *std::move(piece->gap);
    results = std::move(piece->text);
    if (!results.empty() || (reader->has_more && ++skipped == kMaxSkippedPages)) break;
    if (reader->has_more) continue;
    if (time_until(end).count() <= 0) break;
    const bool has_grown = co_await deps_.watch.wait(
        reader->request.project, reader->request.after->position, time_until(end));
    if (!has_grown) break;
  }
  co_return with_query_warnings(
      http::Response{.body = fmt::format(R"({{"results":[{}],"next_cursor":"{}","has_more":{}}})",
                                         results, reader->cursor(), reader->has_more)},
      request, {"cursor", "from", "label", "circuit_type", "status", "limit", "wait"});
}

http::Awaitable<ResultHandler::Reply> ResultHandler::events(const Request& request) {
  const std::string last_id(request.header("Last-Event-ID").value_or(""));
  auto reader = reader_of(request, last_id.empty() ? cursor_of(request) : last_id);
  if (!reader.ok()) co_return reader.error();
  const auto stream = deps_.streams.open(request);
  if (!stream) co_return stream.error();
  reader->stream = stream->get();
  reader->request.max_bytes = EventStream::kFreeBytes;
  // The first page is read before the response begins, so that a lost cursor gets its status.
  auto piece = co_await next(*reader);
  if (!piece.ok()) co_return piece.error();
  if (piece->gap) co_return *std::move(piece->gap);
  std::string text = piece->text.empty() ? cursor_event(reader->cursor()) : std::move(piece->text);
  const auto warnings =
      query_warnings(request, {"cursor", "from", "label", "circuit_type", "status"});
  if (!warnings.empty()) text.insert(0, EventStreams::event("warnings", {{"warnings", warnings}}));
  co_return (*stream)->respond(
      [this, first = *std::move(reader), text = std::make_shared<std::string>(std::move(text))](
          http::StreamWriter& out) { return follow(first, std::move(*text), out); });
}

http::Awaitable<void> ResultHandler::follow(Reader reader, std::string text,
                                            http::StreamWriter& out) {
  const auto end = steady_clock::now() + options_.max_stream_time;
  while (co_await out.write(text) && !deps_.watch.closed() && steady_clock::now() < end) {
    std::string().swap(text);
    (void)reader.stream->hold(0);
    bool has_grown = reader.has_more;
    if (!has_grown) {
      has_grown = co_await deps_.watch.wait(reader.request.project, reader.request.after->position,
                                            std::min(options_.heartbeat, time_until(end)));
    }
    base::Result<Piece> piece = Piece{EventStreams::kHeartbeat};
    if (has_grown) {
      piece = co_await next(reader);
    } else if (const base::Status allowed = co_await deps_.access.check_again(reader.caller);
               !allowed.ok()) {
      piece = allowed.error();
    }
    if (!piece.ok() || piece->gap) {
      text = problem_event(piece.ok() ? *piece->gap
                                      : http::problem_of(piece.error(), reader.request_id));
      co_await out.write(text);
      co_return;
    }
    text = std::move(piece->text);
  }
}

}  // namespace zkp::cluster::gateway
