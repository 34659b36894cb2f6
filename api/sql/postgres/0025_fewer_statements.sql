-- The start of a short attempt is stored with its proof, and the leader can read the queues of single projects.

-- The times that the worker has measured, as JSON (src/network/store/stored_stages.h).
ALTER TABLE attempts ADD COLUMN stages text;

-- PostgreSQL parses the conditions of constraints anew for each statement, but keeps functions compiled. The rows
-- have passed the old constraints, so they need not be read.
CREATE FUNCTION is_valid_task(status text, input_kind text, has_ended boolean, has_proof boolean, has_failure boolean)
RETURNS boolean LANGUAGE plpgsql IMMUTABLE AS $$
BEGIN
  RETURN status IN ('pending', 'assigned', 'running', 'completed', 'failed', 'cancelled')
     AND input_kind IN ('signals', 'witness', 'share') AND has_ended = (status IN ('completed', 'failed', 'cancelled'))
     AND has_proof = (status = 'completed') AND has_failure = (status = 'failed');
END $$;
ALTER TABLE tasks DROP CONSTRAINT tasks_check, DROP CONSTRAINT tasks_check1, DROP CONSTRAINT tasks_check2,
  DROP CONSTRAINT tasks_status_check, DROP CONSTRAINT tasks_input_kind_check,
  ADD CONSTRAINT tasks_are_valid CHECK (
    is_valid_task(status, input_kind, finished_at IS NOT NULL, proof_json IS NOT NULL, failure_code IS NOT NULL)) NOT VALID;

-- The tasks are read again only if some were not claimed, because the call may be a repetition.
CREATE OR REPLACE FUNCTION claim_all(acting_term bigint, ids uuid[], new_attempts bigint[], workers text[], now timestamptz)
RETURNS SETOF uuid LANGUAGE plpgsql
SET enable_seqscan = off SET enable_bitmapscan = off SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  applied bigint;
BEGIN
  PERFORM fence(acting_term);
  WITH claimed AS (
    UPDATE tasks t SET status = 'assigned', attempt = t.attempt + 1, worker_id = workers[array_position(ids, t.id)],
      assigned_at = now
    WHERE t.id = ANY (ids) AND (is_claimable(t, now) AND t.attempt + 1 = new_attempts[array_position(ids, t.id)]) IS TRUE
    RETURNING t.id, t.attempt, t.worker_id)
  INSERT INTO attempts (task_id, attempt, worker_id, term, assigned_at) SELECT *, acting_term, now FROM claimed;
  GET DIAGNOSTICS applied = ROW_COUNT;
  IF applied = cardinality(ids) THEN
    RETURN QUERY SELECT unnest(ids);
  ELSE
    RETURN QUERY
    SELECT t.id FROM tasks t
    WHERE t.id = ANY (ids) AND (t.status = 'assigned' AND t.attempt = new_attempts[array_position(ids, t.id)]
                                AND t.worker_id = workers[array_position(ids, t.id)]) IS TRUE;
  END IF;
END $$;

CREATE FUNCTION start_tasks(acting_term bigint, ids uuid[], of_attempts bigint[], starts timestamptz[])
RETURNS SETOF uuid LANGUAGE plpgsql
SET enable_seqscan = off SET enable_bitmapscan = off SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  applied uuid[];
BEGIN
  PERFORM fence(acting_term);
  WITH started AS (
    UPDATE tasks t SET status = 'running', started_at = starts[array_position(ids, t.id)]
    WHERE t.id = ANY (ids) AND (t.status = 'assigned' AND t.attempt = of_attempts[array_position(ids, t.id)]) IS TRUE
    RETURNING t.id)
  SELECT array_agg(id) INTO applied FROM started;
  UPDATE attempts a SET started_at = starts[array_position(ids, a.task_id)]
  WHERE a.task_id = ANY (applied) AND a.attempt = of_attempts[array_position(ids, a.task_id)];
  RETURN QUERY SELECT unnest(applied);
END $$;

-- A start that is not NULL is applied first, as start_tasks would.
CREATE FUNCTION complete_tasks(acting_term bigint, ids uuid[], of_attempts bigint[], proofs text[], signals text[],
                               receipts text[], starts timestamptz[], new_stages text[], now timestamptz)
RETURNS SETOF uuid LANGUAGE plpgsql
SET enable_seqscan = off SET enable_bitmapscan = off SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  applied uuid[];
BEGIN
  PERFORM fence(acting_term);
  WITH completed AS (
    UPDATE tasks t SET status = 'completed', progress = 1, finished_at = now,
      started_at = CASE WHEN t.status = 'assigned' AND t.attempt = of_attempts[array_position(ids, t.id)]
                        THEN starts[array_position(ids, t.id)] ELSE t.started_at END,
      proof_json = proofs[array_position(ids, t.id)], public_signals_json = signals[array_position(ids, t.id)],
      receipt = receipts[array_position(ids, t.id)],
      (circuit_digest, key_digest) = (
        SELECT coalesce(c.circuit_digest, ''), coalesce(c.key_digest, '')
        FROM (SELECT) one LEFT JOIN circuits c ON c.id = t.circuit_id)
    WHERE t.id = ANY (ids) AND (t.status IN ('pending', 'assigned', 'running')) IS TRUE
    RETURNING t.id)
  SELECT ARRAY(SELECT id FROM completed) INTO applied;
  UPDATE attempts a SET ended_at = now, (outcome, started_at, stages) = (
    SELECT CASE WHEN made_proof THEN 'completed' ELSE 'superseded' END,
           coalesce(a.started_at, CASE WHEN made_proof AND a.ended_at IS NULL THEN starts[i] END),
           CASE WHEN made_proof THEN new_stages[i] END
    FROM (SELECT array_position(ids, a.task_id) AS i) place, LATERAL (SELECT a.attempt = of_attempts[i] AS made_proof) kind)
  WHERE a.task_id = ANY (applied) AND (a.attempt = of_attempts[array_position(ids, a.task_id)] OR a.ended_at IS NULL);
  RETURN QUERY SELECT unnest(applied);
END $$;

-- Returns a row for each queue that a worker with memories[i] bytes for systems[i] could run; without these arrays, for each
-- queue. The loop jumps through the index. It leaves a project that has so many queues that sorting its tasks is quicker,
-- and returns a row with only the project's name. If only_project is NULL, it visits all projects.
CREATE FUNCTION queues_of(only_project text, systems text[], memories bigint[]) RETURNS SETOF queued_tasks LANGUAGE plpgsql STABLE
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off
SET enable_incremental_sort = off AS $$
DECLARE
  queue queued_tasks := ROW (NULL, coalesce(only_project, ''), '', 0, 0, '', 0);
  counted_project text := '';
  counted bigint;
  max_queues bigint;
BEGIN
  LOOP
    SELECT * INTO queue FROM queued_tasks q
    WHERE (q.project, q.proof_system, q.memory_bytes, q.circuit_id, q.memory_floor_bytes)
        > (queue.project, queue.proof_system, queue.memory_bytes, queue.circuit_id, queue.memory_floor_bytes)
    ORDER BY q.project, q.proof_system, q.memory_bytes, q.circuit_id, q.memory_floor_bytes LIMIT 1;
    EXIT WHEN NOT FOUND OR queue.project <> only_project COLLATE "C";
    IF systems IS NULL THEN
      RETURN NEXT queue;
    ELSIF queue.memory_bytes > coalesce(memories[array_position(systems, queue.proof_system COLLATE "default")], -1) THEN
      queue.memory_bytes := 9223372036854775807;  -- the later queues of this proof system need even more
    ELSE
      IF queue.project <> counted_project COLLATE "C" THEN
        counted_project := queue.project;
        counted := 0;
      END IF;
      counted := counted + 1;
      IF counted = 33 THEN
        max_queues := 32 + pending_of(counted_project) / 200;  -- a queue costs as much as 200 tasks
      END IF;
      IF counted > 32 AND counted > max_queues THEN
        queue.id := NULL;
        queue.proof_system := '~';  -- after all names
      END IF;
      RETURN NEXT queue;
    END IF;
  END LOOP;
END $$;

-- Returns the first claimable tasks of each of those queues.
CREATE FUNCTION heads_of(only_project text, max_tasks bigint, now timestamptz, systems text[], memories bigint[])
RETURNS TABLE (task tasks, has_key boolean, key_digest text, memory_bytes bigint, weight bigint, most_slots bigint,
               proof_system text, is_partial boolean)
LANGUAGE plpgsql STABLE SET plan_cache_mode = force_generic_plan SET jit = off
SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off SET enable_incremental_sort = off AS $$
DECLARE
  queues queued_tasks[];
  crowded text[];
BEGIN
  SELECT array_agg(q), coalesce(array_agg(q.project) FILTER (WHERE q.id IS NULL), '{}') INTO queues, crowded
  FROM queues_of(only_project, systems, memories) q;
  IF queues IS NULL THEN
    RETURN;
  END IF;
  RETURN QUERY
  SELECT head.t, c.ready, c.key_digest, c.memory_bytes, coalesce(a.weight, 1), coalesce(a.most_slots, 0),
         queue.proof_system COLLATE "default", false
  FROM unnest(queues) queue
  LEFT JOIN LATERAL (SELECT * FROM allowances o WHERE o.project = queue.project COLLATE "default" OFFSET 0) a ON true
  LEFT JOIN LATERAL (SELECT o.ready, o.key_digest, o.memory_bytes FROM circuits o
                     WHERE o.id = queue.circuit_id COLLATE "default" OFFSET 0) c ON true,
  LATERAL (SELECT found.t FROM queued_tasks q, LATERAL (SELECT t FROM tasks t WHERE t.id = q.id OFFSET 0) found
           WHERE q.project = queue.project AND q.proof_system = queue.proof_system AND q.memory_bytes = queue.memory_bytes
             AND q.circuit_id = queue.circuit_id AND q.memory_floor_bytes = queue.memory_floor_bytes
             AND is_claimable(found.t, now)
           ORDER BY q.queue_rank, q.id LIMIT max_tasks) head
  WHERE queue.project <> ALL (crowded COLLATE "C");
  IF crowded <> '{}' THEN
    RETURN QUERY
    SELECT f.task, true, f.key_digest, f.memory_bytes, coalesce(a.weight, 1), coalesce(a.most_slots, 0), f.proof_system, true
    FROM unnest(crowded) name LEFT JOIN LATERAL (SELECT * FROM allowances o WHERE o.project = name OFFSET 0) a ON true,
         first_runnable(name, least(max_tasks, 1000000) + 16, now, systems, memories) f;
  END IF;
END $$;

-- Programs up to release 4 call these.
CREATE OR REPLACE FUNCTION start_all(acting_term bigint, ids uuid[], of_attempts bigint[], now timestamptz)
RETURNS SETOF uuid LANGUAGE sql AS $$
  SELECT start_tasks(acting_term, ids, of_attempts, array_fill(now, ARRAY[cardinality(ids)]))
$$;
CREATE OR REPLACE FUNCTION complete_all(acting_term bigint, ids uuid[], of_attempts bigint[], proofs text[], signals text[],
                                        receipts text[], now timestamptz) RETURNS SETOF uuid LANGUAGE sql AS $$
  SELECT complete_tasks(acting_term, ids, of_attempts, proofs, signals, receipts, NULL, NULL, now)
$$;
CREATE OR REPLACE FUNCTION runnable_heads(most bigint, now timestamptz, systems text[], memories bigint[])
RETURNS TABLE (task tasks, has_key boolean, key_digest text, memory_bytes bigint, weight bigint, most_slots bigint,
               proof_system text, is_partial boolean) LANGUAGE sql STABLE AS $$
  SELECT * FROM heads_of(NULL, most, now, systems, memories)
$$;
DROP FUNCTION runnable_queues;
