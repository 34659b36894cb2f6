-- The leader skips the queues that none of its workers can run, without looking at each of them.

-- These columns say what a worker needs, as far as that is known when the task enters its queue. The key of a built-in circuit
-- can come later, so only its memory floor counts.
ALTER TABLE queued_tasks ADD COLUMN proof_system text COLLATE "C" NOT NULL DEFAULT 'groth16',
  ADD COLUMN memory_bytes bigint NOT NULL DEFAULT 0;
DROP INDEX queued_in_order;

-- See min_memory_bytes() in src/network/task/queue.h.
CREATE FUNCTION least_memory_bytes(predicted_bytes bigint, floor_bytes bigint) RETURNS bigint LANGUAGE sql IMMUTABLE AS $$
  SELECT greatest(predicted_bytes, floor_bytes + (floor_bytes BETWEEN 1 AND 9223372036854775806)::integer)
$$;

UPDATE queued_tasks SET memory_bytes = least_memory_bytes(0, memory_floor_bytes) WHERE memory_floor_bytes > 0;
UPDATE queued_tasks q SET proof_system = c.proof_system, memory_bytes = least_memory_bytes(c.memory_bytes, q.memory_floor_bytes)
FROM circuits c WHERE c.id = q.circuit_id COLLATE "default" AND c.version IS NOT NULL;
CREATE INDEX queued_in_order
ON queued_tasks (project, proof_system, memory_bytes, circuit_id, memory_floor_bytes, queue_rank, id);

-- This differs from 0012_batches.sql only by the new columns.
CREATE OR REPLACE FUNCTION note_new_tasks() RETURNS trigger LANGUAGE plpgsql
SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  alike record;
  any_pending boolean := false;
BEGIN
  FOR alike IN SELECT status, project, count(*) AS tasks FROM new_tasks GROUP BY status, project LOOP
    PERFORM change_count(alike.status, alike.tasks), set_config('zkp.counts_changed', 'yes', true);
    CONTINUE WHEN alike.status <> 'pending';
    any_pending := true;
    PERFORM count_queued(alike.project, alike.tasks);
  END LOOP;
  IF any_pending THEN
    INSERT INTO queued_tasks
    SELECT n.id, n.project, n.circuit_id, n.memory_floor_bytes, n.queue_rank, coalesce(c.proof_system, 'groth16'),
           least_memory_bytes(c.memory_bytes, n.memory_floor_bytes)
    FROM new_tasks n LEFT JOIN LATERAL (
      SELECT r.proof_system, r.memory_bytes FROM circuits r WHERE r.id = n.circuit_id AND r.project <> '' OFFSET 0) c ON true
    WHERE n.status = 'pending';
  END IF;
  RETURN NULL;
END $$;

-- Returns a row for each queue that a worker with memories[i] bytes for systems[i] could run; without these arrays, for each
-- queue. The loop jumps through the index. It leaves a project that has so many queues that sorting its tasks is quicker,
-- and returns a row with only the project's name.
CREATE FUNCTION runnable_queues(systems text[], memories bigint[]) RETURNS SETOF queued_tasks LANGUAGE plpgsql STABLE
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off
SET enable_incremental_sort = off AS $$
DECLARE
  queue queued_tasks := ROW (NULL, '', '', 0, 0, '', 0);
  counted_project text := '';
  counted bigint;
  max_queues bigint;
BEGIN
  LOOP
    SELECT * INTO queue FROM queued_tasks q
    WHERE (q.project, q.proof_system, q.memory_bytes, q.circuit_id, q.memory_floor_bytes)
        > (queue.project, queue.proof_system, queue.memory_bytes, queue.circuit_id, queue.memory_floor_bytes)
    ORDER BY q.project, q.proof_system, q.memory_bytes, q.circuit_id, q.memory_floor_bytes LIMIT 1;
    EXIT WHEN NOT FOUND;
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

-- Returns the project's first claimable tasks that such a worker can run now, whatever their queues are.
CREATE FUNCTION first_runnable(of_project text, most bigint, now timestamptz, systems text[], memories bigint[])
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
       LATERAL (SELECT k.key_digest, k.memory_bytes, k.proof_system FROM circuits k
                WHERE k.id = sorted.circuit_id COLLATE "default" AND (k.ready AND k.memory_bytes <= sorted.memory) IS TRUE
                OFFSET 0) c,
       LATERAL (SELECT t FROM tasks t WHERE t.id = sorted.id OFFSET 0) found
  WHERE is_claimable(found.t, now) LIMIT most;
END $$;

-- See TaskStore::queue_heads() in src/network/store/tasks.h.
CREATE FUNCTION runnable_heads(most bigint, now timestamptz, systems text[], memories bigint[])
RETURNS TABLE (task tasks, has_key boolean, key_digest text, memory_bytes bigint, weight bigint, most_slots bigint,
               proof_system text, is_partial boolean)
LANGUAGE plpgsql STABLE SET plan_cache_mode = force_generic_plan
SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off SET enable_incremental_sort = off AS $$
DECLARE
  queues queued_tasks[] := ARRAY(SELECT q FROM runnable_queues(systems, memories) q);
  crowded text[] := ARRAY(SELECT q.project FROM unnest(queues) q WHERE q.id IS NULL);
  queue queued_tasks;
  allowed_project text := '';
  predicted_bytes bigint;
BEGIN
  FOREACH queue IN ARRAY queues LOOP
    IF queue.project <> allowed_project COLLATE "C" THEN
      allowed_project := queue.project;
      SELECT coalesce(max(a.weight), 1), coalesce(max(a.most_slots), 0) INTO weight, most_slots
      FROM allowances a WHERE a.project = allowed_project;
    END IF;
    IF queue.id IS NULL THEN
      RETURN QUERY SELECT f.task, true, f.key_digest, f.memory_bytes, weight, most_slots, f.proof_system, true
      FROM first_runnable(allowed_project, least(most, 1000000) + 16, now, systems, memories) f;
    END IF;
    CONTINUE WHEN allowed_project = ANY (crowded);
    SELECT c.ready, c.key_digest, c.memory_bytes INTO has_key, key_digest, predicted_bytes
    FROM circuits c WHERE c.id = queue.circuit_id COLLATE "default";
    RETURN QUERY
    SELECT found.t, has_key, key_digest, predicted_bytes, weight, most_slots, queue.proof_system COLLATE "default", false
    FROM queued_tasks q, LATERAL (SELECT t FROM tasks t WHERE t.id = q.id OFFSET 0) found
    WHERE q.project = queue.project AND q.proof_system = queue.proof_system AND q.memory_bytes = queue.memory_bytes
      AND q.circuit_id = queue.circuit_id AND q.memory_floor_bytes = queue.memory_floor_bytes AND is_claimable(found.t, now)
    ORDER BY q.queue_rank, q.id LIMIT most;
  END LOOP;
END $$;

-- Programs of release 3 call this.
CREATE OR REPLACE FUNCTION queue_heads(most bigint, now timestamptz)
RETURNS TABLE (task tasks, has_key boolean, key_digest text, memory_bytes bigint, weight bigint, most_slots bigint)
LANGUAGE sql STABLE AS $$
  SELECT h.task, h.has_key, h.key_digest, h.memory_bytes, h.weight, h.most_slots FROM runnable_heads(most, now, NULL, NULL) h
$$;

-- This is release_task for an attempt whose worker is gone.
CREATE FUNCTION lose_task(acting_term bigint, lost_id uuid, lost_attempt bigint, again_at timestamptz, spent bigint,
                          floor_bytes bigint, how text, now timestamptz)
RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
  IF NOT release_task(acting_term, lost_id, lost_attempt, again_at, spent, floor_bytes, how, now) THEN
    RETURN false;
  END IF;
  UPDATE tasks SET losses = losses + 1 WHERE id = lost_id;
  RETURN true;
END $$;
