#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "base/result.h"
#include "base/time.h"

// Turns the failures of object storage into errors. They are all `unavailable`, because an operator
// can fix them, and neither a task nor a worker is to blame. Messages name the cause, and contain
// no credentials and no presigned URL.
namespace zkp::io::s3 {

base::Error storage_error(std::string_view cause);
// Returns whether the object storage caused the error, even if it came through gRPC.
bool is_storage_error(const base::Error& error);

struct S3Response {
  long status = 0;
  std::string body;
  std::string etag, region;  // The values of the headers ETag and x-amz-bucket-region.
  std::optional<base::Time> date;
  std::int64_t content_length = -1;
};

// An answer that reports a failure. S3 sends some of them with status 200.
struct Refusal {
  std::string code;  // S3's code, such as "NoSuchKey", or empty.
  bool is_transient = false;
  bool may_be_expiry = false;  // Whether expired temporary credentials may be the cause.
  std::string cause;           // An explanation for people.
};
std::optional<Refusal> find_refusal(const S3Response& response, base::Time now);

}  // namespace zkp::io::s3
