-- This adds the limits of projects (docs/decisions/0051-batches-deletion-and-usage.md).

-- See src/network/task/task.h. has_upload is NULL for the tasks from before this migration.
ALTER TABLE tasks ADD COLUMN losses INTEGER NOT NULL DEFAULT 0;
ALTER TABLE tasks ADD COLUMN is_of_visitor INTEGER NOT NULL DEFAULT 0;
ALTER TABLE tasks ADD COLUMN has_upload INTEGER;
ALTER TABLE circuits ADD COLUMN wire_count INTEGER NOT NULL DEFAULT 0;
ALTER TABLE api_keys ADD COLUMN sees_all_metrics INTEGER NOT NULL DEFAULT 0;
CREATE INDEX circuits_by_files ON circuits (project, circuit_type, key_digest, program_digest);

-- This lists the files of each project's circuits. The store fills in the missing sizes when it opens the folder.
CREATE TABLE project_files (
  project    TEXT NOT NULL,
  digest     TEXT NOT NULL,
  uses       INTEGER NOT NULL,  -- versions that have the file
  size_bytes INTEGER,
  PRIMARY KEY (project, digest)
) STRICT, WITHOUT ROWID;
CREATE INDEX project_files_by_digest ON project_files (digest);
INSERT INTO project_files
SELECT project, digest, count(*), NULL FROM (
  SELECT id, project, circuit_digest AS digest FROM live_circuits WHERE version IS NOT NULL UNION
  SELECT id, project, key_digest FROM live_circuits WHERE version IS NOT NULL UNION
  SELECT id, project, program_digest FROM live_circuits WHERE version IS NOT NULL)
WHERE digest <> '' GROUP BY project, digest;
CREATE INDEX live_versions ON circuits (project) WHERE version IS NOT NULL AND deleted_at IS NULL;

-- The key of a built-in circuit counts for the project that has asked for it first.
CREATE TABLE built_in_charges (
  circuit_id TEXT PRIMARY KEY NOT NULL,
  project    TEXT NOT NULL,
  size_bytes INTEGER NOT NULL
) STRICT;

-- The driver now does this work in C++, after each transition (src/network/store/sqlite/transitions.cpp).
DROP TRIGGER circuit_is_proven;
DROP TRIGGER circuit_has_failed;
DROP TRIGGER name_after_registration;
DROP TRIGGER name_after_failure;
DROP TRIGGER count_upload;
DROP VIEW task_usage;
