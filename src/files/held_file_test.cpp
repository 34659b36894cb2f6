#include "files/held_file.h"

#include <gtest/gtest.h>

#include "base/os/test_files.h"

namespace zkp::files {
namespace {

TEST(HeldFile, OutlivesTheTruncationOfItsFile) {
  const base::TemporaryFolder folder;
  const auto path = folder.path() / "key";
  const std::string content = std::string("zkey\1\0\0\0", 8) + std::string(20'000, 'k');
  ASSERT_TRUE(base::write_file(path, base::as_bytes(content)).ok());
  const HeldFile file = HeldFile::read(path, Kind::zkey).value();
  std::filesystem::resize_file(path, 0);
  EXPECT_EQ(file.text(), content);
  EXPECT_EQ(HeldFile::read(path, Kind::zkey).error().message.find(path.string()), 0U);
}

TEST(HeldFile, UnpacksAKeyWithoutADisk) {
  const std::string packed = base::piped_through("xz", base::piped_through("gzip", "zkey 1"));
  const base::InjectedFault full(base::file_faults().front());
  EXPECT_EQ(HeldFile::borrow(base::as_bytes(packed), Kind::zkey).value().text(), "zkey 1");
  EXPECT_EQ(HeldFile::copy(base::as_bytes(packed), Kind::zkey).value().text(), "zkey 1");
}

TEST(HeldFile, OnlyACopyIsIndependentOfTheCallersBytes) {
  std::string content = "zkey 1";
  const HeldFile copied = HeldFile::copy(base::as_bytes(content), Kind::zkey).value();
  const HeldFile borrowed = HeldFile::borrow(base::as_bytes(content), Kind::zkey).value();
  content.back() = '2';
  EXPECT_EQ(copied.text(), "zkey 1");
  EXPECT_EQ(borrowed.text(), "zkey 2");
}

}  // namespace
}  // namespace zkp::files
