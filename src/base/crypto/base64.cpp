#include "base/crypto/base64.h"

#include <algorithm>

#include <openssl/evp.h>

namespace zkp::base {

std::string to_base64(ByteView bytes) {
  std::string text((bytes.size() + 2) / 3 * 4 + 1, '\0');  // OpenSSL appends a null character.
  const int size = EVP_EncodeBlock(reinterpret_cast<unsigned char*>(text.data()), bytes.data(),
                                   static_cast<int>(bytes.size()));
  text.resize(static_cast<std::size_t>(size));
  return text;
}

Result<Bytes> from_base64(std::string_view text) {
  Bytes bytes(text.size() / 4 * 3);
  const int size =
      EVP_DecodeBlock(bytes.data(), as_bytes(text).data(), static_cast<int>(text.size()));
  if (size >= 0) {
    // OpenSSL decodes the padding as zeros.
    const std::size_t padding = text.size() - std::min(text.size(), text.find_last_not_of('=') + 1);
    bytes.resize(bytes.size() - std::min(padding, bytes.size()));
    if (to_base64(bytes) == text) return bytes;
  }
  return Error{ErrorCode::invalid_argument, "want base64 with padding, and nothing else"};
}

std::string to_base64url(ByteView bytes) {
  std::string text = to_base64(bytes);
  text.resize(text.find_last_not_of('=') + 1);
  std::ranges::replace(text, '+', '-');
  std::ranges::replace(text, '/', '_');
  return text;
}

Result<Bytes> from_base64url(std::string_view text) {
  std::string standard(text);
  std::ranges::replace(standard, '-', '+');
  std::ranges::replace(standard, '_', '/');
  standard.append((4 - standard.size() % 4) % 4, '=');
  Result<Bytes> bytes = from_base64(standard);
  if (bytes.ok() && to_base64url(*bytes) == text) return bytes;
  return Error{ErrorCode::invalid_argument, "want base64url without padding, and nothing else"};
}

}  // namespace zkp::base
