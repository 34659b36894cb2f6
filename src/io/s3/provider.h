#pragma once

#include <functional>
#include <optional>
#include <stop_token>
#include <string>

#include "base/result.h"
#include "base/secret.h"
#include "io/s3/endpoint.h"
#include "io/s3/session.h"

namespace zkp::io::s3 {

// Returns the value of an environment variable, which is empty if the variable is not set.
using Variables = std::function<std::string(const char* name)>;

// A server that exchanges a token for temporary credentials: a Security Token Service (STS), or the
// agent of Amazon's container services ECS and EKS.
struct Provider {
  enum class Kind { web_identity, container };

  // Finds the provider in the environment variables of AWS's SDKs, without sending a request.
  // Returns nothing if they name none. Errors are invalid_argument, and quote no variable's value.
  static base::Result<std::optional<Provider>> find(const Variables& variable,
                                                    const std::string& bucket_region);

  // Returns the provider's name for error messages. It omits the address, as clients can see them.
  [[nodiscard]] const char* name() const {
    return kind == Kind::container ? "the container provider" : "the STS";
  }
  // Returns the storage's `options`, adapted to this provider.
  [[nodiscard]] Endpoint::Options endpoint_options(Endpoint::Options options) const;
  // Reads the token's file, and sends one request. Errors are a storage_error(), or `cancelled`.
  // REQUIRES: the endpoint was opened with endpoint_options().
  base::Result<TemporaryKey> fetch(Endpoint& endpoint, const std::stop_token& stop) const;

  Kind kind = Kind::web_identity;
  Address address;     // The address has no path.
  std::string target;  // The path and the query, which can be a secret.
  std::string token_file = {};
  base::SecretBytes token = {};  // This token is used only if there is no file.
  std::string role = {}, session_name = {};
};

}  // namespace zkp::io::s3
