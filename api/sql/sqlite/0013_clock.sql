-- The network's time (src/network/store/clock_store.h).
CREATE TABLE clock_mark (
  only_row      INTEGER PRIMARY KEY CHECK (only_row = 1),
  marked_at     INTEGER NOT NULL,
  database_time INTEGER NOT NULL,
  steady_since  INTEGER NOT NULL
) STRICT;
CREATE TABLE clock_gaps (began INTEGER PRIMARY KEY, ended INTEGER NOT NULL) STRICT;
