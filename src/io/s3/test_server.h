#pragma once

#include <deque>
#include <mutex>
#include <string>
#include <thread>
#include <unistd.h>
#include <vector>

#include <arpa/inet.h>
#include <fmt/format.h>
#include <sys/socket.h>

#include "base/assert.h"
#include "base/os/descriptor.h"

namespace zkp::io::s3 {

// An HTTP server on loopback for tests, which gives one scripted answer to each connection.
class ScriptedServer {
 public:
  ScriptedServer() {
    sockaddr_in address{.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}};
    socklen_t size = sizeof(address);
    auto* const any = reinterpret_cast<sockaddr*>(&address);
    ZKP_ASSERT(bind(listener_.get(), any, size) == 0 && listen(listener_.get(), 8) == 0 &&
               getsockname(listener_.get(), any, &size) == 0);
    port_ = ntohs(address.sin_port);
    thread_ = std::jthread([this] {
      for (int client = 0; (client = accept(listener_.get(), nullptr, nullptr)) >= 0;) {
        serve(base::Descriptor(client));
      }
    });
  }
  ~ScriptedServer() { shutdown(listener_.get(), SHUT_RDWR); }

  [[nodiscard]] std::string url() const { return fmt::format("http://127.0.0.1:{}", port_); }

  // Queues an answer, which appears truncated if its body is shorter than `announced_bytes`.
  void answer(int status, const std::string& body, std::size_t announced_bytes = 0,
              const std::string& header_lines = "") {
    const std::lock_guard lock(mutex_);
    answers_.push_back(
        fmt::format("HTTP/1.1 {} Any\r\nConnection: close\r\n{}Content-Length: {}\r\n\r\n{}",
                    status, header_lines, std::max(announced_bytes, body.size()), body));
  }
  // Returns the requests so far, with their headers and bodies.
  std::vector<std::string> requests() {
    const std::lock_guard lock(mutex_);
    return requests_;
  }

 private:
  static bool is_complete(const std::string& request) {
    const std::size_t end = request.find("\r\n\r\n"), length = request.find("Content-Length: ");
    if (end == std::string::npos) return false;
    return length > end || request.size() >= end + 4 + std::stoul(request.substr(length + 16, 12));
  }

  void serve(const base::Descriptor& client) {
    std::string request, piece(1 << 16, ' ');
    while (!is_complete(request)) {
      const ssize_t size = read(client.get(), piece.data(), piece.size());
      if (size <= 0) return;
      request.append(piece, 0, static_cast<std::size_t>(size));
    }
    const std::lock_guard lock(mutex_);
    requests_.push_back(std::move(request));
    if (answers_.empty()) return;
    send(client.get(), answers_.front().data(), answers_.front().size(), MSG_NOSIGNAL);
    answers_.pop_front();
  }

  const base::Descriptor listener_{socket(AF_INET, SOCK_STREAM, 0)};
  unsigned port_ = 0;
  std::mutex mutex_;
  std::deque<std::string> answers_;
  std::vector<std::string> requests_;
  std::jthread thread_;
};

}  // namespace zkp::io::s3
