#pragma once

#include <chrono>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "network/rpc/channel.h"

namespace zkp::network::rpc {

// A worker's connections to the coordinators, which outlive its streams. A handshake takes milliseconds of
// a coordinator's time. If a thousand workers needed one from each new leader, their leases would end first.
// One thread at a time.
class KeptChannels {
 public:
  // REQUIRES: `open` returns channels over the network.
  explicit KeptChannels(ChannelFactory open,
                        std::chrono::seconds min_patience = std::chrono::seconds(2))
      : open_(std::move(open)), min_patience_(min_patience) {}

  // Returns a channel that is connected, or one whose calls fail at once and say why. Null if the
  // coordinator has not answered within a second. The handshake then goes on, for a later call.
  std::shared_ptr<grpc::Channel> connect(const std::string& address);
  // Begins to connect to those that have no connection.
  void prepare(const std::vector<std::string>& addresses);
  // The last connect() has led to a leader. A channel that leads to none is replaced, first after
  // `min_patience` and then ever more rarely. A new one looks the name up again, and has the latest certificate.
  void confirm(const std::string& address);
  // Drops the channels that have no connection. Call it when the leader is lost.
  void drop_unconnected();

 private:
  using Clock = std::chrono::steady_clock;
  struct Kept {
    std::shared_ptr<grpc::Channel> channel;
    std::optional<Clock::time_point> replace_at;  // unless it leads to a leader
    Clock::duration patience{};
  };
  std::shared_ptr<grpc::Channel> try_out(const std::string& address);

  const ChannelFactory open_;
  const std::chrono::seconds min_patience_;
  std::map<std::string, Kept> kept_;
};

}  // namespace zkp::network::rpc
