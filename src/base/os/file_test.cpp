#include "base/os/file.h"

#include <fstream>

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/os/folder.h"
#include "base/os/new_file.h"
#include "base/os/process.h"
#include "base/os/test_files.h"

namespace zkp::base {
namespace {

namespace fs = std::filesystem;
using testing::HasSubstr;
using Files = std::map<std::string, std::string>;

class FileTest : public testing::Test {
 protected:
  [[nodiscard]] fs::path path(const char* name) const { return folder_.path() / name; }
  [[nodiscard]] Files files() const { return files_in(folder_.path()); }

  TemporaryFolder folder_;
};

TEST_F(FileTest, IsReadInPieces) {
  ASSERT_TRUE(write_file(path("a"), as_bytes("0123456789")).ok());
  const File file = File::open(path("a")).value();
  EXPECT_EQ(file.size_bytes(), 10U);
  Bytes piece(4);
  EXPECT_EQ(file.read(3, piece).value(), 4U);
  EXPECT_EQ(as_text(piece), "3456");
  EXPECT_EQ(file.read(8, piece).value(), 2U);
  EXPECT_EQ(file.read(10, piece).value(), 0U);
}

TEST_F(FileTest, IsReadAsAWholeIfItIsSmall) {
  ASSERT_TRUE(write_file(path("a"), as_bytes("content")).ok());
  EXPECT_EQ(read_file(path("a"), 7).value(), "content");
  const Error error = read_file(path("a"), 6).error();
  EXPECT_EQ(error.code, ErrorCode::too_large);
  EXPECT_EQ(error.message, path("a").string() + ": want at most 6 bytes, got 7");
}

TEST_F(FileTest, AMissingFileIsNotFound) {
  for (const Error& error :
       {File::open(path("missing")).error(), MappedFile::open(path("missing")).error()}) {
    EXPECT_EQ(error.code, ErrorCode::not_found);
    EXPECT_THAT(error.message, HasSubstr("missing: cannot open: No such file"));
  }
}

TEST_F(FileTest, OnlyRegularFilesAreRead) {
  EXPECT_EQ(MappedFile::open(folder_.path()).error().code, ErrorCode::invalid_argument);
#if !defined(_WIN32)
  ASSERT_EQ(::mkfifo(path("pipe").c_str(), 0600), 0);
  EXPECT_EQ(MappedFile::open(path("pipe")).error().code, ErrorCode::invalid_argument);
#endif
}

TEST_F(FileTest, AnEmptyFileIsMapped) {
  ASSERT_TRUE(write_file(path("empty"), {}).ok());
  EXPECT_TRUE(MappedFile::open(path("empty"))->bytes().empty());
}

TEST_F(FileTest, AMovedMappingIsUnmappedOnce) {
  ASSERT_TRUE(write_file(path("a"), as_bytes("content")).ok());
  MappedFile moved = MappedFile::open(path("a")).value();
  moved = MappedFile::open(path("a")).value();
  MappedFile::evict(moved.bytes());
  EXPECT_EQ(as_text(moved.bytes()), "content");
}

TEST_F(FileTest, WritingReplacesTheWholeFileAndItsMode) {
  ASSERT_TRUE(write_file(path("a"), as_bytes("long content")).ok());
  EXPECT_TRUE(others_may_read(path("a")));
  ASSERT_TRUE(write_file(path("a"), as_bytes("short"), kPrivateFileMode).ok());
  EXPECT_FALSE(others_may_read(path("a")));
  EXPECT_EQ(files(), (Files{{"a", "short"}}));
}

TEST_F(FileTest, AReaderKeepsAFileThatIsReplaced) {
  if (kIsWindows) GTEST_SKIP() << "Wine cannot replace a mapped file";
  ASSERT_TRUE(write_file(path("a"), as_bytes("long content")).ok());
  const MappedFile before = MappedFile::open(path("a")).value();
  ASSERT_TRUE(write_file(path("a"), as_bytes("short")).ok());
  EXPECT_EQ(as_text(before.bytes()), "long content");
}

TEST_F(FileTest, IsWrittenIntoTheWorkingFolder) {
  const fs::path before = fs::current_path();
  fs::current_path(folder_.path());
  const Status status = write_file("plain-name", as_bytes("content"));
  fs::current_path(before);
  ASSERT_TRUE(status.ok());
  EXPECT_EQ(files(), (Files{{"plain-name", "content"}}));
}

TEST_F(FileTest, AFailureKeepsTheOldFile) {
  ASSERT_TRUE(write_file(path("a"), as_bytes("old")).ok());
  expect_harmless_faults(folder_.path(),
                         [this] { return write_file(path("a"), as_bytes("new content")); });
  EXPECT_EQ(files(), (Files{{"a", "new content"}}));
}

TEST_F(FileTest, AFullDiskHasACodeOfItsOwn) {
  const InjectedFault full(file_faults().front());
  EXPECT_EQ(write_file(path("a"), as_bytes("content")).error().code, ErrorCode::resource_exhausted);
}

// The file's name may be lost in a crash, so the caller must be told.
TEST_F(FileTest, AFailedSyncOfTheFolderIsAnError) {
  if (kIsWindows) GTEST_SKIP() << "Windows cannot sync a folder";
  const FileFault fault = {
      "the folder cannot be synced", "Input/output error", {.fsync = [](int file) {
        struct stat status{};
        if (::fstat(file, &status) == 0 && !S_ISDIR(status.st_mode)) return 0;
        errno = EIO;
        return -1;
      }}};
  const InjectedFault injected(fault);
  const Status status = write_file(path("a"), as_bytes("content"));
  ASSERT_FALSE(status.ok());
  EXPECT_EQ(status.error().message, folder_.path().string() + ": cannot sync: Input/output error");
}

TEST_F(FileTest, AMissingFolderIsAnError) {
  EXPECT_THAT(write_file(path("no") / "a", {}).error().message,
              HasSubstr((fs::path("no") / "a").string() + ": cannot create: No such file"));
}

TEST_F(FileTest, ANewFileIsVisibleOnceItIsSaved) {
  {
    NewFile file = NewFile::create(path("a")).value();
    ASSERT_TRUE(file.append(as_bytes("one ")).ok());
    ASSERT_TRUE(file.append(as_bytes("two")).ok());
    EXPECT_FALSE(fs::exists(path("a")));
    EXPECT_EQ(as_text(file.map()->bytes()), "one two");
    ASSERT_TRUE(file.save_as(path("b")).ok());
    EXPECT_EQ(files(), (Files{{"b", "one two"}}));
    NewFile given_up = NewFile::create(path("a")).value();
  }
  EXPECT_EQ(files(), (Files{{"b", "one two"}}));
}

TEST_F(FileTest, ANewFileCanKeepAnExistingOne) {
  for (const char* content : {"first", "second"}) {
    NewFile file = NewFile::create(path("a")).value();
    ASSERT_TRUE(file.append(as_bytes(content)).ok());
    EXPECT_TRUE(file.save(NewFile::Existing::keep).ok());
  }
  EXPECT_EQ(files(), (Files{{"a", "first"}}));
}

TEST_F(FileTest, ANewFileCanBeContinued) {
  ASSERT_TRUE(NewFile::resume(path("a.part"))->append(as_bytes("one ")).ok());
  NewFile file = NewFile::resume(path("a.part")).value();
  EXPECT_EQ(file.size_bytes(), 4U);
  ASSERT_TRUE(file.append(as_bytes("two")).ok());
  ASSERT_TRUE(file.save_as(path("a")).ok());
  EXPECT_EQ(files(), (Files{{"a", "one two"}}));
}

TEST_F(FileTest, AnUnnamedFileIsInNoFolder) {
  {
    NewFile file = NewFile::create_unnamed(folder_.path()).value();
    ASSERT_TRUE(file.append(as_bytes("content")).ok());
#if !defined(_WIN32)  // Some of its file systems keep the name until the file is closed.
    EXPECT_TRUE(files().empty());
#endif
    EXPECT_EQ(as_text(file.map()->bytes()), "content");
  }
  EXPECT_TRUE(files().empty());
}

TEST_F(FileTest, UnfinishedFilesAreRemoved) {
  if (kIsWindows) GTEST_SKIP() << "Wine keeps the name of a file that is still open";
  const NewFile unfinished = NewFile::create(path("a")).value();
  ASSERT_TRUE(write_file(path("b"), {}).ok());
  EXPECT_EQ(files().size(), 2U);
  ASSERT_TRUE(remove_unfinished_files(folder_.path()).ok());
  EXPECT_EQ(files(), (Files{{"b", ""}}));
}

TEST_F(FileTest, AFolderIsLockedOnce) {
  const fs::path folder = path("data") / "node";
  {
    const FolderLock lock = FolderLock::take(folder).value();
    EXPECT_FALSE(others_may_read(folder));
    const auto second = FolderLock::take(folder);
    ASSERT_FALSE(second.ok());
    EXPECT_EQ(second.error().code, ErrorCode::unavailable);
    EXPECT_THAT(second.error().message,
                HasSubstr(fmt::format("node: process {} uses this folder", process_id())));
  }
  EXPECT_TRUE(FolderLock::take(folder).ok());
}

// Files on a tmpfs count as shared memory. Returns 0 if the kernel does not tell.
long resident_kib_of_files() {
  std::ifstream status("/proc/self/status");
  long kib = 0;
  for (std::string word; status >> word;) {
    if ((word == "RssFile:" || word == "RssShmem:") && status >> word) kib += std::stol(word);
  }
  return kib;
}

TEST(Eviction, ReachesBackButNotBeforeTheFile) {
  const Bytes memory(4 << 20);
  const ByteView whole = memory;
  EXPECT_EQ(bytes_to_evict(whole, whole.subspan(5, 7)).data(), whole.data());
  EXPECT_EQ(bytes_to_evict(whole, whole.subspan(5, 7)).size(), 12U);
  const ByteView last = bytes_to_evict(whole, whole.last(1));
  EXPECT_EQ(&last.back(), &whole.back());
  EXPECT_GT(last.size(), 2U << 20);
  EXPECT_LT(last.size(), 3U << 20);
}

TEST(Eviction, LeavesNothingBehindAReader) {
  if (kIsWindows) GTEST_SKIP() << "Wine does not evict pages";
  if (resident_kib_of_files() == 0) GTEST_SKIP() << "the kernel does not report resident memory";
  const TemporaryFolder folder;
  const Bytes ones(1 << 20, 1);
  NewFile file = NewFile::create(folder.path() / "large").value();
  for (int i = 0; i < 64; ++i) ASSERT_TRUE(file.append(ones).ok());
  ASSERT_TRUE(file.save(NewFile::Existing::keep).ok());

  const MappedFile mapped = MappedFile::open(folder.path() / "large").value();
  const long before_kib = resident_kib_of_files();
  for (ByteView rest = mapped.bytes(); !rest.empty();) {
    const ByteView piece = rest.first(std::min<std::size_t>(rest.size(), 700'000));
    ASSERT_EQ(piece.front() + piece.back(), 2);
    MappedFile::evict(bytes_to_evict(mapped.bytes(), piece));
    rest = rest.subspan(piece.size());
  }
  EXPECT_LT(resident_kib_of_files() - before_kib, 8 << 10);
}

}  // namespace
}  // namespace zkp::base
