// The WebAssembly module with which the public page judges receipts (ceremony/record/verdict.h). The
// page provides the functions for which `zkp` has OpenSSL and Abseil.
#include <cmath>
#include <cstdlib>

#include "base/crypto/ed25519.h"
#include "base/crypto/sha256.h"
#include "base/text/rfc3339.h"
#include "ceremony/record/verdict.h"

extern "C" {

[[clang::import_module("page"), clang::import_name("sha256")]] void page_sha256(const void* bytes,
                                                                                std::size_t size,
                                                                                void* digest);
[[clang::import_module("page"), clang::import_name("is_signed")]] int page_is_signed(
    const void* key, const void* signature, const void* message, std::size_t size);
// Returns milliseconds since 1970, or NaN unless the text is written as to_rfc3339() would write it.
[[clang::import_module("page"), clang::import_name("parse_time")]] double page_parse_time(
    const char* text, std::size_t size);

// Returns null if there is no memory. An instance makes one verdict, so nothing is freed.
[[clang::export_name("allocate")]] void* allocate(std::size_t size) {
  return std::malloc(size + 1);  // NOLINT(cppcoreguidelines-no-malloc): the page owns the block
}

// Returns JSON, which ends with a zero byte.
[[clang::export_name("judge")]] const char* judge_receipt(const char* receipt,
                                                          std::size_t receipt_size,
                                                          const char* record,
                                                          std::size_t record_size) {
  static std::string verdict;
  verdict =
      zkp::ceremony::verdict_json({receipt, receipt_size}, std::string_view(record, record_size));
  return verdict.c_str();
}
}

namespace zkp::base {

Sha256Digest sha256(ByteView bytes) {
  Sha256Digest digest{};
  page_sha256(bytes.data(), bytes.size(), digest.data());
  return digest;
}

bool ed25519::is_signed_by(ByteView public_key, const Signed& what) {
  return public_key.size() == kKeyBytes && what.signature.size() == kSignatureBytes &&
         page_is_signed(public_key.data(), what.signature.data(), what.message.data(),
                        what.message.size()) == 1;
}

Result<Time> parse_rfc3339(const std::string& text) {
  const double ms = page_parse_time(text.data(), text.size());
  if (std::isnan(ms)) return Error{ErrorCode::invalid_argument, "want a time"};
  return from_unix_ms(static_cast<std::int64_t>(ms));
}

}  // namespace zkp::base
