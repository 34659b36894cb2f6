#include "cluster/worker/artifact_files.h"

#include <atomic>
#include <random>

#include <gmock/gmock.h>

#include "base/crypto/sha256.h"
#include "base/os/test_files.h"

namespace zkp::cluster::worker {
namespace {

// All sizes are in blocks. The disk keeps one of its 16 blocks free for results.
class ArtifactFilesTest : public testing::Test {
 protected:
  static constexpr std::uint64_t kBlock = 4096, kDiskBlocks = 16;

  void SetUp() override { restart(); }
  void restart(std::uint64_t max_blocks = 1000) {
    const auto measure = [this] {
      const std::uint64_t free = (kDiskBlocks - std::min(kDiskBlocks, used() + foreign)) * kBlock;
      return std::filesystem::space_info{kDiskBlocks * kBlock, free, free};
    };
    const auto fetch = [this](const std::string& digest, std::uint64_t offset, const Sink& sink,
                              const std::stop_token&) -> base::Status {
      const base::ByteView content = base::as_bytes(contents.at(digest));
      for (; offset < content.size(); offset += kBlock) {
        ZKP_CHECK(sink(content.subspan(offset, std::min(kBlock, content.size() - offset))));
        peak = std::max(peak, used());
      }
      return {};
    };
    files = ArtifactFiles::open({.folder = artifacts,
                                 .max_bytes = max_blocks * kBlock,
                                 .programs_folder = programs,
                                 .kept_folders = {results},
                                 .measure = measure},
                                fetch)
                .value();
  }
  std::uint64_t used() const {
    std::uint64_t bytes = 0;
    for (const auto& entry : std::filesystem::recursive_directory_iterator(folder.path())) {
      if (entry.is_regular_file()) bytes += entry.file_size();
    }
    return bytes / kBlock;
  }
  // Makes all files older, so that their order does not depend on the resolution of file times.
  void wait(std::chrono::minutes time = std::chrono::minutes(1)) const {
    for (const auto& entry : std::filesystem::recursive_directory_iterator(folder.path())) {
      std::filesystem::last_write_time(entry, entry.last_write_time() - time);
    }
  }
  // A file consists of one letter, by which on_disk() names it.
  base::Result<PinnedFile> get(char letter, std::uint64_t blocks) {
    wait();
    const std::string content(blocks * kBlock, letter);
    const std::string digest = base::digest_name(base::sha256(base::as_bytes(content)));
    contents[digest] = content;
    return files->get(digest, {});
  }
  base::Result<PinnedFile> store(const char* project, char letter, std::uint64_t blocks,
                                 const char* suffix = ".prepared") {
    wait();
    return files->store_derived(std::string("sha256:") + letter + suffix, project,
                                base::as_bytes(std::string(blocks * kBlock, letter)), {});
  }
  std::string on_disk() const {
    std::string letters;
    for (const auto& entry : std::filesystem::recursive_directory_iterator(folder.path())) {
      if (entry.is_regular_file()) letters += base::read_file(entry).value().substr(0, 1);
    }
    std::ranges::sort(letters);
    return letters;
  }
  static void put(const std::filesystem::path& file, char letter, std::uint64_t blocks) {
    std::filesystem::create_directories(file.parent_path());
    ASSERT_TRUE(base::write_file(file, base::as_bytes(std::string(blocks * kBlock, letter))).ok());
  }

  base::TemporaryFolder folder;
  const std::filesystem::path artifacts = folder.path() / "artifacts",
                              programs = folder.path() / "programs",
                              results = folder.path() / "results";
  std::map<std::string, std::string> contents;
  std::uint64_t foreign = 0, peak = 0;  // Other programs have `foreign` blocks of the disk.
  std::unique_ptr<ArtifactFiles> files;
};

TEST_F(ArtifactFilesTest, EvictsAtItsStartAndCountsAllFolders) {
  ASSERT_TRUE(get('a', 3).ok());
  put(programs / "1.steps", 's', 3);
  put(artifacts / "2.part", 'p', 3);
  put(artifacts / "3.prepared.0123.unfinished", 'u', 3);
  put(results / "4", 'r', 3);
  restart(15);
  EXPECT_EQ(on_disk(), "aprsu");
  EXPECT_TRUE(files->find_derived("sha256:1.steps", "x").ok());
  restart(6);
  EXPECT_EQ(on_disk(), "ar");
  restart(1);
  EXPECT_EQ(on_disk(), "r");
}

TEST_F(ArtifactFilesTest, EvictsBeforeItWritesAndLeavesRoomForResults) {
  for (const char letter : {'a', 'b', 'c', 'a', 'd'}) ASSERT_TRUE(get(letter, 5).ok());
  EXPECT_EQ(on_disk(), "acd");
  EXPECT_EQ(peak, 15U);
  foreign = 4;
  restart();
  EXPECT_EQ(on_disk(), "ad");
}

TEST_F(ArtifactFilesTest, CachesGiveWayToTaskFilesAndNeverReplaceThem) {
  ASSERT_TRUE(get('a', 5).ok());
  ASSERT_TRUE(store("x", 'p', 5).ok());
  ASSERT_TRUE(store("x", 's', 5, ArtifactFiles::kUnrolledSuffix).ok());
  ASSERT_TRUE(get('b', 5).ok());
  EXPECT_EQ(on_disk(), "abs");
  EXPECT_TRUE(should_decline(store("x", 'q', 6).error()));
  EXPECT_EQ(on_disk(), "abs");
}

TEST_F(ArtifactFilesTest, TheProjectWithMostCachesLosesThemFirst) {
  ASSERT_TRUE(store("modest", 'm', 3).ok());
  for (const char letter : {'1', '2', '3', '4', '5'}) ASSERT_TRUE(store("greedy", letter, 4).ok());
  EXPECT_EQ(on_disk(), "345m");
  ASSERT_TRUE(store("modest", 'n', 3).ok());
  EXPECT_EQ(on_disk(), "45mn");
  ASSERT_TRUE(get('a', 3).ok());
  EXPECT_EQ(on_disk(), "5amn");
}

TEST_F(ArtifactFilesTest, AFileThatWasNotUsedForADayGoesFirst) {
  ASSERT_TRUE(get('a', 5).ok());
  wait(std::chrono::hours(25));
  for (const char letter : {'p', 'q', 'r'}) ASSERT_TRUE(store("x", letter, 5).ok());
  EXPECT_EQ(on_disk(), "pqr");
}

TEST_F(ArtifactFilesTest, AMappedFileStaysAndCounts) {
  const auto held = get('a', 10);
  const auto refused = get('b', 6);
  ASSERT_FALSE(refused.ok());
  EXPECT_TRUE(should_decline(refused.error()));
  EXPECT_THAT(refused.error().message, testing::HasSubstr("No space left on device"));
  EXPECT_EQ(on_disk(), "a");
}

TEST_F(ArtifactFilesTest, AFileThatIsLargerThanTheDiskEvictsOthersOnlyOnce) {
  EXPECT_FALSE(get('z', 20).ok());
  ASSERT_TRUE(get('a', 5).ok());
  EXPECT_FALSE(get('z', 20).ok());
  EXPECT_EQ(on_disk(), "a");
}

TEST_F(ArtifactFilesTest, EvictsAndGoesOnIfTheDiskIsFullUnexpectedly) {
  static std::atomic<int> writes;
  const base::FileFault quota{
      "a quota", "", {.write = [](int file, const void* bytes, std::size_t size) -> ssize_t {
        if (++writes == 2) return ::write(file, bytes, size / 2);
        if (writes != 3) return ::write(file, bytes, size);
        errno = EDQUOT;
        return -1;
      }}};
  ASSERT_TRUE(store("x", 'p', 2).ok());
  writes = 0;
  const base::InjectedFault injected(quota);
  EXPECT_TRUE(get('a', 3).ok());
  EXPECT_EQ(on_disk(), "a");
}

TEST_F(ArtifactFilesTest, StaysWithinTheSmallerOfDiskAndLimit) {
  for (const std::uint64_t limit : {10U, 1000U}) {
    restart(limit);
    std::mt19937 random(limit);
    for (int step = 0; step < 60; ++step) {
      const auto letter = static_cast<char>('a' + random() % 12);
      const std::uint64_t blocks = 1 + random() % 6;
      if (random() % 2 == 0) {
        ASSERT_TRUE(get(letter, blocks).ok()) << step;
      } else {
        (void)store(random() % 3 == 0 ? "x" : "y", letter, blocks);
      }
      ASSERT_LE(std::max(peak, used()), std::min(limit, kDiskBlocks - 1)) << step;
    }
  }
}

}  // namespace
}  // namespace zkp::cluster::worker
