#include "cluster/rpc/kept_channels.h"

#include <algorithm>

namespace zkp::cluster::rpc {
namespace {

constexpr std::chrono::seconds kWaitForHandshake{1};
// connect() waits this long for a failed channel to recover. Another failure does not end the wait.
constexpr std::chrono::milliseconds kWaitForRecovery{200};

bool is_connected(grpc::Channel& channel) { return channel.GetState(false) == GRPC_CHANNEL_READY; }

}  // namespace

// Returns the address's channel, which it opens or replaces if necessary. A failed channel reports
// failure until it is connected again, even during the handshake.
std::shared_ptr<grpc::Channel> KeptChannels::open_or_reuse(const std::string& address) {
  const Clock::time_point now = Clock::now();
  Kept& kept = kept_[address];
  if (!kept.replace_at) {
    if (kept.channel == nullptr) kept.channel = open_(address);
    kept.grace = min_grace_;
    kept.replace_at = now + kept.grace;
  } else if (now >= *kept.replace_at) {
    kept.channel = open_(address);
    kept.grace = std::min<Clock::duration>(2 * kept.grace, kMaxHandshakeTime);
    kept.replace_at = now + kept.grace;
  }
  if (kept.channel->GetState(true) == GRPC_CHANNEL_TRANSIENT_FAILURE) {
    grpc::experimental::ChannelResetConnectionBackoff(kept.channel.get());
  }
  return kept.channel;
}

std::shared_ptr<grpc::Channel> KeptChannels::connect(const std::string& address) {
  std::shared_ptr<grpc::Channel> channel = open_or_reuse(address);
  const auto now = std::chrono::system_clock::now();
  const auto deadline = now + kWaitForHandshake;
  if (channel->GetState(true) == GRPC_CHANNEL_TRANSIENT_FAILURE) {
    channel->WaitForStateChange(GRPC_CHANNEL_TRANSIENT_FAILURE, now + kWaitForRecovery);
  }
  grpc_connectivity_state state = channel->GetState(true);
  while (state == GRPC_CHANNEL_IDLE || state == GRPC_CHANNEL_CONNECTING) {
    if (!channel->WaitForStateChange(state, deadline)) return nullptr;
    state = channel->GetState(true);
  }
  return channel;
}

void KeptChannels::preconnect(const std::vector<std::string>& addresses) {
  for (const std::string& address : addresses) {
    Kept& kept = kept_[address];
    if (kept.channel == nullptr) kept.channel = open_(address);
    if (kept.channel->GetState(true) == GRPC_CHANNEL_READY) kept.replace_at.reset();
  }
}

void KeptChannels::confirm(const std::string& address) {
  const auto found = kept_.find(address);
  if (found != kept_.end()) found->second.replace_at.reset();
}

void KeptChannels::drop_unconnected() {
  std::erase_if(kept_, [](const auto& entry) { return !is_connected(*entry.second.channel); });
}

}  // namespace zkp::cluster::rpc
