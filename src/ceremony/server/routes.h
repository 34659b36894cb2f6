#pragma once

#include "ceremony/server/admission.h"
#include "ceremony/server/coordinator.h"
#include "io/http/router.h"

namespace zkp::ceremony::server {

// Answers the requests that server.h lists. It must outlive the HTTP server.
class Routes {
 public:
  struct Parts {
    const Folder& folder;
    CeremonyCoordinator& coordinator;
    Admission& admission;
    std::string curve;
    bool trusts_proxy;  // If true, X-Forwarded-For tells the address of the client.
  };
  explicit Routes(Parts parts) : parts_(std::move(parts)) {}

  io::http::Router router();
  // Sets the owner of a request, or refuses one that exceeds the rate of its address.
  std::optional<io::http::Response> admit(io::http::Request& request);
  // Waits for the work on the pools. REQUIRES: the HTTP server has stopped.
  void join();

 private:
  using Request = io::http::Request;
  using Reply = base::Result<io::http::Response>;

  base::Result<Participant> identify(const Request& request);
  Reply status(const Request& request);
  Reply send_public_file(const Request& request);
  Reply look(const Request& request);
  Reply leave(const Request& request);
  io::http::Awaitable<Reply> public_file(const Request& request);
  io::http::Awaitable<Reply> challenge(const Request& request);
  io::http::Awaitable<Reply> verdict(const Request& request, io::http::BodySource& body);
  io::http::Awaitable<Reply> turn(const Request& request);
  io::http::Awaitable<Reply> response(const Request& request, io::http::BodySource& body);
  io::http::Awaitable<base::Status> receive(const Participant& caller, TurnUpload& upload,
                                            std::uint64_t offset, io::http::BodySource& body);

  const Parts parts_;
  // One check at a time bounds the memory, and each uses all cores.
  io::http::BlockingPool disk_{4}, checks_{1}, verdicts_{1};
  Downloads downloads_{disk_};
};

}  // namespace zkp::ceremony::server
