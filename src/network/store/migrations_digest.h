#pragma once

#include <span>
#include <string_view>

#include <fmt/format.h>

#include "base/crypto/sha256.h"

namespace zkp::network::store {

// A digest of the texts of migrations. Databases store it, because a database that was made with other
// texts can have other tables, although it has the same version.
inline base::Sha256Digest digest_of_migrations(std::span<const char* const> migrations) {
  base::Sha256Stream stream;
  for (const std::string_view migration : migrations) stream.update(base::as_bytes(migration));
  return stream.finish();
}

// If a database has another digest.
inline base::Error other_migrations(std::size_t version) {
  return {base::ErrorCode::failed_precondition,
          fmt::format("database: the schema has version {}, but not from the migrations of any "
                      "release. Nothing was changed; use the program that made it",
                      version)};
}

}  // namespace zkp::network::store
