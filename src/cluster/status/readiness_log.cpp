#include "cluster/status/readiness_log.h"

#include <utility>

#include "base/log/log.h"
#include "io/http/problem.h"

namespace zkp::cluster::status {

io::http::Response ReadinessLog::answer(base::Result<io::http::Response> result,
                                        const io::http::Request& request,
                                        const std::string& details) {
  const std::lock_guard lock(mutex_);
  if (result.ok()) {
    if (!std::exchange(reason_, "").empty()) base::log_info("The readiness probe succeeds again");
    return *std::move(result);
  }
  const base::Error& error = result.error();
  const std::string& reason = details.empty() ? error.message : details;
  if (std::exchange(reason_, reason) != reason) {
    if (details.empty() && error.reason == base::Reason::none) {
      base::log_info("Not ready: {}", reason);
    } else {
      base::log_warning("Not ready: {}", reason);
    }
  }
  io::http::Response response = io::http::problem_of(error, request.request_id);
  response.is_logged = true;
  return response;
}

}  // namespace zkp::cluster::status
