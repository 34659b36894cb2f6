#include "cluster/consensus/raft/message_check.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "cluster/consensus/raft/c_raft.h"

namespace zkp::cluster::consensus::raft {
namespace {

base::Bytes operator+(base::Bytes a, const base::Bytes& b) {
  a.insert(a.end(), b.begin(), b.end());
  return a;
}

// Encodes the values as 64-bit numbers.
base::Bytes numbers(std::initializer_list<std::uint64_t> values) {
  base::Bytes bytes;
  for (const std::uint64_t value : values) {
    bytes.resize(bytes.size() + 8);
    base::store_le(&bytes[bytes.size() - 8], value);
  }
  return bytes;
}

base::Bytes message(std::uint64_t type, const base::Bytes& header,
                    const base::Bytes& payload = {}) {
  return numbers({type, header.size()}) + header + payload;
}

base::Bytes append(std::uint64_t count, const base::Bytes& entries, const base::Bytes& payload) {
  return message(RAFT_APPEND_ENTRIES, numbers({3, 1, 2, 1, count}) + entries + numbers({0}),
                 payload);
}

base::Bytes entry(std::uint64_t type, std::uint64_t size) {
  return numbers({2, type | (size << 32U)});
}

base::Bytes members(const std::vector<std::pair<std::uint64_t, std::string>>& list) {
  raft_configuration configuration;
  raft_configuration_init(&configuration);
  for (const auto& [id, address] : list) {
    EXPECT_EQ(raft_configuration_add(&configuration, id, address.c_str(), RAFT_VOTER), 0);
  }
  raft_buffer buffer{};
  EXPECT_EQ(raft_configuration_encode(&configuration, &buffer), 0);
  const auto* const start = static_cast<const std::uint8_t*>(buffer.base);
  base::Bytes bytes(start, start + buffer.len);
  raft_free(buffer.base);
  raft_configuration_close(&configuration);
  return bytes;
}

base::Bytes snapshot(std::uint64_t members_size, const base::Bytes& members,
                     const base::Bytes& data) {
  return message(RAFT_INSTALL_SNAPSHOT,
                 numbers({3, 7, 2, 1, members_size}) + members + numbers({data.size(), 0}), data);
}

const base::Bytes kMembers = members({{1, "a:1"}, {2, "b:1"}});

// Returns one valid message of each type.
std::vector<base::Bytes> good_messages() {
  return {
      message(RAFT_REQUEST_VOTE, numbers({3, 1, 7, 2, 0})),
      message(RAFT_REQUEST_VOTE_RESULT, numbers({3, 1, 0})),
      message(RAFT_TIMEOUT_NOW, numbers({3, 7, 2})),
      message(RAFT_APPEND_ENTRIES_RESULT, numbers({3, 0, 7, 0})),
      append(0, {}, {}),
      append(2, entry(RAFT_COMMAND, 16) + entry(RAFT_CHANGE, kMembers.size()),
             numbers({1, 2}) + kMembers),
      snapshot(kMembers.size(), kMembers, numbers({1, 2, 3})),
  };
}

TEST(MessageCheck, PassesMessagesWhenTheyAreComplete) {
  base::Bytes all;
  for (const base::Bytes& one : good_messages()) {
    MessageCheck check;
    const auto nothing = check.take(base::ByteView(one).first(one.size() - 1));
    ASSERT_TRUE(nothing.ok()) << nothing.error().message;
    EXPECT_TRUE(nothing->empty());
    EXPECT_EQ(check.take(base::ByteView(one).last(1)).value(), one);
    all = all + one;
  }
  for (const std::size_t step : {1UL, 7UL, 100UL, 10'000UL}) {
    MessageCheck check;
    base::Bytes passed;
    for (base::ByteView rest = all; !rest.empty();) {
      const std::size_t size = std::min(step, rest.size());
      passed = passed + check.take(rest.first(size)).value();
      rest = rest.subspan(size);
    }
    EXPECT_EQ(passed, all);
  }
}

TEST(MessageCheck, RejectsWhatWouldBeReadBeyondItsEnd) {
  base::Bytes too_many_members = kMembers;
  too_many_members[1] = 3;
  base::Bytes without_end(kMembers.begin(), kMembers.begin() + 19);
  const std::vector<std::pair<base::Bytes, std::string>> cases = {
      {message(0, numbers({1, 2, 3, 4, 5})), "unknown type 0"},
      {message(7, numbers({1, 2, 3, 4, 5})), "unknown type 7"},
      {message(RAFT_REQUEST_VOTE, {}), "a header of 0 bytes, expected at least 40"},
      {message(RAFT_REQUEST_VOTE, numbers({3, 1, 7, 2})), "a header of 32 bytes"},
      {message(RAFT_REQUEST_VOTE_RESULT, numbers({3, 1})), "a header of 16 bytes"},
      {message(RAFT_TIMEOUT_NOW, numbers({3, 1})), "a header of 16 bytes"},
      {message(RAFT_APPEND_ENTRIES_RESULT, numbers({3, 1, 7})), "a header of 24 bytes"},
      {message(RAFT_APPEND_ENTRIES, numbers({3, 1, 2, 1})), "a header of 32 bytes"},
      {numbers({RAFT_REQUEST_VOTE, 1UL << 40U}), "expected at most 65536"},
      {append(1, {}, {}), "1 entries in a header of 48 bytes"},
      {append(~0UL, entry(RAFT_COMMAND, 8), numbers({1})), "entries in a header"},
      {append(1, entry(0, 8), numbers({1})), "an entry of the unknown type 0"},
      {append(1, entry(4, 8), numbers({1})), "an entry of the unknown type 4"},
      {append(1, entry(RAFT_COMMAND, 0), {}), "an entry of 0 bytes"},
      {append(1, entry(RAFT_COMMAND, 12), numbers({1, 2})), "an entry of 12 bytes"},
      {append(1, entry(RAFT_COMMAND, 0xfffffff8), {}), "a payload of 4294967288 bytes"},
      {append(1, entry(RAFT_CHANGE, 8), numbers({1})), "members is damaged"},
      {append(1, entry(RAFT_CHANGE, kMembers.size()), too_many_members), "members is damaged"},
      {snapshot(1000, kMembers, numbers({1})), "1000 bytes for the members"},
      {snapshot(~0UL, kMembers, numbers({1})), "bytes for the members"},
      {snapshot(kMembers.size(), kMembers, {}), "an empty snapshot"},
      {snapshot(0, {}, numbers({1})), "members is damaged"},
      {snapshot(without_end.size(), without_end, numbers({1})), "members is damaged"},
  };
  for (const auto& [bytes, reason] : cases) {
    const auto passed = MessageCheck().take(bytes);
    ASSERT_FALSE(passed.ok()) << reason;
    EXPECT_THAT(passed.error().message, testing::HasSubstr(reason));
  }
}

}  // namespace
}  // namespace zkp::cluster::consensus::raft
