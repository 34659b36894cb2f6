-- This part of the usage is left out where the duration of a task is estimated.
CREATE TABLE background_totals (circuit_id text COLLATE "C" PRIMARY KEY, worker_ms bigint NOT NULL);
SELECT grant_like_tasks('background_totals');

-- Adds the time that a worker has spent on a project's circuit outside of its tasks. The lock is that of count_usage.
CREATE FUNCTION add_worker_time(of_project text, circuit text, more_ms bigint, now timestamptz) RETURNS void LANGUAGE sql AS $$
  SELECT pg_advisory_xact_lock(7201, 10);
  INSERT INTO usage_days AS u VALUES (of_project, (now AT TIME ZONE 'UTC')::date, circuit, 0, 0, 0, more_ms, 0)
  ON CONFLICT (project, day, circuit_id) DO UPDATE SET worker_ms = u.worker_ms + more_ms;
  INSERT INTO usage_totals AS u VALUES (of_project, (now AT TIME ZONE 'UTC')::date, circuit, 0, 0, 0, more_ms, 0)
  ON CONFLICT (circuit_id, project) DO UPDATE SET day = greatest(u.day, excluded.day), worker_ms = u.worker_ms + more_ms;
  INSERT INTO background_totals AS u VALUES (circuit, more_ms)
  ON CONFLICT (circuit_id) DO UPDATE SET worker_ms = u.worker_ms + more_ms;
$$;
