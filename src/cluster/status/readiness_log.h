#pragma once

#include <mutex>
#include <string>

#include "base/result.h"
#include "io/http/message.h"

namespace zkp::cluster::status {

// Logs why a program is not ready, once for each change and not for each probe. Thread-safe.
class ReadinessLog {
 public:
  // Returns the response to a readiness probe with this result. `details` of an error are logged
  // but not sent. An error with details or a base::Reason is a warning, any other is information.
  io::http::Response answer(base::Result<io::http::Response> result,
                            const io::http::Request& request, const std::string& details = "");

 private:
  std::mutex mutex_;
  std::string reason_;  // The last probe has failed for this reason, unless it is empty.
};

}  // namespace zkp::cluster::status
