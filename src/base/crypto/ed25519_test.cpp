#include "base/crypto/ed25519.h"

#include <algorithm>

#include <gtest/gtest.h>

#include "base/hex.h"

namespace zkp::base::ed25519 {
namespace {

// The values are those of RFC 8032, section 7.1, test 2.
TEST(Ed25519, HasTheResultsOfItsStandard) {
  PrivateKey key;
  std::ranges::copy(
      from_hex("4ccd089b28ff96da9db6c346ec114e0f5b8a319f35aba624da8cf6ed4fb8a6fb").value(),
      key.reveal_mutable().begin());
  const Bytes public_key = public_key_of(key), message = {0x72}, signature = sign(key, message);
  EXPECT_EQ(to_hex(public_key), "3d4017c3e843895a92b70aa74d1b7ebc9c982ccf2ec4968cc0cd55f12af4660c");
  EXPECT_EQ(to_hex(signature),
            "92a009a9f0d4cab8720e820b5f642540a2b27b5416503f8fb3762223ebdb69da"
            "085ac1e43e15996e458f3613d0f11d8c387b2eaeb4302aeeb00d291612bb0c00");
  EXPECT_TRUE(is_signed_by(public_key, {message, signature}));
  EXPECT_FALSE(is_signed_by(public_key, {Bytes{0x73}, signature}));
  EXPECT_FALSE(is_signed_by(public_key, {message, ByteView(signature).first(63)}));
  EXPECT_FALSE(is_signed_by(ByteView(public_key).first(31), {message, signature}));
}

}  // namespace
}  // namespace zkp::base::ed25519
