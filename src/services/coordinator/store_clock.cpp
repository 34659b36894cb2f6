#include "services/coordinator/store_clock.h"

namespace zkp::services::coordinator {
namespace {

// The clock is not corrected by less than this, or it would jump with the latency of each answer.
constexpr base::Duration kTolerance{100};

using std::chrono::microseconds;

base::Duration in_ms(microseconds duration) { return std::chrono::floor<base::Duration>(duration); }

}  // namespace

microseconds StoreClock::loop_time() const {
  return std::chrono::duration_cast<microseconds>(loop_.now().time_since_epoch());
}

base::Status StoreClock::read() {
  const microseconds asked = loop_time();
  ZKP_TRY(const base::Time store_now, store_.now());
  const microseconds delay = loop_time() - asked;
  latency_.observe(delay);
  const microseconds half_delay = delay / 2;
  const base::Time start = store_now - in_ms(asked + half_delay);
  if (std::chrono::abs(start - loop_start_.load()) > half_delay + kTolerance) loop_start_ = start;
  return {};
}

base::Time StoreClock::now() const { return loop_start_.load() + in_ms(loop_time()); }

}  // namespace zkp::services::coordinator
