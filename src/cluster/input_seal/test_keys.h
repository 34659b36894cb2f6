#pragma once

#include "cluster/input_seal/input_seal.h"
#include "cluster/input_seal/shared_key.h"

namespace zkp::cluster {

// Fixed private keys for tests.
inline InputKeys test_input_keys(std::uint8_t byte = 7) {
  std::vector<base::SecretBytes> keys;
  keys.emplace_back(base::Bytes(base::kHpkeKeyBytes, byte));
  return InputKeys(std::move(keys));
}

inline SharedKey test_shared_key() {
  return SharedKey(base::SecretBytes(base::Bytes(SharedKey::kBytes, 7)));
}

}  // namespace zkp::cluster
