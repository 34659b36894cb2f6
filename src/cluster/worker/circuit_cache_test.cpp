#include "cluster/worker/circuit_cache.h"

#include <chrono>
#include <filesystem>
#include <fstream>
#include <set>

#include <gtest/gtest.h>

#include "cluster/store/memory/memory_artifacts.h"
#include "cluster/worker/test_leader.h"

namespace zkp::cluster::worker {
namespace {

using proofs::FileKind;

class CircuitCacheTest : public testing::Test {
 protected:
  void SetUp() override {
    for (const std::uint32_t size : {1U, 2U, 3U}) {
      const auto made = test_prover().make_key({"test", {size}}, test_prover().new_job());
      ASSERT_TRUE(made.ok());
      digests.push_back(store_file(*artifacts, made->key));
    }
  }
  std::unique_ptr<CircuitCache> open(std::uint64_t max_memory, std::uint64_t max_disk) {
    return std::move(CircuitCache::open(
                         {.folder = folder.path(),
                          .max_disk_bytes = max_disk,
                          .max_key_memory_bytes = max_memory},
                         test_prover(),
                         [this](const std::string& digest, std::uint64_t offset,
                                const ArtifactFiles::Sink& sink,
                                const std::stop_token&) { return fetch(digest, offset, sink); }))
        .value();
  }
  base::Status fetch(const std::string& digest, std::uint64_t offset,
                     const ArtifactFiles::Sink& sink) {
    ++fetches;
    offsets.push_back(offset);
    ZKP_TRY(base::Bytes bytes, artifacts->read(digest, offset, 1 << 20));
    if (damage) bytes[0] ^= 1;
    if (break_after != 0 && bytes.size() > break_after) {
      bytes.resize(break_after);
      ZKP_CHECK(sink(bytes));
      return base::Error{base::ErrorCode::unavailable, "the connection broke"};
    }
    return sink(bytes);
  }

  base::TemporaryFolder folder;
  std::unique_ptr<store::ArtifactStore> artifacts = store::make_memory_artifacts();
  std::vector<std::string> digests;
  int fetches = 0;
  std::vector<std::uint64_t> offsets;
  bool damage = false;
  std::size_t break_after = 0;
};

TEST_F(CircuitCacheTest, FetchesOnceAndFindsTheFileAgain) {
  {
    const auto cache = open(1 << 28, 1 << 28);
    ASSERT_TRUE(cache->get(FileKind::key, digests[0], {}).ok());
    ASSERT_TRUE(cache->get(FileKind::key, digests[0], {}).ok());
    EXPECT_EQ(cache->loaded_keys(), std::vector{digests[0]});
  }
  ASSERT_TRUE(open(1 << 28, 1 << 28)->get(FileKind::key, digests[0], {}).ok());
  EXPECT_EQ(fetches, 1);
}

TEST_F(CircuitCacheTest, ResumesABrokenTransfer) {
  break_after = 700;
  ASSERT_TRUE(open(1 << 28, 1 << 28)->get(FileKind::key, digests[0], {}).ok());
  EXPECT_GT(fetches, 2);
}

// The partial file is what a process leaves if it is killed during a transfer.
TEST_F(CircuitCacheTest, ResumesTheTransferOfAnEarlierProcess) {
  const std::string part = folder.path() / (digests[0].substr(7) + ".part");
  base::Bytes beginning = artifacts->read(digests[0], 0, 700).value();
  std::ofstream(part, std::ios::binary)
      .write(reinterpret_cast<const char*>(beginning.data()),
             static_cast<std::streamsize>(beginning.size()));
  ASSERT_TRUE(open(1 << 28, 1 << 28)->get(FileKind::key, digests[0], {}).ok());
  EXPECT_EQ(offsets, std::vector<std::uint64_t>{700});
}

TEST_F(CircuitCacheTest, ContinuesATransferAfterTheDiskFailed) {
  const std::filesystem::path file = folder.path() / digests[0].substr(7);
  for (const base::FileFault& fault : base::file_faults()) {
    SCOPED_TRACE(fault.name);
    const auto cache = open(1 << 28, 1 << 28);
    {
      const base::InjectedFault injected(fault);
      const auto failed = cache->get(FileKind::key, digests[0], {});
      ASSERT_FALSE(failed.ok());
      EXPECT_EQ(failed.error().code, base::ErrorCode::internal);
      EXPECT_NE(failed.error().message.find(file.native()), std::string::npos);
      EXPECT_NE(failed.error().message.find(fault.reason), std::string::npos);
    }
    EXPECT_FALSE(std::filesystem::exists(file));
    EXPECT_TRUE(cache->get(FileKind::key, digests[0], {}).ok());
    EXPECT_TRUE(std::filesystem::remove(file));
  }
}

TEST_F(CircuitCacheTest, AKeyInUseStaysInMemoryAndOnTheDisk) {
  const auto cache = open(1, 1);
  const proofs::LoadedFileRef held = cache->get(FileKind::key, digests[0], {}).value();
  ASSERT_TRUE(cache->get(FileKind::key, digests[1], {}).ok());
  ASSERT_TRUE(cache->get(FileKind::key, digests[2], {}).ok());
  EXPECT_EQ(cache->loaded_keys(), (std::vector{digests[2], digests[0]}));
  EXPECT_TRUE(std::filesystem::exists(folder.path() / digests[0].substr(7)));
}

TEST_F(CircuitCacheTest, EvictsPartialDownloads) {
  std::ofstream(folder.path() / (std::string(64, 'a') + ".part")) << "some bytes";
  const auto cache = open(1 << 28, 1);
  ASSERT_TRUE(cache->get(FileKind::key, digests[0], {}).ok());
  EXPECT_EQ(std::distance(std::filesystem::directory_iterator(folder.path()),
                          std::filesystem::directory_iterator()),
            1);
}

// A mapped file keeps its disk space when it is removed.
TEST_F(CircuitCacheTest, KeysInMemoryAndFilesShareTheDiskLimit) {
  const auto size_of = [&](const std::string& digest) {
    return artifacts->read(digest, 0, 1 << 20).value().size();
  };
  const std::uint64_t max_disk = 2 * size_of(digests[2]);
  ASSERT_GT(size_of(digests[0]) + size_of(digests[1]) + size_of(digests[2]), max_disk);
  const auto cache = open(1 << 28, max_disk);
  for (const std::string& digest : digests) {
    ASSERT_TRUE(cache->get(FileKind::key, digest, {}).ok());
    std::set<std::string> on_disk;
    for (const std::string& key : cache->loaded_keys()) on_disk.insert(key.substr(7));
    for (const auto& [name, content] : base::files_in(folder.path())) on_disk.insert(name);
    std::uint64_t sum = 0;
    for (const std::string& name : on_disk) sum += size_of("sha256:" + name);
    EXPECT_LE(sum, max_disk);
  }
}

TEST_F(CircuitCacheTest, AKeyInMemoryCountsAsUsedWithoutACallToTheDisk) {
  const auto cache = open(1 << 28, 1 << 28);
  ASSERT_TRUE(cache->get(FileKind::key, digests[0], {}).ok());
  const std::filesystem::path file = folder.path() / digests[0].substr(7);
  const auto long_ago = std::filesystem::last_write_time(file) - std::chrono::hours(1);
  std::filesystem::last_write_time(file, long_ago);
  ASSERT_TRUE(cache->get(FileKind::key, digests[0], {}).ok());
  EXPECT_EQ(cache->key_loads(), 1U);
  EXPECT_EQ(std::filesystem::last_write_time(file), long_ago);
  ASSERT_TRUE(cache->get(FileKind::key, digests[1], {}).ok());
  EXPECT_GT(std::filesystem::last_write_time(file), long_ago);
}

TEST_F(CircuitCacheTest, FetchesAgainWhatTheDiskCannotRead) {
  ASSERT_TRUE(open(1 << 28, 1 << 28)->get(FileKind::key, digests[0], {}).ok());
  const auto cache = open(1 << 28, 1 << 28);
  {
    const base::FileFault bad_sector{"a sector is bad",
                                     "Input/output error",
                                     {.pread = [](int, void*, std::size_t, off_t) -> ssize_t {
                                       errno = EIO;
                                       return -1;
                                     }}};
    const base::InjectedFault injected(bad_sector);
    const auto damaged = cache->get(FileKind::key, digests[0], {});
    ASSERT_FALSE(damaged.ok());
    EXPECT_EQ(damaged.error().code, base::ErrorCode::data_loss);
  }
  EXPECT_TRUE(cache->get(FileKind::key, digests[0], {}).ok());
  EXPECT_EQ(fetches, 2);
}

TEST_F(CircuitCacheTest, RejectsWrongContentAndInvalidDigests) {
  damage = true;
  const auto cache = open(1 << 28, 1 << 28);
  const auto damaged = cache->get(FileKind::key, digests[0], {});
  ASSERT_FALSE(damaged.ok());
  EXPECT_EQ(damaged.error().code, base::ErrorCode::data_loss);
  damage = false;
  EXPECT_TRUE(cache->get(FileKind::key, digests[0], {}).ok());

  for (const char* digest : {"", "sha256:", "sha256:../../etc/passwd", "md5:00"}) {
    const auto refused = cache->get(FileKind::key, digest, {});
    ASSERT_FALSE(refused.ok()) << digest;
    EXPECT_EQ(refused.error().code, base::ErrorCode::invalid_argument) << digest;
  }
}

TEST_F(CircuitCacheTest, EvictsTheLeastRecentlyUsedFile) {
  const auto cache = open(1, 1);
  ASSERT_TRUE(cache->get(FileKind::key, digests[0], {}).ok());
  ASSERT_TRUE(cache->get(FileKind::key, digests[1], {}).ok());
  EXPECT_EQ(cache->loaded_keys(), std::vector{digests[1]});
  ASSERT_TRUE(cache->get(FileKind::key, digests[0], {}).ok());
  EXPECT_EQ(fetches, 3);
}

}  // namespace
}  // namespace zkp::cluster::worker
