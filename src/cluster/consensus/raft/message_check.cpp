#include "cluster/consensus/raft/message_check.h"

#include <algorithm>
#include <array>
#include <utility>

#include <fmt/format.h>

#include "cluster/consensus/raft/c_raft.h"

namespace zkp::cluster::consensus::raft {
namespace {

using base::ByteView;

// The format is in C-Raft's uv_encoding.c. All numbers are little-endian, and have 64 bits unless
// stated otherwise.
//   preamble       type (8 bits), 0 (8 bits), version (8 bits), 0 (40 bits), size of the header
//   header         append: term, index, term, index, number of entries, entries, 0
//                    for each entry: term, type (8 bits), 0 (24 bits), size (32 bits)
//                  snapshot: term, index, term, index, size of the members, members, size of the
//                  data, 0
//                  others: a fixed size
//   payload        append: the data of the entries. snapshot: its data. others: none
constexpr std::size_t kPreambleBytes = 16;
constexpr std::size_t kEntriesAt = 40, kEntryBytes = 16;  // A name ending in At is an offset.
constexpr std::size_t kMembersAt = 40;

constexpr std::size_t kMaxHeaderBytes = 64UL * 1024;
constexpr std::size_t kMaxPayloadBytes = 64UL * 1024 * 1024;

// The minimum size of the header for each type. C-Raft reads this many bytes without checking.
constexpr std::array<std::size_t, RAFT_TIMEOUT_NOW + 1> kMinHeaderBytes = [] {
  std::array<std::size_t, RAFT_TIMEOUT_NOW + 1> min{};
  min[RAFT_APPEND_ENTRIES] = kEntriesAt;
  min[RAFT_APPEND_ENTRIES_RESULT] = 32;
  min[RAFT_REQUEST_VOTE] = 40;
  min[RAFT_REQUEST_VOTE_RESULT] = 24;
  min[RAFT_INSTALL_SNAPSHOT] = kMembersAt + 8;
  min[RAFT_TIMEOUT_NOW] = 24;
  return min;
}();

base::Error malformed(std::string what) {
  return {base::ErrorCode::invalid_argument, "Raft message: " + std::move(what)};
}

std::uint64_t number_at(ByteView bytes, std::size_t at) {
  ZKP_ASSERT(at + 8 <= bytes.size());
  return base::load_le<std::uint64_t>(bytes.data() + at);
}

struct EntryHeader {
  std::uint8_t type;
  std::size_t size_bytes;
};

EntryHeader entry_at(ByteView header, std::size_t index) {
  const std::uint8_t* const entry = header.data() + kEntriesAt + index * kEntryBytes;
  return {.type = entry[8], .size_bytes = base::load_le<std::uint32_t>(entry + 12)};
}

base::Result<std::size_t> size_of_entries(ByteView header) {
  const std::uint64_t count = number_at(header, kEntriesAt - 8);
  if (count > (header.size() - kEntriesAt) / kEntryBytes) {
    return malformed(fmt::format("{} entries in a header of {} bytes", count, header.size()));
  }
  std::size_t size = 0;
  for (std::size_t i = 0; i < count; ++i) {
    const EntryHeader entry = entry_at(header, i);
    // C-Raft 0.22.1 crashes on an unknown type.
    if (entry.type < RAFT_COMMAND || entry.type > RAFT_CHANGE) {
      return malformed(fmt::format("an entry of the unknown type {}", entry.type));
    }
    // C-Raft expects the next entry at a multiple of 8 bytes, and does not allocate empty ones.
    if (entry.size_bytes == 0 || entry.size_bytes % 8 != 0) {
      return malformed(
          fmt::format("an entry of {} bytes, expected a multiple of 8", entry.size_bytes));
    }
    size += entry.size_bytes;
  }
  return size;
}

base::Result<std::size_t> size_of_snapshot(ByteView header) {
  const std::uint64_t members = number_at(header, kMembersAt - 8);
  if (members > header.size() - kMembersAt - 8) {
    return malformed(
        fmt::format("{} bytes for the members in a header of {} bytes", members, header.size()));
  }
  const std::uint64_t size = number_at(header, kMembersAt + members);
  if (size == 0) return malformed("an empty snapshot");
  return size;
}

base::Result<std::size_t> size_of_payload(std::uint8_t type, ByteView header) {
  if (type >= kMinHeaderBytes.size() || kMinHeaderBytes[type] == 0) {
    return malformed(fmt::format("unknown type {}", type));
  }
  if (header.size() < kMinHeaderBytes[type]) {
    return malformed(fmt::format("a header of {} bytes, expected at least {}", header.size(),
                                 kMinHeaderBytes[type]));
  }
  if (type == RAFT_APPEND_ENTRIES) return size_of_entries(header);
  if (type == RAFT_INSTALL_SNAPSHOT) return size_of_snapshot(header);
  return 0;
}

// REQUIRES: the whole header has arrived.
ByteView header_of(ByteView message) {
  return message.subspan(kPreambleBytes, number_at(message, 8));
}

// Returns the first message's size or, if its header is incomplete, the size needed to learn more.
base::Result<std::size_t> size_of_first(ByteView bytes) {
  if (bytes.size() < kPreambleBytes) return kPreambleBytes;
  const std::uint64_t header_bytes = number_at(bytes, 8);
  if (header_bytes > kMaxHeaderBytes) {
    return malformed(
        fmt::format("a header of {} bytes, expected at most {}", header_bytes, kMaxHeaderBytes));
  }
  const std::size_t payload_at = kPreambleBytes + header_bytes;
  if (bytes.size() < payload_at) return payload_at;
  ZKP_TRY(const std::size_t payload_bytes, size_of_payload(bytes.front(), header_of(bytes)));
  if (payload_bytes > kMaxPayloadBytes) {
    return malformed(
        fmt::format("a payload of {} bytes, expected at most {}", payload_bytes, kMaxPayloadBytes));
  }
  return payload_at + payload_bytes;
}

// A list of members consists of a 1 (8 bits), the count, and for each member its id, its
// zero-terminated address and its role (8 bits). C-Raft checks the values, but not the bounds.
base::Status check_members(ByteView bytes) {
  const auto wrong = [] { return malformed("the list of members is damaged"); };
  constexpr std::size_t kFirstMember = 9;
  if (bytes.size() < kFirstMember) return wrong();
  const std::uint64_t count = number_at(bytes, 1);
  std::size_t at = kFirstMember;
  for (std::uint64_t i = 0; i < count; ++i) {
    if (bytes.size() - at < 8) return wrong();
    const ByteView address = bytes.subspan(at + 8);
    const auto end = std::ranges::find(address, 0);
    if (address.end() - end < 2) return wrong();
    at += 8 + static_cast<std::size_t>(end - address.begin()) + 2;
  }
  base::Bytes copy(bytes.begin(), bytes.end());
  const raft_buffer buffer{.base = copy.data(), .len = copy.size()};
  raft_configuration configuration;
  if (count == 0 || raft_configuration_decode(&buffer, &configuration) != 0) return wrong();
  raft_configuration_close(&configuration);
  return {};
}

base::Status check_lists_of_members(ByteView message) {
  const ByteView header = header_of(message);
  if (message.front() == RAFT_INSTALL_SNAPSHOT) {
    return check_members(header.subspan(kMembersAt, number_at(header, kMembersAt - 8)));
  }
  if (message.front() != RAFT_APPEND_ENTRIES) return {};
  ByteView payload = message.subspan(kPreambleBytes + header.size());
  const std::uint64_t count = number_at(header, kEntriesAt - 8);
  for (std::size_t i = 0; i < count; ++i) {
    const EntryHeader entry = entry_at(header, i);
    if (entry.type == RAFT_CHANGE) ZKP_CHECK(check_members(payload.first(entry.size_bytes)));
    payload = payload.subspan(entry.size_bytes);
  }
  return {};
}

}  // namespace

base::Result<base::Bytes> MessageCheck::take(ByteView bytes) {
  incomplete_.insert(incomplete_.end(), bytes.begin(), bytes.end());
  if (incomplete_.size() < needed_bytes_) return base::Bytes{};
  ByteView rest = incomplete_;
  while (true) {
    ZKP_TRY(needed_bytes_, size_of_first(rest));
    if (rest.size() < needed_bytes_) break;
    ZKP_CHECK(check_lists_of_members(rest.first(needed_bytes_)));
    rest = rest.subspan(needed_bytes_);
  }
  base::Bytes remaining(rest.begin(), rest.end());
  incomplete_.resize(incomplete_.size() - rest.size());
  return std::exchange(incomplete_, std::move(remaining));
}

}  // namespace zkp::cluster::consensus::raft
