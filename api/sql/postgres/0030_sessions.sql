-- The sessions of the dashboard that were logged out (src/cluster/store/accounts.h).
CREATE TABLE ended_sessions (key_id text, expires_at timestamptz, id text, PRIMARY KEY (key_id, expires_at, id));
SELECT grant_like_tasks('ended_sessions');

-- It gets more parameters.
DROP FUNCTION search_tasks;
