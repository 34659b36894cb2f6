#include "cluster/consensus/raft/address.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "base/crypto/sha256.h"

namespace zkp::cluster::consensus::raft {
namespace {

using base::Error;
using base::ErrorCode;

constexpr std::string_view kAddressVersion = "1";
constexpr std::size_t kFields = 5;

// Returns whether the text is printable ASCII without spaces, which separate the fields.
bool is_plain(std::string_view text) {
  return std::all_of(text.begin(), text.end(), [](char c) { return c > ' ' && c <= '~'; });
}

base::Status check_field(std::string_view what, std::string_view text, std::size_t max) {
  if (text.size() <= max && is_plain(text)) return {};
  return Error{
      ErrorCode::invalid_argument,
      fmt::format("a coordinator's {}: want at most {} printable characters without spaces", what,
                  max)};
}

base::Status check_member(const Member& member) {
  if (member.id.empty()) {
    return Error{ErrorCode::invalid_argument, "a coordinator's id is empty"};
  }
  ZKP_CHECK(check_field("id", member.id, kMaxIdBytes));
  ZKP_CHECK(check_field("Raft address", member.raft_address, kMaxAddressBytes));
  ZKP_CHECK(check_field("address for workers", member.worker_address, kMaxAddressBytes));
  ZKP_CHECK(check_field("HTTP address", member.http_address, kMaxAddressBytes));
  ZKP_CHECK(parse_raft_address(member.raft_address));
  return {};
}

}  // namespace

base::Result<base::HostPort> parse_raft_address(std::string_view text) {
  const auto place = base::parse_host_port(text);
  if (place && place->port != 0 && text.size() <= kMaxAddressBytes) return *place;
  return Error{ErrorCode::invalid_argument,
               fmt::format("address '{}': want host:port or [IPv6 address]:port", text)};
}

base::Result<std::string> encode_address(const Member& member) {
  ZKP_CHECK(check_member(member));
  return fmt::format("{} {} {} {} {}", kAddressVersion, member.id, member.raft_address,
                     member.worker_address, member.http_address);
}

base::Result<Member> decode_address(std::string_view text) {
  std::array<std::string_view, kFields> fields;
  for (std::size_t i = 0; i < kFields; ++i) {
    const std::size_t end = std::min(text.find(' '), text.size());
    const bool last = i + 1 == kFields;
    if ((end == text.size()) != last) {
      return Error{ErrorCode::invalid_argument,
                   fmt::format("a coordinator's addresses: want {} fields", kFields)};
    }
    fields[i] = text.substr(0, end);
    if (!last) text.remove_prefix(end + 1);
  }
  if (fields[0] != kAddressVersion) {
    return Error{ErrorCode::invalid_argument, "a coordinator's addresses: of an unknown version"};
  }
  Member member{.id = std::string(fields[1]),
                .raft_address = std::string(fields[2]),
                .worker_address = std::string(fields[3]),
                .http_address = std::string(fields[4])};
  ZKP_CHECK(check_member(member));
  return member;
}

std::uint64_t number_of(std::string_view id) {
  const base::Sha256Digest digest = base::sha256(base::as_bytes(id));
  const auto number = base::load_le<std::uint64_t>(digest.data());
  return number == 0 ? 1 : number;
}

}  // namespace zkp::cluster::consensus::raft
