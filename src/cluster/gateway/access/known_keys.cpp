#include "cluster/gateway/access/known_keys.h"

#include <boost/asio.hpp>

#include "base/log/log.h"
#include "io/http/awaiting.h"

namespace zkp::cluster::gateway {
namespace {

constexpr std::chrono::seconds kMaxReloadTime{5};   // find() allows a reload this much time.
constexpr std::chrono::milliseconds kMinPause{20};  // find() polls the cache at most this often.

}  // namespace

KnownKeys::KnownKeys(store::AccountStore& store, const Times& times)
    : store_(store),
      times_(times),
      thread_([this](const std::stop_token& stop) { reload_periodically(stop); }) {}

io::http::Awaitable<base::Result<std::shared_ptr<KnownKeys::Key>>> KnownKeys::find(
    const std::string& id) {
  const auto asked_at = Clock::now();
  while (true) {
    const auto now = Clock::now();
    auto again_at = now + kMinPause;
    std::shared_ptr<Key> key;
    {
      const std::lock_guard lock(mutex_);
      const auto found = keys_by_id_.find(id);
      if (found != keys_by_id_.end()) key = found->second;
      if (loaded_at_ > asked_at || (key && now < loaded_at_ + times_.max_age)) co_return key;
      again_at = std::max(again_at, next_reload_);
    }
    if (key || now > asked_at + times_.interval + kMaxReloadTime) {
      co_return base::Error{base::ErrorCode::unavailable,
                            "cannot check the API key: the database does not answer",
                            base::Reason::database_failed};
    }
    boost::asio::steady_timer timer(co_await boost::asio::this_coro::executor, again_at);
    co_await timer.async_wait(io::http::kNoThrow);
  }
}

void KnownKeys::reload_periodically(const std::stop_token& stop) {
  bool is_readable = true;
  std::unique_lock lock(mutex_);
  while (!stop.stop_requested()) {
    const auto began = Clock::now();
    lock.unlock();
    auto keys = store_.api_keys(std::nullopt);
    lock.lock();
    const bool was_readable = std::exchange(is_readable, keys.ok());
    if (is_readable) {
      replace(*std::move(keys));
      loaded_at_ = began;
    } else if (was_readable) {
      base::log_error("The API keys cannot be read: {}. The known ones work for {} s",
                      keys.error().message, times_.max_age.count() / 1000);
    }
    next_reload_ = Clock::now() + times_.interval;
    stopped_.wait_until(lock, stop, next_reload_, [] { return false; });
  }
}

// Keeps the objects of keys that are already known, because they hold the state of rate limits.
void KnownKeys::replace(std::vector<store::ApiKey> keys) {
  std::map<std::string, std::shared_ptr<Key>> current;
  for (auto& key : keys) {
    if (key.revoked_at) continue;
    std::shared_ptr<Key>& entry = current[key.id];
    const auto known = keys_by_id_.find(key.id);
    entry = known != keys_by_id_.end() ? known->second : std::make_shared<Key>(std::move(key));
  }
  keys_by_id_ = std::move(current);
}

}  // namespace zkp::cluster::gateway
