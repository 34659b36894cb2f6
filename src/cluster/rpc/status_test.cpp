#include "cluster/rpc/status.h"

#include <gtest/gtest.h>

#include "io/s3/errors.h"

namespace zkp::cluster::rpc {
namespace {

TEST(Status, CarriesTheReasonWhateverTheMessageSays) {
  base::Error error = io::s3::storage_error("it is overloaded");
  error.message = "other words";
  EXPECT_TRUE(io::s3::is_storage_error(from_grpc(to_grpc(error))));
}

}  // namespace
}  // namespace zkp::cluster::rpc
