#pragma once

#include <functional>

#include "cluster/gateway/requests/lanes.h"
#include "cluster/gateway/uploads/uploads.h"

namespace zkp::cluster::gateway {

// Serves the routes under /api/v1/uploads. Thread-safe.
class UploadHandler {
 public:
  using Request = io::http::Request;
  using Reply = base::Result<io::http::Response>;

  // REQUIRES: all of these objects outlive the handler.
  struct Dependencies {
    Uploads& uploads;
    // Finds the circuit for which the sender has a witness or a share.
    std::function<base::Result<store::Circuit>(const Request&, const std::string& name,
                                               statement::InputKind kind)>
        find_circuit;
    LanePool& lanes;
  };
  explicit UploadHandler(Dependencies deps) : deps_(std::move(deps)) {}

  // begin(), list(), get() and remove() block.
  Reply begin(const Request& request);
  Reply list(const Request& request);
  Reply get(const Request& request);
  Reply remove(const Request& request);

  io::http::Awaitable<Reply> put_part(const Request& request, io::http::BodySource& body);

 private:
  base::Result<Uploads::File> read_file(const Request& request) const;
  Reply describe(int status, const Uploads::Upload& upload);

  const Dependencies deps_;
};

}  // namespace zkp::cluster::gateway
