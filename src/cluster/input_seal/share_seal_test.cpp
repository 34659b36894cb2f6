#include <gtest/gtest.h>

#include "base/hex.h"
#include "base/os/system_random.h"
#include "cluster/input_seal/test_keys.h"

namespace zkp::cluster {
namespace {

using base::ErrorCode;

template <class T>
std::optional<ErrorCode> code_of(const base::Result<T>& result) {
  return result.ok() ? std::nullopt : std::optional(result.error().code);
}

class ShareSealTest : public testing::Test {
 protected:
  [[nodiscard]] base::Result<OpenedShare> open(base::ByteView sealed) const {
    return keys_.open_share(zkey_, sealed, base::from_unix_ms(999'999));
  }

  base::SystemRandom random_;
  const InputKeys keys_ = test_input_keys();
  const base::Sha256Digest zkey_ = base::sha256(base::as_bytes("vote.zkey"));
  const ShareHeader header_{.attempt = {1, 2, 3}, .expires_s = 1000};
  const SealedShare sealed_ =
      keys_.seal().encrypt_share(header_, zkey_, base::as_bytes("share"), random_).value();
};

// Clients in other languages write these bytes, too.
TEST_F(ShareSealTest, HasTheDocumentedForm) {
  const base::ByteView bytes(sealed_.bytes);
  EXPECT_EQ(bytes.size(), 8U + 24U + 32U + 5U + 16U);
  EXPECT_EQ(base::to_hex(bytes.first(8)), keys_.seal().key_id());
  EXPECT_EQ(base::to_hex(bytes.subspan(8, 24)), "0102030000000000000000000000000000000000000003e8");
  EXPECT_EQ(share_header_of(bytes).value(), header_);

  base::Bytes associated(bytes.begin() + 8, bytes.begin() + 32);
  associated.insert(associated.end(), zkey_.begin(), zkey_.end());
  base::HpkeReplyKey answer_key;
  const base::SecretBytes private_key(base::Bytes(base::kHpkeKeyBytes, 7));
  const auto share = base::hpke_open(private_key, bytes.subspan(32),
                                     {.info = "zkp-network share",
                                      .associated = base::as_text(associated),
                                      .reply = "zkp-network answer"},
                                     &answer_key);
  EXPECT_EQ(base::as_text(share.value().reveal()), "share");
  const base::Bytes answer = base::hpke_seal_reply(answer_key, base::as_bytes("answer"), random_);
  EXPECT_EQ(base::as_text(base::hpke_open_reply(sealed_.answer_key, answer).value().reveal()),
            "answer");
}

TEST_F(ShareSealTest, OpensWithTheKeyThatAnswers) {
  const OpenedShare opened = open(sealed_.bytes).value();
  EXPECT_EQ(base::as_text(opened.share.reveal()), "share");
  const base::Bytes answer =
      base::hpke_seal_reply(opened.answer_key, base::as_bytes("answer"), random_);
  EXPECT_EQ(base::as_text(base::hpke_open_reply(sealed_.answer_key, answer).value().reveal()),
            "answer");
}

TEST_F(ShareSealTest, RejectsChangedBytes) {
  for (std::size_t i = 0; i < sealed_.bytes.size(); ++i) {
    base::Bytes changed = sealed_.bytes;
    changed[i] ^= 1;
    EXPECT_FALSE(open(changed).ok()) << i;
    EXPECT_FALSE(open(base::ByteView(sealed_.bytes).first(i)).ok()) << i;
  }
}

TEST_F(ShareSealTest, RejectsExpiredSharesAndOtherProvingKeys) {
  EXPECT_EQ(code_of(keys_.open_share(zkey_, sealed_.bytes, base::from_unix_ms(1'000'000))),
            ErrorCode::deadline_exceeded);
  const auto other = base::sha256(base::as_bytes("other.zkey"));
  EXPECT_EQ(code_of(keys_.open_share(other, sealed_.bytes, base::from_unix_ms(0))),
            ErrorCode::data_loss);
}

// A worker that mistook a share for inputs would run the circuit's program on it.
TEST_F(ShareSealTest, AShareCannotBeOpenedAsInputs) {
  const InputOwner owner{{}, statement::kDefaultProject, "merkle_tree/3,2"};
  EXPECT_EQ(code_of(keys_.open(owner, sealed_.bytes)), ErrorCode::data_loss);
}

}  // namespace
}  // namespace zkp::cluster
