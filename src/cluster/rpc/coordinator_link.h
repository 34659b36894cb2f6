#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <stop_token>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "base/result.h"
#include "cluster/rpc/channel.h"
#include "zkp/v1/worker.pb.h"

namespace zkp::io::s3 {
class Endpoint;
}

// The worker's side of the protocol. It keeps a Work stream to the current leader, reconnects if
// necessary, and transfers files.
namespace zkp::cluster::rpc {

inline constexpr int kMaxBackgroundEntries = 64;  // The limit for one heartbeat.

// The link calls these functions one at a time, from its own thread. They must not block.
class LinkHandler {
 public:
  virtual ~LinkHandler() = default;
  // Returns the first message of a new stream.
  virtual v1::Hello hello() = 0;
  virtual void on_instruction(v1::Instruction instruction) = 0;  // The link handles Redirects.
  // `reason` says why the stream failed or could not be opened. It is empty after a normal end.
  virtual void on_disconnected(const std::string& reason) = 0;
  // A piece of this file has been downloaded, or a piece of a new file has been uploaded if the
  // name is empty. Unlike the other functions, this one runs on the thread that transfers the file.
  virtual void on_transfer(const std::string& /*name*/, std::size_t /*bytes*/) {}
};

class CoordinatorLink {
 public:
  struct Options {
    std::vector<std::string> coordinators;  // The addresses to try in turn, unless redirected.
    ChannelFactory make_channel;
    // If set, files have their own connection, and do not delay heartbeats and instructions.
    ChannelFactory make_file_channel = {};
    // If set, files in object storage are read from there. Otherwise the leader relays them.
    std::shared_ptr<io::s3::Endpoint> storage = {};
    // If set, connections outlive their streams (kept_channels.h). While it has a stream, the link
    // keeps connecting to the other coordinators in advance, at random intervals up to this length.
    std::optional<std::chrono::milliseconds> preconnect_within = std::nullopt;
    // The value of preconnect_within that zkp-worker uses.
    static constexpr std::chrono::seconds kPreconnectWithin{20};
    std::chrono::milliseconds min_backoff{50}, max_backoff{2000};
    // Returns the pause before the next attempt: an eighth of the time without a leader, within the
    // two limits. With exponential backoff, a worker that just missed the new leader would wait
    // again for as long as the election took.
    [[nodiscard]] std::chrono::milliseconds backoff(std::chrono::milliseconds without_leader) const;
    // If the leader keeps refusing the worker, the pause doubles within the same limits.
    [[nodiscard]] std::chrono::milliseconds refused_backoff(int refusals) const;
  };
  // REQUIRES: the handler outlives the link.
  static std::unique_ptr<CoordinatorLink> start(Options options, LinkHandler& handler);
  virtual ~CoordinatorLink() = default;  // The destructor calls stop().

  // Queues an event for the current stream, after its Hello. Without a stream, the event is
  // dropped: the next hello() must include what it reports. It is thread-safe, and never blocks.
  virtual void send(v1::WorkerEvent event) = 0;

  // Downloads a file or a part of an upload, starting at `offset`, and passes the pieces to `sink`.
  // An error from `sink` ends the download. Bytes from object storage are verified before `sink`
  // gets them. After `unavailable`, another call can resume. The call blocks.
  using Sink = std::function<base::Status(base::ByteView piece)>;
  virtual base::Status fetch(const std::string& digest, std::uint64_t offset, const Sink& sink,
                             std::stop_token stop) = 0;
  // Uploads a file and returns its digest. The call blocks.
  virtual base::Result<std::string> publish(base::ByteView file, std::stop_token stop) = 0;

  // Ends the stream. The handler is not called after this returns.
  virtual void stop() = 0;
};

}  // namespace zkp::cluster::rpc
