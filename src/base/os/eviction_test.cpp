#include "base/os/eviction.h"

#include <fstream>

#include <gtest/gtest.h>

#include "base/os/file.h"
#include "base/os/new_file.h"
#include "base/os/test_files.h"

namespace zkp::base {
namespace {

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
