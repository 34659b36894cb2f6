#include "base/os/secret_file.h"

#include <filesystem>
#include <thread>

#include "base/os/system_random.h"
#include "base/os/test_files.h"

namespace zkp::base::secret_file_test {
namespace {

class SecretFileTest : public testing::Test {
 protected:
  [[nodiscard]] std::filesystem::path file() const { return folder_.path() / "secret"; }
  Result<SecretBytes> read_or_make() {
    return read_or_make_secret_file(file(), [this] {
      SecretBytes secret(32);
      random_.fill(secret.reveal_mutable());
      return secret;
    });
  }

  const TemporaryFolder folder_;
  SystemRandom random_;
};

TEST_F(SecretFileTest, OnlyTheOwnerCanReadANewFile) {
  const std::string made = to_string(read_or_make().value().reveal());
  EXPECT_EQ(made.size(), 32U);
  EXPECT_EQ(to_string(read_or_make().value().reveal()), made);
  EXPECT_EQ(to_string(read_secret_file(file()).value().reveal()), made);
  EXPECT_FALSE(others_may_read(file()));
  EXPECT_EQ(files_in(folder_.path()).size(), 1U) << "a temporary file is left";
}

TEST_F(SecretFileTest, RejectsAFileWithAccessForOthers) {
  if (kIsWindows) GTEST_SKIP() << "only the services, which need Linux, check this";
  ASSERT_TRUE(read_or_make().ok());
  for (const unsigned mode : {0640U, 0604U, 0620U, 0601U}) {
    ASSERT_EQ(::chmod(file().string().c_str(), mode), 0);
    const auto secret = read_secret_file(file());
    ASSERT_FALSE(secret.ok()) << mode;
    EXPECT_EQ(secret.error().code, ErrorCode::failed_precondition);
  }
}

TEST_F(SecretFileTest, RejectsLargeFilesAndFolders) {
  ASSERT_TRUE(write_file(file(), Bytes((64 << 10) + 1), kPrivateFileMode).ok());
  EXPECT_EQ(read_secret_file(file()).error().code, ErrorCode::too_large);
  EXPECT_FALSE(read_secret_file(folder_.path()).ok());
  EXPECT_EQ(read_secret_file(folder_.path() / "absent").error().code, ErrorCode::not_found);
}

TEST_F(SecretFileTest, NeverLeavesAnIncompleteFile) {
  expect_harmless_faults(folder_.path(), [this]() -> Status {
    ZKP_CHECK(read_or_make());
    return {};
  });
  EXPECT_EQ(read_or_make().value().size(), 32U);
}

TEST_F(SecretFileTest, ConcurrentStartsReadTheSameSecret) {
  std::vector<std::string> secrets(8);
  {
    std::vector<std::jthread> threads;
    for (std::string& secret : secrets) {
      threads.emplace_back(
          [this, &secret] { secret = to_string(read_or_make().value().reveal()); });
    }
  }
  for (const std::string& secret : secrets) EXPECT_EQ(secret, secrets[0]);
}

}  // namespace
}  // namespace zkp::base::secret_file_test
