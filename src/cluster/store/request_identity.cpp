#include "cluster/store/request_identity.h"

#include "base/crypto/sha256.h"
#include "base/hex.h"

namespace zkp::cluster::store {

RequestIdentity RequestIdentity::hashed(const ProjectId& project) const {
  if (key.empty()) return {};
  const std::string lines = project.value + "\n" + key;
  const auto hash = [](const std::string& text) {
    return base::to_hex(base::sha256(base::as_bytes(text)));
  };
  const auto mixed = [&](const std::string& digest) {
    return digest.empty() ? digest : hash(lines + "\n" + digest);
  };
  // A client's key has no space, so the prefix tells the two forms apart.
  return {"hash " + hash(lines), mixed(request_digest), mixed(values_digest)};
}

}  // namespace zkp::cluster::store
