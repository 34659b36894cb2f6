#include "io/http/wakeup.h"

#include <utility>

#include <boost/asio/post.hpp>

#include "io/http/awaiting.h"

namespace zkp::io::http {

void Wakeup::raise() {
  boost::asio::post(timer_.get_executor(), [self = shared_from_this()] {
    self->is_raised_ = true;
    self->timer_.cancel();
  });
}

boost::asio::awaitable<bool> Wakeup::wait(std::chrono::milliseconds max_wait) {
  if (!is_raised_) {
    timer_.expires_after(max_wait);
    co_await timer_.async_wait(kNoThrow);
  }
  co_return std::exchange(is_raised_, false);
}

}  // namespace zkp::io::http
