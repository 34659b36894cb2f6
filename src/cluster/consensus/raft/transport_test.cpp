#include "cluster/consensus/raft/transport.h"

#include <list>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/os/descriptor.h"
#include "base/random.h"
#include "cluster/consensus/raft/test_connection.h"

namespace zkp::cluster::consensus::raft {
namespace {

class Connections : public testing::TestWithParam<Encryption> {};
INSTANTIATE_TEST_SUITE_P(Over, Connections, testing::Values(Encryption::none, Encryption::tls),
                         [](const auto& one) { return name_of(one.param); });

TEST(Transport, AnswersAGoodHello) {
  TestCluster cluster(1);
  cluster.start_all();
  const RawConnection connection(cluster.member(1).raft_address);
  // The Hello is sent one byte at a time, as a slow network could deliver it.
  for (const std::uint8_t& byte : encode_hello(good_hello("coordinator-1"))) {
    connection.send({&byte, 1});
  }
  base::Bytes answer = connection.receive(kHelloHeaderBytes);
  ASSERT_GE(answer.size(), kHelloHeaderBytes);
  const auto size = decode_hello_header(answer);
  ASSERT_TRUE(size.ok());
  if (answer.size() < kHelloHeaderBytes + *size) {
    const base::Bytes rest = connection.receive(kHelloHeaderBytes + *size - answer.size());
    answer.insert(answer.end(), rest.begin(), rest.end());
  }
  const auto hello = decode_hello(base::ByteView(answer).subspan(kHelloHeaderBytes));
  ASSERT_TRUE(hello.ok());
  EXPECT_EQ(hello->sender, cluster.member(1, false));
  EXPECT_EQ(hello->cluster_id, "zkp");
}

TEST(Transport, RejectsWrongHellos) {
  TestCluster cluster(1);
  cluster.start_all();
  Hello other_cluster = good_hello("coordinator-1");
  other_cluster.cluster_id = "another";
  const Hello to_another = good_hello("coordinator-2");
  Hello namesake = good_hello("coordinator-1");
  namesake.sender.id = "coordinator-1";
  for (const Hello& hello : {other_cluster, to_another, namesake}) {
    const RawConnection connection(cluster.member(1).raft_address);
    connection.send(encode_hello(hello));
    EXPECT_TRUE(connection.receive().empty());
  }
  base::Bytes too_early = encode_hello(good_hello("coordinator-1"));
  too_early.push_back(RAFT_REQUEST_VOTE);
  const RawConnection connection(cluster.member(1).raft_address);
  connection.send(too_early);
  EXPECT_TRUE(connection.receive().empty());
}

std::vector<base::Bytes> garbage() {
  std::vector<base::Bytes> garbage{
      base::to_bytes("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n"),
      base::to_bytes("zkpR\xff\xff\xff\xff"),
      base::to_bytes("zkpR"),
      base::to_bytes(std::string_view("zkpR\x04\0\0\0\xff\xff\xff\xff", 12)),
      base::to_bytes(std::string_view("zkpR\0\0\0\0", 8)),
      base::Bytes(100'000, 0),
  };
  base::SeededRandom random(7);
  for (std::size_t size = 1; size < 20'000; size *= 3) random.fill(garbage.emplace_back(size));
  const base::Bytes hello = encode_hello(good_hello("coordinator-1"));
  for (std::size_t size = 0; size < hello.size(); size += 5) {
    garbage.emplace_back(hello.begin(), hello.begin() + static_cast<std::ptrdiff_t>(size));
  }
  return garbage;
}

TEST_P(Connections, IgnoresGarbage) {
  TestCluster cluster(3, GetParam());
  cluster.start_all();
  cluster.put("worker-1", kDraining);
  for (int node = 1; node <= 3; ++node) {
    for (const base::Bytes& bytes : garbage()) {
      const RawConnection connection(cluster.member(node).raft_address);
      connection.send(bytes);
      connection.hang_up();
      EXPECT_TRUE(connection.receive().empty());
    }
  }
  cluster.put("worker-2", kDraining);
  for (int node = 1; node <= 3; ++node) EXPECT_EQ(cluster.raft(node).state().failure, "");
}

TEST_P(Connections, ClosesConnectionsThatStaySilent) {
  TestCluster cluster(1, GetParam());
  cluster.options(1).handshake = std::chrono::milliseconds(100);
  cluster.start_all();
  const RawConnection connection(cluster.member(1).raft_address);
  EXPECT_TRUE(connection.receive().empty());
}

TEST_P(Connections, SilentClientsAreEvictedForCoordinators) {
  TestCluster cluster(3, GetParam());
  cluster.options(3).handshake = 2 * base::kTestTimeout;
  ASSERT_TRUE(cluster.start(3).ok());
  std::list<RawConnection> crowd;
  for (int i = 0; i < 100; ++i) crowd.emplace_back(cluster.member(3).raft_address);
  EXPECT_TRUE(crowd.front().receive().empty());
  cluster.start_all();
  cluster.put("worker-1", kDraining);
  EXPECT_TRUE(cluster.eventually_all_have("worker-1"));
}

TEST_P(Connections, KeepsClustersApart) {
  TestCluster cluster(3, GetParam());
  cluster.options(3).cluster_id = "another";
  cluster.start_all();
  cluster.put("worker-1", kDraining);
  EXPECT_TRUE(base::eventually([&] { return cluster.raft(3).state().role == Role::candidate; }));
  EXPECT_EQ(cluster.raft(3).state().leader_id, "");
  EXPECT_TRUE(cluster.raft(3).agreement()->workers.empty());
}

TEST(Transport, RefusesAPortThatIsTaken) {
  TestCluster cluster(2);
  cluster.options(2).listen_address = cluster.member(1).raft_address;
  ASSERT_TRUE(cluster.start(1).ok());
  const base::Status taken = cluster.start(2);
  ASSERT_FALSE(taken.ok());
  EXPECT_EQ(taken.error().code, base::ErrorCode::unavailable);
  EXPECT_THAT(taken.error().message, testing::HasSubstr(cluster.member(1).raft_address));
  EXPECT_THAT(taken.error().message, testing::HasSubstr("address already in use"));
  cluster.options(2).listen_address = "";
  EXPECT_TRUE(cluster.start(2).ok());
  cluster.put("worker-1", kDraining);
}

// A port of the loopback address that the kernel gives to no other socket while this object exists.
// A node can still listen there, since both sockets have SO_REUSEADDR.
class ReservedPort {
 public:
  explicit ReservedPort(sa_family_t family) : socket_(::socket(family, SOCK_STREAM, 0)) {
    sockaddr_storage address{.ss_family = family};
    if (family == AF_INET6) {
      reinterpret_cast<sockaddr_in6*>(&address)->sin6_addr = in6addr_loopback;
    } else {
      reinterpret_cast<sockaddr_in*>(&address)->sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    }
    socklen_t size = family == AF_INET6 ? sizeof(sockaddr_in6) : sizeof(sockaddr_in);
    const int reuse = 1;
    if (::setsockopt(socket_.get(), SOL_SOCKET, SO_REUSEADDR, &reuse, sizeof reuse) == 0 &&
        ::bind(socket_.get(), reinterpret_cast<sockaddr*>(&address), size) == 0 &&
        ::getsockname(socket_.get(), reinterpret_cast<sockaddr*>(&address), &size) == 0) {
      number_ = ntohs(reinterpret_cast<sockaddr_in*>(&address)->sin_port);
    }
  }
  // Returns false if the machine does not support the family.
  explicit operator bool() const { return number_ != 0; }
  [[nodiscard]] std::string at(const std::string& host) const {
    return host + ":" + std::to_string(number_);
  }

 private:
  base::Descriptor socket_;
  int number_ = 0;
};

// Two nodes can agree only if each reaches the other.
void expect_agreement_of(const std::string& first, const std::string& second) {
  TestCluster cluster(2);
  cluster.options(1).self.raft_address = first;
  cluster.options(2).self.raft_address = second;
  const std::vector<Member> members{cluster.member(1), cluster.member(2)};
  for (const int node : {1, 2}) cluster.options(node).bootstrap_members = members;
  ASSERT_NO_FATAL_FAILURE(cluster.start_all());
  cluster.put("worker-1", kDraining);
  EXPECT_TRUE(cluster.eventually_all_have("worker-1"));
}

TEST(Transport, ReachesMembersByName) {
  const ReservedPort first(AF_INET), second(AF_INET);
  ASSERT_TRUE(first && second);
  expect_agreement_of(first.at("localhost"), second.at("localhost"));
}

TEST(Transport, ReachesMembersOverIPv6) {
  const ReservedPort first(AF_INET6), second(AF_INET6);
  if (!first || !second) GTEST_SKIP() << "this machine has no IPv6 loopback";
  expect_agreement_of(first.at("[::1]"), second.at("[::1]"));
}

TEST_P(Connections, GoToTheAddressesOfPeers) {
  TestCluster cluster(3, GetParam());
  cluster.start_all();
  cluster.put("worker-1", kDraining);
  cluster.stop_all();
  std::vector<Member> peers;
  for (int node = 1; node <= 3; ++node) {
    peers.push_back(cluster.member(node));
    peers.back().raft_address = cluster.options(node).listen_address = free_address();
  }
  for (int node = 1; node <= 3; ++node) cluster.options(node).peers = peers;
  cluster.options(1).self = peers[0];
  cluster.options(1).bootstrap_members.clear();
  cluster.start_all();
  cluster.put("worker-2", kDraining);
  EXPECT_TRUE(cluster.eventually_agree([&](const Agreement& agreement) {
    return agreement.workers.size() == 2 && agreement.members == peers;
  }));
}

// The kernel drops each SYN for a listener whose queue is full. Without a limit for the connection,
// the attempt would last as long as the whole handshake may.
TEST(Transport, GivesUpAConnectionThatIsNeverAnswered) {
  const base::Descriptor listener(::socket(AF_INET, SOCK_STREAM, 0));
  sockaddr_in place{.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}};
  socklen_t size = sizeof place;
  ASSERT_EQ(::bind(listener.get(), reinterpret_cast<sockaddr*>(&place), size), 0);
  ASSERT_EQ(::getsockname(listener.get(), reinterpret_cast<sockaddr*>(&place), &size), 0);
  ASSERT_EQ(::listen(listener.get(), 0), 0);
  const std::string address = "127.0.0.1:" + std::to_string(ntohs(place.sin_port));
  const RawConnection queued(address);

  uv_loop_t loop;
  ASSERT_EQ(uv_loop_init(&loop), 0);
  const HandshakeContext context{.loop = &loop,
                                 .connect_timeout = std::chrono::milliseconds(20),
                                 .timeout = base::kTestTimeout};
  const std::uint64_t began_ms = uv_now(&loop);
  bool failed = false;
  Handshake handshake(
      context, Side::dialing,
      [&](const Handshake::Outcome& outcome) { failed = outcome.channel == nullptr; },
      [](Handshake*) {});
  handshake.dial({.id = "coordinator-2", .raft_address = address});
  uv_run(&loop, UV_RUN_DEFAULT);
  EXPECT_TRUE(failed);
  EXPECT_LT(std::chrono::milliseconds(uv_now(&loop) - began_ms), context.timeout);
  EXPECT_EQ(uv_loop_close(&loop), 0);
}

}  // namespace
}  // namespace zkp::cluster::consensus::raft
