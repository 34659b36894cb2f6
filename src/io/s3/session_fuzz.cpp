#include <cstdint>

#include "base/control_characters.h"
#include "io/s3/session.h"

// Fuzzes the parsers for the successes and refusals of an STS and of a container provider.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  namespace base = zkp::base;
  namespace s3 = zkp::io::s3;
  using namespace std::chrono_literals;
  const base::Time now = base::from_unix_ms(1'795'465'280'000);
  for (const auto read : {s3::read_sts_answer, s3::read_container_answer}) {
    for (const long status : {200, 400}) {
      const auto session = read({.status = status, .body = std::string(data, data + size)}, now);
      if (!session.ok()) {
        const std::string& message = session.error().message;
        ZKP_ASSERT(message.size() < 120 && !base::has_control_characters(message));
        continue;
      }
      const s3::AccessKey& credentials = session->credentials;
      ZKP_ASSERT(status == 200 && session->lifetime >= 0h && session->lifetime <= 12h);
      ZKP_ASSERT(!credentials.key_id.empty() && !credentials.secret_key.empty());
      ZKP_ASSERT(!base::has_control_characters(
          credentials.key_id + base::to_string(credentials.session_token.reveal())));
    }
  }
  return 0;
}
