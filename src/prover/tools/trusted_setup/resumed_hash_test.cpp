#include "prover/tools/trusted_setup/resumed_hash.h"

#include <gtest/gtest.h>

#include "base/random.h"

namespace zkp::prover::tools::trusted_setup {
namespace {

// The reference is OpenSSL's hash of the whole input.
TEST(ResumedHash, EqualsTheHashOfTheWholeInput) {
  base::SeededRandom random(1);
  for (const std::size_t size : {0U, 1U, 127U, 128U, 129U, 255U, 256U, 257U, 1000U}) {
    base::Bytes bytes(size);
    random.fill(bytes);
    Transcript transcript;
    transcript.add(bytes);
    const TranscriptHash want = transcript.finish();
    for (std::size_t split = 0; split <= size; ++split) {
      const SavedHash saved = continue_hash(begin_hash(), base::ByteView(bytes).first(split));
      ASSERT_TRUE(is_saved_hash(saved));
      EXPECT_EQ(resume_hash(saved, base::ByteView(bytes).subspan(split)), want) << size << split;
    }
  }
}

TEST(ResumedHash, RefusesInvalidByteCounts) {
  SavedHash saved = begin_hash();
  saved[200] = 129;  // That is more than a block.
  EXPECT_FALSE(is_saved_hash(saved));
  saved[200] = 128;
  EXPECT_TRUE(is_saved_hash(saved));
  saved[192] = 1;  // That is not a number of whole blocks.
  EXPECT_FALSE(is_saved_hash(saved));
}

}  // namespace
}  // namespace zkp::prover::tools::trusted_setup
