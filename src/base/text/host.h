#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

// Parses and classifies hosts as URLs write them, which is with brackets around an IPv6 address.
namespace zkp::base {

struct HostPort {
  std::string host;      // The host as a resolver takes it: an IPv6 address has no brackets here.
  bool is_name = false;  // The host is a name, or an address with a zone.
  std::uint16_t port = 0;
};

// Parses name:port, 192.0.2.1:port or [2001:db8::1]:port. The host must not be empty, and an IPv6
// address may have a zone, as in [fe80::1%eth0]. The port is from 0 to 65535. It may be missing only
// if there is a `default_port`.
std::optional<HostPort> parse_host_port(std::string_view text,
                                        std::optional<std::uint16_t> default_port = std::nullopt);

// Returns the usual spelling of a host that is an IP address, such as "[::1]" for "[0::1]", and an
// empty text for a name. Short forms of IPv4, such as 127.1, count as names.
std::string ip_address_of(const std::string& host);
// Returns whether the host is localhost or an address of loopback. No other name counts, because a
// name server decides where it leads.
bool is_loopback_host(const std::string& host);

}  // namespace zkp::base
