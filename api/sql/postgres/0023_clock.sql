-- The network's time (src/network/store/clock_store.h).
CREATE TABLE clock_mark (
  only_row      boolean PRIMARY KEY DEFAULT true CHECK (only_row),
  marked_at     timestamptz NOT NULL,
  database_time timestamptz NOT NULL,
  steady_since  timestamptz NOT NULL
);
CREATE TABLE clock_gaps (began timestamptz PRIMARY KEY, ended timestamptz NOT NULL);
SELECT grant_like_tasks('clock_mark'), grant_like_tasks('clock_gaps');

CREATE FUNCTION mark_clock(acting_term bigint, now timestamptz, new_database_time timestamptz, new_steady_since timestamptz,
                           min_gap_ms bigint, is_unconditional boolean) RETURNS boolean LANGUAGE plpgsql AS $$
DECLARE
  previous timestamptz;
BEGIN
  PERFORM fence(acting_term);
  IF NOT is_unconditional THEN
    PERFORM FROM tasks WHERE status IN ('assigned', 'running')
    UNION ALL SELECT FROM tasks WHERE finished_at IS NULL AND deadline_at IS NOT NULL
    UNION ALL SELECT FROM tasks WHERE status = 'pending' AND not_before > now AND not_before <> created_at LIMIT 1;
    IF FOUND THEN
      RETURN false;
    END IF;
  END IF;
  SELECT marked_at INTO previous FROM clock_mark FOR UPDATE;
  IF NOT FOUND THEN
    SELECT max(finished_at) INTO previous FROM tasks WHERE finished_at <= now;
  END IF;
  IF now < previous THEN
    DELETE FROM clock_gaps WHERE began >= now;
    UPDATE clock_gaps SET ended = now WHERE ended > now;
  ELSIF now - previous >= min_gap_ms * interval '1 ms' THEN
    INSERT INTO clock_gaps VALUES (previous, now) ON CONFLICT (began) DO UPDATE SET ended = now;
    -- An interval of days would depend on the session's time zone.
    UPDATE uploads SET expires_at = now + extract(epoch FROM expires_at - previous) * interval '1 s'
    WHERE expires_at BETWEEN previous AND now;
    -- Nobody pays for a gap. A NULL stays, because least() would ignore it.
    UPDATE attempts a
    SET assigned_at = now + extract(epoch FROM least(a.assigned_at, previous) - previous) * interval '1 s',
        started_at = now + extract(epoch FROM CASE WHEN a.started_at > previous THEN previous ELSE a.started_at END - previous)
                           * interval '1 s'
    FROM tasks t WHERE t.status IN ('assigned', 'running') AND a.task_id = t.id AND a.attempt = t.attempt AND a.ended_at IS NULL;
  END IF;
  INSERT INTO clock_mark VALUES (true, now, new_database_time, new_steady_since)
  ON CONFLICT (only_row) DO UPDATE SET marked_at = now, database_time = new_database_time, steady_since = new_steady_since;
  RETURN true;
END $$;
