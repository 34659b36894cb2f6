#pragma once

#include <condition_variable>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <thread>

#include "network/http/message.h"
#include "network/store/store.h"
#include "services/gateway/requests/rate_limit.h"

namespace zkp::services::gateway {

// The API keys of the store that are not revoked, in memory. A thread reads them at each interval.
// So requests do not wait for the database, and a revoked key soon stops working. If the store does
// not answer for some time, no key works, because it may have been revoked. Thread-safe.
class KnownKeys {
 public:
  struct Key {
    explicit Key(network::store::ApiKey of)
        : key(std::move(of)), rate(key.max_requests_per_second, RateLimit::Clock::now()) {}
    const network::store::ApiKey key;
    RateLimit rate;
  };

  // `longest_trust`: how old the last reading may be.
  struct Times {
    std::chrono::milliseconds interval, longest_trust;
  };
  // REQUIRES: the store outlives this object.
  KnownKeys(network::store::Store& store, const Times& times);

  // Returns null if there is no such key. A key that was created a moment ago is not in memory yet,
  // so this waits for the next reading before it returns null. unavailable if the store has
  // not answered for too long.
  network::http::Task<base::Result<std::shared_ptr<Key>>> find(const std::string& id);

 private:
  using Clock = std::chrono::steady_clock;

  void keep_reading(const std::stop_token& stop);
  void replace(std::vector<network::store::ApiKey> keys);

  network::store::Store& store_;
  const Times times_;
  std::mutex mutex_;  // protects the members below
  std::condition_variable_any stopped_;
  std::map<std::string, std::shared_ptr<Key>> keys_;  // by id
  Clock::time_point as_of_{};                         // the start of the last successful reading
  Clock::time_point next_reading_{};
  std::jthread thread_;  // last: uses everything above
};

}  // namespace zkp::services::gateway
