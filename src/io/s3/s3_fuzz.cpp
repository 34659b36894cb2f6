#include <cstdint>

#include "base/control_characters.h"
#include "io/s3/address.h"
#include "io/s3/errors.h"
#include "io/s3/signature.h"

// Fuzzes the parsers for a URL, a file with credentials, and a server's answer.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  namespace s3 = zkp::io::s3;
  const std::string text(data, data + size);
  if (const auto address = s3::Address::parse("https://" + text); address.ok()) {
    ZKP_ASSERT(s3::Address::parse(address->url())->url() == address->url());
    (void)address->likely_region();
  }
  (void)s3::AccessKey::parse(text);
  const auto refusal = s3::find_refusal({.status = 400, .body = text}, {});
  ZKP_ASSERT(refusal && !zkp::base::has_control_characters(refusal->cause));
  return 0;
}
