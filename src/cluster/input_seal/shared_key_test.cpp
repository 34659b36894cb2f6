#include "cluster/input_seal/shared_key.h"

#include <gtest/gtest.h>

#include "base/hex.h"
#include "cluster/input_seal/test_keys.h"

// The values come from Node's crypto module. test/releases has data that release 1 itself wrote.
namespace zkp::cluster {
namespace {

TEST(SharedKey, OpensOnlyTheUnchangedInputsOfTheTask) {
  const SharedKey key = test_shared_key();
  const base::Bytes sealed =
      base::from_hex("0101010101010101010101010584eac5f5cbf0b3fa797ff2cd4a0f3cddc3451ae6c7")
          .value();
  EXPECT_EQ(base::as_text(key.open({}, sealed).value().reveal()), "secret");
  base::SeededRandom random(1);
  EXPECT_FALSE(key.open(task::TaskId::make({}, random), sealed).ok());
  for (std::size_t i = 0; i < sealed.size(); ++i) {
    base::Bytes changed = sealed;
    changed[i] ^= 1;
    EXPECT_FALSE(key.open({}, changed).ok()) << i;
    EXPECT_FALSE(key.open({}, base::ByteView(sealed).first(i)).ok()) << i;
  }
}

TEST(SharedKey, AlwaysDerivesTheSameKeys) {
  EXPECT_EQ(base::to_hex(test_shared_key().fingerprint_key().reveal()),
            "359aed0b5dfa1c7599b30064f7874317b218dcad6b092450e4153bde4fbee6b1");
  InputKeys keys = test_input_keys();
  keys.add(test_shared_key().input_keys());
  EXPECT_EQ(keys.key_ids(),
            (std::vector<std::string>{test_input_keys().seal().key_id(), "c7bcbb4a0d460562"}));
}

}  // namespace
}  // namespace zkp::cluster
