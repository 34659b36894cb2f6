-- Labels, the streams of finished tasks, and webhooks. ../postgres/0022_results.sql explains them.
ALTER TABLE tasks ADD COLUMN labels TEXT;

CREATE TABLE task_labels (
  project TEXT NOT NULL,
  label   TEXT NOT NULL,
  task_id TEXT NOT NULL REFERENCES tasks (id) ON DELETE CASCADE,
  PRIMARY KEY (project, label, task_id)
) STRICT, WITHOUT ROWID;
CREATE INDEX labels_by_task ON task_labels (task_id);

-- There is only one writer, so a task gets its position in the transaction that ends it.
CREATE TABLE stream_heads (project TEXT PRIMARY KEY NOT NULL, head INTEGER NOT NULL) STRICT, WITHOUT ROWID;
CREATE TABLE stream_entries (
  project         TEXT NOT NULL,
  stream_position INTEGER NOT NULL,
  tag             INTEGER NOT NULL,
  task_id         TEXT NOT NULL UNIQUE REFERENCES tasks (id) ON DELETE CASCADE,
  PRIMARY KEY (project, stream_position)
) STRICT, WITHOUT ROWID;

CREATE TABLE webhooks (
  id                TEXT PRIMARY KEY NOT NULL,
  project           TEXT NOT NULL,
  url               TEXT NOT NULL,
  statuses          TEXT NOT NULL,
  circuit_type      TEXT NOT NULL,
  labels            TEXT NOT NULL,
  created_at        INTEGER NOT NULL,
  seed              TEXT NOT NULL,
  key_check         TEXT NOT NULL,
  seed_made_at      INTEGER NOT NULL,
  previous_seed     TEXT NOT NULL DEFAULT '',
  holder            TEXT NOT NULL DEFAULT '',
  revision          INTEGER NOT NULL DEFAULT 0,
  stream_position   INTEGER NOT NULL,
  retries           INTEGER NOT NULL DEFAULT 0,
  delivered         INTEGER NOT NULL DEFAULT 0,
  expired           INTEGER NOT NULL DEFAULT 0,
  failures_in_a_row INTEGER NOT NULL DEFAULT 0,
  is_failing        INTEGER NOT NULL DEFAULT 0,
  is_disabled       INTEGER NOT NULL DEFAULT 0,
  paused_until      INTEGER NOT NULL DEFAULT 0,
  last_delivered_at INTEGER,
  last_error_at     INTEGER,
  last_error        TEXT NOT NULL DEFAULT ''
) STRICT;

CREATE TABLE webhook_retries (
  webhook_id TEXT NOT NULL REFERENCES webhooks (id) ON DELETE CASCADE,
  task_id    TEXT NOT NULL,
  failures   INTEGER NOT NULL,
  due_at     INTEGER NOT NULL,
  PRIMARY KEY (webhook_id, task_id)
) STRICT, WITHOUT ROWID;
CREATE INDEX retries_by_time ON webhook_retries (webhook_id, due_at);
