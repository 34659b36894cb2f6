#pragma once

#include <chrono>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "cluster/rpc/channel.h"

namespace zkp::cluster::rpc {

// Keeps a worker's connections to the coordinators open between streams. A handshake takes
// milliseconds of a coordinator's time, and if a thousand workers needed one with each new leader,
// their leases would end first. It is not thread-safe.
class KeptChannels {
 public:
  // REQUIRES: `open` returns channels over the network.
  explicit KeptChannels(ChannelFactory open,
                        std::chrono::seconds min_grace = std::chrono::seconds(2))
      : open_(std::move(open)), min_grace_(min_grace) {}

  // Returns a channel that is connected, or one whose calls fail at once and say why. Returns null
  // if the coordinator has not answered within a second. The handshake goes on for a later call.
  std::shared_ptr<grpc::Channel> connect(const std::string& address);
  // Begins to connect to the addresses that have no connection.
  void preconnect(const std::vector<std::string>& addresses);
  // Records that the last connect() led to a leader. An unconfirmed channel is replaced after
  // `min_grace`, and then at growing intervals. A new channel resolves the name again, and uses
  // the latest certificate.
  void confirm(const std::string& address);
  // Call this when the leader is lost.
  void drop_unconnected();

 private:
  using Clock = std::chrono::steady_clock;
  struct Kept {
    std::shared_ptr<grpc::Channel> channel;
    std::optional<Clock::time_point> replace_at;  // A confirmed channel has no such time.
    Clock::duration grace{};  // The time after which an unconfirmed channel is replaced.
  };
  std::shared_ptr<grpc::Channel> open_or_reuse(const std::string& address);

  const ChannelFactory open_;
  const std::chrono::seconds min_grace_;
  std::map<std::string, Kept> kept_;
};

}  // namespace zkp::cluster::rpc
