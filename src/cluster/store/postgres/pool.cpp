#include "cluster/store/postgres/pool.h"

namespace zkp::cluster::store::postgres {

base::Result<Pool::Lease> Pool::take() {
  {
    std::unique_lock lock(mutex_);
    if (!changed_.wait_for(lock, options_.call_timeout,
                           [this] { return leased_ < max_connections_; })) {
      return base::Error{base::ErrorCode::unavailable, "database: all connections are busy"};
    }
    ++leased_;
    while (!idle_.empty()) {
      std::unique_ptr<PgConnection> connection = std::move(idle_.back());
      idle_.pop_back();
      if (connection->alive()) return Lease{std::move(connection), true};
    }
  }
  auto opened = primary_->connect();
  if (opened) return Lease{*std::move(opened), false};
  give_back({});
  return std::move(opened).error();
}

void Pool::give_back(Lease lease) {
  const bool keep = lease.connection != nullptr && lease.connection->alive();
  {
    const std::lock_guard lock(mutex_);
    --leased_;
    if (keep) idle_.push_back(std::move(lease.connection));
  }
  changed_.notify_one();
}

// If one idle connection was broken, the others probably are too.
void Pool::close_idle() {
  std::vector<std::unique_ptr<PgConnection>> dead;
  const std::lock_guard lock(mutex_);
  dead.swap(idle_);
}

}  // namespace zkp::cluster::store::postgres
