#include "io/http/write.h"

#include <boost/asio/write.hpp>

#include "io/http/awaiting.h"

namespace zkp::io::http {

Awaitable<boost::system::error_code> write(Transport& stream,
                                           std::array<std::string_view, 3> texts) {
  std::array<boost::asio::const_buffer, 3> buffers;
  for (std::size_t i = 0; i < texts.size(); ++i) buffers[i] = {texts[i].data(), texts[i].size()};
  const auto [error, size] = co_await boost::asio::async_write(stream, buffers, kNoThrow);
  co_return error;
}

}  // namespace zkp::io::http
