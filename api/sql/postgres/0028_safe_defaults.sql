-- `protocol` and `functions_revision` are explained in src/cluster/store/postgres/migrations.h. The programs of releases 2 to 5
-- do not read them, but they refuse a database whose `least_known` is higher than their number of migrations.
ALTER TABLE schema_version DROP IF EXISTS least_known, ADD least_known bigint NOT NULL DEFAULT 28,
  ADD protocol bigint NOT NULL DEFAULT 0, ADD functions_revision bigint NOT NULL DEFAULT 0;

-- Only older programs called these. From this migration on, the other functions are defined in functions.sql.
DROP FUNCTION assign_task, begin_term, claim_tasks, complete_all, complete_task, needed_system, queue_heads, release_2_can_run,
  runnable_heads, start_all, start_task, submit_task, submit_tasks, take_leadership, unwritten_count,
  register_circuit(text, text, text, text, text, text, text, bigint, bigint, timestamptz, text),
  register_circuit(text, text, text, text, text, text, text, bigint, bigint, timestamptz, text, text),
  replace_failed_version(text, text),
  submit_batch(text, new_task[], bigint, bigint, bigint, boolean, bigint),
  submit_one(uuid, text, text, text, text, bytea, text, bigint, bigint, bigint, timestamptz, timestamptz, text, text, bigint, bigint,
             text, boolean, boolean),
  submit_batch(text, new_task[], bigint, bigint, bigint, boolean, bigint, text[]),
  submit_one(uuid, text, text, text, text, bytea, text, bigint, bigint, bigint, timestamptz, timestamptz, text, text, bigint, bigint,
             text, boolean, boolean, text);
DROP FUNCTION inherit_timing CASCADE;
DROP TABLE release_2_terms;

-- All workers know the timing `uniform`, so it needs no queues of its own.
UPDATE queued_tasks SET proof_system = replace(proof_system, '+uniform', '') WHERE proof_system LIKE '%+uniform';

-- The timing 'default' is gone.
ALTER TABLE circuits ALTER timing SET DEFAULT 'uniform';
UPDATE circuits SET timing = CASE references_digest WHEN '' THEN 'uniform' ELSE 'fastest' END WHERE timing = 'default';

-- These columns decide who sees the times of a task (src/cluster/task/task.h).
ALTER TABLE tasks ADD submitter text NOT NULL DEFAULT '', ADD timing text, ADD witness_time_varies boolean NOT NULL DEFAULT false;

-- While this row exists, the tasks after this id can have a plain idempotency key (src/cluster/store/tasks.h).
CREATE TABLE plain_keys (only_row boolean PRIMARY KEY DEFAULT true CHECK (only_row), after_id uuid NOT NULL);
INSERT INTO plain_keys VALUES (true, '00000000-0000-0000-0000-000000000000');

-- The versions whose labels come from earlier rules. A gateway judges their keys again.
CREATE TABLE unjudged_versions (id text PRIMARY KEY);
INSERT INTO unjudged_versions SELECT c.id FROM circuits c
WHERE c.version IS NOT NULL AND c.setup_kind <> 'insecure' AND NOT EXISTS (SELECT FROM version_flaws f WHERE f.id = c.id);

-- The check behind this label did not cover all points of a Groth16 key.
UPDATE circuits SET setup_kind = 'contributed' WHERE setup_kind = 'verified' AND proof_system LIKE 'groth16%';

-- How long the leader keeps finished tasks.
CREATE TABLE retention (only_row boolean PRIMARY KEY DEFAULT true CHECK (only_row), retention_ms bigint NOT NULL);

SELECT grant_like_tasks('plain_keys'), grant_like_tasks('unjudged_versions'), grant_like_tasks('retention');
