#include "cluster/gateway/tasks/retention.h"

namespace zkp::cluster::gateway {

base::Result<std::optional<base::Duration>> Retention::get() const {
  constexpr std::chrono::seconds kReuse{5};
  const auto now = std::chrono::steady_clock::now();
  std::unique_lock lock(mutex_);
  if (known_ && now < known_until_) return known_;
  known_until_ = now + kReuse;  // Other threads use the old value meanwhile.
  lock.unlock();
  ZKP_TRY(const auto reading, store_.read());
  lock.lock();
  return known_ = reading.retention;
}

}  // namespace zkp::cluster::gateway
