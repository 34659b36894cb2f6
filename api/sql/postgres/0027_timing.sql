-- The timing that was chosen for a registered circuit. With references, 'default' stands for 'fastest'.
ALTER TABLE circuits ADD COLUMN timing text NOT NULL DEFAULT 'default';

-- See needed_system() in src/statement/network_timing.h. A leader of release 4 knows no worker with such a name, and
-- leaves the tasks of uniform circuits pending.
CREATE FUNCTION needed_system(proof_system text, timing text) RETURNS text LANGUAGE sql IMMUTABLE AS $$
  SELECT proof_system || CASE timing WHEN 'uniform' THEN '+uniform' ELSE '' END
$$;

-- This is a trigger, so that a version stays uniform even if an older gateway registers it.
CREATE FUNCTION inherit_timing() RETURNS trigger LANGUAGE plpgsql SET enable_seqscan = off AS $$
BEGIN
  PERFORM FROM circuits c
  WHERE c.project = NEW.project AND c.circuit_type = NEW.circuit_type AND c.timing = 'uniform' AND c.version IN (
    (SELECT n.version FROM circuit_names n WHERE n.project = NEW.project AND n.circuit_type = NEW.circuit_type),
    (SELECT max(l.version) FROM circuits l WHERE l.project = NEW.project AND l.circuit_type = NEW.circuit_type));
  IF FOUND THEN
    NEW.timing := 'uniform';
  END IF;
  RETURN NEW;
END $$;
CREATE TRIGGER inherit_timing BEFORE INSERT ON circuits FOR EACH ROW WHEN (NEW.version IS NOT NULL)
EXECUTE FUNCTION inherit_timing();

-- Follows register_version() in the same transaction. An empty timing changes nothing.
CREATE FUNCTION set_timing(of_circuit text, new_timing text, now timestamptz, author text) RETURNS void
LANGUAGE plpgsql SET enable_seqscan = off AS $$
DECLARE
  changed circuits;
BEGIN
  UPDATE circuits c SET timing = new_timing WHERE c.id = of_circuit AND new_timing NOT IN ('', c.timing)
  RETURNING * INTO changed;
  IF NOT FOUND THEN
    RETURN;
  END IF;
  -- A locked task is leaving the queue, and waiting for it could deadlock with the leader.
  UPDATE queued_tasks SET proof_system = needed_system(changed.proof_system, new_timing) WHERE id = ANY (ARRAY(
    SELECT q.id FROM queued_tasks q WHERE q.project = changed.project AND q.circuit_id = of_circuit FOR UPDATE SKIP LOCKED));
  INSERT INTO audit_log (at, author, project, change)
  VALUES (now, author, changed.project, format('set the timing of %s@%s to %s', changed.circuit_type, changed.version, new_timing));
END $$;

-- Leaders of releases 2 and 3 find their tasks through these two functions.
CREATE OR REPLACE FUNCTION release_2_can_run(t tasks, c circuits) RETURNS boolean LANGUAGE sql STABLE AS $$
  SELECT needed_system(c.proof_system, c.timing) = 'groth16'
  AND NOT EXISTS (SELECT FROM uploads u WHERE u.id = t.id) AND NOT EXISTS (
    SELECT FROM artifacts a JOIN artifact_objects o USING (upload_id) WHERE a.digest IN (c.key_digest, c.program_digest))
$$;
CREATE OR REPLACE FUNCTION queue_heads(most bigint, now timestamptz)
RETURNS TABLE (task tasks, has_key boolean, key_digest text, memory_bytes bigint, weight bigint, most_slots bigint)
LANGUAGE sql STABLE AS $$
  SELECT h.task, h.has_key, h.key_digest, h.memory_bytes, h.weight, h.most_slots FROM runnable_heads(most, now, NULL, NULL) h
  WHERE h.proof_system NOT LIKE '%/%' AND h.proof_system NOT LIKE '%+uniform'
$$;

-- These two functions change only by calling needed_system().
CREATE OR REPLACE FUNCTION first_runnable(of_project text, most bigint, now timestamptz, systems text[], memories bigint[])
RETURNS TABLE (task tasks, key_digest text, memory_bytes bigint, proof_system text) LANGUAGE plpgsql STABLE
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = on
SET jit = off AS $$
BEGIN
  RETURN QUERY
  SELECT found.t, c.key_digest, c.memory_bytes, c.proof_system
  FROM (SELECT q.*, w.memory FROM unnest(systems, memories) w (system, memory), LATERAL (
          SELECT r.id, r.circuit_id, r.queue_rank FROM queued_tasks r
          WHERE r.project = of_project AND r.proof_system = w.system AND r.memory_bytes <= w.memory OFFSET 0) q
        ORDER BY q.queue_rank, q.id OFFSET 0) sorted,
       LATERAL (SELECT k.key_digest, k.memory_bytes, needed_system(k.proof_system, k.timing) AS proof_system FROM circuits k
                WHERE k.id = sorted.circuit_id COLLATE "default" AND (k.ready AND k.memory_bytes <= sorted.memory) IS TRUE
                OFFSET 0) c,
       LATERAL (SELECT t FROM tasks t WHERE t.id = sorted.id OFFSET 0) found
  WHERE is_claimable(found.t, now) LIMIT most;
END $$;

CREATE OR REPLACE FUNCTION follow_tasks() RETURNS trigger LANGUAGE plpgsql
SET enable_seqscan = off SET enable_bitmapscan = off SET plan_cache_mode = force_generic_plan SET jit = off AS $$
DECLARE
  dequeued uuid[] := '{}';
  has_pending boolean := TG_OP = 'INSERT';
  ended uuid[] := '{}';
  has_ended boolean := false;
  projects text[];
  of_project text;
BEGIN
  IF TG_OP = 'UPDATE' THEN
    SELECT ARRAY(SELECT id FROM old_tasks WHERE status = 'pending'), EXISTS (SELECT FROM new_tasks WHERE status = 'pending'),
           ARRAY(SELECT id FROM new_tasks WHERE finished_at IS NOT NULL
                 EXCEPT SELECT id FROM old_tasks WHERE finished_at IS NOT NULL)
    INTO dequeued, has_pending, ended;
  ELSIF TG_OP = 'DELETE' THEN
    dequeued := ARRAY(SELECT id FROM old_tasks WHERE status = 'pending');
    UPDATE task_counts c SET tasks = c.tasks - gone.tasks
    FROM (SELECT status, count(*) AS tasks FROM old_tasks GROUP BY status) gone WHERE c.status = gone.status;
  END IF;

  IF dequeued <> '{}' THEN
    WITH removed AS (DELETE FROM queued_tasks WHERE id = ANY (dequeued) RETURNING project)
    SELECT ARRAY(SELECT project FROM removed) INTO projects;
    WHILE projects <> '{}' LOOP
      of_project := projects[1];
      PERFORM count_queued(of_project, -cardinality(array_positions(projects, of_project)));
      projects := array_remove(projects, of_project);
    END LOOP;
  END IF;
  IF has_pending THEN
    WITH added AS (
      INSERT INTO queued_tasks
      SELECT n.id, n.project, n.circuit_id, n.memory_floor_bytes, n.queue_rank, coalesce(c.proof_system, 'groth16'),
             least_memory_bytes(c.memory_bytes, n.memory_floor_bytes)
      FROM new_tasks n LEFT JOIN LATERAL (
        SELECT needed_system(r.proof_system, r.timing) AS proof_system, r.memory_bytes
        FROM circuits r WHERE r.id = n.circuit_id AND r.project <> '' OFFSET 0) c ON true
      WHERE n.status = 'pending' RETURNING project)
    SELECT ARRAY(SELECT project FROM added), EXISTS (SELECT FROM new_tasks WHERE finished_at IS NOT NULL) INTO projects, has_ended;
    WHILE projects <> '{}' LOOP
      of_project := projects[1];
      PERFORM count_queued(of_project, cardinality(array_positions(projects, of_project)));
      projects := array_remove(projects, of_project);
    END LOOP;
  END IF;
  IF ended <> '{}' THEN
    WITH erased AS (DELETE FROM task_inputs WHERE task_id = ANY (ended))
    INSERT INTO uncounted_tasks (finished_at, id, status) SELECT finished_at, id, status FROM new_tasks WHERE id = ANY (ended);
  ELSIF TG_OP = 'INSERT' AND has_ended THEN  -- No program inserts such tasks, but an operator may.
    UPDATE task_counts c SET tasks = c.tasks + more.tasks
    FROM (SELECT status, count(*) AS tasks FROM new_tasks GROUP BY status) more WHERE c.status = more.status;
  END IF;
  RETURN NULL;
END $$;
