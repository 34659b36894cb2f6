#include <optional>

#include <gtest/gtest.h>
#include <sys/socket.h>

#include "cluster/consensus/raft/transport.h"

namespace zkp::cluster::consensus::raft {
namespace {

int descriptor_of(const Stream& stream) {
  uv_os_fd_t number = -1;
  EXPECT_EQ(uv_fileno(reinterpret_cast<uv_handle_t*>(stream.get()), &number), 0);
  return number;
}

// A relay between two sockets of the test.
class RelayTest : public testing::Test {
 protected:
  RelayTest() {
    uv_loop_init(&loop_);
    StreamPair network = make_stream_pair(loop_).value(), local = make_stream_pair(loop_).value();
    peer_ = std::move(network.first);
    raft_ = std::move(local.first);
    relay_ = std::make_unique<Relay>(
        std::make_unique<Channel>(std::move(network.second), nullptr, nobody_),
        std::move(local.second), [this](Relay*, const base::Error& why) {
          ended_ = why;
          relay_.reset();
        });
  }
  ~RelayTest() override {
    relay_.reset();
    peer_.reset();
    raft_.reset();
    uv_run(&loop_, UV_RUN_DEFAULT);
    EXPECT_EQ(uv_loop_close(&loop_), 0);
  }

  // Sends `piece` repeatedly until the relay takes no more. Returns the number of bytes sent.
  std::size_t fill(const Stream& from, base::ByteView piece) {
    std::size_t sent = 0;
    for (int refused = 0; refused < 10 && sent < kTooMuch; uv_run(&loop_, UV_RUN_NOWAIT)) {
      const base::ByteView rest = piece.subspan(sent % piece.size());
      const ssize_t size = ::send(descriptor_of(from), rest.data(), rest.size(), MSG_DONTWAIT);
      refused = size > 0 ? 0 : refused + 1;
      if (size > 0) sent += static_cast<std::size_t>(size);
    }
    return sent;
  }
  // Expects `size` bytes of repeated `piece` to arrive on the other side.
  void expect(const Stream& to, base::ByteView piece, std::size_t size) {
    std::array<std::uint8_t, 10'000> buffer;
    for (std::size_t received = 0; received < size; uv_run(&loop_, UV_RUN_NOWAIT)) {
      const ssize_t part = ::recv(descriptor_of(to), buffer.data(), buffer.size(), MSG_DONTWAIT);
      for (ssize_t i = 0; i < part; ++i, ++received) {
        ASSERT_EQ(buffer.at(static_cast<std::size_t>(i)), piece[received % piece.size()]);
      }
      ASSERT_FALSE(ended_.has_value()) << ended_->message;
    }
  }

  struct Nobody final : Channel::Owner {
    void on_received(Channel&, base::ByteView) override { FAIL(); }
    void on_sent(Channel&) override { FAIL(); }
    void on_end(Channel&, const base::Error&) override { FAIL(); }
  };
  static constexpr std::size_t kTooMuch = 16UL * 1024 * 1024;
  uv_loop_t loop_{};
  Nobody nobody_;
  Stream peer_, raft_;
  std::unique_ptr<Relay> relay_;
  std::optional<base::Error> ended_;
};

// Returns a RequestVote message.
base::Bytes message() {
  base::Bytes bytes(56);
  bytes[0] = RAFT_REQUEST_VOTE;
  bytes[8] = 40;
  for (std::uint8_t i = 16; i < 56; ++i) bytes[i] = i;
  return bytes;
}

TEST_F(RelayTest, WaitsForASlowPeer) {
  const std::size_t sent = fill(raft_, message());
  EXPECT_LT(sent, kTooMuch / 8);
  expect(peer_, message(), sent);
}

TEST_F(RelayTest, WaitsForASlowCRaft) {
  const std::size_t sent = fill(peer_, message());
  EXPECT_LT(sent, kTooMuch / 8);
  // The last message may be incomplete.
  expect(raft_, message(), sent / message().size() * message().size());
}

TEST_F(RelayTest, EndsWhenOneSideEnds) {
  raft_.reset();
  while (!ended_) uv_run(&loop_, UV_RUN_ONCE);
  EXPECT_EQ(ended_->code, base::ErrorCode::unavailable);
  EXPECT_EQ(::recv(descriptor_of(peer_), message().data(), 1, 0), 0);
}

TEST_F(RelayTest, EndsAtAMalformedMessage) {
  base::Bytes malformed = message();
  malformed[0] = 99;
  ASSERT_EQ(::send(descriptor_of(peer_), malformed.data(), malformed.size(), 0), 56);
  while (!ended_) uv_run(&loop_, UV_RUN_ONCE);
  EXPECT_EQ(ended_->code, base::ErrorCode::invalid_argument);
  EXPECT_EQ(::recv(descriptor_of(raft_), malformed.data(), 1, 0), 0);
}

}  // namespace
}  // namespace zkp::cluster::consensus::raft
