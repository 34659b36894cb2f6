#include "cluster/gateway/requests/fingerprints.h"

#include <fstream>

#include "base/os/system_random.h"
#include "base/os/test_files.h"

namespace zkp::cluster::gateway {
namespace {

TEST(Fingerprints, DependOnTheRequestAndTheKey) {
  const base::TemporaryFolder folder;
  const auto file = folder.path() / "fingerprints.key";
  base::SystemRandom random;
  const Fingerprints made = Fingerprints::from_file(file, random).value();
  const std::string fingerprint = made.compute(base::as_bytes("body"));
  EXPECT_EQ(fingerprint.size(), 64U);
  EXPECT_EQ(fingerprint, Fingerprints::read_file(file).value().compute(base::as_bytes("body")));
  EXPECT_NE(fingerprint, made.compute(base::as_bytes("bodz")));
  const Fingerprints other{base::SecretBytes(Fingerprints::kKeyBytes)};
  EXPECT_NE(fingerprint, other.compute(base::as_bytes("body")));
}

// The test vector of RFC 4231, section 4.3 has a key of 4 bytes, which HMAC pads with zeros.
TEST(Fingerprints, AreHmacSha256) {
  base::Bytes key = base::to_bytes("Jefe");
  key.resize(Fingerprints::kKeyBytes);
  const Fingerprints fingerprints{base::SecretBytes(std::move(key))};
  EXPECT_EQ(fingerprints.compute(base::as_bytes("what do ya want for nothing?")),
            "5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843");
}

TEST(Fingerprints, RejectAKeyOfAnotherSize) {
  const base::TemporaryFolder folder;
  const auto file = folder.path() / "fingerprints.key";
  for (const std::size_t size : {0U, 31U, 33U}) {
    std::ofstream(file) << std::string(size, 'k');
    ASSERT_EQ(::chmod(file.c_str(), 0600), 0);
    EXPECT_EQ(Fingerprints::read_file(file).error().code, base::ErrorCode::data_loss) << size;
  }
}

}  // namespace
}  // namespace zkp::cluster::gateway
