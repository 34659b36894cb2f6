#include "cluster/store/postgres/test_fixture.h"
#include "cluster/store/testing/schema_file.h"

// Compares api/sql/postgres/schema.sql with the catalog of a migrated database.
namespace zkp::cluster::store::postgres {
namespace {

// Returns the types, and then each table with its indexes. It leaves out NOT NULL as a constraint,
// which depends on the server.
constexpr const char* kDescribeSchema = R"(
WITH own AS (
  SELECT oid AS id, relname, relkind, reloptions FROM pg_class
  WHERE relnamespace = 'public'::regnamespace),
parts (id, rank, name, text) AS (
  SELECT attrelid, attnum::integer, '', concat_ws(' ', attname, format_type(atttypid, atttypmod),
    (SELECT 'COLLATE "C"' FROM pg_collation c WHERE c.oid = attcollation AND collname = 'C'),
    CASE WHEN attnotnull THEN 'NOT NULL' END, 'DEFAULT ' || pg_get_expr(adbin, adrelid),
    CASE attidentity WHEN 'a' THEN 'GENERATED ALWAYS AS IDENTITY' END,
    CASE attstorage WHEN 'e' THEN 'STORAGE EXTERNAL' END)
  FROM pg_attribute LEFT JOIN pg_attrdef ON (adrelid, adnum) = (attrelid, attnum)
  WHERE attnum > 0 AND NOT attisdropped
  UNION ALL
  SELECT conrelid, 1000 + strpos('pufc', contype::text), conname,
    pg_get_constraintdef(oid, true) FROM pg_constraint
  WHERE contype IN ('p', 'u', 'f', 'c')),
statements (kind, owner, rank, text) AS (
  SELECT CASE relkind WHEN 'c' THEN 0 ELSE 1 END, relname::text, 0,
    format('CREATE %s (%s)%s',
      format(CASE relkind WHEN 'c' THEN 'TYPE %s AS' ELSE 'TABLE %s' END, relname),
      (SELECT string_agg(p.text, ', ' ORDER BY p.rank, p.name COLLATE "C")
       FROM parts p WHERE p.id = own.id),
      ' WITH (' || array_to_string(reloptions, ', ') || ')')
  FROM own WHERE relkind IN ('c', 'r')
  UNION ALL
  SELECT 1, relname, 1, replace(pg_get_indexdef(indexrelid, 0, true), ' USING btree', '')
  FROM own JOIN pg_index ON indrelid = id
  WHERE indexrelid NOT IN (SELECT conindid FROM pg_constraint))
SELECT regexp_replace(replace(text, 'timestamp with time zone', 'timestamptz'),
                      '''::text\M(?!\[)', '''', 'g')
FROM statements ORDER BY kind, owner COLLATE "C", rank, text COLLATE "C")";

TEST_F(PostgresTest, TheSchemaFileIsCurrent) {
  const auto statements = query(*watcher_, kDescribeSchema).all<std::string>(read_text);
  expect_current_schema_file("postgres", ok(statements));
}

}  // namespace
}  // namespace zkp::cluster::store::postgres
