#include "cluster/rpc/kept_channels.h"

#include <algorithm>
#include <future>
#include <mutex>
#include <unistd.h>

#include <arpa/inet.h>
#include <gtest/gtest.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include "base/test_timeout.h"
#include "cluster/rpc/test_peers.h"

namespace zkp::cluster::rpc::kept_channels_test {
namespace {

class KeptChannelsTest : public testing::Test {
 protected:
  std::unique_ptr<CoordinatorServer> serve(Leader& leader) {
    return CoordinatorServer::start({.listen = "127.0.0.1:0"}, {leader, administrators, *artifacts})
        .value();
  }
  static std::string address_of(int port) { return "127.0.0.1:" + std::to_string(port); }
  // Retries connect(), because a busy machine may need more than the second that it waits.
  std::shared_ptr<grpc::Channel> connect(const std::string& address) {
    std::shared_ptr<grpc::Channel> channel;
    while (channel == nullptr) channel = channels.connect(address);
    return channel;
  }

  Leader first, second;
  FakeAdministration administrators;
  const Artifacts artifacts = store::make_memory_artifacts();
  Watched<std::vector<std::string>> opened;
  const ChannelFactory open = [this](const std::string& address) {
    opened.change([&](auto& addresses) { addresses.push_back(address); });
    return open_channels(nullptr)(address);
  };
  KeptChannels channels{open, 1h};
};

TEST_F(KeptChannelsTest, AConnectionIsKeptAsLongAsItLeadsToALeader) {
  const auto server = serve(first);
  const std::string address = address_of(server->port());
  KeptChannels impatient(open, 0s);
  for (int round = 0; round < 3; ++round) {
    impatient.connect(address);
    impatient.confirm(address);
  }
  impatient.connect(address);
  EXPECT_EQ(opened.copy().size(), 1U);
  impatient.connect(address);
  EXPECT_EQ(opened.copy().size(), 2U);
}

TEST_F(KeptChannelsTest, AFrozenCoordinatorIsPassedOverAndGetsNoSecondHandshake) {
  const int frozen = ::socket(AF_INET, SOCK_STREAM, 0);
  sockaddr_in place{.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}};
  socklen_t size = sizeof place;
  ASSERT_EQ(::bind(frozen, reinterpret_cast<sockaddr*>(&place), size), 0);
  ASSERT_EQ(::getsockname(frozen, reinterpret_cast<sockaddr*>(&place), &size), 0);
  ASSERT_EQ(::listen(frozen, 8), 0);
  const std::string address = address_of(ntohs(place.sin_port));
  EXPECT_EQ(channels.connect(address), nullptr);
  channels.preconnect({address});
  EXPECT_EQ(opened.copy().size(), 1U);
  ::close(frozen);
  EXPECT_NE(connect(address)->GetState(false), GRPC_CHANNEL_READY);
  connect(address);
  EXPECT_EQ(opened.copy().size(), 1U);
  channels.drop_unconnected();
  connect(address);
  EXPECT_EQ(opened.copy().size(), 2U);
}

TEST_F(KeptChannelsTest, AWorkerReachesTheNextLeaderOverAnExistingConnection) {
  const auto old_leader = serve(first), new_leader = serve(second);
  const std::vector addresses{address_of(old_leader->port()), address_of(new_leader->port())};
  Worker worker;
  std::promise<std::shared_ptr<grpc::Channel>> preconnected;
  std::once_flag once;
  const auto open_and_tell = [&](const std::string& address) {
    const auto channel = open(address);
    if (address == addresses[1]) std::call_once(once, [&] { preconnected.set_value(channel); });
    return channel;
  };
  const auto link = CoordinatorLink::start(
      {.coordinators = addresses, .make_channel = open_and_tell, .preconnect_within = 10ms},
      worker);
  ASSERT_TRUE(worker.wait_for_instructions(1));
  ASSERT_TRUE(preconnected.get_future().get()->WaitForConnected(std::chrono::system_clock::now() +
                                                                base::kTestTimeout));
  old_leader->stop();
  ASSERT_TRUE(second.heard.wait([](const auto& state) { return !state.events.empty(); }));
  EXPECT_EQ(std::ranges::count(opened.copy(), addresses[1]), 1);
}

}  // namespace
}  // namespace zkp::cluster::rpc::kept_channels_test
