#pragma once

#include <span>
#include <string_view>

#include <fmt/format.h>

#include "base/crypto/sha256.h"

// Lets both drivers recognize a database that was made with other migrations than theirs.
namespace zkp::cluster::store {

// Returns a digest of the texts of migrations. A database stores it, because other texts can have
// made other tables under the same version number.
inline base::Sha256Digest digest_of_migrations(std::span<const char* const> migrations) {
  base::Sha256Stream stream;
  for (const std::string_view migration : migrations) stream.update(base::as_bytes(migration));
  return stream.finish();
}

inline base::Error other_migrations(std::size_t version) {
  return {base::ErrorCode::failed_precondition,
          fmt::format("database: the schema has version {}, but not from the migrations of any "
                      "release. Nothing was changed; use the program that made it",
                      version)};
}

}  // namespace zkp::cluster::store
