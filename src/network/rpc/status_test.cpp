#include "network/rpc/status.h"

#include <gtest/gtest.h>

#include "network/s3/errors.h"

namespace zkp::network::rpc {
namespace {

TEST(Status, CarriesTheReasonWhateverTheMessageSays) {
  base::Error error = s3::storage_error("it is overloaded");
  error.message = "other words";
  EXPECT_TRUE(s3::is_storage_error(from_grpc(to_grpc(error))));
}

TEST(Status, KnowsTheStorageErrorsOfRelease3) {
  const auto from_release_3 = [](const char* text) {
    return from_grpc({grpc::StatusCode::UNAVAILABLE, text});
  };
  EXPECT_TRUE(s3::is_storage_error(from_release_3("object storage: it is overloaded")));
  EXPECT_FALSE(s3::is_storage_error(from_release_3("the database does not answer")));
}

}  // namespace
}  // namespace zkp::network::rpc
