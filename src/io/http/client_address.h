#pragma once

#include <algorithm>

#include <boost/asio/ip/address.hpp>

namespace zkp::io::http {

// Returns what counts as one client for limits: an IPv4 address, or an IPv6 network of 64 bits.
inline boost::asio::ip::address client_of(const boost::asio::ip::address& address) {
  namespace ip = boost::asio::ip;
  if (address.is_v4() || address.is_loopback()) return address;
  if (address.to_v6().is_v4_mapped()) return ip::make_address_v4(ip::v4_mapped, address.to_v6());
  auto bytes = address.to_v6().to_bytes();
  std::fill(bytes.begin() + 8, bytes.end(), 0);
  return ip::address_v6(bytes);
}

}  // namespace zkp::io::http
