-- The queues of pending tasks (src/network/task/queue.h). Triggers keep these tables equal to `tasks`, also while
-- programs of release 2 write to it. Nothing here reads a finished task.

-- One row for each pending task. An index of `tasks` would fill with dead entries until that whole table is vacuumed.
CREATE TABLE queued_tasks (
  id                 uuid PRIMARY KEY,
  project            text COLLATE "C" NOT NULL,
  circuit_id         text COLLATE "C" NOT NULL,
  memory_floor_bytes bigint NOT NULL,
  queue_rank         bigint NOT NULL
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 2000, vacuum_truncate = false);
CREATE INDEX queued_in_order ON queued_tasks (project, circuit_id, memory_floor_bytes, queue_rank, id);

-- The number of pending tasks of each project, with shards and versions like task_counts. A transaction writes to the
-- first shard N whose advisory lock (7203, N) it gets, so it never waits.
CREATE TABLE queued_counts (
  project text COLLATE "C" NOT NULL,
  shard   integer NOT NULL,
  version bigint NOT NULL,
  tasks   bigint NOT NULL,
  PRIMARY KEY (project, shard, version)
) WITH (vacuum_truncate = false);

-- A project without a row has the weight 1, and no limit (0).
CREATE TABLE allowances (
  project    text PRIMARY KEY,
  weight     bigint NOT NULL CHECK (weight > 0),
  most_slots bigint NOT NULL CHECK (most_slots >= 0)
);

CREATE FUNCTION count_queued(of_project text, more bigint) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  mine integer := 0;
BEGIN
  WHILE NOT pg_try_advisory_xact_lock(7203, mine) LOOP
    mine := mine + 1;
  END LOOP;
  UPDATE queued_counts SET version = version + 1, tasks = tasks + more
  WHERE ctid = (SELECT ctid FROM queued_counts WHERE project = of_project AND shard = mine ORDER BY version DESC LIMIT 1);
  IF NOT FOUND THEN
    INSERT INTO queued_counts VALUES (of_project, mine, 0, more);
  END IF;
END $$;

-- Here and below, the settings enforce index scans, whatever the planner believes about the sizes of the tables.
CREATE FUNCTION keep_queue() RETURNS trigger LANGUAGE plpgsql
SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off AS $$
BEGIN
  IF OLD.status = 'pending' THEN
    DELETE FROM queued_tasks WHERE id = OLD.id;
    PERFORM count_queued(OLD.project, -1);
  END IF;
  IF NEW.status = 'pending' THEN
    INSERT INTO queued_tasks VALUES (NEW.id, NEW.project, NEW.circuit_id, NEW.memory_floor_bytes, NEW.queue_rank);
    PERFORM count_queued(NEW.project, 1);
  END IF;
  RETURN NULL;
END $$;
CREATE TRIGGER queue_new_task AFTER INSERT ON tasks FOR EACH ROW
WHEN (NEW.status = 'pending') EXECUTE FUNCTION keep_queue();
CREATE TRIGGER queue_changed_task AFTER UPDATE OF status, project, circuit_id, memory_floor_bytes, queue_rank ON tasks
FOR EACH ROW WHEN ('pending' IN (OLD.status, NEW.status)) EXECUTE FUNCTION keep_queue();
CREATE TRIGGER queue_removed_task AFTER DELETE ON tasks FOR EACH ROW
WHEN (OLD.status = 'pending') EXECUTE FUNCTION keep_queue();

INSERT INTO queued_tasks SELECT id, project, circuit_id, memory_floor_bytes, queue_rank FROM tasks WHERE status = 'pending';
INSERT INTO queued_counts SELECT project, 0, 0, count(*) FROM queued_tasks GROUP BY project;

CREATE FUNCTION pending_of(of_project text) RETURNS bigint LANGUAGE plpgsql STABLE
SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off AS $$
DECLARE
  total bigint := 0;
  below integer := 2147483647;
  more bigint;
BEGIN
  LOOP
    SELECT shard, tasks INTO below, more FROM queued_counts WHERE project = of_project AND shard < below
    ORDER BY shard DESC, version DESC LIMIT 1;
    EXIT WHEN NOT FOUND;
    total := total + more;
  END LOOP;
  RETURN total;
END $$;

-- See is_claimable() in src/network/task/transitions.h.
CREATE FUNCTION is_claimable(t tasks, now timestamptz) RETURNS boolean LANGUAGE sql IMMUTABLE AS $$
  SELECT t.status = 'pending' AND (t.not_before <= now OR t.not_before = t.created_at)
     AND (t.deadline_at IS NULL OR t.deadline_at > now)
$$;

-- The first claimable tasks of each queue. The loop jumps from one queue to the next in the index.
CREATE FUNCTION queue_heads(most bigint, now timestamptz)
RETURNS TABLE (task tasks, has_key boolean, key_digest text, memory_bytes bigint, weight bigint, most_slots bigint)
LANGUAGE plpgsql STABLE SET plan_cache_mode = force_generic_plan
SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off SET enable_incremental_sort = off AS $$
DECLARE
  queue queued_tasks := ROW (NULL, '', '', -1, 0);
BEGIN
  LOOP
    SELECT * INTO queue FROM queued_tasks q
    WHERE (q.project, q.circuit_id, q.memory_floor_bytes) > (queue.project, queue.circuit_id, queue.memory_floor_bytes)
    ORDER BY q.project, q.circuit_id, q.memory_floor_bytes LIMIT 1;
    EXIT WHEN NOT FOUND;
    SELECT c.ready, c.key_digest, c.memory_bytes, coalesce(a.weight, 1), coalesce(a.most_slots, 0)
    INTO has_key, key_digest, memory_bytes, weight, most_slots
    FROM circuits c LEFT JOIN allowances a ON a.project = queue.project COLLATE "default"
    WHERE c.id = queue.circuit_id COLLATE "default";
    RETURN QUERY
    SELECT found.t, has_key, key_digest, memory_bytes, weight, most_slots
    FROM queued_tasks q, LATERAL (SELECT t FROM tasks t WHERE t.id = q.id OFFSET 0) found
    WHERE q.project = queue.project AND q.circuit_id = queue.circuit_id
      AND q.memory_floor_bytes = queue.memory_floor_bytes AND is_claimable(found.t, now)
    ORDER BY q.queue_rank, q.id LIMIT most;
  END LOOP;
END $$;

-- Also returns true if the attempt already belongs to this worker: the response to an earlier call can be lost.
CREATE FUNCTION claim_task(acting_term bigint, claimed_id uuid, new_attempt bigint, worker text, now timestamptz)
RETURNS boolean LANGUAGE plpgsql AS $$
DECLARE
  t tasks;
BEGIN
  PERFORM fence(acting_term);
  SELECT * INTO t FROM tasks WHERE id = claimed_id FOR NO KEY UPDATE;
  IF NOT FOUND OR t.attempt <> new_attempt - 1 OR NOT is_claimable(t, now) THEN
    RETURN FOUND AND t.status = 'assigned' AND t.attempt = new_attempt AND t.worker_id = worker;
  END IF;
  UPDATE tasks SET status = 'assigned', attempt = new_attempt, worker_id = worker, assigned_at = now WHERE id = claimed_id;
  INSERT INTO attempts (task_id, attempt, worker_id, term, assigned_at)
  VALUES (claimed_id, new_attempt, worker, acting_term, now);
  RETURN true;
END $$;

-- As in 0002_transitions.sql, with the limits of check_room() in src/network/store/store.h.
CREATE OR REPLACE FUNCTION submit_task(
  new_id uuid, new_project text, new_circuit_type text, new_circuit text, new_input_kind text, new_sealed bytea,
  new_expected text, new_priority bigint, new_max_attempts bigint, new_rank bigint, now timestamptz,
  deadline timestamptz, new_key text, new_digest text, most_pending bigint, most_of_project bigint,
  new_traceparent text DEFAULT '',
  OUT outcome text, OUT earlier_id uuid, OUT pending bigint, OUT newly_wanted boolean)
LANGUAGE plpgsql AS $$
DECLARE
  earlier_digest text;
BEGIN
  LOOP
    SELECT t.id, t.request_digest INTO earlier_id, earlier_digest FROM tasks t
    WHERE t.project = new_project AND t.idempotency_key = new_key;
    IF FOUND THEN
      outcome := CASE WHEN earlier_digest = new_digest THEN 'earlier' ELSE 'key_taken' END;
      RETURN;
    END IF;
    PERFORM FROM tasks t WHERE t.id = new_id;
    IF FOUND THEN
      outcome := 'id_taken';
      RETURN;
    END IF;
    pending := enter_queue(most_pending);
    outcome := CASE WHEN pending >= most_pending AND 10 * pending_of(new_project) >= most_pending THEN 'full'
                    WHEN most_of_project > 0 AND pending_of(new_project) >= most_of_project THEN 'project_full' END;
    IF outcome IS NOT NULL THEN
      RETURN;
    END IF;
    INSERT INTO tasks (id, status, project, circuit_type, circuit_id, input_kind, priority, max_attempts, queue_rank,
                       created_at, not_before, deadline_at, idempotency_key, request_digest, input_bytes,
                       traceparent)
    VALUES (new_id, 'pending', new_project, new_circuit_type, new_circuit, new_input_kind, new_priority,
            new_max_attempts, new_rank, now, now, deadline, new_key, new_digest, octet_length(new_sealed),
            new_traceparent)
    ON CONFLICT (project, idempotency_key) DO NOTHING;
    EXIT WHEN FOUND;  -- otherwise, another transaction has just used the key: look up its task
  END LOOP;
  INSERT INTO task_inputs (task_id, sealed, expected_signals) VALUES (new_id, new_sealed, new_expected);
  newly_wanted := want_circuit(new_circuit, new_circuit_type, now);
  outcome := 'created';
END $$;

-- For migrations: whoever owns or may use `tasks` gets the same rights for a new table.
CREATE FUNCTION grant_like_tasks(added regclass) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  command text;
BEGIN
  FOR command IN
    SELECT format('ALTER TABLE %s OWNER TO %s', added, relowner::regrole) FROM pg_class WHERE oid = 'tasks'::regclass
    UNION ALL
    SELECT format('GRANT %s ON %s TO %s',
                  CASE WHEN privilege_type IN ('INSERT', 'UPDATE', 'DELETE') THEN 'INSERT, UPDATE, DELETE'
                       ELSE privilege_type END,
                  added, CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END)
    FROM pg_class, aclexplode(relacl) WHERE oid = 'tasks'::regclass
  LOOP
    EXECUTE command;
  END LOOP;
END $$;
SELECT grant_like_tasks('queued_tasks'), grant_like_tasks('queued_counts'), grant_like_tasks('allowances');
