#include "cluster/worker/fetching.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/os/test_files.h"
#include "cluster/worker/artifact_files.h"
#include "io/s3/errors.h"

namespace zkp::cluster::worker {
namespace {

TEST(FetchingTest, GivesUpOnStorageOnlyWithoutProgress) {
  std::vector<std::uint64_t> offsets;
  const auto fetch = [&](const std::string&, std::uint64_t offset, const Sink& sink,
                         const std::stop_token&) -> base::Status {
    offsets.push_back(offset);
    if (offsets.size() == 2) ZKP_CHECK(sink(base::as_bytes("abc")));
    return io::s3::storage_error("it is down");
  };
  const base::Status fetched =
      fetch_with_retries(fetch, "name", 10, [](base::ByteView) { return base::Status(); }, {});
  EXPECT_TRUE(should_decline(fetched.error()));
  EXPECT_THAT(offsets, testing::ElementsAre(10, 10, 13, 13));
}

TEST(FetchingTest, AFileThatStorageLacksOccupiesNoFurtherSlot) {
  const base::TemporaryFolder folder;
  int fetches = 0;
  const auto fetch = [&](const std::string&, std::uint64_t, const Sink&, const std::stop_token&) {
    ++fetches;
    return base::Status(io::s3::storage_error("the object is missing"));
  };
  const auto files = ArtifactFiles::open({folder.path(), 1 << 20}, fetch).value();
  for (int slot = 0; slot < 2; ++slot) {
    EXPECT_TRUE(should_decline(files->get("sha256:" + std::string(64, 'a'), {}).error()));
  }
  EXPECT_EQ(fetches, 3);
}

}  // namespace
}  // namespace zkp::cluster::worker
