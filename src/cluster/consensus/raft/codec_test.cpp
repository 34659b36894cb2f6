#include <gtest/gtest.h>

#include "base/crypto/sha256.h"
#include "cluster/consensus/raft/address.h"
#include "cluster/consensus/raft/handshake.h"
#include "cluster/consensus/raft/raft.h"
#include "cluster/consensus/raft/records.h"

namespace zkp::cluster::consensus::raft {
namespace {

const Member kMember{.id = "coordinator-1",
                     .raft_address = "[2001:db8::1]:7000",
                     .worker_address = "coordinator-1.example:9090",
                     .http_address = ""};

TEST(Address, SurvivesARoundTrip) {
  Member bare{.id = "c", .raft_address = "127.0.0.1:1"};
  for (const Member& member : {kMember, bare}) {
    const auto text = encode_address(member);
    ASSERT_TRUE(text.ok());
    const auto back = decode_address(*text);
    ASSERT_TRUE(back.ok()) << back.error().message;
    EXPECT_EQ(*back, member);
  }
  EXPECT_EQ(*encode_address(kMember),
            "1 coordinator-1 [2001:db8::1]:7000 coordinator-1.example:9090 ");
}

TEST(Address, RejectsInvalidMembers) {
  for (const char* text :
       {"", "1", "1 a", "1 a h:1", "1 a h:1 w", "2 a h:1 w h", "1  h:1 w h", "1 a h w h",
        "1 a h:0 w h", "1 a h:1 w h x", "1 a h:1 w\n h", "1 a :1 w h", "1 a h:65536 w h"}) {
    EXPECT_FALSE(decode_address(text).ok()) << text;
  }
  Member member = kMember;
  member.id = std::string(kMaxIdBytes + 1, 'i');
  EXPECT_EQ(encode_address(member).error().code, base::ErrorCode::invalid_argument);
  member.id = "with space";
  EXPECT_FALSE(encode_address(member).ok());
  member = kMember;
  member.http_address = std::string(kMaxAddressBytes + 1, 'h');
  EXPECT_FALSE(encode_address(member).ok());
}

TEST(Address, NeedsAPortThatOthersCanReach) {
  EXPECT_TRUE(parse_raft_address("[::1]:1").ok());
  EXPECT_FALSE(parse_raft_address("[::1]:0").ok());
  EXPECT_FALSE(parse_raft_address("[::1]").ok());
}

TEST(Address, NumbersAreFixed) {
  EXPECT_EQ(number_of("coordinator-1"), number_of("coordinator-1"));
  EXPECT_NE(number_of("coordinator-1"), number_of("coordinator-2"));
  EXPECT_EQ(number_of("abc"), 0xeacf018fbf1678baULL);
}

TEST(Records, CommandsSurviveARoundTrip) {
  const WorkerRecord record{
      .draining = true, .quarantined = true, .reason = std::string("not \xff UTF-8\0", 13)};
  for (const Command& command : {Command{"worker-1", record}, Command{"worker-2", WorkerRecord{}},
                                 Command{std::string(kMaxWorkerIdBytes, 'w'), std::nullopt}}) {
    const base::Bytes bytes = encode_command(command);
    EXPECT_EQ(bytes.size() % 8, 0U);
    const auto back = decode_command(bytes);
    ASSERT_TRUE(back.ok());
    EXPECT_EQ(back->worker_id, command.worker_id);
    EXPECT_EQ(back->record, command.record);
  }
}

TEST(Records, SnapshotsSurviveARoundTrip) {
  WorkerRecords workers;
  for (int i = 0; i < 100; ++i) {
    const bool odd = i % 2 == 1;
    workers["worker-" + std::to_string(i)] = {
        .draining = odd,
        .quarantined = !odd,
        .reason = std::string(static_cast<std::size_t>(i), 'r')};
    const auto back = decode_snapshot(encode_snapshot(workers));
    ASSERT_TRUE(back.ok());
    EXPECT_EQ(*back, workers);
  }
  EXPECT_TRUE(decode_snapshot(encode_snapshot({}))->empty());
}

TEST(Records, DamageIsDetected) {
  const base::Bytes good = encode_snapshot({{"worker-1", {.draining = true, .reason = "reason"}}});
  for (std::size_t i = 0; i < good.size(); ++i) {
    base::Bytes changed = good;
    changed[i] ^= 0x10;
    // Only the padding at the end is not checked.
    const bool is_padding = i + 8 > good.size() && good[i] == 0;
    EXPECT_EQ(decode_snapshot(changed).ok(), is_padding) << i;
    EXPECT_FALSE(decode_snapshot(base::ByteView(good).first(i)).ok()) << i;
  }
}

TEST(Records, AnUnknownCommandIsReported) {
  // An empty snapshot is also a command without content.
  const auto command = decode_command(encode_snapshot({}));
  ASSERT_FALSE(command.ok());
  EXPECT_EQ(command.error().code, base::ErrorCode::failed_precondition);
}

TEST(Records, ANewerFormatIsReported) {
  const base::Bytes payload{15 << 3, 3};  // The bytes encode `format = 3`.
  base::Bytes record(16);
  record[0] = 2;
  std::copy_n(base::sha256(payload).begin(), 8, record.begin() + 4);
  std::ranges::copy(payload, record.begin() + 12);
  ASSERT_FALSE(decode_snapshot(record).ok());
  EXPECT_NE(decode_snapshot(record).error().message.find("has format 3"), std::string::npos);
  EXPECT_NE(decode_command(record).error().message.find("has format 3"), std::string::npos);
}

TEST(Hello, SurvivesARoundTrip) {
  const Hello hello{.cluster_id = "zkp", .wanted_id = "coordinator-2", .sender = kMember};
  const base::Bytes bytes = encode_hello(hello);
  const auto size = decode_hello_header(bytes);
  ASSERT_TRUE(size.ok());
  EXPECT_EQ(*size + kHelloHeaderBytes, bytes.size());
  const auto back = decode_hello(base::ByteView(bytes).subspan(kHelloHeaderBytes));
  ASSERT_TRUE(back.ok());
  EXPECT_EQ(back->cluster_id, hello.cluster_id);
  EXPECT_EQ(back->wanted_id, hello.wanted_id);
  EXPECT_EQ(back->sender, hello.sender);
}

TEST(Hello, RefusesSizesBeforeReadingThem) {
  base::Bytes header = encode_hello({.cluster_id = "zkp", .wanted_id = "", .sender = kMember});
  for (const std::uint32_t size : {0U, 4097U, 0xffffffffU}) {
    base::store_le(header.data() + 4, size);
    EXPECT_FALSE(decode_hello_header(header).ok()) << size;
  }
  EXPECT_FALSE(decode_hello(base::Bytes(kMaxHelloBytes + 1)).ok());
}

TEST(Options, AreValidated) {
  RaftOptions good;
  good.self = kMember;
  good.data_dir = "unused";
  std::vector<RaftOptions> wrong(9, good);
  wrong[0].self.id = "";
  wrong[1].cluster_id = "two words";
  wrong[2].data_dir = "";
  wrong[3].heartbeat = wrong[3].election;
  wrong[4].bootstrap_members = {{.id = "coordinator-2", .raft_address = "a:1"}};
  wrong[5].bootstrap_members = {kMember, kMember};
  wrong[6].bootstrap_members = {kMember, {.id = "b", .raft_address = kMember.raft_address}};
  wrong[7].bootstrap_members = {{.id = kMember.id, .raft_address = "elsewhere:1"}};
  wrong[8].snapshot_threshold = 0;
  for (std::size_t i = 0; i < wrong.size(); ++i) {
    Raft raft(wrong[i]);
    const base::Status status = raft.start([](const State&) {});
    ASSERT_FALSE(status.ok()) << i;
    EXPECT_EQ(status.error().code, base::ErrorCode::invalid_argument) << i;
  }
}

}  // namespace
}  // namespace zkp::cluster::consensus::raft
