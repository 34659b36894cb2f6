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
