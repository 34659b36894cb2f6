#include "cluster/store/postgres/migrations.h"

#include <fmt/format.h>

#include "base/hex.h"
#include "base/log/log.h"
#include "cluster/protocol_version/protocol_version.h"
#include "cluster/store/migrations_digest.h"

namespace zkp::cluster::store::postgres {
namespace {

constexpr std::chrono::seconds kTimeout{60};
// The timeout for converting a database from format 1. It is long because all tasks are copied.
constexpr std::chrono::hours kConversionTimeout{24};

// The numbers of migrations in releases 1 and 2. Release 1 had other texts, and stored no digest.
constexpr std::size_t kFormat1Version = 4, kFormat2Version = 5;
constexpr std::size_t kArtifactsMigration = 2;  // The index of 0003_artifacts.sql.

// Takes the advisory lock that lets one program migrate at a time (see functions.sql).
constexpr const char* kBeginMigration =
    "BEGIN ISOLATION LEVEL READ COMMITTED; "
    "SET LOCAL statement_timeout = '55s'; SET LOCAL lock_timeout = '55s'; "
    "SELECT pg_advisory_xact_lock(7201, 0)";
// Locks all tables that migrations change, while older programs use them in any order. The first
// lock only cancels an autovacuum. Each try then gives up long before PostgreSQL would look for a
// deadlock, and the next try begins with the table that was in use. If that table stays in use, as
// it does during pg_dump, the migration fails with `unavailable`, so that the sessions that wait
// behind it can go on.
// New objects get the schema of these tables, even if the search path begins with another one.
constexpr const char* kLockTables = R"(
SELECT set_config('search_path', relnamespace::regnamespace::text, true) FROM pg_class WHERE oid = 'tasks'::regclass;
DO $$
DECLARE
  names text[] := ARRAY(SELECT t FROM unnest('{tasks, queued_tasks, circuits, deleted_circuits, api_keys,
    uploads, artifacts, artifact_uploads, artifact_objects, attempts,
    uncounted_tasks, schema_version}'::text[]) t WHERE to_regclass(t) IS NOT NULL);
  name text;
BEGIN
  EXECUTE format('LOCK TABLE %s IN SHARE UPDATE EXCLUSIVE MODE', array_to_string(names, ', '));
  FOR try IN 1..100 LOOP
    BEGIN
      FOREACH name IN ARRAY names LOOP
        PERFORM set_config('lock_timeout', CASE name WHEN names[1] THEN '200ms' ELSE '20ms' END, true);
        EXECUTE format('LOCK TABLE %I', name);
      END LOOP;
      EXIT;
    EXCEPTION WHEN lock_not_available OR deadlock_detected THEN
      IF name = names[1] OR try = 100 THEN
        RAISE;
      END IF;
      names := name || array_remove(names, name);
    END;
    PERFORM pg_sleep(0.02);
  END LOOP;
  SET LOCAL lock_timeout = '55s';
END $$)";
constexpr const char* kCreateVersion =
    "CREATE TABLE IF NOT EXISTS schema_version (only_row boolean PRIMARY KEY DEFAULT true CHECK "
    "(only_row), version bigint NOT NULL, digest text NOT NULL DEFAULT ''); "
    "INSERT INTO schema_version (version) VALUES (0) ON CONFLICT DO NOTHING";

constexpr PgQuery kHasVersion{"has_version", "SELECT to_regclass('schema_version') IS NOT NULL"};
// Old databases lack all columns but the first.
constexpr PgQuery kVersion{
    "version",
    "SELECT s.version, coalesce(j ->> 'digest', ''), coalesce(j ->> 'protocol', '0')::bigint, "
    "coalesce(j ->> 'functions_revision', '0')::bigint FROM schema_version s, to_jsonb(s) j"};
constexpr PgQuery kSetVersion{
    "set_version",
    "UPDATE schema_version SET version = $1, digest = $2, protocol = $3, functions_revision = $4"};
// Sessions announce their protocol with a lock. Those before protocol 3 have only their name,
// which the connection string may replace.
constexpr PgQuery kOlderSessions{
    "older_sessions",
    "SELECT count(*) FROM pg_stat_activity a LEFT JOIN pg_locks l "
    "ON l.pid = a.pid AND l.locktype = 'advisory' AND l.classid = 7200 AND l.objsubid = 2 "
    "WHERE a.datname = current_database() "
    "AND coalesce(l.objid::bigint < $1, "
    "a.application_name IN ('zkp', 'zkp watch', current_setting('application_name')))"};

struct Schema {
  // The number of migrations that were applied, and the digest of their texts.
  std::size_t version = 0;
  std::string digest;
  std::uint64_t protocol = 0;
  std::size_t functions_revision = 0;

  [[nodiscard]] bool is_format_1() const { return version == kFormat1Version && digest.empty(); }
  [[nodiscard]] bool is_outdated() const {
    if (version > migrations().size()) return false;
    return version < migrations().size() || functions_revision < kFunctionsRevision ||
           protocol < protocol_version();
  }
};

std::string digest_of_first(std::size_t count) {
  return base::to_hex(digest_of_migrations(migrations().first(count)));
}

base::Result<Schema> schema_of(PgConnection& connection) {
  ZKP_TRY(const Rows has_version, connection.query(kHasVersion));
  if (!has_version.flag(0, 0)) return Schema{};
  ZKP_TRY(const Rows rows, connection.query(kVersion));
  if (rows.empty()) {
    return base::Error{
        base::ErrorCode::data_loss,
        "database: schema_version has no row. Has a restore failed, or left out the data?"};
  }
  return Schema{rows.unsigned_number(0, 0), rows.text(0, 1), rows.unsigned_number(0, 2),
                rows.unsigned_number(0, 3)};
}

base::Status refuse_incompatible(const Schema& schema) {
  const bool is_comparable = schema.version > 0 && schema.version <= migrations().size();
  if (is_comparable && !schema.is_format_1() && schema.digest != digest_of_first(schema.version)) {
    return other_migrations(schema.version);
  }
  if (schema.protocol < protocol_version() && schema.version <= migrations().size()) return {};
  return check_protocols({"program"},
                         {"database's cluster", static_cast<std::uint32_t>(schema.protocol)});
}

base::Status refuse_older_programs(PgConnection& connection) {
  ZKP_TRY(const Rows older, connection.query(kOlderSessions, Params().count(protocol_version())));
  if (older.number(0, 0) == 0) return {};
  return base::Error{
      base::ErrorCode::unavailable,
      fmt::format("database: programs of an older protocol still have {} connections to "
                  "it. Stop them, so that it can be upgraded to protocol {}",
                  older.number(0, 0), protocol_version())};
}

base::Status convert_format_1(PgConnection& connection) {
  base::log_info("Converting the database from format 1");
  std::string script = "SET LOCAL statement_timeout = 0;";
  script += format_1_conversion().front();
  for (std::size_t i = 0; i < kFormat2Version; ++i) {
    if (i != kArtifactsMigration) script += migrations()[i];
  }
  script += format_1_conversion().back();
  return connection.script(script.c_str(), kConversionTimeout);
}

// Applies the missing migrations, and then the functions. If the database was new, it creates the
// table schema_version first, because the session can have cached that the table is missing.
// REQUIRES: a transaction is open and holds the lock for migrations.
base::Status run_missing(PgConnection& connection, bool is_new) {
  if (is_new) ZKP_CHECK(connection.script(kCreateVersion, kTimeout));
  ZKP_TRY(const Schema schema, schema_of(connection));
  ZKP_CHECK(refuse_incompatible(schema));
  if (!schema.is_outdated()) return {};
  const bool changes_protocol = schema.version > 0 && schema.protocol < protocol_version();
  if (changes_protocol) ZKP_CHECK(refuse_older_programs(connection));
  if (schema.is_format_1()) ZKP_CHECK(convert_format_1(connection));
  const std::size_t applied = schema.is_format_1() ? kFormat2Version : schema.version;
  const std::size_t count = migrations().size();
  if (applied > 0) {
    ZKP_CHECK(connection.script(kLockTables, kTimeout));
    base::log_info(
        "Migrating the database from version {} to {}, with revision {} of its functions", applied,
        count, kFunctionsRevision);
  }
  for (const char* migration : migrations().subspan(applied)) {
    ZKP_CHECK(connection.script(migration, kTimeout));
  }
  ZKP_CHECK(connection.script(functions().front(), kTimeout));
  const std::string digest = digest_of_first(count);
  ZKP_CHECK(connection.query(
      kSetVersion,
      Params().count(count).text(digest).count(protocol_version()).count(kFunctionsRevision)));
  if (changes_protocol) ZKP_CHECK(connection.script("SELECT release_all_tasks()", kTimeout));
  return {};
}

}  // namespace

base::Result<bool> is_empty(PgConnection& connection) {
  ZKP_TRY(const Schema schema, schema_of(connection));
  return schema.version == 0;
}

base::Status migrate(PgConnection& connection) {
  ZKP_TRY(const Schema schema, schema_of(connection));
  ZKP_CHECK(refuse_incompatible(schema));
  if (!schema.is_outdated()) return {};
  base::Status status = connection.script(kBeginMigration, kTimeout);
  if (status) status = run_missing(connection, schema.version == 0);
  if (status) {
    status = connection.script("COMMIT", kTimeout);
  } else {
    (void)connection.script("ROLLBACK", kTimeout);
  }
  return status;
}

base::Status check_version(PgConnection& connection) {
  ZKP_TRY(const Schema schema, schema_of(connection));
  ZKP_CHECK(refuse_incompatible(schema));
  if (!schema.is_outdated()) return {};
  return base::Error{
      base::ErrorCode::failed_precondition,
      fmt::format("database: the schema has version {} with revision {} of its functions, "
                  "expected {} with {}",
                  schema.version, schema.functions_revision, migrations().size(),
                  kFunctionsRevision)};
}

}  // namespace zkp::cluster::store::postgres
