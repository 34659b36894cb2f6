-- The schema after all migrations, for reading only. The migrations beside it have the comments.
-- This file is generated. After a change of a migration, build the test and run:
--   ZKP_WRITE_SCHEMA=1 build/release/bin/cluster_store_sqlite_test --gtest_filter='*SchemaFile*'

CREATE TABLE allowances (project TEXT PRIMARY KEY NOT NULL, weight INTEGER NOT NULL CHECK (weight > 0),
  most_slots INTEGER NOT NULL CHECK (most_slots >= 0)) STRICT, WITHOUT ROWID;

CREATE TABLE api_keys (id TEXT PRIMARY KEY, project TEXT NOT NULL, role TEXT NOT NULL CHECK (role IN ('read', 'submit',
  'register', 'admin')), secret_hash BLOB NOT NULL, most_requests_per_second INTEGER NOT NULL,
  most_pending_tasks INTEGER NOT NULL, label TEXT NOT NULL, created_at INTEGER NOT NULL, revoked_at INTEGER,
  sees_all_metrics INTEGER NOT NULL DEFAULT 0) STRICT, WITHOUT ROWID;

CREATE TABLE attempts (task_id TEXT NOT NULL REFERENCES tasks (id) ON DELETE CASCADE, attempt INTEGER NOT NULL,
  worker_id TEXT NOT NULL, term INTEGER NOT NULL, assigned_at INTEGER NOT NULL, started_at INTEGER, ended_at INTEGER,
  outcome TEXT NOT NULL DEFAULT '', stages TEXT, PRIMARY KEY (task_id, attempt)) STRICT, WITHOUT ROWID;

CREATE TABLE audit_log (id INTEGER PRIMARY KEY, at INTEGER NOT NULL, author TEXT NOT NULL, project TEXT NOT NULL,
  change TEXT NOT NULL) STRICT;

CREATE TABLE background_totals (circuit_id TEXT PRIMARY KEY, worker_ms INTEGER NOT NULL) STRICT;

CREATE TABLE built_in_charges (circuit_id TEXT PRIMARY KEY NOT NULL, project TEXT NOT NULL,
  size_bytes INTEGER NOT NULL) STRICT;

CREATE TABLE circuit_names (project TEXT NOT NULL, circuit_type TEXT NOT NULL, version INTEGER NOT NULL, PRIMARY KEY (project,
  circuit_type)) STRICT, WITHOUT ROWID;

CREATE TABLE circuits (id TEXT PRIMARY KEY NOT NULL, project TEXT NOT NULL, circuit_type TEXT NOT NULL,
  ready INTEGER NOT NULL DEFAULT 0, circuit_digest TEXT NOT NULL DEFAULT '', key_digest TEXT NOT NULL DEFAULT '',
  verification_key_json TEXT NOT NULL DEFAULT '', setup_kind TEXT NOT NULL DEFAULT 'insecure' CHECK (setup_kind IN ('insecure',
  'development', 'contributed', 'verified')), constraint_count INTEGER NOT NULL DEFAULT 0,
  memory_bytes INTEGER NOT NULL DEFAULT 0, failure TEXT NOT NULL DEFAULT '', created_at INTEGER NOT NULL, version INTEGER,
  program_digest TEXT NOT NULL DEFAULT '', inputs_json TEXT NOT NULL DEFAULT '[]', proven INTEGER NOT NULL DEFAULT 0,
  proof_system TEXT NOT NULL DEFAULT 'groth16', deleted_at INTEGER, file_bytes INTEGER NOT NULL DEFAULT 0,
  wire_count INTEGER NOT NULL DEFAULT 0, references_digest TEXT NOT NULL DEFAULT '', timing TEXT NOT NULL DEFAULT 'uniform',
  public_names_json TEXT NOT NULL DEFAULT '[]') STRICT;
CREATE INDEX circuits_by_files ON circuits (project, circuit_type, key_digest, program_digest);
CREATE INDEX circuits_by_key ON circuits (key_digest) WHERE ready = 1;
CREATE INDEX circuits_by_type ON circuits (project, circuit_type, id);
CREATE INDEX circuits_by_verifier ON circuits (substr(verification_key_json, -100));
CREATE UNIQUE INDEX circuits_by_version ON circuits (project, circuit_type, version);
CREATE INDEX live_versions ON circuits (project) WHERE version IS NOT NULL AND deleted_at IS NULL;

CREATE TABLE clock_gaps (began INTEGER PRIMARY KEY, ended INTEGER NOT NULL) STRICT;

CREATE TABLE clock_mark (only_row INTEGER PRIMARY KEY CHECK (only_row = 1), marked_at INTEGER NOT NULL,
  database_time INTEGER NOT NULL, steady_since INTEGER NOT NULL) STRICT;

CREATE TABLE ended_sessions (key_id TEXT, expires_at INTEGER, id TEXT, PRIMARY KEY (key_id, expires_at, id)) STRICT,
  WITHOUT ROWID;

CREATE TABLE leadership (only_row INTEGER PRIMARY KEY CHECK (only_row = 1), term INTEGER NOT NULL) STRICT;

CREATE TABLE plain_keys (only_row INTEGER PRIMARY KEY CHECK (only_row = 1), after_id TEXT NOT NULL) STRICT;

CREATE TABLE project_files (project TEXT NOT NULL, digest TEXT NOT NULL, uses INTEGER NOT NULL, size_bytes INTEGER,
  PRIMARY KEY (project, digest)) STRICT, WITHOUT ROWID;
CREATE INDEX project_files_by_digest ON project_files (digest);

CREATE TABLE queued_counts (project TEXT PRIMARY KEY NOT NULL, tasks INTEGER NOT NULL) STRICT, WITHOUT ROWID;

CREATE TABLE retention (only_row INTEGER PRIMARY KEY CHECK (only_row = 1), retention_ms INTEGER NOT NULL) STRICT;

CREATE TABLE revoked_keys (project TEXT NOT NULL, key_digest TEXT NOT NULL, verification_key_json TEXT NOT NULL,
  revoked_at INTEGER NOT NULL, PRIMARY KEY (project, key_digest)) STRICT;

CREATE TABLE stream_entries (project TEXT NOT NULL, stream_position INTEGER NOT NULL, tag INTEGER NOT NULL,
  task_id TEXT NOT NULL UNIQUE REFERENCES tasks (id) ON DELETE CASCADE, PRIMARY KEY (project, stream_position)) STRICT,
  WITHOUT ROWID;

CREATE TABLE stream_heads (project TEXT PRIMARY KEY NOT NULL, head INTEGER NOT NULL) STRICT, WITHOUT ROWID;

CREATE TABLE task_counts (status TEXT PRIMARY KEY NOT NULL, tasks INTEGER NOT NULL) STRICT, WITHOUT ROWID;

CREATE TABLE task_inputs (task_id TEXT PRIMARY KEY NOT NULL REFERENCES tasks (id) ON DELETE CASCADE, sealed BLOB NOT NULL,
  expected_signals TEXT NOT NULL) STRICT;

CREATE TABLE task_labels (project TEXT NOT NULL, label TEXT NOT NULL,
  task_id TEXT NOT NULL REFERENCES tasks (id) ON DELETE CASCADE, PRIMARY KEY (project, label, task_id)) STRICT, WITHOUT ROWID;
CREATE INDEX labels_by_task ON task_labels (task_id);

CREATE TABLE tasks (id TEXT PRIMARY KEY NOT NULL, status TEXT NOT NULL CHECK (status IN ('pending', 'assigned', 'running',
  'completed', 'failed', 'cancelled')), project TEXT NOT NULL, circuit_type TEXT NOT NULL,
  circuit_id TEXT NOT NULL REFERENCES circuits (id), input_kind TEXT NOT NULL CHECK (input_kind IN ('signals', 'witness',
  'share')), priority INTEGER NOT NULL, max_attempts INTEGER NOT NULL, queue_rank INTEGER NOT NULL,
  attempt INTEGER NOT NULL DEFAULT 0, failures INTEGER NOT NULL DEFAULT 0, worker_id TEXT NOT NULL DEFAULT '',
  progress REAL NOT NULL DEFAULT 0, memory_floor_bytes INTEGER NOT NULL DEFAULT 0, input_bytes INTEGER NOT NULL,
  created_at INTEGER NOT NULL, not_before INTEGER NOT NULL, deadline_at INTEGER, assigned_at INTEGER, started_at INTEGER,
  finished_at INTEGER, idempotency_key TEXT, request_digest TEXT NOT NULL DEFAULT '', proof_json TEXT, public_signals_json TEXT,
  receipt TEXT NOT NULL DEFAULT '', circuit_digest TEXT NOT NULL DEFAULT '', key_digest TEXT NOT NULL DEFAULT '',
  failure_code TEXT, failure_message TEXT, traceparent TEXT NOT NULL DEFAULT '', losses INTEGER NOT NULL DEFAULT 0,
  is_of_visitor INTEGER NOT NULL DEFAULT 0, has_upload INTEGER, values_digest TEXT NOT NULL DEFAULT '', labels TEXT,
  submitter TEXT NOT NULL DEFAULT '', timing TEXT, witness_time_varies INTEGER NOT NULL DEFAULT 0,
  failed_on TEXT NOT NULL DEFAULT '', CHECK ((status IN ('completed', 'failed', 'cancelled')) = (finished_at IS NOT NULL)),
  CHECK ((status = 'completed') = (proof_json IS NOT NULL)), CHECK ((status = 'failed') = (failure_code IS NOT NULL)),
  UNIQUE (project, idempotency_key)) STRICT;
CREATE INDEX queued_by_id ON tasks (id) WHERE status = 'pending';
CREATE INDEX queued_in_order ON tasks (project, circuit_id, memory_floor_bytes, queue_rank, id) WHERE status = 'pending';
CREATE INDEX tasks_by_circuit ON tasks (circuit_id) WHERE status = 'pending';
CREATE INDEX tasks_by_deadline ON tasks (deadline_at) WHERE finished_at IS NULL AND deadline_at IS NOT NULL;
CREATE INDEX tasks_by_end ON tasks (finished_at) WHERE finished_at IS NOT NULL;
CREATE INDEX tasks_by_not_before ON tasks (not_before) WHERE status = 'pending';
CREATE INDEX tasks_by_project ON tasks (project, id);
CREATE INDEX tasks_by_status ON tasks (project, status, id);
CREATE INDEX tasks_by_type ON tasks (project, circuit_type, id);
CREATE INDEX tasks_in_flight ON tasks (id) WHERE status IN ('assigned', 'running');
CREATE TRIGGER count_changed_task AFTER UPDATE OF status ON tasks WHEN OLD.status <> NEW.status BEGIN UPDATE task_counts SET
  tasks = tasks - 1 WHERE status = OLD.status; UPDATE task_counts SET tasks = tasks + 1 WHERE status = NEW.status; END;
CREATE TRIGGER count_new_task AFTER INSERT ON tasks BEGIN UPDATE task_counts SET tasks = tasks + 1 WHERE status = NEW.status;
  END;
CREATE TRIGGER count_removed_task AFTER DELETE ON tasks BEGIN UPDATE task_counts SET tasks = tasks - 1 WHERE status =
  OLD.status; END;
CREATE TRIGGER erase_inputs AFTER UPDATE OF status ON tasks WHEN NEW.finished_at IS NOT NULL BEGIN DELETE FROM task_inputs
  WHERE task_id = NEW.id; END;
CREATE TRIGGER queue_changed_task AFTER UPDATE OF status ON tasks WHEN (OLD.status = 'pending') <> (NEW.status = 'pending')
  BEGIN INSERT INTO queued_counts VALUES (NEW.project, iif(NEW.status = 'pending', 1,
  -1)) ON CONFLICT DO UPDATE SET tasks = tasks + excluded.tasks; END;
CREATE TRIGGER queue_new_task AFTER INSERT ON tasks WHEN NEW.status = 'pending' BEGIN INSERT INTO queued_counts VALUES
  (NEW.project, 1) ON CONFLICT DO UPDATE SET tasks = tasks + 1; END;
CREATE TRIGGER queue_removed_task AFTER DELETE ON tasks WHEN OLD.status = 'pending' BEGIN UPDATE queued_counts SET tasks =
  tasks - 1 WHERE project = OLD.project; END;

CREATE TABLE unjudged_versions (id TEXT PRIMARY KEY) STRICT;

CREATE TABLE uploads (id TEXT PRIMARY KEY, project TEXT NOT NULL, visitor TEXT NOT NULL, kind TEXT NOT NULL,
  circuit_id TEXT NOT NULL, size_bytes INTEGER NOT NULL, part_bytes INTEGER NOT NULL CHECK (part_bytes > 0),
  fingerprint TEXT NOT NULL, expires_at INTEGER NOT NULL, expected_signals TEXT NOT NULL DEFAULT '') STRICT;
CREATE INDEX uploads_by_project ON uploads (project);

CREATE TABLE usage_days (project TEXT NOT NULL, day INTEGER NOT NULL, circuit_id TEXT NOT NULL, proofs INTEGER NOT NULL,
  failed INTEGER NOT NULL, cancelled INTEGER NOT NULL, worker_ms INTEGER NOT NULL, input_bytes INTEGER NOT NULL,
  PRIMARY KEY (project, day, circuit_id)) STRICT, WITHOUT ROWID;

CREATE TABLE version_flaws (id TEXT PRIMARY KEY, flaw TEXT NOT NULL) STRICT;

CREATE TABLE webhook_retries (webhook_id TEXT NOT NULL REFERENCES webhooks (id) ON DELETE CASCADE, task_id TEXT NOT NULL,
  failures INTEGER NOT NULL, due_at INTEGER NOT NULL, PRIMARY KEY (webhook_id, task_id)) STRICT, WITHOUT ROWID;
CREATE INDEX retries_by_time ON webhook_retries (webhook_id, due_at);

CREATE TABLE webhooks (id TEXT PRIMARY KEY NOT NULL, project TEXT NOT NULL, url TEXT NOT NULL, statuses TEXT NOT NULL,
  circuit_type TEXT NOT NULL, labels TEXT NOT NULL, created_at INTEGER NOT NULL, seed TEXT NOT NULL, key_check TEXT NOT NULL,
  seed_made_at INTEGER NOT NULL, previous_seed TEXT NOT NULL DEFAULT '', holder TEXT NOT NULL DEFAULT '',
  revision INTEGER NOT NULL DEFAULT 0, stream_position INTEGER NOT NULL, retries INTEGER NOT NULL DEFAULT 0,
  delivered INTEGER NOT NULL DEFAULT 0, expired INTEGER NOT NULL DEFAULT 0, failures_in_a_row INTEGER NOT NULL DEFAULT 0,
  is_failing INTEGER NOT NULL DEFAULT 0, is_disabled INTEGER NOT NULL DEFAULT 0, paused_until INTEGER NOT NULL DEFAULT 0,
  last_delivered_at INTEGER, last_error_at INTEGER, last_error TEXT NOT NULL DEFAULT '') STRICT;

CREATE VIEW live_circuits AS SELECT * FROM circuits WHERE deleted_at IS NULL;

CREATE VIEW next_versions AS SELECT c.project, c.circuit_type, min(c.version) AS version FROM live_circuits c LEFT JOIN
  circuit_names n USING (project, circuit_type) LEFT JOIN circuits failed ON failed.project = n.project AND failed.circuit_type
  = n.circuit_type AND failed.version = n.version WHERE c.version IS NOT NULL AND c.failure = '' AND c.setup_kind <> 'insecure'
  AND (n.version IS NULL OR failed.failure <> '' AND (c.setup_kind <> 'development' OR failed.setup_kind = 'development')) AND
  NOT EXISTS (SELECT 1 FROM revoked_keys r WHERE r.project = c.project AND (r.key_digest = c.key_digest OR
  r.verification_key_json = c.verification_key_json)) GROUP BY c.project, c.circuit_type;
