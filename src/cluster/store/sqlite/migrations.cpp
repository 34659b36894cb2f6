#include "cluster/store/sqlite/migrations.h"

#include <fmt/format.h>

#include "base/log/log.h"
#include "cluster/store/migrations_digest.h"

namespace zkp::cluster::store::sqlite {
namespace {

// The numbers of migrations in releases 1 and 2. Release 1 had other texts, and stored no digest.
constexpr std::size_t kFormat1Version = 2, kFormat2Version = 3;

base::Result<std::uint64_t> version_of(DbConnection& connection) {
  return connection.number("PRAGMA user_version");
}

// Returns the first 31 bits of the digest of the first `count` migrations.
std::uint64_t id_of_first(std::size_t count) {
  const base::Sha256Digest digest = digest_of_migrations(migrations().first(count));
  std::uint64_t id = digest[0] & 0x7fU;
  for (std::size_t i = 1; i < 4; ++i) id = id << 8 | digest[i];
  return id;
}

base::Status run_all(DbConnection& connection, std::span<const char* const> scripts) {
  for (const char* script : scripts) ZKP_CHECK(connection.execute(script));
  return {};
}

base::Status run_missing(DbConnection& connection) {
  ZKP_TRY(std::size_t version, version_of(connection));
  ZKP_TRY(const std::uint64_t id, connection.number("PRAGMA application_id"));
  if (version > migrations().size()) {
    return base::Error{
        base::ErrorCode::failed_precondition,
        fmt::format("database: the schema has version {}, expected at most {}; use a "
                    "newer program",
                    version, migrations().size())};
  }
  if (version == kFormat1Version && id == 0) {
    base::log_info("Converting the database from format 1");
    ZKP_CHECK(connection.execute(format_1_conversion().front()));
    ZKP_CHECK(run_all(connection, migrations().first(kFormat2Version)));
    ZKP_CHECK(connection.execute(format_1_conversion().back()));
    version = kFormat2Version;
  } else if (version > 0 && id != id_of_first(version)) {
    return other_migrations(version);
  } else if (version == migrations().size()) {
    return {};
  }
  ZKP_CHECK(run_all(connection, migrations().subspan(version)));
  return connection.execute(fmt::format("PRAGMA user_version = {}; PRAGMA application_id = {}",
                                        migrations().size(), id_of_first(migrations().size()))
                                .c_str());
}

}  // namespace

base::Status migrate(DbConnection& connection) {
  return connection.transact([&] { return run_missing(connection); });
}

base::Status check_version(DbConnection& connection) {
  ZKP_TRY(const std::size_t version, version_of(connection));
  if (version == migrations().size()) return {};
  return base::Error{base::ErrorCode::failed_precondition,
                     fmt::format("database: the schema has version {}, expected {}", version,
                                 migrations().size())};
}

}  // namespace zkp::cluster::store::sqlite
