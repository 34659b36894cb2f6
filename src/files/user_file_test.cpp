#include "files/user_file.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/os/test_files.h"

namespace zkp::files {
namespace {

class UserFileTest : public testing::Test {
 protected:
  void save(std::string_view content) {
    ASSERT_TRUE(base::write_file(path_, base::as_bytes(content)).ok());
  }

  const base::TemporaryFolder folder_;
  const std::filesystem::path path_ = folder_.path() / "file";
};

TEST_F(UserFileTest, AnUnpackedKeyCanBeEvictedAndReadAgain) {
  save(base::piped_through("gzip", "zkey 1"));
  const UserFile file = UserFile::open(path_, Kind::zkey).value();
  base::MappedFile::evict(file.bytes());
  EXPECT_EQ(file.text(), "zkey 1");
  EXPECT_EQ(kind_of_file(path_).value(), Kind::zkey);
}

TEST_F(UserFileTest, UnpacksSecretsWithoutADisk) {
  for (const auto& [kind, content] : {std::pair(Kind::json, "{}"), {Kind::wtns, "wtns"}}) {
    save(base::piped_through("gzip", content));
    const base::InjectedFault full(base::file_faults().front());
    EXPECT_EQ(UserFile::open(path_, kind).value().text(), content);
  }
  save(base::piped_through("gzip", "zkey"));
  const base::InjectedFault full(base::file_faults().front());
  EXPECT_THAT(UserFile::open(path_, Kind::zkey).error().message, testing::HasSubstr("set TMP"));
}

#if !defined(_WIN32)
TEST_F(UserFileTest, ReadsAPipe) {
  FILE* pipe = ::popen("printf r1cs | gzip", "r");
  const auto file = UserFile::open(fmt::format("/dev/fd/{}", ::fileno(pipe)), Kind::r1cs);
  ::pclose(pipe);
  EXPECT_EQ(file.value().text(), "r1cs");
}
#endif

TEST_F(UserFileTest, ErrorsNameTheFile) {
  EXPECT_EQ(UserFile::open(path_, Kind::json).error().code, base::ErrorCode::not_found);
  EXPECT_EQ(UserFile::open(folder_.path(), Kind::json).error().message,
            folder_.path().string() + ": want JSON, got a folder");
  save("");
  EXPECT_EQ(UserFile::open(path_, Kind::json).error().message,
            path_.string() + ": want JSON, got an empty file: make or download it again");
}

}  // namespace
}  // namespace zkp::files
