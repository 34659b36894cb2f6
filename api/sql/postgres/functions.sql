-- All functions and triggers. Programs apply this file after the migrations, in the same transaction, and replace whatever
-- those have defined. src/cluster/store/postgres/migrations.h says when, and how to change a function.
--
-- Each transition checks the state that it expects. Those of the leader also check its term, and fail with ZK001 if a newer
-- term has taken over. Transactions run at READ COMMITTED, so the statement after a lock sees the changes of the lock's
-- previous holder.
--
-- Unlike row locks, advisory locks are granted in the order of the requests, and write nothing. All but the first one are
-- held until the transaction ends.
--   (7200, V)   shared by all sessions of the programs with protocol V
--   (7201, 0)   migrations
--   (7201, 1)   leadership: shared for a leader's transitions, exclusive for a change of leader
--   (7201, 2)   wanted circuits: shared for submissions that want a circuit, exclusive for fail_circuit
--   (7201, 3)   the limit of the queue: see enter_queue
--   (7201, 4)   the versions, names and files of registered circuits
--   (7201, 10)  usage, and the positions in the streams of results
--   (7203, N)   shard N of queued_counts
--   (7205, P)   the batches of project P
--   (7206, P)   its uploads, and its keys of built-in circuits
--   (7222, P)   its webhooks

-- --- Leadership ------------------------------------------------------------------------------------------------------------

-- Keeps a program that has outlived an upgrade from accepting or assigning tasks. Programs take this SQLSTATE for an outage,
-- so their clients repeat the request.
CREATE OR REPLACE FUNCTION require_protocol() RETURNS void LANGUAGE plpgsql STABLE AS $$
DECLARE
  wanted text := (SELECT protocol FROM schema_version);
BEGIN
  IF current_setting('zkp.protocol', true) IS DISTINCT FROM wanted THEN
    RAISE cannot_connect_now USING MESSAGE = format('the cluster has been upgraded to protocol %s. Upgrade this program', wanted);
  END IF;
END $$;

-- Fails if a newer term has taken over. After this call, no other term can take over until the transaction ends.
CREATE OR REPLACE FUNCTION fence(acting_term bigint) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  last_term bigint;
BEGIN
  PERFORM require_protocol();
  PERFORM pg_advisory_xact_lock_shared(7201, 1);
  SELECT l.term INTO STRICT last_term FROM leadership l;
  IF acting_term < last_term THEN
    RAISE EXCEPTION 'term % has ended: term % has taken over', acting_term, last_term USING ERRCODE = 'ZK001';
  END IF;
END $$;

-- Waits at most 300 ms for the transactions of the previous leader. After a timeout, the caller uses evict_leaders.
CREATE OR REPLACE FUNCTION start_term(new_term bigint) RETURNS void LANGUAGE plpgsql SET lock_timeout = '300ms' AS $$
BEGIN
  PERFORM require_protocol();
  PERFORM pg_advisory_xact_lock(7201, 1);
  UPDATE leadership SET term = new_term WHERE term <= new_term;
  IF NOT FOUND THEN
    PERFORM fence(new_term);
  END IF;
END $$;

-- Terminates the connections that hold the leadership lock, and returns their number. A leader that hangs or loses its
-- network in the middle of a transaction would otherwise block the next leader until a timeout.
CREATE OR REPLACE FUNCTION evict_leaders() RETURNS bigint LANGUAGE sql AS $$
  SELECT count(pg_terminate_backend(l.pid))
  FROM pg_locks l
  WHERE l.locktype = 'advisory' AND l.granted AND l.pid <> pg_backend_pid()
    AND l.database = (SELECT d.oid FROM pg_database d WHERE d.datname = current_database())
    AND l.classid = 7201 AND l.objid = 1 AND l.objsubid = 2
$$;

CREATE OR REPLACE FUNCTION mark_clock(acting_term bigint, now timestamptz, new_database_time timestamptz,
  new_steady_since timestamptz, min_gap_ms bigint, is_unconditional boolean) RETURNS boolean
LANGUAGE plpgsql AS $$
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

CREATE OR REPLACE FUNCTION set_retention(acting_term bigint, new_ms bigint) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  PERFORM fence(acting_term);
  INSERT INTO retention VALUES (true, new_ms) ON CONFLICT (only_row) DO UPDATE SET retention_ms = new_ms;
END $$;

-- --- Counts and queues -----------------------------------------------------------------------------------------------------

-- The constraint of `tasks`. PostgreSQL parses the conditions of constraints anew for each statement, but keeps functions
-- compiled.
CREATE OR REPLACE FUNCTION is_valid_task(status text, input_kind text, has_ended boolean, has_proof boolean, has_failure boolean)
RETURNS boolean LANGUAGE plpgsql IMMUTABLE AS $$
BEGIN
  RETURN status IN ('pending', 'assigned', 'running', 'completed', 'failed', 'cancelled')
     AND input_kind IN ('signals', 'witness', 'share') AND has_ended = (status IN ('completed', 'failed', 'cancelled'))
     AND has_proof = (status = 'completed') AND has_failure = (status = 'failed');
END $$;

-- See is_claimable() in src/cluster/task/transitions.h.
CREATE OR REPLACE FUNCTION is_claimable(t tasks, now timestamptz) RETURNS boolean LANGUAGE sql IMMUTABLE AS $$
  SELECT t.status = 'pending' AND (t.not_before <= now OR t.not_before = t.created_at)
     AND (t.deadline_at IS NULL OR t.deadline_at > now)
$$;

-- See min_memory_bytes() in src/cluster/task/queue.h.
CREATE OR REPLACE FUNCTION least_memory_bytes(predicted_bytes bigint, floor_bytes bigint) RETURNS bigint
LANGUAGE sql IMMUTABLE AS $$
  SELECT greatest(predicted_bytes, floor_bytes + (floor_bytes BETWEEN 1 AND 9223372036854775806)::integer)
$$;

CREATE OR REPLACE FUNCTION pending_of(of_project text) RETURNS bigint LANGUAGE plpgsql STABLE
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

-- The number of tasks with this status, including the changes of this transaction.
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
CREATE OR REPLACE TRIGGER follow_new_tasks AFTER INSERT ON tasks REFERENCING NEW TABLE AS new_tasks
FOR EACH STATEMENT EXECUTE FUNCTION follow_tasks();
CREATE OR REPLACE TRIGGER follow_changed_tasks AFTER UPDATE ON tasks REFERENCING OLD TABLE AS old_tasks NEW TABLE AS new_tasks
FOR EACH STATEMENT EXECUTE FUNCTION follow_tasks();
CREATE OR REPLACE TRIGGER follow_removed_tasks AFTER DELETE ON tasks REFERENCING OLD TABLE AS old_tasks
FOR EACH STATEMENT EXECUTE FUNCTION follow_tasks();

CREATE OR REPLACE FUNCTION count_ended_tasks() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  UPDATE task_counts c SET tasks = c.tasks + more.tasks
  FROM (SELECT status, count(*) AS tasks FROM counted GROUP BY status) more WHERE c.status = more.status;
  RETURN NULL;
END $$;
CREATE OR REPLACE TRIGGER count_ended_tasks AFTER DELETE ON uncounted_tasks REFERENCING OLD TABLE AS counted
FOR EACH STATEMENT EXECUTE FUNCTION count_ended_tasks();

-- Returns a row for each queue that a worker with memories[i] bytes for systems[i] could run; without these arrays, for each
-- queue. The loop jumps through the index. It leaves a project that has so many queues that sorting its tasks is quicker,
-- and returns a row with only the project's name. If only_project is NULL, it visits all projects.
CREATE OR REPLACE FUNCTION queues_of(only_project text, systems text[], memories bigint[]) RETURNS SETOF queued_tasks
LANGUAGE plpgsql STABLE SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET enable_bitmapscan = off
  SET enable_sort = off SET enable_incremental_sort = off AS $$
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

-- Returns the project's first claimable tasks that such a worker can run now, whatever their queues are.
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
       LATERAL (SELECT k.key_digest, k.memory_bytes, k.proof_system FROM circuits k
                WHERE k.id = sorted.circuit_id COLLATE "default" AND (k.ready AND k.memory_bytes <= sorted.memory) IS TRUE
                OFFSET 0) c,
       LATERAL (SELECT t FROM tasks t WHERE t.id = sorted.id OFFSET 0) found
  WHERE is_claimable(found.t, now) LIMIT most;
END $$;

-- Returns the first claimable tasks of each queue of queues_of(). See TaskStore::queue_heads() in src/cluster/store/tasks.h.
CREATE OR REPLACE FUNCTION heads_of(only_project text, max_tasks bigint, now timestamptz, systems text[], memories bigint[])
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

-- --- Finding tasks ---------------------------------------------------------------------------------------------------------

-- The rows that a task has in task_labels. src/cluster/store/search.h explains 'upload'.
CREATE OR REPLACE FUNCTION indexed_labels(labels text, has_upload boolean) RETURNS text[] LANGUAGE sql IMMUTABLE AS $$
  SELECT string_to_array(labels, E'\n') || CASE WHEN has_upload THEN ARRAY['upload'] END
$$;

-- With enable_sort = off, only one index fits this form. With `=`, a plan for an empty table reads all tasks of the project.
CREATE OR REPLACE FUNCTION task_with_key(of_project text, key text) RETURNS SETOF tasks LANGUAGE sql STABLE AS $$
  SELECT * FROM tasks t WHERE key IS NOT NULL AND t.project = of_project AND t.idempotency_key BETWEEN key AND key
  ORDER BY t.idempotency_key LIMIT 1
$$;

-- Returns the tasks with these idempotency keys. It names the table instead of calling task_with_key(), so that open sessions
-- notice a column that a later migration adds.
CREATE OR REPLACE FUNCTION tasks_with_keys(of_project text, keys text[]) RETURNS SETOF tasks LANGUAGE plpgsql STABLE
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off
SET jit = off AS $$
BEGIN
  RETURN QUERY SELECT t.* FROM unnest(keys) k, LATERAL (
    SELECT * FROM tasks o WHERE o.project = of_project AND o.idempotency_key BETWEEN k AND k ORDER BY o.idempotency_key LIMIT 1) t;
END $$;

-- The settings and OFFSET 0 leave the planner only the primary key, whatever its statistics say.
CREATE OR REPLACE FUNCTION tasks_with_ids(of_project text, ids uuid[]) RETURNS SETOF tasks LANGUAGE plpgsql STABLE
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET enable_bitmapscan = off AS $$
BEGIN
  RETURN QUERY SELECT * FROM (SELECT * FROM tasks t WHERE t.id = ANY (ids) OFFSET 0) found WHERE found.project = of_project;
END $$;

CREATE OR REPLACE FUNCTION inputs_of(ids uuid[]) RETURNS SETOF task_inputs LANGUAGE plpgsql STABLE
SET enable_seqscan = off SET enable_bitmapscan = off SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN QUERY SELECT * FROM task_inputs WHERE task_id = ANY (ids);
END $$;

CREATE OR REPLACE FUNCTION unfinished_of(ids uuid[]) RETURNS TABLE (task tasks, expected_signals text) LANGUAGE plpgsql STABLE
SET enable_seqscan = off SET enable_bitmapscan = off SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN QUERY
  SELECT (SELECT t FROM tasks t WHERE t.id = i.task_id), i.expected_signals FROM task_inputs i WHERE i.task_id = ANY (ids);
END $$;

-- TaskStore::search(). It returns up to max_found matches, newest first, and then the task at which it gave up, if any.
-- With `column = value`, the planner could read all tasks in the order of their ids, hoping to find enough. With a range
-- and ORDER BY column, id instead, only that column's index fits.
CREATE OR REPLACE FUNCTION search_tasks(of_project text, by_index text, first_id uuid, end_id uuid, max_found bigint,
  max_skipped bigint, with_status text, with_type text, with_labels text[], with_worker text, created_from timestamptz,
  created_until timestamptz, with_circuit text DEFAULT NULL, id_suffix text DEFAULT NULL)
RETURNS TABLE (task tasks, is_match boolean)
LANGUAGE plpgsql STABLE SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET enable_bitmapscan = off
  SET enable_sort = off SET enable_incremental_sort = off SET jit = off AS $$
DECLARE
  candidates refcursor;
  candidate tasks;
  rarest text := with_labels[1];
BEGIN
  IF created_from IS NOT NULL THEN
    first_id := coalesce((
      SELECT l.task_id FROM (SELECT u.task_id FROM task_labels u
                             WHERE u.project = of_project AND u.label = 'upload' AND u.task_id < first_id
                             ORDER BY u.task_id DESC LIMIT max_skipped) l
      WHERE (SELECT t.created_at FROM tasks t WHERE t.id = l.task_id) >= created_from ORDER BY l.task_id LIMIT 1), first_id);
  END IF;
  IF cardinality(with_labels) > 1 THEN
    rarest := (SELECT wanted FROM unnest(with_labels) wanted ORDER BY (
      SELECT count(*) FROM (SELECT FROM task_labels l WHERE l.project = of_project AND l.label = wanted
                            AND l.task_id < end_id LIMIT max_skipped) few) LIMIT 1);
  END IF;
  CASE by_index
  WHEN 'labels' THEN
    OPEN candidates NO SCROLL FOR
    SELECT t.* FROM task_labels l, LATERAL (SELECT * FROM tasks o WHERE o.id = l.task_id OFFSET 0) t
    WHERE l.project = of_project AND l.label = rarest AND l.task_id < end_id ORDER BY l.task_id DESC;
  WHEN 'status' THEN
    OPEN candidates NO SCROLL FOR SELECT * FROM tasks t
    WHERE t.project = of_project AND (t.status, t.id) < (with_status, end_id) AND t.status >= with_status
    ORDER BY t.status DESC, t.id DESC;
  WHEN 'circuit_type' THEN
    OPEN candidates NO SCROLL FOR SELECT * FROM tasks t
    WHERE t.project = of_project AND (t.circuit_type, t.id) < (with_type, end_id) AND t.circuit_type >= with_type
    ORDER BY t.circuit_type DESC, t.id DESC;
  ELSE
    OPEN candidates NO SCROLL FOR SELECT * FROM tasks t
    WHERE (t.project, t.id) < (of_project, end_id) AND t.project >= of_project ORDER BY t.project DESC, t.id DESC;
  END CASE;
  WHILE max_found > 0 AND max_skipped > 0 LOOP
    FETCH candidates INTO candidate;
    EXIT WHEN NOT FOUND OR candidate.id < first_id;
    -- A condition without a value is NULL.
    is_match := (candidate.status = with_status AND candidate.circuit_type = with_type AND candidate.worker_id = with_worker
                 AND candidate.created_at >= created_from AND candidate.created_at < created_until
                 AND candidate.circuit_id = with_circuit AND right(candidate.id::text, length(id_suffix)) = id_suffix
                 AND string_to_array(coalesce(candidate.labels, ''), E'\n') @> with_labels) IS NOT FALSE;
    max_found := max_found - is_match::integer;
    max_skipped := max_skipped - (NOT is_match)::integer;
    IF is_match OR max_skipped = 0 THEN
      task := candidate;
      RETURN NEXT;
    END IF;
  END LOOP;
  CLOSE candidates;
END $$;

-- --- Keys and their labels -------------------------------------------------------------------------------------------------

CREATE OR REPLACE FUNCTION versions_with_key(of_project text, digest text, verifier text)
RETURNS TABLE (id text, circuit_type text, version bigint, setup_kind text) LANGUAGE sql STABLE AS $$
  SELECT c.id, c.circuit_type, c.version, c.setup_kind FROM circuits c
  WHERE c.ready AND c.project = of_project
    AND (c.key_digest = digest OR right(c.verification_key_json, 100) = right(verifier, 100) AND c.verification_key_json = verifier)
  UNION ALL
  SELECT d.id, d.circuit_type, d.version, d.setup_kind FROM deleted_circuits d
  WHERE d.project = of_project
    AND (d.key_digest = digest OR right(d.verification_key_json, 100) = right(verifier, 100) AND d.verification_key_json = verifier)
$$;

CREATE OR REPLACE FUNCTION revocations_of(of_project text, digest text, verifier text) RETURNS SETOF text
LANGUAGE sql STABLE AS $$
  SELECT r.key_digest FROM revoked_keys r
  WHERE r.project = of_project AND (r.key_digest = digest OR r.verification_key_json = verifier) OFFSET 0
$$;

CREATE OR REPLACE FUNCTION is_withdrawn(circuit text) RETURNS boolean LANGUAGE plpgsql STABLE SET enable_seqscan = off AS $$
BEGIN
  RETURN EXISTS (SELECT FROM deleted_circuits d WHERE d.id = circuit)
      OR EXISTS (SELECT FROM circuits c WHERE c.id = circuit AND EXISTS (
           SELECT FROM revocations_of(c.project, c.key_digest, c.verification_key_json)));
END $$;

-- Lists some of the unfinished tasks that need a key, first those that have a worker.
CREATE OR REPLACE FUNCTION unfinished_with_key(of_project text, digest text, verifier text, most bigint) RETURNS SETOF uuid
LANGUAGE plpgsql STABLE SET enable_seqscan = off AS $$
DECLARE
  ids text[] := ARRAY(SELECT v.id FROM versions_with_key(of_project, digest, verifier) v);
BEGIN
  RETURN QUERY SELECT t.id FROM tasks t WHERE t.status IN ('assigned', 'running') AND t.circuit_id = ANY (ids)
  UNION ALL SELECT t.id FROM tasks t WHERE t.status = 'pending' AND t.circuit_id = ANY (ids) LIMIT most;
END $$;

-- Each submission holds one of the two locks, so it either ends before the revocation or sees it.
CREATE OR REPLACE FUNCTION set_revoked(of_project text, digest text, verifier text, is_revoked boolean, now timestamptz,
  author text, change text) RETURNS void
LANGUAGE plpgsql AS $$
BEGIN
  PERFORM pg_advisory_xact_lock(7205, hashtext(of_project));
  IF is_revoked THEN
    INSERT INTO revoked_keys VALUES (of_project, digest, verifier, now) ON CONFLICT DO NOTHING;
  ELSE
    DELETE FROM revoked_keys r WHERE r.project = of_project AND r.key_digest IN (SELECT revocations_of(of_project, digest, verifier));
  END IF;
  IF FOUND THEN
    INSERT INTO audit_log (at, author, project, change) VALUES (now, author, of_project, change);
    PERFORM pg_advisory_xact_lock(7201, 3) WHERE is_revoked;
  END IF;
END $$;

-- Follows register_version() in the same transaction, so that a version never exists without its flaw.
CREATE OR REPLACE FUNCTION add_flaw(of_circuit text, cause text) RETURNS void LANGUAGE sql AS $$
  INSERT INTO version_flaws SELECT of_circuit, cause WHERE of_circuit IS NOT NULL AND cause <> '' ON CONFLICT DO NOTHING
$$;

CREATE OR REPLACE FUNCTION lower_label(of_project text, digest text, verifier text, label text, cause text, now timestamptz,
  author text, change text) RETURNS void
LANGUAGE plpgsql AS $$
DECLARE
  ids text[];
BEGIN
  PERFORM pg_advisory_xact_lock(7201, 4);
  ids := ARRAY(SELECT v.id FROM versions_with_key(of_project, digest, verifier) v WHERE v.setup_kind NOT IN ('insecure', label));
  UPDATE circuits c SET setup_kind = label WHERE c.id = ANY (ids);
  UPDATE deleted_circuits d SET setup_kind = label WHERE d.id = ANY (ids);
  INSERT INTO version_flaws AS f SELECT v.id, cause FROM versions_with_key(of_project, digest, verifier) v
  WHERE v.setup_kind = label AND cause <> '' ON CONFLICT (id) DO UPDATE SET flaw = cause WHERE f.id = ANY (ids);
  INSERT INTO audit_log (at, author, project, change) SELECT now, author, of_project, change WHERE cardinality(ids) > 0;
END $$;

CREATE OR REPLACE FUNCTION restore_label(of_project text, digest text, verifier text, label text, now timestamptz, author text,
  change text) RETURNS void
LANGUAGE plpgsql AS $$
DECLARE
  ids text[];
BEGIN
  PERFORM pg_advisory_xact_lock(7201, 4);
  ids := ARRAY(SELECT v.id FROM versions_with_key(of_project, digest, verifier) v);
  DELETE FROM version_flaws f WHERE f.id = ANY (ids);
  UPDATE circuits c SET setup_kind = CASE c.key_digest WHEN digest THEN label ELSE 'development' END WHERE c.id = ANY (ids);
  UPDATE deleted_circuits d SET setup_kind = CASE d.key_digest WHEN digest THEN label ELSE 'development' END WHERE d.id = ANY (ids);
  INSERT INTO audit_log (at, author, project, change) SELECT now, author, of_project, change WHERE cardinality(ids) > 0;
END $$;

-- --- Uploads ---------------------------------------------------------------------------------------------------------------

-- See UploadCounts::held_bytes in src/cluster/store/upload_store.h.
CREATE OR REPLACE FUNCTION held_input_bytes(of_project text) RETURNS bigint LANGUAGE plpgsql STABLE SET enable_seqscan = off AS $$
BEGIN
  RETURN (SELECT coalesce(sum(u.size_bytes), 0) FROM uploads u
          WHERE u.project = of_project AND (SELECT t.finished_at FROM tasks t WHERE t.id = u.id) IS NULL)
       + (SELECT coalesce(sum(t.input_bytes), 0) FROM tasks t
          WHERE t.project = of_project AND t.status IN ('pending', 'assigned', 'running') AND t.input_bytes > 65536);
END $$;

-- The outcomes are:
--   open     upload_id is the new upload, or an open one with the same id or fingerprint
--   deleted  its circuit was deleted
--   no_room  the project has these open uploads, of which the visitor has some, and it holds these bytes
CREATE OR REPLACE FUNCTION begin_upload(begun new_upload, max_open bigint, max_of_visitor bigint, max_bytes bigint,
  OUT outcome text, OUT upload_id uuid, OUT open bigint, OUT of_visitor bigint, OUT bytes bigint)
LANGUAGE plpgsql SET enable_seqscan = off AS $$
BEGIN
  PERFORM pg_advisory_xact_lock(7206, hashtext(begun.project));
  IF EXISTS (SELECT FROM deleted_circuits d WHERE d.id = begun.circuit_id) THEN
    outcome := 'deleted';
    RETURN;
  END IF;
  outcome := 'open';
  UPDATE uploads u SET expires_at = greatest(u.expires_at, begun.expires_at)
  WHERE u.id = (SELECT o.id FROM uploads o
                WHERE o.project = begun.project
                  AND (o.id = begun.id OR o.fingerprint = nullif(begun.fingerprint, '')
                       AND NOT EXISTS (SELECT FROM tasks t WHERE t.id = o.id OFFSET 0))
                ORDER BY o.id LIMIT 1)
  RETURNING u.id INTO upload_id;
  IF FOUND THEN
    RETURN;
  END IF;
  SELECT count(*), count(*) FILTER (WHERE u.visitor = begun.visitor) INTO open, of_visitor FROM uploads u
  WHERE u.project = begun.project AND u.kind <> 'used' AND NOT EXISTS (SELECT FROM tasks t WHERE t.id = u.id OFFSET 0);
  bytes := held_input_bytes(begun.project);
  IF open >= max_open OR of_visitor >= max_of_visitor OR bytes + begun.size_bytes > max_bytes THEN
    outcome := 'no_room';
    RETURN;
  END IF;
  INSERT INTO uploads SELECT begun.*;
  upload_id := begun.id;
END $$;

-- The outcomes are extended, missing, and no_room, if the project holds these bytes without the upload.
CREATE OR REPLACE FUNCTION extend_upload(upload_id uuid, of_project text, new_size_bytes bigint, new_expires_at timestamptz,
  max_bytes bigint, OUT outcome text, OUT bytes bigint)
LANGUAGE plpgsql AS $$
DECLARE
  old_size_bytes bigint := (SELECT u.size_bytes FROM uploads u WHERE u.id = upload_id);
BEGIN
  IF new_size_bytes > old_size_bytes THEN
    PERFORM pg_advisory_xact_lock(7206, hashtext(of_project));
    bytes := greatest(0, held_input_bytes(of_project) - old_size_bytes);
    IF bytes + new_size_bytes > max_bytes THEN
      outcome := 'no_room';
      RETURN;
    END IF;
  END IF;
  UPDATE uploads u SET size_bytes = greatest(u.size_bytes, new_size_bytes), expires_at = greatest(u.expires_at, new_expires_at)
  WHERE u.id = upload_id AND u.kind <> 'used';
  outcome := CASE WHEN FOUND THEN 'extended' ELSE 'missing' END;
END $$;

-- A submission locks the row of its upload. This trigger runs when that lock is gone, and so it sees the task.
CREATE OR REPLACE FUNCTION keep_upload_of_task() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM FROM tasks t WHERE t.id = OLD.id AND t.finished_at IS NULL;
  IF FOUND THEN
    RETURN NULL;
  END IF;
  RETURN OLD;
END $$;
CREATE OR REPLACE TRIGGER keep_upload_of_task BEFORE DELETE ON uploads FOR EACH ROW EXECUTE FUNCTION keep_upload_of_task();

-- --- Submissions -----------------------------------------------------------------------------------------------------------

-- Returns the number of pending tasks. The first call of a transaction locks the queue: exclusively if it is nearly full, so
-- that no two transactions take the same room. 4096 is more than the transactions with the shared lock can add.
CREATE OR REPLACE FUNCTION enter_queue(most_pending bigint) RETURNS bigint LANGUAGE plpgsql AS $$
DECLARE
  pending bigint := pending_of('');
BEGIN
  IF current_setting('zkp.queue_is_locked', true) = 'yes' THEN
    RETURN pending;
  END IF;
  PERFORM require_protocol();
  IF pending + 4096 < most_pending THEN
    PERFORM pg_advisory_xact_lock_shared(7201, 3), set_config('zkp.queue_is_locked', 'yes', true);
    RETURN pending;
  END IF;
  PERFORM pg_advisory_xact_lock(7201, 3), set_config('zkp.queue_is_locked', 'yes', true);
  RETURN pending_of('');
END $$;

-- Marks a circuit without a key as wanted. Returns false if it has a key or is already wanted, and fails if it was deleted.
-- The lock delays fail_circuit until the task is committed. Otherwise the task could wait for a key that nobody will make.
CREATE OR REPLACE FUNCTION want_circuit(wanted text, wanted_type text, now timestamptz)
RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
  PERFORM FROM circuits c WHERE c.id = wanted AND c.ready;
  IF FOUND THEN
    RETURN false;
  END IF;
  PERFORM FROM deleted_circuits d WHERE d.id = wanted;
  IF FOUND THEN
    RAISE unique_violation USING MESSAGE = format('circuit %s was deleted', split_part(wanted, ':', 2));
  END IF;
  PERFORM pg_advisory_xact_lock_shared(7201, 2);
  INSERT INTO circuits (id, project, circuit_type, created_at) VALUES (wanted, '', wanted_type, now)
  ON CONFLICT (id) DO NOTHING;
  IF NOT FOUND THEN
    UPDATE circuits SET failure = '' WHERE id = wanted AND failure <> '';
  END IF;
  RETURN FOUND;
END $$;

-- `digests` has the digest of a request's bytes, a space, and the digest of its values.
CREATE OR REPLACE FUNCTION is_same_request(request_digest text, values_digest text, digests text) RETURNS boolean
LANGUAGE sql IMMUTABLE AS $$
  SELECT request_digest = split_part(digests, ' ', 1) OR (values_digest <> '' AND values_digest = split_part(digests, ' ', 2))
$$;

-- The limits are those of check_room() in src/cluster/store/store.h. An earlier submission is looked for last, so that a
-- repeated request is never refused because of the first one. The outcomes are:
--   created       the task is new
--   earlier       the same request was submitted before with this idempotency key, as task earlier_id
--   key_taken     another request has used the idempotency key
--   id_taken      another task has this id
--   full          most_pending tasks are pending
--   project_full  most_of_project tasks of the project are pending, and this is not 0
--   deleted       its circuit was deleted, or its key was revoked
--   upload_lost   its upload does not exist
CREATE OR REPLACE FUNCTION submit_one(
  new_id uuid, new_project text, new_circuit_type text, new_circuit text, new_input_kind text, new_sealed bytea,
  new_expected text, new_priority bigint, new_max_attempts bigint, new_rank bigint, now timestamptz,
  deadline timestamptz, new_key text, new_digest text, most_pending bigint, most_of_project bigint, new_traceparent text,
  by_visitor boolean, by_key text, with_upload boolean, new_labels text,
  OUT outcome text, OUT earlier_id uuid, OUT pending bigint, OUT newly_wanted boolean)
LANGUAGE plpgsql AS $$
DECLARE
  is_same boolean;
  is_ready boolean;
BEGIN
  pending := enter_queue(most_pending);
  IF with_upload THEN
    PERFORM FROM uploads u WHERE u.id = new_id FOR KEY SHARE;
    outcome := CASE WHEN NOT FOUND THEN 'upload_lost' END;
  END IF;
  is_ready := EXISTS (SELECT FROM circuits c WHERE c.id = new_circuit AND c.ready AND NOT EXISTS (
    SELECT FROM revocations_of(c.project, c.key_digest, c.verification_key_json)));
  IF NOT is_ready AND is_withdrawn(new_circuit) THEN
    outcome := 'deleted';
  END IF;
  outcome := CASE WHEN outcome IS NOT NULL THEN outcome
                  WHEN pending >= most_pending AND 10 * pending_of(new_project) >= most_pending THEN 'full'
                  WHEN most_of_project > 0 AND pending_of(new_project) >= most_of_project THEN 'project_full' END;
  LOOP
    IF new_key IS NOT NULL THEN  -- For NULL, the query would be planned anew each time.
      SELECT t.id, is_same_request(t.request_digest, t.values_digest, new_digest) INTO earlier_id, is_same FROM tasks t
      WHERE t.project = new_project AND t.idempotency_key = new_key;
    END IF;
    IF earlier_id IS NOT NULL THEN
      outcome := CASE WHEN is_same THEN 'earlier' ELSE 'key_taken' END;
      RETURN;
    END IF;
    PERFORM FROM tasks t WHERE t.id = new_id;
    IF FOUND THEN
      outcome := 'id_taken';
    END IF;
    IF outcome IS NOT NULL THEN
      RETURN;
    END IF;
    INSERT INTO tasks (id, status, project, circuit_type, circuit_id, input_kind, priority, max_attempts, queue_rank,
                       created_at, not_before, deadline_at, idempotency_key, request_digest, values_digest, input_bytes,
                       traceparent, is_of_visitor, submitter, has_upload, labels)
    VALUES (new_id, 'pending', new_project, new_circuit_type, new_circuit, new_input_kind, new_priority,
            new_max_attempts, new_rank, now, now, deadline, new_key, split_part(new_digest, ' ', 1),
            split_part(new_digest, ' ', 2), octet_length(new_sealed), new_traceparent, by_visitor, by_key, with_upload, new_labels)
    ON CONFLICT DO NOTHING;
    EXIT WHEN FOUND;  -- otherwise, another transaction has just used the key or the id
  END LOOP;
  INSERT INTO task_inputs (task_id, sealed, expected_signals) VALUES (new_id, new_sealed, new_expected);
  IF new_labels IS NOT NULL OR with_upload THEN
    INSERT INTO task_labels SELECT new_project, unnest(indexed_labels(new_labels, with_upload)), new_id;
  END IF;
  newly_wanted := false;
  IF NOT is_ready THEN
    newly_wanted := want_circuit(new_circuit, new_circuit_type, now);
  END IF;
  outcome := 'created';
END $$;

-- Submits tasks of one project with one INSERT, in a transaction of its own, and waits only for that project's batches.
-- The settings enforce one look into an index for each task, whatever the planner believes about the tables. Returns a row
-- for each task, in their order. The outcomes are those of submit_one, and:
--   too_many  most_new tasks were created before it
--   no_bytes  with the large inputs of the batch, the project would hold more than max_bytes. It holds held_bytes
CREATE OR REPLACE FUNCTION submit_batch(of_project text, batch new_task[], most_pending bigint, most_of_project bigint,
  most_new bigint, by_visitor boolean, by_key text, max_bytes bigint, new_labels text[])
RETURNS TABLE (outcome text, earlier tasks, pending bigint, newly_wanted boolean, held_bytes bigint) LANGUAGE plpgsql
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off
SET jit = off AS $$
DECLARE
  more_bytes bigint := (SELECT sum(octet_length(b.sealed)) FROM unnest(batch) b WHERE octet_length(b.sealed) > 65536);
  of_own bigint;
  deleted text[];
  room bigint;
  created uuid[];
BEGIN
  PERFORM require_protocol();
  PERFORM pg_advisory_xact_lock(7205, hashtext(of_project));
  pending := total_count('pending');
  of_own := pending_of(of_project);
  deleted := ARRAY(SELECT d.id FROM (SELECT DISTINCT b.circuit_id FROM unnest(batch) b OFFSET 0) d (id) WHERE is_withdrawn(d.id));
  room := greatest(0, least(greatest(most_pending - pending, ceil(most_pending / 10.0)::bigint - of_own),
                            nullif(most_of_project, 0) - of_own, most_new));
  IF more_bytes > 0 THEN
    held_bytes := held_input_bytes(of_project);
    room := CASE WHEN held_bytes + more_bytes > max_bytes THEN 0 ELSE room END;
  END IF;
  WITH chosen AS MATERIALIZED (
    SELECT * FROM unnest(batch) WITH ORDINALITY b
    WHERE b.circuit_id <> ALL (deleted) AND NOT EXISTS (SELECT FROM task_with_key(of_project, b.idempotency_key))
    ORDER BY b.ordinality LIMIT room
  ), added AS (
    INSERT INTO tasks (id, status, project, circuit_type, circuit_id, input_kind, priority, max_attempts, queue_rank,
                       created_at, not_before, deadline_at, idempotency_key, request_digest, values_digest, input_bytes,
                       traceparent, is_of_visitor, submitter, has_upload, labels)
    SELECT c.id, 'pending', of_project, c.circuit_type, c.circuit_id, c.input_kind, c.priority, c.max_attempts,
           c.queue_rank, c.created_at, c.created_at, c.deadline_at, c.idempotency_key, split_part(c.request_digest, ' ', 1),
           split_part(c.request_digest, ' ', 2), octet_length(c.sealed), c.traceparent, by_visitor, by_key, false,
           new_labels[c.ordinality]
    FROM chosen c ON CONFLICT DO NOTHING RETURNING id
  ), inputs AS (
    INSERT INTO task_inputs (task_id, sealed, expected_signals)
    SELECT c.id, c.sealed, c.expected_signals FROM chosen c WHERE (c.id IN (SELECT a.id FROM added a)) IS TRUE
  )
  SELECT coalesce(array_agg(a.id), '{}') INTO created FROM added a;
  IF new_labels IS NOT NULL THEN
    INSERT INTO task_labels
    SELECT of_project, unnest(indexed_labels(new_labels[b.ordinality], false)), b.id FROM unnest(batch) WITH ORDINALITY b
    WHERE (b.id IN (SELECT unnest(created))) IS TRUE;
  END IF;
  SELECT bool_or(want_circuit(w.circuit_id, w.circuit_type, w.created_at)) INTO newly_wanted
  FROM (SELECT b.circuit_id, b.circuit_type, min(b.created_at) AS created_at FROM unnest(batch) b
        WHERE (b.id IN (SELECT unnest(created))) IS TRUE GROUP BY 1, 2 ORDER BY b.circuit_id COLLATE "C") w;
  pending := pending + cardinality(created);
  of_own := of_own + cardinality(created);
  RETURN QUERY
  SELECT CASE WHEN b.is_new THEN 'created'
              WHEN is_same_request(e.request_digest, e.values_digest, b.request_digest) THEN 'earlier'
              WHEN e.id IS NOT NULL THEN 'key_taken'
              WHEN b.circuit_id = ANY (deleted) THEN 'deleted'
              WHEN EXISTS (SELECT FROM tasks t WHERE t.id = b.id OFFSET 0) THEN 'id_taken'
              WHEN pending >= most_pending AND 10 * of_own >= most_pending THEN 'full'
              WHEN most_of_project BETWEEN 1 AND of_own THEN 'project_full'
              WHEN held_bytes + more_bytes > max_bytes THEN 'no_bytes'
              ELSE 'too_many' END,
         e, pending, newly_wanted, held_bytes
  FROM (SELECT *, u.id IN (SELECT unnest(created)) AS is_new FROM unnest(batch) WITH ORDINALITY u OFFSET 0) b
  LEFT JOIN LATERAL task_with_key(of_project, CASE WHEN NOT b.is_new THEN b.idempotency_key END) e ON true
  ORDER BY b.ordinality;
END $$;

CREATE OR REPLACE FUNCTION hash_of_lines(VARIADIC lines text[]) RETURNS text LANGUAGE sql STABLE AS $$
  SELECT encode(sha256(convert_to(array_to_string(lines, E'\n'), 'UTF8')), 'hex')
$$;

-- Gives the tasks the form of RequestIdentity::hashed(). A task loses its key if another one has the hashed key already.
CREATE OR REPLACE FUNCTION hash_keys_of(ids uuid[]) RETURNS void LANGUAGE plpgsql SET enable_seqscan = off AS $$
BEGIN
  UPDATE tasks t SET
    idempotency_key = (SELECT h.key FROM (SELECT 'hash ' || hash_of_lines(t.project, t.idempotency_key)) h (key)
                       WHERE NOT EXISTS (SELECT FROM task_with_key(t.project, h.key))),
    request_digest = hash_of_lines(t.project, t.idempotency_key, t.request_digest),
    values_digest = CASE t.values_digest WHEN '' THEN '' ELSE hash_of_lines(t.project, t.idempotency_key, t.values_digest) END
  WHERE t.id = ANY (ids) AND t.idempotency_key NOT LIKE 'hash %';
END $$;

-- Returns whether all keys are hashed. A task that somebody else is changing is left to the next call.
CREATE OR REPLACE FUNCTION hash_next_keys(max_tasks bigint) RETURNS boolean
LANGUAGE plpgsql SET enable_seqscan = off SET jit = off AS $$
DECLARE
  state plain_keys;
  ids uuid[];
  skipped uuid;
BEGIN
  SELECT * INTO state FROM plain_keys FOR UPDATE;
  IF NOT FOUND THEN
    RETURN true;
  END IF;
  ids := ARRAY(SELECT t.id FROM tasks t WHERE t.id > state.after_id ORDER BY t.id LIMIT max_tasks);
  PERFORM hash_keys_of(ARRAY(SELECT t.id FROM tasks t WHERE t.id = ANY (ids) AND t.idempotency_key NOT LIKE 'hash %'
                             FOR UPDATE SKIP LOCKED));
  SELECT t.id INTO skipped FROM tasks t WHERE t.id = ANY (ids) AND t.idempotency_key NOT LIKE 'hash %' ORDER BY t.id LIMIT 1;
  UPDATE plain_keys SET after_id = coalesce(ids[coalesce(array_position(ids, skipped) - 1, cardinality(ids))], after_id);
  IF skipped IS NOT NULL OR cardinality(ids) = max_tasks THEN
    RETURN false;
  END IF;
  DELETE FROM plain_keys;
  RETURN true;
END $$;

-- --- Transitions of tasks --------------------------------------------------------------------------------------------------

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

CREATE OR REPLACE FUNCTION start_tasks(acting_term bigint, ids uuid[], of_attempts bigint[], starts timestamptz[])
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

-- Returns the tasks whose progress was stored, and their states.
CREATE OR REPLACE FUNCTION note_progress(acting_term bigint, ids uuid[], of_attempts bigint[], fractions double precision[])
RETURNS TABLE (task_id uuid, task_status text) LANGUAGE plpgsql AS $$
BEGIN
  PERFORM fence(acting_term);
  RETURN QUERY
  WITH reported AS (
    SELECT t.id, r.fraction
    FROM unnest(ids, of_attempts, fractions) AS r (id, attempt, fraction)
    JOIN tasks t ON t.id = r.id AND t.attempt = r.attempt AND t.status IN ('assigned', 'running')
    FOR UPDATE OF t SKIP LOCKED
  )
  UPDATE tasks t SET progress = r.fraction FROM reported r WHERE t.id = r.id RETURNING t.id, t.status;
END $$;

-- A start that is not NULL is applied first, as start_tasks would.
CREATE OR REPLACE FUNCTION complete_tasks(acting_term bigint, ids uuid[], of_attempts bigint[], proofs text[], signals text[],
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
      (timing, witness_time_varies) = (
        SELECT s.timing, s.varies IS TRUE
        FROM json_to_record(coalesce(new_stages[array_position(ids, t.id)], '{}')::json) s (timing text, varies boolean)),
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

-- Records the end of a task's running attempts.
CREATE OR REPLACE FUNCTION end_attempts(ended_task uuid, ended_outcome text, now timestamptz) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  UPDATE attempts SET ended_at = now, outcome = ended_outcome WHERE task_id = ended_task AND ended_at IS NULL;
END $$;

-- Returns a value of tasks.failed_on that includes the worker.
CREATE OR REPLACE FUNCTION with_worker(workers text, worker text) RETURNS text LANGUAGE sql IMMUTABLE AS $$
  SELECT CASE WHEN worker = '' OR worker = ANY (string_to_array(workers, ' ')) THEN workers ELSE workers || worker || ' ' END
$$;

-- If no worker got the attempt, this function adds it to the history, so that the attempt numbers have no gaps.
CREATE OR REPLACE FUNCTION release_task(acting_term bigint, released_id uuid, released_attempt bigint, again_at timestamptz,
  spent bigint, floor_bytes bigint, how text, now timestamptz)
RETURNS boolean LANGUAGE plpgsql AS $$
DECLARE
  worker text;
BEGIN
  PERFORM fence(acting_term);
  UPDATE tasks SET status = 'pending', not_before = again_at, failures = failures + spent, progress = 0,
    memory_floor_bytes = greatest(memory_floor_bytes, floor_bytes), assigned_at = NULL, started_at = NULL,
    failed_on = CASE how WHEN 'internal' THEN with_worker(failed_on, worker_id) ELSE failed_on END
  WHERE id = released_id AND attempt = released_attempt AND status IN ('assigned', 'running')
  RETURNING worker_id INTO worker;
  IF NOT FOUND THEN
    RETURN false;
  END IF;
  IF worker = '' THEN
    INSERT INTO attempts (task_id, attempt, worker_id, term, assigned_at, ended_at, outcome)
    VALUES (released_id, released_attempt, '', acting_term, now, now, how);
  ELSE
    PERFORM end_attempts(released_id, how, now);
  END IF;
  RETURN true;
END $$;

-- This is release_task for an attempt whose worker is gone.
CREATE OR REPLACE FUNCTION lose_task(acting_term bigint, lost_id uuid, lost_attempt bigint, again_at timestamptz, spent bigint,
  floor_bytes bigint, how text, now timestamptz)
RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
  IF NOT release_task(acting_term, lost_id, lost_attempt, again_at, spent, floor_bytes, how, now) THEN
    RETURN false;
  END IF;
  UPDATE tasks SET losses = losses + 1, failed_on = with_worker(failed_on, worker_id) WHERE id = lost_id;
  RETURN true;
END $$;

-- Requeues the tasks whose workers an upgrade has stopped. That spends none of their attempts, and nobody pays for the time.
-- The API pauses meanwhile, so this must not read finished tasks, whatever the planner's statistics say.
CREATE OR REPLACE FUNCTION release_all_tasks() RETURNS void LANGUAGE sql
SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off AS $$
  UPDATE attempts SET assigned_at = now(), started_at = NULL
  WHERE task_id = ANY (ARRAY(SELECT id FROM tasks WHERE status IN ('assigned', 'running'))) AND ended_at IS NULL;
  SELECT release_task(l.term, t.id, t.attempt, t.created_at, 0, 0, 'released', now())
  FROM tasks t, leadership l WHERE t.status IN ('assigned', 'running');
$$;

-- Fails those of the tasks that have not ended, and returns their ids. Unless only_attempt is NULL, it must be the latest
-- attempt. REQUIRES: the caller has called fence().
CREATE OR REPLACE FUNCTION fail_all(ids uuid[], only_attempt bigint, code text, why text, now timestamptz) RETURNS SETOF uuid
LANGUAGE plpgsql SET enable_seqscan = off SET enable_bitmapscan = off SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  applied uuid[];
BEGIN
  WITH failed AS (
    UPDATE tasks t SET status = 'failed', finished_at = now, failure_code = code, failure_message = why
    WHERE t.id = ANY (ids) AND (t.finished_at IS NULL AND t.attempt = coalesce(only_attempt, t.attempt)) IS TRUE RETURNING t.id)
  SELECT array_agg(id) INTO applied FROM failed;
  UPDATE attempts a SET ended_at = now, outcome = code WHERE a.task_id = ANY (applied) AND a.ended_at IS NULL;
  RETURN QUERY SELECT unnest(applied);
END $$;

CREATE OR REPLACE FUNCTION fail_task(acting_term bigint, failed_id uuid, failed_attempt bigint, code text, why text,
  now timestamptz)
RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
  PERFORM fence(acting_term);
  RETURN EXISTS (SELECT FROM fail_all(ARRAY[failed_id], failed_attempt, code, why, now));
END $$;

CREATE OR REPLACE FUNCTION fail_overdue(acting_term bigint, most bigint, code text, why text, now timestamptz)
RETURNS SETOF uuid LANGUAGE plpgsql AS $$
DECLARE
  overdue uuid[];
BEGIN
  PERFORM fence(acting_term);
  overdue := ARRAY(SELECT t.id FROM tasks t WHERE t.finished_at IS NULL AND t.deadline_at <= now
                   ORDER BY t.deadline_at LIMIT most FOR UPDATE SKIP LOCKED);
  IF overdue <> '{}' THEN  -- an UPDATE of no rows would still run the triggers
    RETURN QUERY SELECT fail_all(overdue, NULL, code, why, now);
  END IF;
END $$;

-- Returns no row if the task does not exist. `applied` is false if the task had already ended.
CREATE OR REPLACE FUNCTION cancel_task(cancelled_id uuid, now timestamptz)
RETURNS TABLE (applied boolean, task tasks) LANGUAGE plpgsql AS $$
BEGIN
  UPDATE tasks t SET status = 'cancelled', finished_at = now
  WHERE t.id = cancelled_id AND t.status IN ('pending', 'assigned', 'running');
  applied := FOUND;
  IF applied THEN
    PERFORM end_attempts(cancelled_id, 'cancelled', now);
  END IF;
  RETURN QUERY SELECT applied, t FROM tasks t WHERE t.id = cancelled_id;
END $$;

-- Cancels those of the tasks that nobody else is changing. It waits only for the first one, so it cannot cause a deadlock.
CREATE OR REPLACE FUNCTION cancel_some(ids uuid[], now timestamptz) RETURNS SETOF uuid
LANGUAGE plpgsql SET enable_seqscan = off AS $$
DECLARE
  one uuid;
BEGIN
  PERFORM FROM tasks t WHERE t.id = ids[1] FOR UPDATE;
  FOREACH one IN ARRAY ARRAY(SELECT t.id FROM tasks t WHERE t.id = ANY (ids) FOR UPDATE SKIP LOCKED) LOOP
    RETURN QUERY SELECT one FROM cancel_task(one, now) c WHERE c.applied;
  END LOOP;
END $$;

-- --- Built-in circuits -----------------------------------------------------------------------------------------------------

-- Returns NULL if the key exists or is paid for, and else the bytes that the project has already.
CREATE OR REPLACE FUNCTION charge_built_in(of_project text, circuit text, more_bytes bigint, max_bytes bigint)
RETURNS bigint LANGUAGE plpgsql AS $$
DECLARE
  bytes bigint;
BEGIN
  PERFORM pg_advisory_xact_lock(7206, hashtext(of_project));
  PERFORM FROM circuits c WHERE c.id = circuit UNION ALL SELECT FROM built_in_charges b WHERE b.circuit_id = circuit;
  IF FOUND THEN
    RETURN NULL;
  END IF;
  SELECT coalesce(sum(b.size_bytes), 0) INTO bytes FROM built_in_charges b WHERE b.project = of_project;
  IF bytes + more_bytes > max_bytes THEN
    RETURN bytes;
  END IF;
  INSERT INTO built_in_charges VALUES (circuit, of_project, more_bytes) ON CONFLICT DO NOTHING;
  RETURN NULL;
END $$;

-- Returns false, and changes nothing, if the circuit already has a key.
CREATE OR REPLACE FUNCTION publish_circuit(
  acting_term bigint, new_id text, new_type text, new_circuit_digest text, new_key_digest text,
  new_verification_key text, new_setup_kind text, new_constraint_count bigint, new_memory_bytes bigint, now timestamptz)
RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
  PERFORM fence(acting_term);
  INSERT INTO circuits AS c (id, project, circuit_type, ready, circuit_digest, key_digest, verification_key_json,
                             setup_kind, constraint_count, memory_bytes, created_at)
  VALUES (new_id, '', new_type, true, new_circuit_digest, new_key_digest, new_verification_key, new_setup_kind,
          new_constraint_count, new_memory_bytes, now)
  ON CONFLICT (id) DO UPDATE SET
    circuit_type = excluded.circuit_type, ready = true, failure = '', circuit_digest = excluded.circuit_digest,
    key_digest = excluded.key_digest, verification_key_json = excluded.verification_key_json,
    setup_kind = excluded.setup_kind, constraint_count = excluded.constraint_count,
    memory_bytes = excluded.memory_bytes
  WHERE NOT c.ready;
  RETURN FOUND;
END $$;

-- CircuitStore::discard_key(). Returns whether there is such a built-in circuit.
CREATE OR REPLACE FUNCTION discard_key(circuit text, now timestamptz, author text, change text) RETURNS boolean
LANGUAGE plpgsql AS $$
DECLARE
  old circuits;
BEGIN
  SELECT * INTO old FROM circuits c WHERE c.id = circuit AND c.project = '' FOR NO KEY UPDATE;
  IF old.ready THEN
    INSERT INTO revoked_keys VALUES ('', old.key_digest, old.verification_key_json, now) ON CONFLICT DO NOTHING;
    UPDATE circuits c SET ready = false, failure = '', key_digest = '', verification_key_json = '' WHERE c.id = circuit;
    INSERT INTO audit_log (at, author, project, change) VALUES (now, author, 'default', change);
  END IF;
  RETURN old.id IS NOT NULL;
END $$;

-- Fails the pending tasks of a circuit whose key cannot be made, and returns their ids. The lock waits for submissions that
-- want a circuit, so their tasks fail here too. A later submission makes the circuit wanted again.
CREATE OR REPLACE FUNCTION fail_circuit(acting_term bigint, failed_circuit text, code text, why text, now timestamptz)
RETURNS SETOF uuid LANGUAGE plpgsql AS $$
BEGIN
  PERFORM fence(acting_term);
  PERFORM pg_advisory_xact_lock(7201, 2);
  UPDATE circuits SET failure = coalesce(nullif(why, ''), code) WHERE id = failed_circuit AND NOT ready;
  IF FOUND THEN
    RETURN QUERY SELECT fail_all(
      ARRAY(SELECT t.id FROM tasks t WHERE t.circuit_id = failed_circuit AND t.status = 'pending'), NULL, code, why, now);
  END IF;
END $$;

-- --- Registered circuits ---------------------------------------------------------------------------------------------------

-- If the current version has failed, or there is none, the first version that has not failed becomes current. An insecure or
-- revoked key is never chosen, and a development key does not replace a better one. REQUIRES: the lock (7201, 4).
CREATE OR REPLACE FUNCTION replace_failed_version(of_project text, name text, now timestamptz) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  failed circuits;
  chosen bigint;
BEGIN
  SELECT c.* INTO failed FROM circuits c WHERE c.id = of_project || ':' || name || '@' || (
    SELECT n.version FROM circuit_names n WHERE n.project = of_project AND n.circuit_type = name);
  IF failed.failure = '' THEN
    RETURN;
  END IF;
  SELECT min(c.version) INTO chosen FROM circuits c
  WHERE c.project = of_project AND c.circuit_type = name AND c.failure = '' AND c.setup_kind <> 'insecure'
    AND (failed.id IS NULL OR c.setup_kind <> 'development' OR failed.setup_kind = 'development')
    AND NOT EXISTS (SELECT FROM revocations_of(c.project, c.key_digest, c.verification_key_json));
  IF chosen IS NULL THEN
    RETURN;
  END IF;
  INSERT INTO circuit_names VALUES (of_project, name, chosen)
  ON CONFLICT (project, circuit_type) DO UPDATE SET version = chosen;
  INSERT INTO audit_log (at, author, project, change)
  SELECT now, 'the network', of_project,
         format('changed the current version of %1$s from %1$s@%2$s to %1$s@%3$s', name, failed.version, chosen)
  WHERE failed.id IS NOT NULL;
END $$;

-- Registers the next version of a circuit. `files` must be in `artifacts`. A limit or an author may be NULL. The outcomes are:
--   registered  as registered_id, now or earlier
--   missing     one of the files is not stored
--   no_room     the project has these versions and bytes, and more_bytes would be added
CREATE OR REPLACE FUNCTION register_version(
  of_project text, name text, new_circuit_digest text, new_key_digest text, new_program_digest text,
  new_verification_key text, new_setup_kind text, new_constraint_count bigint, new_memory_bytes bigint, now timestamptz,
  new_inputs text, author text, new_proof_system text, new_wire_count bigint, files text[], max_versions bigint,
  max_bytes bigint, OUT outcome text, OUT registered_id text, OUT versions bigint, OUT bytes bigint, OUT more_bytes bigint)
LANGUAGE plpgsql SET enable_seqscan = off AS $$
DECLARE
  next_version bigint;
BEGIN
  PERFORM require_protocol();
  PERFORM pg_advisory_xact_lock(7201, 4);
  IF (SELECT count(*) FROM artifacts a WHERE a.digest = ANY (files)) < cardinality(files) THEN
    outcome := 'missing';
    RETURN;
  END IF;
  outcome := 'registered';
  SELECT c.id INTO registered_id FROM circuits c
  WHERE c.project = of_project AND c.circuit_type = name AND c.key_digest = new_key_digest
    AND c.program_digest = new_program_digest AND c.circuit_digest = new_circuit_digest;
  IF FOUND THEN
    UPDATE circuits c SET failure = '', wire_count = greatest(c.wire_count, new_wire_count)
    WHERE c.id = registered_id AND (c.failure <> '' OR c.wire_count < new_wire_count);
    RETURN;
  END IF;
  SELECT coalesce(max(t.versions), 0), coalesce(max(t.file_bytes), 0) INTO versions, bytes
  FROM project_totals t WHERE t.project = of_project;
  SELECT coalesce(sum(a.size_bytes), 0) INTO more_bytes FROM artifacts a WHERE a.digest = ANY (files)
    AND NOT EXISTS (SELECT FROM project_files f WHERE f.digest = a.digest AND f.project = of_project OFFSET 0);
  IF versions >= max_versions OR more_bytes > 0 AND bytes + more_bytes > max_bytes THEN
    outcome := 'no_room';
    RETURN;
  END IF;
  next_version := 1 + greatest(
    0, (SELECT max(c.version) FROM circuits c WHERE c.project = of_project AND c.circuit_type = name),
    (SELECT max(d.version) FROM deleted_circuits d WHERE d.project = of_project AND d.circuit_type = name));
  registered_id := of_project || ':' || name || '@' || next_version;
  INSERT INTO circuits (id, project, circuit_type, version, ready, circuit_digest, key_digest, program_digest,
                        verification_key_json, setup_kind, constraint_count, memory_bytes, created_at, inputs_json,
                        proof_system, wire_count)
  VALUES (registered_id, of_project, name, next_version, true, new_circuit_digest, new_key_digest, new_program_digest,
          new_verification_key, new_setup_kind, new_constraint_count, new_memory_bytes, now, new_inputs,
          new_proof_system, new_wire_count);
  INSERT INTO audit_log (at, author, project, change)
  SELECT now, author, of_project, 'registered ' || name || '@' || next_version WHERE author IS NOT NULL;
  PERFORM replace_failed_version(of_project, name, now);
END $$;

-- Follows register_version() in the same transaction. An empty timing changes nothing.
CREATE OR REPLACE FUNCTION set_timing(of_circuit text, new_timing text, now timestamptz, author text) RETURNS void
LANGUAGE sql SET enable_seqscan = off AS $$
  WITH changed AS (UPDATE circuits c SET timing = new_timing WHERE c.id = of_circuit AND new_timing NOT IN ('', c.timing) RETURNING *)
  INSERT INTO audit_log (at, author, project, change)
  SELECT now, author, project, format('set the timing of %s@%s to %s', circuit_type, version, new_timing) FROM changed
$$;

-- See CircuitStore::set_references(). `files` and the outcomes are those of register_version().
CREATE OR REPLACE FUNCTION set_references(of_circuit text, new_digest text, files text[], max_bytes bigint, now timestamptz,
  author text, change text, OUT outcome text, OUT bytes bigint, OUT more_bytes bigint)
LANGUAGE plpgsql SET enable_seqscan = off AS $$
DECLARE
  of_project text;
  old_digest text;
BEGIN
  PERFORM pg_advisory_xact_lock(7201, 4);
  SELECT c.project, c.references_digest INTO of_project, old_digest FROM circuits c
  WHERE c.id = of_circuit AND c.version IS NOT NULL;
  IF NOT FOUND OR (SELECT count(*) FROM artifacts a WHERE a.digest = ANY (files)) < cardinality(files) THEN
    outcome := 'missing';
    RETURN;
  END IF;
  outcome := 'registered';
  IF old_digest = new_digest THEN
    RETURN;
  END IF;
  SELECT t.file_bytes INTO bytes FROM project_totals t WHERE t.project = of_project;
  SELECT coalesce(sum(a.size_bytes), 0) INTO more_bytes FROM artifacts a WHERE a.digest = new_digest
    AND NOT EXISTS (SELECT FROM project_files f WHERE f.digest = a.digest AND f.project = of_project OFFSET 0);
  -- The replaced file makes room if this is its last use.
  SELECT more_bytes - coalesce(sum(f.size_bytes), 0) INTO more_bytes FROM project_files f
  WHERE f.digest = old_digest AND f.project = of_project AND f.uses = 1;
  IF more_bytes > 0 AND bytes + more_bytes > max_bytes THEN
    outcome := 'no_room';
    RETURN;
  END IF;
  UPDATE circuits c SET references_digest = new_digest WHERE c.id = of_circuit;
  INSERT INTO audit_log (at, author, project, change) VALUES (now, author, of_project, change);
END $$;

-- Returns false if a third version is current, or if the wanted one has been deleted.
CREATE OR REPLACE FUNCTION set_current_version(of_project text, name text, from_version bigint, to_version bigint)
RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
  PERFORM pg_advisory_xact_lock(7201, 4);
  UPDATE circuit_names SET version = to_version
  WHERE project = of_project AND circuit_type = name AND version IN (from_version, to_version)
    AND EXISTS (SELECT FROM circuits c WHERE c.project = of_project AND c.circuit_type = name AND c.version = to_version);
  RETURN FOUND;
END $$;

-- Updates `proven` and `failure` of a circuit when one of its tasks ends, but not for shares, whose results nobody here can
-- verify. See blames_circuit() in src/cluster/store/circuits.h.
CREATE OR REPLACE FUNCTION rate_circuit() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  rated circuits;
BEGIN
  IF NEW.status = 'failed' AND (NEW.input_kind <> 'signals' OR NEW.is_of_visitor OR NEW.losses > 0) THEN
    RETURN NULL;
  END IF;
  SELECT * INTO rated FROM circuits WHERE id = NEW.circuit_id AND NOT proven;
  IF NOT FOUND THEN
    RETURN NULL;
  END IF;
  PERFORM pg_advisory_xact_lock(7201, 4);
  IF NEW.status = 'completed' THEN
    UPDATE circuits SET proven = true, failure = '' WHERE id = NEW.circuit_id;
  ELSIF rated.version IS NOT NULL THEN
    UPDATE circuits SET failure = coalesce(nullif(NEW.failure_message, ''), NEW.failure_code)
    WHERE id = NEW.circuit_id AND NOT proven;
    PERFORM replace_failed_version(rated.project, rated.circuit_type, NEW.finished_at);
  END IF;
  RETURN NULL;
END $$;
CREATE OR REPLACE TRIGGER rate_circuit AFTER UPDATE OF status ON tasks FOR EACH ROW
WHEN (NEW.input_kind <> 'share' AND (NEW.status = 'completed' OR
      NEW.status = 'failed' AND NEW.failure_code = 'attempts_exhausted' AND NEW.max_attempts >= 3))
EXECUTE FUNCTION rate_circuit();

-- Rejects a version whose key has proved a witness that breaks its .r1cs. Only a repeated trial can do that to a proven one.
CREATE OR REPLACE FUNCTION reject_wrong_constraints() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  rated circuits;
BEGIN
  PERFORM pg_advisory_xact_lock(7201, 4);
  SELECT * INTO rated FROM circuits WHERE id = NEW.circuit_id AND version IS NOT NULL
    AND (NOT proven OR 'zkp.trial=true' = ANY (indexed_labels(NEW.labels, false)));
  IF NOT FOUND THEN
    RETURN NULL;
  END IF;
  UPDATE circuits SET proven = false, failure = coalesce(nullif(NEW.failure_message, ''), NEW.failure_code) WHERE id = rated.id;
  IF NOT rated.proven THEN
    PERFORM replace_failed_version(rated.project, rated.circuit_type, NEW.finished_at);
  END IF;
  RETURN NULL;
END $$;
CREATE OR REPLACE TRIGGER reject_wrong_constraints AFTER UPDATE OF status ON tasks FOR EACH ROW
WHEN (NEW.status = 'failed' AND NEW.failure_code = 'wrong_constraints') EXECUTE FUNCTION reject_wrong_constraints();

-- The outcomes are deleted, missing (one of the versions), current (it would leave others behind), and needed (by `unfinished`
-- tasks). Each submission holds one of the locks before it looks for its circuit. So it is either counted here, or it sees the
-- deletion.
CREATE OR REPLACE FUNCTION delete_circuits(of_project text, name text, versions bigint[], sizes bigint[], now timestamptz,
  OUT outcome text, OUT unfinished bigint)
LANGUAGE plpgsql AS $$
DECLARE
  ids text[];
  remaining bigint;
BEGIN
  PERFORM pg_advisory_xact_lock(7205, hashtext(of_project));
  PERFORM pg_advisory_xact_lock(7206, hashtext(of_project));
  PERFORM pg_advisory_xact_lock(7201, 4);
  SELECT array_agg(c.id) FILTER (WHERE c.version = ANY (versions)), count(*) - cardinality(versions) INTO ids, remaining
  FROM circuits c WHERE c.project = of_project AND c.circuit_type = name;
  IF cardinality(ids) IS DISTINCT FROM cardinality(versions) THEN
    outcome := 'missing';
    RETURN;
  END IF;
  PERFORM FROM circuit_names n WHERE n.project = of_project AND n.circuit_type = name AND n.version = ANY (versions);
  IF FOUND AND remaining > 0 THEN
    outcome := 'current';
    RETURN;
  END IF;
  -- The first count spares the single submissions of all projects the lock, unless the deletion is likely to succeed.
  FOR is_locked IN 0..1 LOOP
    PERFORM pg_advisory_xact_lock(7201, 3) WHERE is_locked = 1;
    SELECT (SELECT count(*) FROM tasks t WHERE t.status = 'pending' AND t.circuit_id = ANY (ids))
         + (SELECT count(*) FROM tasks t WHERE t.status IN ('assigned', 'running') AND t.circuit_id = ANY (ids))
    INTO unfinished;
    IF unfinished > 0 THEN
      outcome := 'needed';
      RETURN;
    END IF;
  END LOOP;
  DELETE FROM uploads u WHERE u.project = of_project AND u.circuit_id = ANY (ids)
    AND NOT EXISTS (SELECT FROM tasks t WHERE t.id = u.id OFFSET 0);
  DELETE FROM circuit_names n WHERE n.project = of_project AND n.circuit_type = name AND n.version = ANY (versions);
  WITH gone AS (DELETE FROM circuits c WHERE c.id = ANY (ids) RETURNING c.*)
  INSERT INTO deleted_circuits
  SELECT g.id, g.project, g.circuit_type, g.version, g.key_digest, g.verification_key_json,
         sizes[array_position(versions, g.version)], g.created_at, now, g.setup_kind
  FROM gone g;
  outcome := 'deleted';
END $$;

-- --- Files -----------------------------------------------------------------------------------------------------------------

CREATE OR REPLACE FUNCTION files_of(c circuits) RETURNS SETOF text LANGUAGE sql IMMUTABLE AS $$
  SELECT DISTINCT digest FROM unnest(ARRAY[c.circuit_digest, c.key_digest, c.program_digest, c.references_digest]) digest
  WHERE digest <> ''
$$;

-- Adds a version to the project's inventory if `step` is 1, and takes it out if `step` is -1.
CREATE OR REPLACE FUNCTION count_version(changed circuits, step bigint) RETURNS void
LANGUAGE plpgsql SET enable_seqscan = off AS $$
DECLARE
  more_bytes bigint := 0;
  name text;
  file project_files;
BEGIN
  FOR name IN SELECT files_of(changed) LOOP
    INSERT INTO project_files AS f
    VALUES (name, changed.project, step, coalesce((SELECT a.size_bytes FROM artifacts a WHERE a.digest = name), 0))
    ON CONFLICT (digest, project) DO UPDATE SET uses = f.uses + step RETURNING * INTO file;
    IF file.uses = greatest(step, 0) THEN  -- the first use has begun, or the last one has ended
      more_bytes := more_bytes + step * file.size_bytes;
    END IF;
    DELETE FROM project_files f WHERE f.digest = name AND f.project = changed.project AND f.uses = 0;
  END LOOP;
  INSERT INTO project_totals AS t VALUES (changed.project, step, more_bytes)
  ON CONFLICT (project) DO UPDATE SET versions = t.versions + step, file_bytes = t.file_bytes + more_bytes;
END $$;

CREATE OR REPLACE FUNCTION count_files() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM count_version(NEW, 1) WHERE TG_OP <> 'DELETE';
  PERFORM count_version(OLD, -1) WHERE TG_OP <> 'INSERT';
  RETURN NULL;
END $$;
CREATE OR REPLACE TRIGGER count_new_files AFTER INSERT ON circuits FOR EACH ROW
WHEN (NEW.version IS NOT NULL) EXECUTE FUNCTION count_files();
CREATE OR REPLACE TRIGGER count_old_files AFTER DELETE ON circuits FOR EACH ROW
WHEN (OLD.version IS NOT NULL) EXECUTE FUNCTION count_files();
CREATE OR REPLACE TRIGGER count_changed_files AFTER UPDATE OF references_digest ON circuits FOR EACH ROW
WHEN (NEW.version IS NOT NULL) EXECUTE FUNCTION count_files();

CREATE OR REPLACE FUNCTION is_file_used(name text) RETURNS boolean LANGUAGE sql STABLE AS $$
  SELECT EXISTS (SELECT FROM project_files f WHERE f.digest = name)
      OR EXISTS (SELECT FROM circuits c WHERE c.project = '' AND name IN (c.circuit_digest, c.key_digest))
$$;

-- A registration holds the same lock while it looks for its files. So no circuit ever lacks one.
CREATE OR REPLACE FUNCTION keep_used_file() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM pg_advisory_xact_lock(7201, 4);
  IF is_file_used(OLD.digest) THEN
    RETURN NULL;
  END IF;
  RETURN OLD;
END $$;
CREATE OR REPLACE TRIGGER keep_used_file BEFORE DELETE ON artifacts FOR EACH ROW EXECUTE FUNCTION keep_used_file();

-- When this function first saw that the database was restored. NULL if it never was.
CREATE OR REPLACE FUNCTION note_restore() RETURNS timestamptz LANGUAGE sql AS $$
  UPDATE origin SET table_oid = tableoid, written_by = pg_current_xact_id()::xid, restored_at = now()
  WHERE table_oid <> tableoid OR written_by <> xmin;
  SELECT restored_at FROM origin;
$$;

-- This is note_restore() without a write. A restore that has not been noted yet has the time 'infinity'.
CREATE OR REPLACE FUNCTION last_restore() RETURNS timestamptz LANGUAGE sql STABLE AS $$
  SELECT CASE WHEN table_oid <> tableoid OR written_by <> xmin THEN 'infinity' ELSE restored_at END FROM origin
$$;

-- Returns the name for the bucket's marker. A copy from a dump or a template shares the part before the slash with its original.
CREATE OR REPLACE FUNCTION bucket_owner() RETURNS text LANGUAGE sql AS $$
  SELECT id || '/' || md5(concat_ws(' ', (SELECT oid FROM pg_database WHERE datname = current_database()),
                                    extract(epoch FROM note_restore())))
  FROM database_identity
$$;

-- --- Usage, results and retention ------------------------------------------------------------------------------------------

-- For usage. A task has only a reference to its upload, and takes over its size when the upload is removed.
CREATE OR REPLACE FUNCTION input_bytes_of(task uuid, own_bytes bigint) RETURNS bigint LANGUAGE sql STABLE AS $$
  SELECT coalesce((SELECT size_bytes FROM uploads WHERE id = task), own_bytes)
$$;

-- The time for which the task's attempts had a worker: see worker_time() in src/cluster/store/usage.h. Attempts that a worker
-- has declined are not the project's fault, so they cost nothing.
CREATE OR REPLACE FUNCTION worker_ms_of(of_task uuid) RETURNS SETOF numeric LANGUAGE sql STABLE AS $$
  SELECT coalesce(sum(greatest(0, round(1000 * date_part('epoch', a.ended_at - coalesce(
    a.started_at, CASE a.outcome WHEN 'completed' THEN a.assigned_at END)))::bigint)), 0)
  FROM attempts a WHERE a.task_id = of_task AND a.outcome <> 'declined'
$$;

CREATE OR REPLACE FUNCTION add_usage(ids uuid[]) RETURNS void LANGUAGE plpgsql
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET enable_bitmapscan = off AS $$
BEGIN
  WITH more AS (
    SELECT t.project, (t.finished_at AT TIME ZONE 'UTC')::date AS day, t.circuit_id,
           count(*) FILTER (WHERE t.status = 'completed') AS proofs,
           count(*) FILTER (WHERE t.status = 'failed') AS failed,
           count(*) FILTER (WHERE t.status = 'cancelled') AS cancelled,
           sum(worker_ms) AS worker_ms, sum(input_bytes_of(t.id, t.input_bytes)) AS input_bytes
    FROM tasks t, worker_ms_of(t.id) worker_ms WHERE t.id = ANY (ids) GROUP BY 1, 2, 3
  ), days AS (
    INSERT INTO usage_days AS u SELECT * FROM more
    ON CONFLICT (project, day, circuit_id) DO UPDATE SET
      proofs = u.proofs + excluded.proofs, failed = u.failed + excluded.failed,
      cancelled = u.cancelled + excluded.cancelled, worker_ms = u.worker_ms + excluded.worker_ms,
      input_bytes = u.input_bytes + excluded.input_bytes
  )
  INSERT INTO usage_totals AS u
  SELECT project, max(day), circuit_id, sum(proofs), sum(failed), sum(cancelled), sum(worker_ms), sum(input_bytes)
  FROM more GROUP BY project, circuit_id
  ON CONFLICT (circuit_id, project) DO UPDATE SET
    day = greatest(u.day, excluded.day), proofs = u.proofs + excluded.proofs, failed = u.failed + excluded.failed,
    cancelled = u.cancelled + excluded.cancelled, worker_ms = u.worker_ms + excluded.worker_ms,
    input_bytes = u.input_bytes + excluded.input_bytes;
END $$;

-- Adds the time that a worker has spent on a project's circuit outside of its tasks. The lock is that of count_usage.
CREATE OR REPLACE FUNCTION add_worker_time(of_project text, circuit text, more_ms bigint, now timestamptz) RETURNS void
LANGUAGE sql AS $$
  SELECT pg_advisory_xact_lock(7201, 10);
  INSERT INTO usage_days AS u VALUES (of_project, (now AT TIME ZONE 'UTC')::date, circuit, 0, 0, 0, more_ms, 0)
  ON CONFLICT (project, day, circuit_id) DO UPDATE SET worker_ms = u.worker_ms + more_ms;
  INSERT INTO usage_totals AS u VALUES (of_project, (now AT TIME ZONE 'UTC')::date, circuit, 0, 0, 0, more_ms, 0)
  ON CONFLICT (circuit_id, project) DO UPDATE SET day = greatest(u.day, excluded.day), worker_ms = u.worker_ms + more_ms;
  INSERT INTO background_totals AS u VALUES (circuit, more_ms)
  ON CONFLICT (circuit_id) DO UPDATE SET worker_ms = u.worker_ms + more_ms;
$$;

CREATE OR REPLACE FUNCTION stream_head(of_project text) RETURNS bigint LANGUAGE plpgsql STABLE
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET enable_bitmapscan = off AS $$
BEGIN
  RETURN greatest(0, (SELECT c.last_position FROM stream_chunks c WHERE c.project = of_project ORDER BY 1 DESC LIMIT 1),
                  (SELECT r.last_position FROM stream_removals r WHERE r.project = of_project));
END $$;

-- Counts about `most` tasks, oldest first, gives them their positions in the stream, and returns whether all are counted. A
-- task that ends now can seem to be history, because clocks differ. So history comes first, and leaves out the tasks of
-- uncounted_tasks. Callers may commit this without waiting for the disk, so whoever shows a position must first make a commit
-- of their own that does wait.
CREATE OR REPLACE FUNCTION count_usage(most bigint) RETURNS boolean LANGUAGE plpgsql
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET enable_bitmapscan = off AS $$
DECLARE
  history uncounted_history;
  step_end timestamptz;
  ids uuid[];
BEGIN
  PERFORM pg_advisory_xact_lock(7201, 10);
  SELECT * INTO history FROM uncounted_history;
  IF FOUND THEN
    step_end := least(history.until, (SELECT t.finished_at FROM tasks t WHERE t.finished_at > history.after
                                      ORDER BY t.finished_at OFFSET most LIMIT 1));
    PERFORM add_usage(ARRAY(
      SELECT t.id FROM tasks t WHERE t.finished_at > history.after AND t.finished_at <= step_end
        AND NOT EXISTS (SELECT FROM uncounted_tasks u WHERE u.finished_at = t.finished_at AND u.id = t.id OFFSET 0)));
    IF step_end < history.until THEN
      UPDATE uncounted_history SET after = step_end;
      RETURN false;
    END IF;
    DELETE FROM uncounted_history;
  END IF;
  WITH counted AS (
    DELETE FROM uncounted_tasks
    WHERE ctid = ANY (ARRAY(SELECT ctid FROM uncounted_tasks ORDER BY finished_at LIMIT most)) RETURNING id)
  SELECT array_agg(id) INTO ids FROM counted;
  IF ids IS NOT NULL THEN
    PERFORM add_usage(ids);
    INSERT INTO stream_chunks (project, last_position, finished_at, task_ids)
    SELECT e.project, stream_head(e.project) + max(e.number), max(e.finished_at), array_agg(e.id ORDER BY e.number)
    FROM (SELECT t.project, t.id, t.finished_at, row_number() OVER (PARTITION BY t.project ORDER BY t.finished_at, t.id) AS number
          FROM tasks t WHERE t.id = ANY (ids)) e
    GROUP BY e.project, (e.number - 1) / 100;
  END IF;
  RETURN coalesce(cardinality(ids), 0) < most;
END $$;

-- ResultStore::read(). The first row has only the head.
CREATE OR REPLACE FUNCTION read_stream(of_project text, first_position bigint, max_entries bigint)
RETURNS TABLE (task_id uuid, entry_position bigint, entry_tag bigint) LANGUAGE plpgsql STABLE
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off
SET jit = off AS $$
DECLARE
  chunk stream_chunks;
  added bigint;
BEGIN
  entry_position := stream_head(of_project);
  first_position := least(first_position, entry_position);
  RETURN NEXT;
  FOR chunk IN SELECT * FROM stream_chunks c WHERE c.project = of_project AND c.last_position >= first_position
               ORDER BY c.last_position LOOP
    RETURN QUERY
    SELECT e.id, e.place, chunk.tag
    FROM (SELECT u.id, chunk.last_position - cardinality(chunk.task_ids) + u.number AS place
          FROM unnest(chunk.task_ids) WITH ORDINALITY u (id, number)) e
    WHERE e.place >= first_position AND EXISTS (SELECT FROM tasks t WHERE t.id = e.id OFFSET 0) LIMIT max_entries;
    GET DIAGNOSTICS added = ROW_COUNT;
    max_entries := max_entries - added;
    EXIT WHEN max_entries = 0;
  END LOOP;
END $$;

-- Returns whether the project may have another webhook. The advisory lock (7222, project) keeps the answer true.
CREATE OR REPLACE FUNCTION has_room_for_webhook(of_project text, max_webhooks bigint) RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
  PERFORM pg_advisory_xact_lock(7222, hashtext(of_project));
  RETURN (SELECT count(*) FROM webhooks w WHERE w.project = of_project) < max_webhooks;
END $$;

-- WebhookStore::update(). The first fourteen arrays have an element for each webhook, and the others one for each retry. A retry
-- without a time is deleted. Two gateways may want the same webhooks, so the rows are locked in order.
CREATE OR REPLACE FUNCTION update_webhooks(ids text[], revisions bigint[], holders text[], positions bigint[],
  retry_counts bigint[], delivered_counts bigint[], expired_counts bigint[], failure_counts bigint[], failing boolean[],
  disabled boolean[], pauses timestamptz[], delivery_times timestamptz[], error_times timestamptz[], errors text[],
  retry_webhooks text[], retry_tasks uuid[], retry_failures bigint[], retry_times timestamptz[])
RETURNS SETOF text LANGUAGE plpgsql
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off AS $$
DECLARE
  applied text[];
BEGIN
  PERFORM FROM webhooks w WHERE w.id = ANY (ids) ORDER BY w.id FOR NO KEY UPDATE;
  WITH updated AS (
    UPDATE webhooks w SET revision = w.revision + 1,
      (holder, stream_position, retries, delivered, expired, failures_in_a_row, is_failing, is_disabled, paused_until,
       last_delivered_at, last_error_at, last_error) =
      (holders[n], positions[n], retry_counts[n], delivered_counts[n], expired_counts[n], failure_counts[n], failing[n],
       disabled[n], pauses[n], delivery_times[n], error_times[n], u.error)
    FROM unnest(ids, errors) WITH ORDINALITY u (id, error, n) WHERE w.id = u.id AND w.revision = revisions[n] RETURNING w.id)
  SELECT array_agg(id) INTO applied FROM updated;
  WITH changes AS (
    SELECT * FROM unnest(retry_webhooks, retry_tasks, retry_failures, retry_times) r (webhook, task, failures, due_at)
    WHERE r.webhook IN (SELECT unnest(applied))
  ), done AS (
    DELETE FROM webhook_retries WHERE ctid = ANY (ARRAY(
      SELECT (SELECT r.ctid FROM webhook_retries r WHERE r.webhook_id = c.webhook AND r.task_id = c.task)
      FROM changes c WHERE c.due_at IS NULL))
  )
  INSERT INTO webhook_retries SELECT * FROM changes WHERE due_at IS NOT NULL
  ON CONFLICT (webhook_id, task_id) DO UPDATE SET failures = excluded.failures, due_at = excluded.due_at;
  RETURN QUERY SELECT unnest(applied);
END $$;

-- Deletes the oldest tasks that have ended and are counted, their labels, and the chunks of the stream whose tasks are all
-- gone.
CREATE OR REPLACE FUNCTION remove_finished(acting_term bigint, ended_before timestamptz, most bigint)
RETURNS bigint LANGUAGE plpgsql
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off AS $$
DECLARE
  counted_until timestamptz;
  removed bigint;
  removed_until timestamptz;
BEGIN
  PERFORM fence(acting_term);
  PERFORM count_usage(most);
  counted_until := coalesce((SELECT h.after FROM uncounted_history h), 'infinity');
  WITH gone AS (
    DELETE FROM tasks WHERE id = ANY (ARRAY(
      SELECT t.id FROM tasks t WHERE t.finished_at < ended_before AND t.finished_at <= counted_until
        AND NOT EXISTS (SELECT FROM uncounted_tasks u WHERE u.finished_at = t.finished_at AND u.id = t.id OFFSET 0)
      ORDER BY t.finished_at LIMIT most FOR UPDATE SKIP LOCKED))
    RETURNING id, project, finished_at, labels, has_upload
  ), unlabelled AS (
    DELETE FROM task_labels WHERE ctid = ANY (ARRAY(
      SELECT (SELECT l.ctid FROM task_labels l WHERE l.project = g.project AND l.label = own AND l.task_id = g.id)
      FROM gone g, unnest(indexed_labels(g.labels, g.has_upload)) own))
  )
  SELECT count(*), max(g.finished_at) INTO removed, removed_until FROM gone g;
  WITH emptied AS (
    DELETE FROM stream_chunks WHERE ctid = ANY (ARRAY(
      SELECT c.ctid FROM stream_chunks c WHERE c.finished_at <= removed_until
        AND NOT EXISTS (SELECT FROM tasks t WHERE t.id = ANY (c.task_ids) OFFSET 0)))
    RETURNING project, last_position)
  INSERT INTO stream_removals AS r SELECT project, max(last_position) FROM emptied GROUP BY project
  ON CONFLICT (project) DO UPDATE SET last_position = greatest(r.last_position, excluded.last_position);
  RETURN removed;
END $$;

-- --- Privileges ------------------------------------------------------------------------------------------------------------

-- For migrations: whoever owns or may use `tasks` gets the same rights for a new table.
CREATE OR REPLACE FUNCTION grant_like_tasks(added regclass) RETURNS void LANGUAGE plpgsql AS $$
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

-- Only its owner can replace a function. If an administrator has applied this file, the programs must still be able to.
DO $$
DECLARE
  command text;
BEGIN
  FOR command IN
    SELECT format('ALTER FUNCTION %s OWNER TO %s', p.oid::regprocedure, t.relowner::regrole) FROM pg_proc p, pg_class t
    WHERE t.oid = 'tasks'::regclass AND p.xmin = pg_current_xact_id()::xid AND p.proowner <> t.relowner
  LOOP
    EXECUTE command;
  END LOOP;
END $$;
