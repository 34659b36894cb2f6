#pragma once

#include <chrono>
#include <mutex>
#include <string>
#include <string_view>
#include <vector>

namespace zkp::io::certificates {

// Logs why connections and calls were rejected. Anybody can cause rejections, so it logs at most
// ten in ten seconds, and the number of the others. It is thread-safe.
class RejectionLog {
 public:
  using Clock = std::chrono::steady_clock;

  void add(std::string_view reason, Clock::time_point now = Clock::now());
  // Returns up to ten distinct reasons from the last five minutes, the latest first.
  std::vector<std::string> latest(Clock::time_point now = Clock::now());

 private:
  struct Rejection {
    std::string reason;
    Clock::time_point at;
  };

  std::mutex mutex_;
  Clock::time_point since_;  // The start of the current ten seconds.
  int logged_ = 0, omitted_ = 0;
  std::vector<Rejection> latest_;  // The latest one comes first.
};

}  // namespace zkp::io::certificates
