-- A transition now counts only what submissions need to know at once, which is the number of pending tasks.
--
--   pending                        queued_counts, where the project '' has the total
--   assigned, running              counted when somebody asks, from the index tasks_in_flight
--   completed, failed, cancelled   task_counts, plus the tasks that are still in uncounted_tasks
DROP TRIGGER write_counts ON tasks;
DROP TRIGGER erase_inputs ON tasks;
DROP TRIGGER note_end ON tasks;
DROP TRIGGER note_status ON tasks;
DROP TRIGGER queue_changed_task ON tasks;
DROP TRIGGER queue_new_task ON tasks;
DROP TRIGGER queue_removed_task ON tasks;
DROP FUNCTION write_counts, erase_inputs, note_end, forget_old_tasks, note_new_tasks, change_count;

ALTER TABLE uncounted_tasks ADD COLUMN status text;
UPDATE uncounted_tasks u SET status = (SELECT t.status FROM tasks t WHERE t.id = u.id);
-- The shards and versions of task_counts are no longer needed. The table stays, because sessions may be reading it.
WITH old AS (DELETE FROM task_counts RETURNING status, tasks)
INSERT INTO task_counts
SELECT status, 32, 0, sum(tasks) - (SELECT count(*) FROM uncounted_tasks u WHERE u.status = old.status)
FROM old WHERE status IN ('completed', 'failed', 'cancelled') GROUP BY status;
INSERT INTO queued_counts SELECT '', 0, 0, count(*) FROM queued_tasks;

CREATE OR REPLACE FUNCTION total_count(wanted text) RETURNS bigint LANGUAGE plpgsql STABLE
SET enable_seqscan = off SET enable_bitmapscan = off SET plan_cache_mode = force_generic_plan SET jit = off AS $$
BEGIN
  IF wanted = 'pending' THEN
    RETURN pending_of('');
  ELSIF wanted IN ('assigned', 'running') THEN
    RETURN (SELECT count(*) FILTER (WHERE t.status = wanted) FROM tasks t WHERE t.status IN ('assigned', 'running'));
  END IF;
  RETURN (SELECT c.tasks FROM task_counts c WHERE c.status = wanted)
       + (SELECT count(*) FROM uncounted_tasks u WHERE u.finished_at > '-infinity' AND u.status = wanted);
END $$;

-- Returns the number of pending tasks. The first call of a transaction locks the queue: exclusively if it is nearly full, so
-- that no two transactions take the same room. 4096 is more than the transactions with the shared lock can add.
CREATE OR REPLACE FUNCTION enter_queue(most_pending bigint) RETURNS bigint LANGUAGE plpgsql AS $$
DECLARE
  pending bigint := pending_of('');
BEGIN
  IF current_setting('zkp.queue_is_locked', true) = 'yes' THEN
    RETURN pending;
  ELSIF pending + 4096 < most_pending THEN
    PERFORM pg_advisory_xact_lock_shared(7201, 3), set_config('zkp.queue_is_locked', 'yes', true);
    RETURN pending;
  END IF;
  PERFORM pg_advisory_xact_lock(7201, 3), set_config('zkp.queue_is_locked', 'yes', true);
  RETURN pending_of('');
END $$;

-- Changes the counts of a project and of the whole network with one statement.
CREATE OR REPLACE FUNCTION count_queued(of_project text, more bigint) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  mine integer := 0;
  changed bigint;
BEGIN
  WHILE NOT pg_try_advisory_xact_lock(7203, mine) LOOP
    mine := mine + 1;
  END LOOP;
  UPDATE queued_counts SET version = version + 1, tasks = tasks + more WHERE ctid = ANY (ARRAY[
    (SELECT ctid FROM queued_counts WHERE project = of_project AND shard = mine ORDER BY version DESC LIMIT 1),
    (SELECT ctid FROM queued_counts WHERE project = '' AND shard = mine ORDER BY version DESC LIMIT 1)]);
  GET DIAGNOSTICS changed = ROW_COUNT;
  IF changed < 2 THEN
    INSERT INTO queued_counts SELECT p, mine, 0, more FROM unnest(ARRAY[of_project, '']) p
    WHERE NOT EXISTS (SELECT FROM queued_counts c WHERE c.project = p COLLATE "C" AND c.shard = mine OFFSET 0);
  END IF;
END $$;

-- Keeps all that is derived from the status of tasks. Starting a statement costs more than changing a row, so one query finds
-- out what has happened, and only the necessary statements follow.
CREATE FUNCTION follow_tasks() RETURNS trigger LANGUAGE plpgsql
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
        SELECT r.proof_system, r.memory_bytes FROM circuits r WHERE r.id = n.circuit_id AND r.project <> '' OFFSET 0) c ON true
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
CREATE TRIGGER follow_new_tasks AFTER INSERT ON tasks REFERENCING NEW TABLE AS new_tasks
FOR EACH STATEMENT EXECUTE FUNCTION follow_tasks();
CREATE TRIGGER follow_changed_tasks AFTER UPDATE ON tasks REFERENCING OLD TABLE AS old_tasks NEW TABLE AS new_tasks
FOR EACH STATEMENT EXECUTE FUNCTION follow_tasks();
CREATE TRIGGER follow_removed_tasks AFTER DELETE ON tasks REFERENCING OLD TABLE AS old_tasks
FOR EACH STATEMENT EXECUTE FUNCTION follow_tasks();

CREATE FUNCTION count_ended_tasks() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  UPDATE task_counts c SET tasks = c.tasks + more.tasks
  FROM (SELECT status, count(*) AS tasks FROM counted GROUP BY status) more WHERE c.status = more.status;
  RETURN NULL;
END $$;
CREATE TRIGGER count_ended_tasks AFTER DELETE ON uncounted_tasks REFERENCING OLD TABLE AS counted
FOR EACH STATEMENT EXECUTE FUNCTION count_ended_tasks();
