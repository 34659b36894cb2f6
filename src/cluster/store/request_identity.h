#pragma once

#include <string>

#include "cluster/store/aliases.h"

namespace zkp::cluster::store {

// What recognizes a repeated request: the client's idempotency key, and keyed hashes of the
// request's text and of its values. All are empty if the client has sent no key.
//
// Equal requests have equal digests, so only hashed() is stored. It hides the key, and mixes it
// into the digests. These then differ between tasks, and nobody can test a guess of the inputs
// without the idempotency key.
struct RequestIdentity {
  std::string key, request_digest = {}, values_digest = {};

  // Leaves empty members empty. PostgreSQL's hash_keys_of() must give the same result.
  [[nodiscard]] RequestIdentity hashed(const ProjectId& project) const;
};

}  // namespace zkp::cluster::store
