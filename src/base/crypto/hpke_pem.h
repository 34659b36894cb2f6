#pragma once

#include <string>
#include <vector>

#include "base/crypto/hpke.h"

// Keys of hpke.h as PEM files (RFC 7468, RFC 8410), as `openssl genpkey -algorithm X25519` and
// `openssl pkey -pubout` write them. Errors are data_loss.
namespace zkp::base {

// One or more private keys, in the order of the file.
Result<std::vector<SecretBytes>> read_hpke_private_keys(ByteView pem);
// REQUIRES: private_key.size() == kHpkeKeyBytes.
SecretBytes write_hpke_private_key(const SecretBytes& private_key);

Result<HpkePublicKey> read_hpke_public_key(ByteView pem);
std::string write_hpke_public_key(const HpkePublicKey& public_key);

}  // namespace zkp::base
