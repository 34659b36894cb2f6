#pragma once

#include <boost/asio/as_tuple.hpp>
#include <boost/asio/use_awaitable.hpp>

namespace zkp::io::http {

// `co_await operation(..., kNoThrow)` returns (error code, results...) instead of throwing.
constexpr auto kNoThrow = boost::asio::as_tuple(boost::asio::use_awaitable);

}  // namespace zkp::io::http
