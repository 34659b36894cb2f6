#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "cluster/settings/certificate_settings.h"
#include "cluster/settings/key_file.h"

namespace zkp::cluster::settings {
namespace {

using testing::HasSubstr;

TEST(CheckExposure, OtherMachinesMustNotReachAServiceWithoutCertificates) {
  const CertificateSettings none, some{.folder = "certificates"}, insecure{.insecure = true};
  for (const char* address : {"0.0.0.0:9090", "10.0.0.1:9090", "[::]:9090", "127.example:9090"}) {
    const base::Status status = check_exposure("worker-listen", address, none);
    ASSERT_FALSE(status.ok()) << address;
    EXPECT_EQ(status.error().code, base::ErrorCode::invalid_argument);
    EXPECT_THAT(status.error().message, HasSubstr(std::string("--worker-listen ") + address));
    EXPECT_THAT(status.error().message, HasSubstr("Set --certificates"));
    EXPECT_TRUE(check_exposure("worker-listen", address, some).ok());
    EXPECT_TRUE(check_exposure("worker-listen", address, insecure).ok());
  }
  for (const char* address : {"127.0.0.1:9090", "127.0.1.1:9090", "[::1]:9090", "localhost:9090"}) {
    EXPECT_TRUE(check_exposure("worker-listen", address, none).ok()) << address;
  }
}

TEST(CheckCoordinators, ConnectionsToOtherMachinesNeedCertificates) {
  const CertificateSettings none;
  const std::vector<std::string> here{"127.0.0.1:9090", "localhost:9091"};
  const std::vector<std::string> elsewhere{"127.0.0.1:9090", "10.0.0.1:9090"};
  EXPECT_TRUE(check_coordinators(here, none).ok());
  const base::Status status = check_coordinators(elsewhere, none);
  ASSERT_FALSE(status.ok());
  EXPECT_EQ(status.error().code, base::ErrorCode::invalid_argument);
  EXPECT_THAT(status.error().message, HasSubstr("--coordinators 10.0.0.1:9090: "));
  EXPECT_TRUE(check_coordinators(elsewhere, {.folder = "certificates"}).ok());
  EXPECT_TRUE(check_coordinators(elsewhere, {.insecure = true}).ok());
}

TEST(KeySetting, TheDefaultIsBesideTheCertificate) {
  KeySetting key{.name = "inputs-public-key", .default_file = kInputsPublicFile};
  EXPECT_EQ(file_of(key, "certificates").value(), "certificates/inputs-public.pem");
  const auto missing = file_of(key, "");
  ASSERT_FALSE(missing.ok());
  EXPECT_EQ(missing.error().code, base::ErrorCode::invalid_argument);
  EXPECT_THAT(missing.error().message, HasSubstr("want --inputs-public-key"));
  key.file = "other.pem";
  EXPECT_EQ(file_of(key, "certificates").value(), "other.pem");
  EXPECT_EQ(file_of(key, "").value(), "other.pem");
}

}  // namespace
}  // namespace zkp::cluster::settings
