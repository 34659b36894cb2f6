#include "cluster/settings/storage/storage_settings.h"

#include <gtest/gtest.h>

#include "base/os/file.h"
#include "base/os/test_files.h"

namespace zkp::cluster::settings::storage_settings_test {
namespace {

bool accepts_credentials(const std::string& content) {
  const base::TemporaryFolder folder;
  const std::filesystem::path file = folder.path() / "credentials";
  EXPECT_TRUE(base::write_file(file, base::as_bytes(content)).ok());
  using enum std::filesystem::perms;
  std::filesystem::permissions(file, owner_read | owner_write);
  StorageSettings settings;
  settings.url = "http://127.0.0.1:1/zkp";
  settings.credentials_file = file;
  return open_bucket(settings, false).ok();
}

TEST(StorageSettings, ReadsCredentialsAsWindowsSavesThem) {
  const std::string key = "aws_access_key_id = id\r\naws_secret_access_key = secret\r\n";
  std::string utf16 = "\xFF\xFE";
  for (const char letter : "[default]\r\n" + key) utf16 += {letter, '\0'};
  EXPECT_TRUE(accepts_credentials(utf16));
  EXPECT_TRUE(accepts_credentials("\xEF\xBB\xBF" + key));
  EXPECT_FALSE(accepts_credentials("\xEF\xBB\xBF[other]\r\n" + key));
}

}  // namespace
}  // namespace zkp::cluster::settings::storage_settings_test
