#include "cluster/rpc/administration_client.h"

#include <array>
#include <atomic>
#include <cstring>
#include <deque>
#include <mutex>
#include <thread>
#include <unistd.h>

#include <arpa/inet.h>
#include <fmt/format.h>
#include <grpcpp/impl/service_type.h>
#include <gtest/gtest.h>
#include <sys/socket.h>

#include "base/test_timeout.h"
#include "cluster/rpc/administration.h"
#include "cluster/rpc/channel.h"
#include "cluster/rpc/test_peers.h"
#include "zkp/v1/administration.grpc.pb.h"

namespace zkp::cluster::rpc {
namespace {

// A DNS server that returns the same IPv4 address for every name.
class NameServer {
 public:
  explicit NameServer(const char* address) : socket_(::socket(AF_INET, SOCK_DGRAM, 0)) {
    point_to(address);
    sockaddr_in self{};
    self.sin_family = AF_INET;
    self.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    socklen_t size = sizeof self;
    EXPECT_EQ(::bind(socket_, reinterpret_cast<const sockaddr*>(&self), size), 0);
    EXPECT_EQ(::getsockname(socket_, reinterpret_cast<sockaddr*>(&self), &size), 0);
    port_ = ntohs(self.sin_port);
    thread_ = std::thread([this] { serve(); });
  }
  ~NameServer() {
    ::shutdown(socket_, SHUT_RDWR);  // The shutdown wakes recvfrom().
    thread_.join();
    ::close(socket_);
  }
  NameServer(const NameServer&) = delete;
  NameServer& operator=(const NameServer&) = delete;

  void point_to(const char* address) { address_ = ::inet_addr(address); }
  // Returns a target that gRPC resolves through this server.
  [[nodiscard]] std::string target(int port) const {
    return fmt::format("dns://127.0.0.1:{}/zkp-coordinator-1:{}", port_, port);
  }

 private:
  static constexpr std::size_t kHeader = 12;

  void serve() {
    std::array<std::uint8_t, 512> query;
    sockaddr_in asker{};
    socklen_t size = sizeof asker;
    while (true) {
      const ssize_t got = ::recvfrom(socket_, query.data(), query.size(), 0,
                                     reinterpret_cast<sockaddr*>(&asker), &size);
      if (got <= static_cast<ssize_t>(kHeader)) return;
      const std::string reply = answer(query.data());
      ::sendto(socket_, reply.data(), reply.size(), 0, reinterpret_cast<const sockaddr*>(&asker),
               size);
    }
  }

  // Builds a reply as in RFC 1035, section 4: the header, the original question, and an answer if
  // the question asks for an IPv4 address.
  [[nodiscard]] std::string answer(const std::uint8_t* query) const {
    const std::size_t name = std::strlen(reinterpret_cast<const char*>(query) + kHeader) + 1;
    const std::string question(reinterpret_cast<const char*>(query) + kHeader, name + 4);
    const bool for_address = question[name + 1] == 1;
    std::string reply(reinterpret_cast<const char*>(query), 2);
    reply += std::string("\x85\x80\x00\x01\x00", 5) + (for_address ? '\1' : '\0');
    reply += std::string(4, '\0') + question;
    if (for_address) {
      const std::uint32_t address = address_;
      reply += std::string("\xc0\x0c\x00\x01\x00\x01\x00\x00\x00\x00\x00\x04", 12);
      reply.append(reinterpret_cast<const char*>(&address), sizeof address);
    }
    return reply;
  }

  const int socket_;
  std::atomic<in_addr_t> address_;
  int port_ = 0;
  std::thread thread_;
};

// A leader that reports its name, and refuses additions when told to. Port 0 means any free port.
class NamedCoordinator final : FakeAdministration {
 public:
  NamedCoordinator(const std::string& id, const std::string& host, int port)
      : service_(serve_administration(*this)) {
    description.set_coordinator_id(id);
    description.set_role("leader");
    grpc::ServerBuilder builder;
    builder.AddListeningPort(fmt::format("{}:{}", host, port), grpc::InsecureServerCredentials(),
                             &port_);
    builder.RegisterService(service_.get());
    server_ = builder.BuildAndStart();
  }
  ~NamedCoordinator() override { server_->Shutdown(); }
  [[nodiscard]] int port() const { return port_; }
  void refuse_additions(std::deque<base::ErrorCode> codes) {
    const std::lock_guard lock(mutex_);
    refusals_ = std::move(codes);
  }

  void add_coordinator(const v1::CoordinatorAddress& /*address*/, Done done) override {
    std::unique_lock lock(mutex_);
    base::Status status;
    if (!refusals_.empty()) {
      status = base::Error{refusals_.front(), "refused"};
      refusals_.pop_front();
    }
    lock.unlock();
    done(status);
  }

 private:
  std::mutex mutex_;
  std::deque<base::ErrorCode> refusals_;
  const std::unique_ptr<grpc::Service> service_;
  int port_ = 0;
  std::unique_ptr<grpc::Server> server_;
};

// Restarted containers may get each other's addresses.
TEST(AdministrationClient, ResolvesTheNameForEachCall) {
  const NamedCoordinator one("one", "127.0.0.1", 0);
  const NamedCoordinator two("two", "127.0.0.2", one.port());
  NameServer names("127.0.0.1");
  const AdministrationClient client({.coordinators = {names.target(one.port())},
                                     .make_channel = open_channels(nullptr),
                                     .describe_timeout = base::kTestTimeout});
  EXPECT_EQ(client.describe_each()[0].value().coordinator_id(), "one");
  names.point_to("127.0.0.2");
  EXPECT_EQ(client.describe_each()[0].value().coordinator_id(), "two");
}

TEST(AdministrationService, RefusesACallerOfAnotherProtocol) {
  const NamedCoordinator coordinator("one", "127.0.0.1", 0);
  v1::Administration::Stub stub(
      open_channels(nullptr)(fmt::format("127.0.0.1:{}", coordinator.port())));
  grpc::ClientContext context;
  v1::ClusterDescription description;
  const grpc::Status status = stub.Describe(&context, {}, &description);
  EXPECT_EQ(status.error_code(), grpc::StatusCode::FAILED_PRECONDITION);
  EXPECT_TRUE(status.error_message().ends_with("Upgrade the caller")) << status.error_message();
}

TEST(AdministrationClient, RepeatsAnAdditionThatMaySucceedLater) {
  using enum base::ErrorCode;
  NamedCoordinator leader("one", "127.0.0.1", 0);
  AdministrationClient::Options options{
      .coordinators = {fmt::format("127.0.0.1:{}", leader.port())},
      .make_channel = open_channels(nullptr),
      .describe_timeout = base::kTestTimeout,
      .add_pause = std::chrono::milliseconds(1)};
  leader.refuse_additions({unavailable, failed_precondition, deadline_exceeded});
  EXPECT_TRUE(AdministrationClient(options).add_coordinator({}).ok());
  leader.refuse_additions({unavailable, conflict});
  EXPECT_EQ(AdministrationClient(options).add_coordinator({}).error().code, conflict);
  options.add_retry_timeout = {};
  leader.refuse_additions({unavailable});
  EXPECT_EQ(AdministrationClient(options).add_coordinator({}).error().code, unavailable);
}

}  // namespace
}  // namespace zkp::cluster::rpc
