#include "cluster/settings/members.h"

#include <algorithm>
#include <vector>

#include <fmt/format.h>

#include "base/text/host.h"

namespace zkp::cluster::settings {
namespace {

bool is_address(std::string_view text) {
  const auto address = base::parse_host_port(text);
  return address && address->port != 0;
}

}  // namespace

base::Result<consensus::Member> parse_member(std::string_view text) {
  const base::Error invalid_member{
      base::ErrorCode::invalid_argument,
      fmt::format("want a coordinator as ID=RAFT/WORKER/HTTP, each HOST:PORT, got '{}'", text)};
  const std::size_t equals = text.find('=');
  if (equals == std::string_view::npos || equals == 0) return invalid_member;
  std::vector<std::string_view> addresses;
  for (std::string_view rest = text.substr(equals + 1); !rest.empty();) {
    const std::size_t slash = std::min(rest.find('/'), rest.size());
    addresses.push_back(rest.substr(0, slash));
    rest.remove_prefix(std::min(slash + 1, rest.size()));
  }
  if (addresses.size() != 3 || !std::ranges::all_of(addresses, is_address)) return invalid_member;
  return consensus::Member{.id = std::string(text.substr(0, equals)),
                           .raft_address = std::string(addresses[0]),
                           .worker_address = std::string(addresses[1]),
                           .http_address = std::string(addresses[2]),
                           .voter = true};
}

}  // namespace zkp::cluster::settings
