#pragma once

#include <chrono>
#include <string>

#include "cluster/gateway/access/access.h"
#include "cluster/gateway/requests/lanes.h"
#include "cluster/gateway/results/stream_watch.h"
#include "cluster/gateway/tasks/event_streams.h"
#include "cluster/gateway/tasks/result_writer.h"
#include "cluster/store/result_stream.h"

namespace zkp::cluster::gateway {

// Serves a project's stream of finished tasks, in pages and as server-sent events. Its coroutines
// block no thread. Thread-safe.
class ResultHandler {
 public:
  struct Options {
    // How often an idle event stream gets a comment, and after what time it ends.
    std::chrono::milliseconds heartbeat, max_stream_time;
  };
  // REQUIRES: all of these objects outlive the handler.
  struct Dependencies {
    store::Store& store;
    ResultWriter::Sources results;
    LanePool& lanes;
    StreamWatch& watch;
    Access& access;
    EventStreams& streams;
  };
  using Request = io::http::Request;
  using Reply = base::Result<io::http::Response>;

  ResultHandler(const Options& options, const Dependencies& deps)
      : options_(options), deps_(deps) {}

  io::http::Awaitable<Reply> page(const Request& request);
  io::http::Awaitable<Reply> events(const Request& request);

 private:
  // One client's place in the stream.
  struct Reader {
    Caller caller;
    std::string request_id;
    store::ResultRequest request;
    bool begins_now = false;
    EventStream* stream = nullptr;  // It is null for a reader of pages.
    bool has_more = false;

    [[nodiscard]] std::string cursor() const;
  };
  // A page for the client: events, or the elements of the array `results`. It has a response with
  // status 410 instead if the reader cannot go on.
  struct Piece {
    std::string text;
    std::optional<io::http::Response> gap = {};
  };

  static base::Result<Reader> reader_of(const Request& request, std::string_view cursor);
  // Reads the next page and moves the reader. Then it checks that the caller still has access.
  io::http::Awaitable<base::Result<Piece>> next(Reader& reader);
  base::Result<Piece> read_piece(Reader& reader) const;
  io::http::Awaitable<void> follow(Reader reader, std::string text, io::http::StreamWriter& out);

  const Options options_;
  const Dependencies deps_;
};

}  // namespace zkp::cluster::gateway
