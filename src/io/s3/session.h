#pragma once

#include "base/result.h"
#include "base/time.h"
#include "io/s3/errors.h"
#include "io/s3/signature.h"

// Reads the answers of the providers of temporary credentials. The functions are pure.
namespace zkp::io::s3 {

struct TemporaryKey {
  AccessKey credentials;
  // The time from the answer to the expiration, by the provider's clock if the answer has a date.
  // It is between zero and 12 hours.
  base::Duration lifetime;
};

// These read the answer of a Security Token Service (STS) and of a container's agent. `now` is this
// machine's time. An error's message quotes only the answer's status and error code.
base::Result<TemporaryKey> read_sts_answer(const S3Response& response, base::Time now);
base::Result<TemporaryKey> read_container_answer(const S3Response& response, base::Time now);

}  // namespace zkp::io::s3
