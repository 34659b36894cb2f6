#include "base/reloaded/reloaded.h"

#include <gtest/gtest.h>

#include "base/os/test_files.h"

namespace zkp::base::reloaded_test {
namespace {

class ReloadedTest : public testing::Test {
 protected:
  void write(const std::string& text) { ASSERT_TRUE(write_file(file_, as_bytes(text)).ok()); }
  // Reads a text that must not be empty.
  Result<std::unique_ptr<Reloaded<std::string>>> open() {
    return Reloaded<std::string>::open({file_}, [this]() -> Result<std::string> {
      ++reads_;
      ZKP_TRY(std::string text, read_file(file_));
      if (text.empty()) return Error{ErrorCode::invalid_argument, "empty"};
      return text;
    });
  }

  const TemporaryFolder folder_;
  const std::filesystem::path file_ = folder_.path() / "text";
  int reads_ = 0;
};

TEST_F(ReloadedTest, ReadsTheFileAgainOnlyAfterAChange) {
  write("first");
  const auto text = open().value();
  EXPECT_EQ(*text->current(), "first");
  EXPECT_EQ(*text->current(), "first");
  EXPECT_EQ(reads_, 1);
  write("other");
  EXPECT_EQ(*text->current(), "other");
  EXPECT_EQ(*text->current(), "other");
  EXPECT_EQ(reads_, 2);
}

TEST_F(ReloadedTest, KeepsThePreviousValueWhileTheFileIsWrong) {
  write("first");
  const auto text = open().value();
  write("");
  EXPECT_EQ(*text->current(), "first");
  EXPECT_EQ(*text->current(), "first");
  EXPECT_EQ(reads_, 2);
  std::filesystem::remove(file_);
  EXPECT_EQ(*text->current(), "first");
  write("second");
  EXPECT_EQ(*text->current(), "second");
}

TEST_F(ReloadedTest, TheFirstValueMustBeThere) {
  const auto text = open();
  ASSERT_FALSE(text.ok());
  EXPECT_EQ(text.error().code, ErrorCode::not_found);
}

}  // namespace
}  // namespace zkp::base::reloaded_test
