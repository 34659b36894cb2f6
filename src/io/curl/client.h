#pragma once

#include <memory>
#include <mutex>
#include <vector>

#include "io/curl/request.h"

namespace zkp::io::curl {

// Sends a request and waits for its response. It keeps some connections open, and is thread-safe.
class Client {
 public:
  // Loads libcurl, which a sandbox would forbid later. Fails with not_found if it is not installed.
  static base::Result<std::unique_ptr<Client>> open(ConnectOptions options);
  ~Client();
  Client(const Client&) = delete;
  Client& operator=(const Client&) = delete;

  // Fails with `cancelled` after a stop, or with an error of the request's sink or copy. Any other
  // failure is in the response.
  base::Result<Received> send(const Outgoing& request);

 private:
  explicit Client(ConnectOptions options) : options_(std::move(options)) {}

  void* take_handle();
  void give_back(void* multi);

  const ConnectOptions options_;
  std::mutex mutex_;
  std::vector<void*> idle_;  // libcurl's idle multi handles, each with its connection.
};

}  // namespace zkp::io::curl
