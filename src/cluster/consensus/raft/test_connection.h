#pragma once

#include <chrono>
#include <poll.h>
#include <string>

#include <arpa/inet.h>
#include <gtest/gtest.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include "base/os/descriptor.h"
#include "base/test_timeout.h"
#include "cluster/consensus/raft/address.h"
#include "cluster/consensus/raft/handshake.h"
#include "cluster/consensus/raft/test_cluster.h"

namespace zkp::cluster::consensus::raft {

// A raw TCP connection to a coordinator's Raft port, for tests.
class RawConnection {
 public:
  explicit RawConnection(const std::string& address) : socket_(::socket(AF_INET, SOCK_STREAM, 0)) {
    const auto place = parse_raft_address(address);
    sockaddr_in to{};
    to.sin_family = AF_INET;
    to.sin_port = htons(place->port);
    ::inet_pton(AF_INET, place->host.c_str(), &to.sin_addr);
    ZKP_ASSERT(::connect(socket_.get(), reinterpret_cast<sockaddr*>(&to), sizeof to) == 0);
  }

  void send(base::ByteView bytes) const {
    (void)!::send(socket_.get(), bytes.data(), bytes.size(), MSG_NOSIGNAL);
  }
  void hang_up() const { ::shutdown(socket_.get(), SHUT_WR); }
  // Receives until the other side closes, or until there are `enough` bytes.
  [[nodiscard]] base::Bytes receive(std::size_t enough = SIZE_MAX) const {
    base::Bytes bytes;
    std::uint8_t buffer[4096];
    while (bytes.size() < enough) {
      pollfd ready{.fd = socket_.get(), .events = POLLIN, .revents = 0};
      const auto timeout =
          std::chrono::duration_cast<std::chrono::milliseconds>(base::kTestTimeout);
      if (::poll(&ready, 1, static_cast<int>(timeout.count())) != 1) {
        ADD_FAILURE() << "the connection stays open";
        break;
      }
      const ssize_t size = ::recv(socket_.get(), buffer, sizeof buffer, 0);
      if (size <= 0) break;
      bytes.insert(bytes.end(), buffer, buffer + size);
    }
    return bytes;
  }

 private:
  const base::Descriptor socket_;
};

// Returns a valid Hello from a coordinator that is not a member.
inline Hello good_hello(const std::string& to) {
  return {.cluster_id = "zkp",
          .wanted_id = to,
          .sender = {.id = "coordinator-7", .raft_address = "127.0.0.1:7007"}};
}

}  // namespace zkp::cluster::consensus::raft
