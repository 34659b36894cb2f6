-- This part of the usage is left out where the duration of a task is estimated.
CREATE TABLE background_totals (circuit_id TEXT PRIMARY KEY, worker_ms INTEGER NOT NULL) STRICT;
