#include "io/http/blocking_pool.h"

#include <boost/asio.hpp>

namespace zkp::io::http {

struct BlockingPool::Threads {
  explicit Threads(std::size_t count) : pool(count) {}
  boost::asio::thread_pool pool;
};

BlockingPool::BlockingPool(std::size_t threads) : threads_(std::make_unique<Threads>(threads)) {}

BlockingPool::~BlockingPool() { join(); }

void BlockingPool::join() { threads_->pool.join(); }

Awaitable<void> BlockingPool::run_work(std::function<void()> work) {
  const auto on_pool = [](const std::function<void()>& call) -> Awaitable<void> {
    call();
    co_return;
  };
  co_await boost::asio::co_spawn(threads_->pool, on_pool(work), boost::asio::use_awaitable);
}

}  // namespace zkp::io::http
