#include "base/crypto/hpke.h"

#include <algorithm>

#include <gtest/gtest.h>

#include "base/hex.h"

namespace zkp::base::hpke_test {
namespace {

// This generator always returns the bytes that it was constructed with.
class FixedRandom final : public Random {
 public:
  explicit FixedRandom(Bytes bytes) : bytes_(std::move(bytes)) {}
  void fill(std::span<std::uint8_t> out) override {
    ASSERT_EQ(out.size(), bytes_.size());
    std::ranges::copy(bytes_, out.begin());
  }

 private:
  Bytes bytes_;
};

SecretBytes key_of(std::uint8_t byte) { return SecretBytes(Bytes(kHpkeKeyBytes, byte)); }

void expect_closed(const Result<SecretBytes>& opened) {
  ASSERT_FALSE(opened.ok());
  EXPECT_EQ(opened.error().code, ErrorCode::data_loss);
}

// The values are from RFC 9180, appendix A.2.1: base mode, sequence number 0.
TEST(Hpke, KnownAnswer) {
  const HpkeContext context{.info = "Ode on a Grecian Urn", .associated = "Count-0"};
  const std::string plain = "Beauty is truth, truth beauty";
  const SecretBytes recipient(
      *from_hex("8057991eef8f1f1af18f4a9491d16a1ce333f695d4db8e38da75975c4478e0fb"));
  FixedRandom random(*from_hex("f4ec9b33b792c372c1d2c2063507b684ef925b8c75a42dbcbf57d63ccd381600"));
  const HpkePublicKey public_key = hpke_public_key(recipient);
  EXPECT_EQ(to_hex(public_key), "4310ee97d88cc1f088a5576c77ab0cf5c3ac797f3d95139c6c84b5429c59662a");
  const auto sealed = hpke_seal(public_key, as_bytes(plain), context, random);
  ASSERT_TRUE(sealed.ok());
  EXPECT_EQ(to_hex(*sealed),
            "1afa08d3dec047a643885163f1180476fa7ddb54c6a8029ea33f95796bf2ac4a"
            "1c5250d8034ec2b784ba2cfd69dbdb8af406cfe3ff938e131f0def8c8b"
            "60b4db21993c62ce81883d2dd1b51a28");
  const auto opened = hpke_open(recipient, *sealed, context);
  ASSERT_TRUE(opened.ok());
  EXPECT_EQ(as_text(opened->reveal()), plain);
}

// The values are from RFC 9180, appendix A.2.1.2.
TEST(Hpke, ExportsTheRfcsSecrets) {
  const SecretBytes recipient(
      *from_hex("8057991eef8f1f1af18f4a9491d16a1ce333f695d4db8e38da75975c4478e0fb"));
  const Bytes ephemeral =
      *from_hex("f4ec9b33b792c372c1d2c2063507b684ef925b8c75a42dbcbf57d63ccd381600");
  const std::pair<std::string_view, const char*> answers[] = {
      {"", "4bbd6243b8bb54cec311fac9df81841b6fd61f56538a775e7c80a9f40160606e"},
      {{"\0", 1}, "8c1df14732580e5501b00f82b10a1647b40713191b7c1240ac80e2b68808ba69"},
      {"TestContext", "5acb09211139c43b3090489a9da433e8a30ee7188ba8b0a9a1ccf0c229283e53"}};
  for (const auto& [reply, secret] : answers) {
    const HpkeContext context{
        .info = "Ode on a Grecian Urn", .associated = "Count-0", .reply = reply};
    FixedRandom random(ephemeral);
    HpkeReplyKey sender, receiver;
    const Bytes sealed =
        hpke_seal(hpke_public_key(recipient), {}, context, random, &sender).value();
    ASSERT_TRUE(hpke_open(recipient, sealed, context, &receiver).ok());
    EXPECT_EQ(to_hex(sender.secret.reveal()), secret);
    EXPECT_EQ(to_hex(receiver.secret.reveal()), secret);
    EXPECT_EQ(sender.encapsulated, receiver.encapsulated);
    EXPECT_TRUE(std::ranges::equal(sender.encapsulated, ByteView(sealed).first(kHpkeKeyBytes)));
  }
}

// The test vector of RFC 9458 uses AES. This vector was computed with the Python package
// `cryptography`, for the last of the secrets above.
TEST(HpkeReply, KnownAnswer) {
  HpkeReplyKey key;
  std::ranges::copy(*from_hex("1afa08d3dec047a643885163f1180476fa7ddb54c6a8029ea33f95796bf2ac4a"),
                    key.encapsulated.begin());
  key.secret =
      SecretBytes(*from_hex("5acb09211139c43b3090489a9da433e8a30ee7188ba8b0a9a1ccf0c229283e53"));
  const std::string nonce = "000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f";
  FixedRandom random(*from_hex(nonce));
  const std::string plain = "that is all ye know on earth";
  const Bytes sealed = hpke_seal_reply(key, as_bytes(plain), random);
  EXPECT_EQ(to_hex(sealed), nonce +
                                "d2e955135a4772f8870e0c1fc3237ebf0995f0391cb426b69ae01b2b"
                                "ad5b6bbd240792e4b98e2b04c7b373f4");
  EXPECT_EQ(as_text(hpke_open_reply(key, sealed).value().reveal()), plain);
}

TEST(HpkeReply, EveryBitAndTheKeyCount) {
  SeededRandom random(1);
  const HpkeContext context{"test", "task 7", "reply"};
  const HpkePublicKey recipient = hpke_public_key(key_of(1));
  HpkeReplyKey key, other_message, other_application;
  const Bytes message = hpke_seal(recipient, {}, context, random, &key).value();
  ASSERT_TRUE(hpke_seal(recipient, {}, context, random, &other_message).ok());
  ASSERT_TRUE(hpke_open(key_of(1), message, {"test", "task 7", "other"}, &other_application).ok());
  const Bytes sealed = hpke_seal_reply(key, as_bytes("private"), random);
  EXPECT_EQ(sealed.size(), 7U + 48U);
  ASSERT_TRUE(hpke_open_reply(key, sealed).ok());
  expect_closed(hpke_open_reply(other_message, sealed));
  expect_closed(hpke_open_reply(other_application, sealed));
  for (std::size_t i = 0; i < sealed.size(); ++i) {
    expect_closed(hpke_open_reply(key, ByteView(sealed).first(i)));
    for (int bit = 0; bit < 8; ++bit) {
      Bytes damaged = sealed;
      damaged[i] ^= static_cast<std::uint8_t>(1 << bit);
      expect_closed(hpke_open_reply(key, damaged));
    }
  }
}

TEST(Hpke, OpensWhatItClosed) {
  SeededRandom random(1);
  for (const std::size_t size : {0U, 1U, 15U, 16U, 17U, 1000U}) {
    const Bytes plain(size, 0x5a);
    for (const HpkeContext& context : {HpkeContext{}, HpkeContext{"test", "task 7"}}) {
      const Bytes sealed = hpke_seal(hpke_public_key(key_of(1)), plain, context, random).value();
      EXPECT_EQ(sealed.size(), size + 48);
      const auto opened = hpke_open(key_of(1), sealed, context);
      ASSERT_TRUE(opened.ok()) << size;
      EXPECT_TRUE(std::ranges::equal(opened->reveal(), plain));
    }
  }
}

TEST(Hpke, EveryBitCounts) {
  SeededRandom random(1);
  const HpkeContext context{"test", "task 7"};
  const Bytes sealed =
      hpke_seal(hpke_public_key(key_of(1)), as_bytes("private"), context, random).value();
  for (std::size_t bit = 0; bit < 8 * sealed.size(); ++bit) {
    Bytes damaged = sealed;
    damaged[bit / 8] ^= static_cast<std::uint8_t>(1 << (bit % 8));
    expect_closed(hpke_open(key_of(1), damaged, context));
  }
}

TEST(Hpke, KeyContextAndLengthCount) {
  SeededRandom random(1);
  const HpkeContext context{"test", "task 7"};
  const Bytes sealed =
      hpke_seal(hpke_public_key(key_of(1)), as_bytes("private"), context, random).value();
  expect_closed(hpke_open(key_of(2), sealed, context));
  expect_closed(hpke_open(key_of(1), sealed, {"test", "task 8"}));
  expect_closed(hpke_open(key_of(1), sealed, {"text", "task 7"}));
  expect_closed(hpke_open(key_of(1), sealed, {"test", ""}));
  for (std::size_t size = 0; size < sealed.size(); ++size) {
    expect_closed(hpke_open(key_of(1), ByteView(sealed).first(size), context));
  }
  Bytes longer = sealed;
  longer.push_back(0);
  expect_closed(hpke_open(key_of(1), longer, context));
}

// With such a key, anyone could compute the shared secret.
TEST(Hpke, RefusesPublicKeysOfSmallOrder) {
  SeededRandom random(1);
  const auto sealed = hpke_seal(HpkePublicKey{}, as_bytes("private"), {}, random);
  ASSERT_FALSE(sealed.ok());
  EXPECT_EQ(sealed.error().code, ErrorCode::invalid_argument);
  expect_closed(hpke_open(key_of(1), Bytes(48), {}));
}

}  // namespace
}  // namespace zkp::base::hpke_test
