#include "base/text/host.h"

#include <algorithm>
#include <array>
#include <charconv>

#include <arpa/inet.h>
#include <boost/url/authority_view.hpp>
#include <fmt/format.h>

namespace zkp::base {

std::optional<HostPort> parse_host_port(std::string_view text,
                                        std::optional<std::uint16_t> default_port) {
  // Boost.URL 1.81 rejects zones, and names that begin like an address, such as 10.0.0.1.example.
  // So it gets the text without its zone, or with a letter before the name.
  const bool is_ipv6 = text.starts_with('[');
  const std::size_t close = std::min(text.find(']'), text.size());
  const std::string plain =
      is_ipv6
          ? fmt::format("{}{}", text.substr(0, std::min(text.find('%'), close)), text.substr(close))
          : fmt::format("a{}", text);
  const auto parsed = boost::urls::parse_authority(plain);
  if (!parsed || parsed->has_userinfo()) return std::nullopt;
  if (is_ipv6 && parsed->host_type() != boost::urls::host_type::ipv6) return std::nullopt;

  const std::string host(text.substr(0, is_ipv6 ? close + 1 : parsed->encoded_host().size() - 1));
  std::uint16_t port = default_port.value_or(0);
  const auto digits = parsed->port();  // Its port_number() lets 99999 wrap around.
  const bool has_port =
      digits.empty()
          ? default_port.has_value()
          : std::from_chars(digits.data(), digits.data() + digits.size(), port).ec == std::errc();
  if (host.empty() || !has_port) return std::nullopt;
  return HostPort{.host = is_ipv6 ? host.substr(1, close - 1) : host,
                  .is_name = ip_address_of(host).empty(),
                  .port = port};
}

std::string ip_address_of(const std::string& host) {
  in6_addr number{};
  if (inet_pton(AF_INET, host.c_str(), &number) == 1) return host;
  if (!host.starts_with('[') || !host.ends_with(']') ||
      inet_pton(AF_INET6, host.substr(1, host.size() - 2).c_str(), &number) != 1) {
    return "";
  }
  std::array<char, INET6_ADDRSTRLEN> text{};
  return fmt::format("[{}]", inet_ntop(AF_INET6, &number, text.data(), text.size()));
}

bool is_loopback_host(const std::string& host) {
  const std::string address = ip_address_of(host);
  return host == "localhost" || address == "[::1]" || address.starts_with("127.");
}

}  // namespace zkp::base
