#include "base/os/format_version.h"

#include <fstream>

#include <gmock/gmock.h>

#include "base/os/file.h"
#include "base/os/test_files.h"

namespace zkp::base {
namespace {

TEST(FolderFormat, IsWrittenOnceAndOpensInLaterPrograms) {
  const TemporaryFolder parent;
  const auto folder = parent.path() / "new";
  for (const std::uint64_t newest : {2U, 2U, 3U}) {
    EXPECT_TRUE(check_or_write_folder_format(folder, "worker", newest).ok());
    EXPECT_EQ(read_file(folder / "worker.format").value(), "2\n");
  }
}

TEST(FolderFormat, AnUnknownOneIsNamedAndKept) {
  const TemporaryFolder folder;
  const auto file = folder.path() / "raft.format";
  for (const auto& [text, says] : {std::pair{"3", "has format 3"},
                                   {"10\r\n", "has format 10"},
                                   {"", "want the number"},
                                   {"0", "want the number"},
                                   {"2.1\n", "want the number"},
                                   {"18446744073709551618", "want the number"}}) {
    std::ofstream(file, std::ios::binary) << text;
    const Status refused = check_or_write_folder_format(folder.path(), "raft", 2);
    ASSERT_FALSE(refused.ok()) << text;
    EXPECT_THAT(refused.error().message, testing::HasSubstr(says));
    EXPECT_EQ(read_file(file).value(), text);
  }
}

}  // namespace
}  // namespace zkp::base
