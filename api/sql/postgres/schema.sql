-- The schema after all migrations, for reading only. The migrations beside it have the comments.
-- This file is generated. After a change of a migration, build the test and run:
--   ZKP_WRITE_SCHEMA=1 build/release/bin/cluster_store_postgres_test --gtest_filter='*SchemaFile*'

CREATE TYPE new_task AS (id uuid, circuit_type text, circuit_id text, input_kind text, sealed bytea, expected_signals text,
  priority bigint, max_attempts bigint, queue_rank bigint, created_at timestamptz, deadline_at timestamptz,
  idempotency_key text, request_digest text, traceparent text);

CREATE TYPE new_upload AS (id uuid, project text, visitor text, kind text, circuit_id text, size_bytes bigint,
  part_bytes bigint, fingerprint text, expires_at timestamptz);

CREATE TABLE allowances (project text NOT NULL, weight bigint NOT NULL, most_slots bigint NOT NULL, PRIMARY KEY (project),
  CHECK (most_slots >= 0), CHECK (weight > 0));

CREATE TABLE api_keys (id text NOT NULL, project text NOT NULL, role text NOT NULL, secret_hash bytea NOT NULL,
  most_requests_per_second bigint NOT NULL, most_pending_tasks bigint NOT NULL, label text NOT NULL,
  created_at timestamptz NOT NULL, revoked_at timestamptz, sees_all_metrics boolean NOT NULL DEFAULT false, PRIMARY KEY (id),
  CHECK (role = ANY (ARRAY['read', 'submit', 'register', 'admin'])));

CREATE TABLE artifact_chunks (upload_id bigint NOT NULL, number bigint NOT NULL, bytes bytea NOT NULL STORAGE EXTERNAL,
  PRIMARY KEY (upload_id, number), FOREIGN KEY (upload_id) REFERENCES artifact_uploads(id) ON DELETE CASCADE);

CREATE TABLE artifact_objects (key text NOT NULL, upload_id bigint, unsettled_at timestamptz DEFAULT now(),
  block_digests bytea STORAGE EXTERNAL, PRIMARY KEY (key), UNIQUE (upload_id),
  FOREIGN KEY (upload_id) REFERENCES artifact_uploads(id) ON DELETE SET NULL);

CREATE TABLE artifact_parts (part_of uuid NOT NULL, number bigint NOT NULL, upload_id bigint NOT NULL,
  size_bytes bigint NOT NULL, chunk_bytes bigint NOT NULL, PRIMARY KEY (part_of, number), UNIQUE (upload_id),
  FOREIGN KEY (upload_id) REFERENCES artifact_uploads(id) ON DELETE CASCADE, CHECK (chunk_bytes > 0));

CREATE TABLE artifact_uploads (id bigint NOT NULL GENERATED ALWAYS AS IDENTITY, begun_at timestamptz NOT NULL DEFAULT now(),
  part_of uuid, copy_of bigint, PRIMARY KEY (id), FOREIGN KEY (copy_of) REFERENCES artifact_uploads(id) ON DELETE CASCADE);
CREATE INDEX artifact_uploads_copy_of_idx ON artifact_uploads (copy_of) WHERE copy_of IS NOT NULL;
CREATE INDEX artifact_uploads_part_of_idx ON artifact_uploads (part_of) WHERE part_of IS NOT NULL;

CREATE TABLE artifacts (digest text NOT NULL, upload_id bigint NOT NULL, size_bytes bigint NOT NULL,
  chunk_bytes bigint NOT NULL, used_at timestamptz NOT NULL DEFAULT now(), PRIMARY KEY (digest), UNIQUE (upload_id),
  FOREIGN KEY (upload_id) REFERENCES artifact_uploads(id), CHECK (chunk_bytes > 0));

CREATE TABLE attempts (task_id uuid NOT NULL, attempt bigint NOT NULL, worker_id text NOT NULL, term bigint NOT NULL,
  assigned_at timestamptz NOT NULL, started_at timestamptz, ended_at timestamptz, outcome text NOT NULL DEFAULT '', stages text,
  PRIMARY KEY (task_id, attempt), FOREIGN KEY (task_id) REFERENCES tasks(id) ON DELETE CASCADE);

CREATE TABLE audit_log (id bigint NOT NULL GENERATED ALWAYS AS IDENTITY, at timestamptz NOT NULL, author text NOT NULL,
  project text NOT NULL, change text NOT NULL, PRIMARY KEY (id));

CREATE TABLE background_totals (circuit_id text COLLATE "C" NOT NULL, worker_ms bigint NOT NULL, PRIMARY KEY (circuit_id));

CREATE TABLE built_in_charges (circuit_id text NOT NULL, project text NOT NULL, size_bytes bigint NOT NULL,
  PRIMARY KEY (circuit_id));
CREATE INDEX built_in_charges_project_idx ON built_in_charges (project);

CREATE TABLE circuit_names (project text NOT NULL, circuit_type text NOT NULL, version bigint NOT NULL, PRIMARY KEY (project,
  circuit_type));

CREATE TABLE circuits (id text NOT NULL, project text NOT NULL, circuit_type text NOT NULL,
  ready boolean NOT NULL DEFAULT false, circuit_digest text NOT NULL DEFAULT '', key_digest text NOT NULL DEFAULT '',
  verification_key_json text NOT NULL DEFAULT '', setup_kind text NOT NULL DEFAULT 'insecure',
  constraint_count bigint NOT NULL DEFAULT 0, memory_bytes bigint NOT NULL DEFAULT 0, failure text NOT NULL DEFAULT '',
  created_at timestamptz NOT NULL, version bigint, program_digest text NOT NULL DEFAULT '',
  inputs_json text NOT NULL DEFAULT '[]', proven boolean NOT NULL DEFAULT false, proof_system text NOT NULL DEFAULT 'groth16',
  wire_count bigint NOT NULL DEFAULT 0, references_digest text NOT NULL DEFAULT '', timing text NOT NULL DEFAULT 'uniform',
  public_names_json text NOT NULL DEFAULT '[]', PRIMARY KEY (id), CHECK (setup_kind = ANY (ARRAY['insecure', 'development',
  'contributed', 'verified'])));
CREATE INDEX circuits_by_files ON circuits (project, circuit_type, key_digest, program_digest);
CREATE INDEX circuits_by_key ON circuits (key_digest) WHERE ready;
CREATE INDEX circuits_by_name ON circuits (project, circuit_type COLLATE "C", version);
CREATE INDEX circuits_by_type ON circuits (project, circuit_type, id);
CREATE INDEX circuits_by_verifier ON circuits ("right"(verification_key_json, 100), project);
CREATE INDEX circuits_wanted ON circuits (id) WHERE NOT ready AND failure = '';
CREATE UNIQUE INDEX circuits_by_version ON circuits (project, circuit_type, version);

CREATE TABLE clock_gaps (began timestamptz NOT NULL, ended timestamptz NOT NULL, PRIMARY KEY (began));

CREATE TABLE clock_mark (only_row boolean NOT NULL DEFAULT true, marked_at timestamptz NOT NULL,
  database_time timestamptz NOT NULL, steady_since timestamptz NOT NULL, PRIMARY KEY (only_row), CHECK (only_row));

CREATE TABLE coordinator_buckets (coordinator text NOT NULL, place text NOT NULL, seen_at timestamptz NOT NULL DEFAULT now(),
  PRIMARY KEY (coordinator));

CREATE TABLE database_identity (only_row boolean NOT NULL DEFAULT true, id uuid NOT NULL DEFAULT gen_random_uuid(),
  lost_claim text, PRIMARY KEY (only_row), CHECK (only_row));

CREATE TABLE deleted_circuits (id text NOT NULL, project text NOT NULL, circuit_type text NOT NULL, version bigint NOT NULL,
  key_digest text NOT NULL, verification_key_json text NOT NULL, file_bytes bigint NOT NULL, created_at timestamptz NOT NULL,
  deleted_at timestamptz NOT NULL, setup_kind text NOT NULL DEFAULT 'contributed', PRIMARY KEY (id), UNIQUE (project,
  circuit_type, version));
CREATE INDEX deleted_by_key ON deleted_circuits (key_digest);
CREATE INDEX deleted_by_verifier ON deleted_circuits ("right"(verification_key_json, 100), project);

CREATE TABLE ended_sessions (key_id text NOT NULL, expires_at timestamptz NOT NULL, id text NOT NULL, PRIMARY KEY (key_id,
  expires_at, id));

CREATE TABLE leadership (only_row boolean NOT NULL DEFAULT true, term bigint NOT NULL, PRIMARY KEY (only_row),
  CHECK (only_row));

CREATE TABLE origin (only_row boolean NOT NULL DEFAULT true, table_oid oid NOT NULL, written_by xid NOT NULL,
  restored_at timestamptz, PRIMARY KEY (only_row), CHECK (only_row));

CREATE TABLE plain_keys (only_row boolean NOT NULL DEFAULT true, after_id uuid NOT NULL, PRIMARY KEY (only_row),
  CHECK (only_row));

CREATE TABLE project_files (digest text NOT NULL, project text NOT NULL, uses bigint NOT NULL, size_bytes bigint NOT NULL,
  PRIMARY KEY (digest, project));

CREATE TABLE project_totals (project text NOT NULL, versions bigint NOT NULL, file_bytes bigint NOT NULL,
  PRIMARY KEY (project));

CREATE TABLE queued_counts (project text COLLATE "C" NOT NULL, shard integer NOT NULL, version bigint NOT NULL,
  tasks bigint NOT NULL, PRIMARY KEY (project, shard, version)) WITH (vacuum_truncate=false);

CREATE TABLE queued_tasks (id uuid NOT NULL, project text COLLATE "C" NOT NULL, circuit_id text COLLATE "C" NOT NULL,
  memory_floor_bytes bigint NOT NULL, queue_rank bigint NOT NULL, proof_system text COLLATE "C" NOT NULL DEFAULT 'groth16',
  memory_bytes bigint NOT NULL DEFAULT 0, PRIMARY KEY (id)) WITH (autovacuum_vacuum_scale_factor=0,
  autovacuum_vacuum_threshold=2000, vacuum_truncate=false);
CREATE INDEX queued_in_order ON queued_tasks (project, proof_system, memory_bytes, circuit_id, memory_floor_bytes, queue_rank,
  id);

CREATE TABLE retention (only_row boolean NOT NULL DEFAULT true, retention_ms bigint NOT NULL, PRIMARY KEY (only_row),
  CHECK (only_row));

CREATE TABLE revoked_keys (project text NOT NULL, key_digest text NOT NULL, verification_key_json text NOT NULL,
  revoked_at timestamptz NOT NULL, PRIMARY KEY (project, key_digest));

CREATE TABLE schema_version (only_row boolean NOT NULL DEFAULT true, version bigint NOT NULL, digest text NOT NULL DEFAULT '',
  least_known bigint NOT NULL DEFAULT 28, protocol bigint NOT NULL DEFAULT 0, functions_revision bigint NOT NULL DEFAULT 0,
  PRIMARY KEY (only_row), CHECK (only_row));

CREATE TABLE storage_problems (program text NOT NULL, name text NOT NULL, message text NOT NULL,
  reported_at timestamptz NOT NULL DEFAULT now(), PRIMARY KEY (program, name));

CREATE TABLE stream_chunks (project text COLLATE "C" NOT NULL, last_position bigint NOT NULL,
  tag bigint NOT NULL DEFAULT (uuid_hash_extended(gen_random_uuid(), (0)::bigint) | (1)::bigint),
  finished_at timestamptz NOT NULL, task_ids uuid[] NOT NULL, PRIMARY KEY (project, last_position));
CREATE INDEX chunks_by_end ON stream_chunks (finished_at);

CREATE TABLE stream_removals (project text COLLATE "C" NOT NULL, last_position bigint NOT NULL, PRIMARY KEY (project));

CREATE TABLE task_counts (status text NOT NULL, shard integer NOT NULL, version bigint NOT NULL, tasks bigint NOT NULL,
  PRIMARY KEY (status, shard, version));

CREATE TABLE task_inputs (task_id uuid NOT NULL, sealed bytea NOT NULL STORAGE EXTERNAL, expected_signals text NOT NULL,
  PRIMARY KEY (task_id), FOREIGN KEY (task_id) REFERENCES tasks(id) ON DELETE CASCADE);

CREATE TABLE task_labels (project text COLLATE "C" NOT NULL, label text COLLATE "C" NOT NULL, task_id uuid NOT NULL,
  PRIMARY KEY (project, label, task_id));

CREATE TABLE tasks (id uuid NOT NULL, status text NOT NULL, project text NOT NULL, circuit_type text NOT NULL,
  circuit_id text NOT NULL, input_kind text NOT NULL, priority integer NOT NULL, max_attempts integer NOT NULL,
  queue_rank bigint NOT NULL, attempt bigint NOT NULL DEFAULT 0, failures integer NOT NULL DEFAULT 0,
  worker_id text NOT NULL DEFAULT '', progress double precision NOT NULL DEFAULT 0,
  memory_floor_bytes bigint NOT NULL DEFAULT 0, input_bytes bigint NOT NULL, created_at timestamptz NOT NULL,
  not_before timestamptz NOT NULL, deadline_at timestamptz, assigned_at timestamptz, started_at timestamptz,
  finished_at timestamptz, idempotency_key text, request_digest text NOT NULL DEFAULT '', proof_json text,
  public_signals_json text, receipt text NOT NULL DEFAULT '', circuit_digest text NOT NULL DEFAULT '',
  key_digest text NOT NULL DEFAULT '', failure_code text, failure_message text, traceparent text NOT NULL DEFAULT '',
  losses integer NOT NULL DEFAULT 0, is_of_visitor boolean NOT NULL DEFAULT false, has_upload boolean,
  values_digest text NOT NULL DEFAULT '', labels text, submitter text NOT NULL DEFAULT '', timing text,
  witness_time_varies boolean NOT NULL DEFAULT false, failed_on text NOT NULL DEFAULT '', PRIMARY KEY (id), UNIQUE (project,
  idempotency_key), CHECK (is_valid_task(status, input_kind, finished_at IS NOT NULL, proof_json IS NOT NULL,
  failure_code IS NOT NULL)) NOT VALID) WITH (fillfactor=85);
CREATE INDEX tasks_by_circuit ON tasks (circuit_id) WHERE status = 'pending';
CREATE INDEX tasks_by_deadline ON tasks (deadline_at) WHERE finished_at IS NULL AND deadline_at IS NOT NULL;
CREATE INDEX tasks_by_end ON tasks (finished_at) WHERE finished_at IS NOT NULL;
CREATE INDEX tasks_by_not_before ON tasks (not_before) WHERE status = 'pending';
CREATE INDEX tasks_by_project ON tasks (project, id);
CREATE INDEX tasks_by_status ON tasks (project, status, id);
CREATE INDEX tasks_by_type ON tasks (project, circuit_type, id);
CREATE INDEX tasks_in_flight ON tasks (id) WHERE status = ANY (ARRAY['assigned', 'running']);
CREATE INDEX tasks_in_queue ON tasks (queue_rank, id) WHERE status = 'pending';
CREATE INDEX tasks_out_of_memory ON tasks (finished_at) WHERE failure_code = 'out_of_memory';

CREATE TABLE uncounted_history (after timestamptz NOT NULL, until timestamptz NOT NULL);

CREATE TABLE uncounted_tasks (finished_at timestamptz NOT NULL, id uuid NOT NULL, status text, PRIMARY KEY (finished_at,
  id)) WITH (autovacuum_vacuum_scale_factor=0, autovacuum_vacuum_threshold=20000, vacuum_truncate=false);

CREATE TABLE unjudged_versions (id text NOT NULL, PRIMARY KEY (id));

CREATE TABLE uploads (id uuid NOT NULL, project text NOT NULL, visitor text NOT NULL, kind text NOT NULL,
  circuit_id text NOT NULL, size_bytes bigint NOT NULL, part_bytes bigint NOT NULL, fingerprint text NOT NULL,
  expires_at timestamptz NOT NULL, expected_signals text NOT NULL DEFAULT '', PRIMARY KEY (id), CHECK (part_bytes > 0));
CREATE INDEX uploads_by_project ON uploads (project);

CREATE TABLE usage_days (project text NOT NULL, day date NOT NULL, circuit_id text COLLATE "C" NOT NULL,
  proofs bigint NOT NULL, failed bigint NOT NULL, cancelled bigint NOT NULL, worker_ms bigint NOT NULL,
  input_bytes bigint NOT NULL, PRIMARY KEY (project, day, circuit_id)) WITH (fillfactor=85);

CREATE TABLE usage_totals (project text NOT NULL, day date NOT NULL, circuit_id text COLLATE "C" NOT NULL,
  proofs bigint NOT NULL, failed bigint NOT NULL, cancelled bigint NOT NULL, worker_ms bigint NOT NULL,
  input_bytes bigint NOT NULL, PRIMARY KEY (circuit_id, project)) WITH (fillfactor=85);

CREATE TABLE version_flaws (id text NOT NULL, flaw text NOT NULL, PRIMARY KEY (id));

CREATE TABLE webhook_retries (webhook_id text COLLATE "C" NOT NULL, task_id uuid NOT NULL, failures bigint NOT NULL,
  due_at timestamptz NOT NULL, PRIMARY KEY (webhook_id, task_id),
  FOREIGN KEY (webhook_id) REFERENCES webhooks(id) ON DELETE CASCADE);
CREATE INDEX retries_by_time ON webhook_retries (webhook_id, due_at);

CREATE TABLE webhooks (id text COLLATE "C" NOT NULL, project text NOT NULL, url text NOT NULL, statuses text NOT NULL,
  circuit_type text NOT NULL, labels text NOT NULL, created_at timestamptz NOT NULL, seed text NOT NULL,
  key_check text NOT NULL, seed_made_at timestamptz NOT NULL, previous_seed text NOT NULL DEFAULT '',
  holder text NOT NULL DEFAULT '', revision bigint NOT NULL DEFAULT 0, stream_position bigint NOT NULL,
  retries bigint NOT NULL DEFAULT 0, delivered bigint NOT NULL DEFAULT 0, expired bigint NOT NULL DEFAULT 0,
  failures_in_a_row bigint NOT NULL DEFAULT 0, is_failing boolean NOT NULL DEFAULT false,
  is_disabled boolean NOT NULL DEFAULT false, paused_until timestamptz NOT NULL DEFAULT '1970-01-01 00:00:00+00'::timestamptz,
  last_delivered_at timestamptz, last_error_at timestamptz, last_error text NOT NULL DEFAULT '', known_restore timestamptz,
  PRIMARY KEY (id)) WITH (fillfactor=50);
