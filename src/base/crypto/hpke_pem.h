#pragma once

#include <string>
#include <vector>

#include "base/crypto/hpke.h"

// Reads and writes the keys of hpke.h as PEM (RFC 7468, RFC 8410), in the format of `openssl
// genpkey -algorithm X25519` and `openssl pkey -pubout`. All errors are data_loss.
namespace zkp::base {

// Returns one or more private keys, in the order of the file.
Result<std::vector<SecretBytes>> read_hpke_private_keys(ByteView pem);
// REQUIRES: private_key.size() == kHpkeKeyBytes.
SecretBytes write_hpke_private_key(const SecretBytes& private_key);

Result<HpkePublicKey> read_hpke_public_key(ByteView pem);
std::string write_hpke_public_key(const HpkePublicKey& public_key);

}  // namespace zkp::base
