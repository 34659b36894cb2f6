#pragma once

#include <condition_variable>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <thread>

#include "cluster/gateway/requests/limiters.h"
#include "cluster/store/store.h"
#include "io/http/message.h"

namespace zkp::cluster::gateway {

// A cache of the API keys that are not revoked. A thread reloads it periodically, so requests do
// not wait for the database, and a revoked key soon stops working. If the store does not answer for
// some time, no key works, because any key may have been revoked. Thread-safe.
class KnownKeys {
 public:
  struct Key {
    explicit Key(store::ApiKey stored)
        : key(std::move(stored)), rate(key.max_requests_per_second, RateLimit::Clock::now()) {}
    const store::ApiKey key;
    RateLimit rate;
  };

  // The keys are reloaded every `interval`, and are trusted until they are `max_age` old.
  struct Times {
    std::chrono::milliseconds interval, max_age;
  };
  // REQUIRES: the store outlives this object.
  KnownKeys(store::AccountStore& store, const Times& times);

  // Returns null if there is no such key. A new key may not be cached yet, so this waits for the
  // next reload before it returns null. Fails with unavailable if the cache is too old.
  io::http::Awaitable<base::Result<std::shared_ptr<Key>>> find(const std::string& id);

 private:
  using Clock = std::chrono::steady_clock;

  void reload_periodically(const std::stop_token& stop);
  void replace(std::vector<store::ApiKey> keys);

  store::AccountStore& store_;
  const Times times_;
  std::mutex mutex_;  // The mutex guards the members below.
  std::condition_variable_any stopped_;
  std::map<std::string, std::shared_ptr<Key>> keys_by_id_;
  Clock::time_point loaded_at_{};  // The last successful reload began at this time.
  Clock::time_point next_reload_{};
  std::jthread thread_;  // The thread uses the other members, so it comes last.
};

}  // namespace zkp::cluster::gateway
