#pragma once

#include <functional>

#include "services/gateway/requests/lanes.h"
#include "services/gateway/uploads/uploads.h"

namespace zkp::services::gateway {

// Serves the routes under /api/v1/uploads. Thread-safe.
class UploadHandler {
 public:
  using Request = network::http::Request;
  using Reply = base::Result<network::http::Response>;

  // REQUIRES: all of these objects outlive the handler.
  struct Dependencies {
    Uploads& uploads;
    // Finds the circuit for which the sender has a witness or a share.
    std::function<base::Result<network::store::Circuit>(const Request&, const std::string& name,
                                                        statement::InputKind kind)>
        find_circuit;
    Lanes& lanes;
  };
  explicit UploadHandler(Dependencies deps) : deps_(std::move(deps)) {}

  // begin(), list(), get() and remove() block.
  Reply begin(const Request& request);
  Reply list(const Request& request);
  Reply get(const Request& request);
  Reply remove(const Request& request);

  network::http::Awaitable<Reply> put_part(const Request& request, network::http::BodySource& body);

 private:
  base::Result<Uploads::File> read_file(const Request& request) const;
  Reply describe(int status, const Uploads::Upload& upload);

  const Dependencies deps_;
};

}  // namespace zkp::services::gateway
