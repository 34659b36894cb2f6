-- The sessions of the dashboard that were logged out (src/cluster/store/accounts.h).
CREATE TABLE ended_sessions (key_id TEXT, expires_at INTEGER, id TEXT, PRIMARY KEY (key_id, expires_at, id)) STRICT, WITHOUT ROWID;
