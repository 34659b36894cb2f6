#include "base/os/block_cache.h"

#include <algorithm>
#include <random>
#include <thread>
#include <vector>

#include <gtest/gtest.h>

namespace zkp::base {
namespace {

// Each of these blocks has its size in its second word, so that the tests can count bytes.
std::atomic<std::size_t> allocated_bytes = 0;

std::size_t* allocate_block(std::size_t size) {
  auto* const block = new std::size_t[BlockCache::padded(size) / sizeof(std::size_t)];
  allocated_bytes += block[1] = BlockCache::padded(size);
  return block;
}

void release_block(void* block) {
  allocated_bytes -= static_cast<std::size_t*>(block)[1];
  delete[] static_cast<std::size_t*>(block);
}

std::size_t any_size(std::mt19937& random) {
  return std::max(BlockCache::kMinBlockBytes,
                  (random() % BlockCache::kMaxBlockBytes + 1) >> (random() % 14));
}

class BlockCacheTest : public testing::Test {
 protected:
  void TearDown() override {
    for (std::size_t size = BlockCache::kMinBlockBytes; BlockCache::accepts(size);
         size = BlockCache::padded(size) + 1) {
      while (void* const block = cache_.take(size)) release_block(block);
    }
    EXPECT_EQ(allocated_bytes, 0U);
  }

  BlockCache cache_{release_block};
};

TEST_F(BlockCacheTest, PadsEachSizeByAtMostAnEighth) {
  for (std::size_t size = BlockCache::kMinBlockBytes; BlockCache::accepts(size); ++size) {
    const std::size_t padded = BlockCache::padded(size);
    if (padded < size || padded > size + size / 8) FAIL() << size << " becomes " << padded;
  }
}

TEST_F(BlockCacheTest, GivesABlockOnceForASimilarSize) {
  void* const block = allocate_block(100'000);
  cache_.keep(block, 100'000);
  EXPECT_EQ(cache_.take(120'000), nullptr);
  EXPECT_EQ(cache_.take(101'000), block);
  EXPECT_EQ(cache_.take(101'000), nullptr);
  release_block(block);
}

TEST_F(BlockCacheTest, AFullCacheMakesRoomForNewSizes) {
  for (int i = 0; i < 40; ++i) cache_.keep(allocate_block(1 << 20), 1 << 20);
  EXPECT_EQ(allocated_bytes, BlockCache::kMaxKeptBytes);
  void* const block = allocate_block(3 << 20);
  cache_.keep(block, 3 << 20);
  EXPECT_EQ(allocated_bytes, BlockCache::kMaxKeptBytes);
  EXPECT_EQ(cache_.take(3 << 20), block);
  release_block(block);
}

TEST_F(BlockCacheTest, ThreadsGetBlocksOfTheirOwnAndOfTheRightSize) {
  const auto work = [&](unsigned seed) {
    std::mt19937 random(seed);
    for (int i = 0; i < 5000; ++i) {
      const std::size_t size = any_size(random);
      auto* block = static_cast<std::size_t*>(cache_.take(size));
      if (block == nullptr) block = allocate_block(size);
      block[2] = seed;
      std::this_thread::yield();
      EXPECT_EQ(block[1], BlockCache::padded(size));
      EXPECT_EQ(block[2], seed);
      cache_.keep(block, size);
    }
  };
  std::vector<std::thread> threads;
  for (unsigned seed = 0; seed < 4; ++seed) threads.emplace_back(work, seed);
  for (std::thread& thread : threads) thread.join();
  EXPECT_LE(allocated_bytes, BlockCache::kMaxKeptBytes);
}

}  // namespace
}  // namespace zkp::base
