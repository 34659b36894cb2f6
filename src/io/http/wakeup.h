#pragma once

#include <chrono>
#include <memory>

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/awaitable.hpp>
#include <boost/asio/steady_timer.hpp>

namespace zkp::io::http {

// Lets any thread wake one waiting coroutine. REQUIRES: a std::shared_ptr owns it.
class Wakeup : public std::enable_shared_from_this<Wakeup> {
 public:
  // The executor is the coroutine's strand.
  explicit Wakeup(const boost::asio::any_io_executor& executor) : timer_(executor) {}

  void raise();
  // Returns true once raise() has been called since the last wait, or false after `max_wait`.
  boost::asio::awaitable<bool> wait(std::chrono::milliseconds max_wait);

 private:
  // Only the strand uses these members.
  boost::asio::steady_timer timer_;
  bool is_raised_ = false;
};

}  // namespace zkp::io::http
