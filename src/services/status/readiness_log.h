#pragma once

#include <mutex>
#include <string>

#include "base/result.h"
#include "network/http/message.h"

namespace zkp::services::status {

// Logs why a program is not ready, once for each change and not for each probe. Thread-safe.
class ReadinessLog {
 public:
  // Returns the response to a readiness probe with this result. `details` of an error are logged
  // but not sent. An error with details or a base::Reason is a warning, any other is information.
  network::http::Response answer(base::Result<network::http::Response> result,
                                 const network::http::Request& request,
                                 const std::string& details = "");

 private:
  std::mutex mutex_;
  std::string reason_;  // The last probe has failed for this reason, unless it is empty.
};

}  // namespace zkp::services::status
