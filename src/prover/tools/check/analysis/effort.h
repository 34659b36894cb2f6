#pragma once

#include <chrono>
#include <cstdint>
#include <stop_token>

namespace zkp::prover::tools::check {

// Counts the work of a check, in terms that were read. Searches end after an amount of work, so
// that a check gives the same result on each machine, unless its time runs out.
class WorkMeter {
 public:
  using Clock = std::chrono::steady_clock;
  explicit WorkMeter(Clock::time_point deadline = Clock::time_point::max(),
                     std::stop_token stop = {})
      : deadline_(deadline), stop_(std::move(stop)) {}

  void spend(std::size_t terms) {
    constexpr std::uint64_t kTermsPerReading = 1 << 14;
    spent_ += terms + 1;
    if (spent_ < next_reading_) return;
    next_reading_ = spent_ + kTermsPerReading;
    is_over_ = stop_.stop_requested() || Clock::now() >= deadline_;
  }
  // Reads the clock, for work that is not counted in terms.
  std::chrono::milliseconds time_left() {
    next_reading_ = 0;
    spend(0);
    return is_over_ ? std::chrono::milliseconds(0)
                    : std::chrono::ceil<std::chrono::milliseconds>(deadline_ - Clock::now());
  }
  [[nodiscard]] std::uint64_t spent() const { return spent_; }
  // Returns whether the time has run out, or a stop was requested.
  [[nodiscard]] bool is_over() const { return is_over_; }

 private:
  Clock::time_point deadline_;
  std::stop_token stop_;
  std::uint64_t spent_ = 0, next_reading_ = 0;
  bool is_over_ = false;
};

}  // namespace zkp::prover::tools::check
