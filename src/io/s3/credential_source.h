#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <stop_token>
#include <utility>

#include "base/result.h"
#include "io/s3/signature.h"

namespace zkp::io::s3 {

using SharedCredentials = std::shared_ptr<const AccessKey>;

// A `max_wait` that is so long that only the provider's own timeout limits the wait.
inline constexpr std::chrono::hours kNoWaitLimit{24};

// Supplies a bucket with the credentials for each request. Errors are a storage_error(), or
// `cancelled` after a stop request. Implementations are thread-safe.
class CredentialSource {
 public:
  virtual ~CredentialSource() = default;

  // Waits only if there are no valid credentials.
  virtual base::Result<SharedCredentials> current(std::chrono::milliseconds max_wait,
                                                  const std::stop_token& stop) = 0;
  // Reports that the storage refused these credentials. Returns whether there are newer ones now.
  virtual base::Result<bool> replace(const SharedCredentials& refused,
                                     const std::stop_token& stop) = 0;
  // Returns whether replace() can ever return true.
  [[nodiscard]] virtual bool renews() const = 0;
};

// Credentials that the operator gives, in the environment or in a file.
class GivenCredentials final : public CredentialSource {
 public:
  explicit GivenCredentials(std::function<SharedCredentials()> read) : read_(std::move(read)) {}

  base::Result<SharedCredentials> current(std::chrono::milliseconds /*max_wait*/,
                                          const std::stop_token& /*stop*/) override {
    return read_();
  }
  base::Result<bool> replace(const SharedCredentials& /*refused*/,
                             const std::stop_token& /*stop*/) override {
    return false;
  }
  [[nodiscard]] bool renews() const override { return false; }

 private:
  const std::function<SharedCredentials()> read_;
};

}  // namespace zkp::io::s3
