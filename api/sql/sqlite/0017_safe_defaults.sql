-- The timing 'default' is gone. Only a new column can have another default value.
ALTER TABLE circuits RENAME COLUMN timing TO former_timing;
ALTER TABLE circuits ADD COLUMN timing TEXT NOT NULL DEFAULT 'uniform';
UPDATE circuits SET timing = 'fastest' WHERE former_timing = 'fastest' OR (former_timing = 'default' AND references_digest <> '');
ALTER TABLE circuits DROP COLUMN former_timing;

-- These columns decide who sees the times of a task (src/cluster/task/task.h).
ALTER TABLE tasks ADD COLUMN submitter TEXT NOT NULL DEFAULT '';
ALTER TABLE tasks ADD COLUMN timing TEXT;
ALTER TABLE tasks ADD COLUMN witness_time_varies INTEGER NOT NULL DEFAULT 0;

-- While this row exists, the tasks after this id can have a plain idempotency key (src/cluster/store/tasks.h).
CREATE TABLE plain_keys (only_row INTEGER PRIMARY KEY CHECK (only_row = 1), after_id TEXT NOT NULL) STRICT;
INSERT INTO plain_keys VALUES (1, '');

-- The versions whose labels come from earlier rules. A gateway judges their keys again.
CREATE TABLE unjudged_versions (id TEXT PRIMARY KEY) STRICT;
INSERT INTO unjudged_versions SELECT id FROM live_circuits
WHERE version IS NOT NULL AND setup_kind <> 'insecure' AND id NOT IN (SELECT id FROM version_flaws);

-- The check behind this label did not cover all points of a Groth16 key.
UPDATE circuits SET setup_kind = 'contributed' WHERE setup_kind = 'verified' AND proof_system LIKE 'groth16%';

-- How long the leader keeps finished tasks.
CREATE TABLE retention (only_row INTEGER PRIMARY KEY CHECK (only_row = 1), retention_ms INTEGER NOT NULL) STRICT;
