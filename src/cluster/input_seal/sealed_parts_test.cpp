#include "cluster/input_seal/sealed_parts.h"

#include <gtest/gtest.h>

#include "cluster/input_seal/test_keys.h"

namespace zkp::cluster {
namespace {

class SealedPartsTest : public testing::Test {
 protected:
  void seal(std::size_t size_bytes, std::size_t part_bytes) {
    parts_ = {size_bytes, part_bytes};
    inputs_.resize(size_bytes);
    random_.fill(inputs_);
    sealed_.clear();
    InputOwner owner = owner_;
    for (std::size_t n = 0; n < parts_.count(); ++n) {
      owner.part = InputOwner::Part{n, n + 1 == parts_.count()};
      const auto part = base::ByteView(inputs_).subspan(n * part_bytes, parts_.bytes_of(n));
      sealed_.push_back(keys_.seal().encrypt(owner, part, random_).value());
    }
  }
  base::Result<base::SecretBytes> open() {
    return open_parts(keys_, owner_, parts_, [&](std::size_t n) { return sealed_.at(n); });
  }

  base::SeededRandom random_{32};
  const InputKeys keys_ = test_input_keys();
  InputOwner owner_{{}, statement::kDefaultProject, "default:vote@1", "sha256:k", "sha256:p"};
  task::Parts parts_;
  base::Bytes inputs_;
  std::vector<base::Bytes> sealed_;
};

TEST_F(SealedPartsTest, RoundTripsAllSizes) {
  for (int round = 0; round < 40; ++round) {
    seal(1 + random_.next_u64() % 24, 1 + random_.next_u64() % 8);
    EXPECT_TRUE(std::ranges::equal(open().value().reveal(), inputs_));
    EXPECT_EQ(read_parts_reference(write_parts_reference(parts_)), parts_);
  }
}

TEST_F(SealedPartsTest, PartsCannotBeReorderedDroppedOrMoved) {
  seal(12, 4);
  std::swap(sealed_[0], sealed_[1]);
  EXPECT_FALSE(open().ok());
  seal(12, 4);
  parts_.size_bytes = 8;
  EXPECT_FALSE(open().ok());
  parts_ = {11, 4};
  EXPECT_FALSE(open().ok());
  seal(4, 4);
  EXPECT_FALSE(keys_.open(owner_, sealed_[0]).ok());
  owner_.key_digest = "sha256:one that shows the witness";
  EXPECT_FALSE(open().ok());
}

TEST_F(SealedPartsTest, AReferenceHasSensibleSizes) {
  for (const task::Parts parts : {task::Parts{0, 1}, {1, 0}, {UINT64_MAX, 1}}) {
    EXPECT_EQ(read_parts_reference(write_parts_reference(parts)), std::nullopt);
  }
  seal(1, 1);
  EXPECT_EQ(read_parts_reference(sealed_[0]), std::nullopt);
}

}  // namespace
}  // namespace zkp::cluster
