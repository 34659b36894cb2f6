-- Submissions and uploads are atomic against each other, and a batch delays only its own project. 0013_limits.sql lists the locks.

-- See UploadCounts::held_bytes in src/network/store/upload_store.h.
CREATE FUNCTION held_input_bytes(of_project text) RETURNS bigint LANGUAGE plpgsql STABLE SET enable_seqscan = off AS $$
BEGIN
  RETURN (SELECT coalesce(sum(u.size_bytes), 0) FROM uploads u
          WHERE u.project = of_project AND (SELECT t.finished_at FROM tasks t WHERE t.id = u.id) IS NULL)
       + (SELECT coalesce(sum(t.input_bytes), 0) FROM tasks t
          WHERE t.project = of_project AND t.status IN ('pending', 'assigned', 'running') AND t.input_bytes > 65536);
END $$;

CREATE TYPE new_upload AS (id uuid, project text, visitor text, kind text, circuit_id text, size_bytes bigint, part_bytes bigint,
                           fingerprint text, expires_at timestamptz);

-- The outcomes are:
--   open     upload_id is the new upload, or an open one with the same id or fingerprint
--   deleted  its circuit was deleted
--   no_room  the project has these open uploads, of which the visitor has some, and it holds these bytes
CREATE FUNCTION begin_upload(begun new_upload, max_open bigint, max_of_visitor bigint, max_bytes bigint,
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
CREATE FUNCTION extend_upload(upload_id uuid, of_project text, new_size_bytes bigint, new_expires_at timestamptz,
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
CREATE FUNCTION keep_upload_of_task() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM FROM tasks t WHERE t.id = OLD.id AND t.finished_at IS NULL;
  IF FOUND THEN
    RETURN NULL;
  END IF;
  RETURN OLD;
END $$;
CREATE TRIGGER keep_upload_of_task BEFORE DELETE ON uploads FOR EACH ROW EXECUTE FUNCTION keep_upload_of_task();

-- This is submit_task of 0006_queues.sql with two more outcomes:
--   deleted      its circuit was deleted
--   upload_lost  its upload does not exist
-- It looks for an earlier submission last, so that a repeated request is never refused because of the first one.
CREATE FUNCTION submit_one(
  new_id uuid, new_project text, new_circuit_type text, new_circuit text, new_input_kind text, new_sealed bytea,
  new_expected text, new_priority bigint, new_max_attempts bigint, new_rank bigint, now timestamptz,
  deadline timestamptz, new_key text, new_digest text, most_pending bigint, most_of_project bigint, new_traceparent text,
  by_visitor boolean, with_upload boolean,
  OUT outcome text, OUT earlier_id uuid, OUT pending bigint, OUT newly_wanted boolean)
LANGUAGE plpgsql AS $$
DECLARE
  earlier_digest text;
  is_ready boolean;
BEGIN
  pending := enter_queue(most_pending);
  IF with_upload THEN
    PERFORM FROM uploads u WHERE u.id = new_id FOR KEY SHARE;
    outcome := CASE WHEN NOT FOUND THEN 'upload_lost' END;
  END IF;
  is_ready := EXISTS (SELECT FROM circuits c WHERE c.id = new_circuit AND c.ready);
  IF NOT is_ready THEN
    outcome := coalesce((SELECT 'deleted' FROM deleted_circuits d WHERE d.id = new_circuit), outcome);
  END IF;
  outcome := CASE WHEN outcome IS NOT NULL THEN outcome
                  WHEN pending >= most_pending AND 10 * pending_of(new_project) >= most_pending THEN 'full'
                  WHEN most_of_project > 0 AND pending_of(new_project) >= most_of_project THEN 'project_full' END;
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
    END IF;
    IF outcome IS NOT NULL THEN
      RETURN;
    END IF;
    INSERT INTO tasks (id, status, project, circuit_type, circuit_id, input_kind, priority, max_attempts, queue_rank,
                       created_at, not_before, deadline_at, idempotency_key, request_digest, input_bytes,
                       traceparent, is_of_visitor, has_upload)
    VALUES (new_id, 'pending', new_project, new_circuit_type, new_circuit, new_input_kind, new_priority,
            new_max_attempts, new_rank, now, now, deadline, new_key, new_digest, octet_length(new_sealed),
            new_traceparent, by_visitor, with_upload)
    ON CONFLICT DO NOTHING;
    EXIT WHEN FOUND;  -- otherwise, another transaction has just used the key or the id
  END LOOP;
  INSERT INTO task_inputs (task_id, sealed, expected_signals) VALUES (new_id, new_sealed, new_expected);
  newly_wanted := false;
  IF NOT is_ready THEN
    newly_wanted := want_circuit(new_circuit, new_circuit_type, now);
  END IF;
  outcome := 'created';
END $$;

-- This serves gateways of releases 2 and 3, which answer this SQLSTATE with 409. The inputs of a task with an upload are the
-- reference of src/services/input_seal/sealed_parts.h.
CREATE OR REPLACE FUNCTION submit_task(
  new_id uuid, new_project text, new_circuit_type text, new_circuit text, new_input_kind text, new_sealed bytea,
  new_expected text, new_priority bigint, new_max_attempts bigint, new_rank bigint, now timestamptz,
  deadline timestamptz, new_key text, new_digest text, most_pending bigint, most_of_project bigint,
  new_traceparent text DEFAULT '',
  OUT outcome text, OUT earlier_id uuid, OUT pending bigint, OUT newly_wanted boolean)
LANGUAGE plpgsql AS $$
BEGIN
  SELECT * INTO outcome, earlier_id, pending, newly_wanted FROM submit_one(
    new_id, new_project, new_circuit_type, new_circuit, new_input_kind, new_sealed, new_expected, new_priority,
    new_max_attempts, new_rank, now, deadline, new_key, new_digest, most_pending, most_of_project, new_traceparent, false,
    octet_length(new_sealed) = 24 AND substring(new_sealed FOR 8) = 'zkpseal\003'::bytea);
  IF outcome = 'deleted' THEN
    RAISE unique_violation USING MESSAGE = format('circuit %s was deleted', split_part(new_circuit, ':', 2));
  ELSIF outcome = 'upload_lost' THEN
    RAISE unique_violation USING MESSAGE = 'the upload was deleted';
  END IF;
END $$;

-- Unlike submit_tasks in 0010_accounts.sql, this waits only for the batches of its own project. One more outcome is:
--   no_bytes  with the large inputs of the batch, the project would hold more than max_bytes. It holds held_bytes
CREATE FUNCTION submit_batch(of_project text, batch new_task[], most_pending bigint, most_of_project bigint,
                             most_new bigint, by_visitor boolean, max_bytes bigint)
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
  PERFORM pg_advisory_xact_lock(7205, hashtext(of_project));
  pending := total_count('pending');
  of_own := pending_of(of_project);
  deleted := ARRAY(SELECT d.id FROM deleted_circuits d WHERE d.id IN (SELECT DISTINCT b.circuit_id FROM unnest(batch) b));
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
                       created_at, not_before, deadline_at, idempotency_key, request_digest, input_bytes, traceparent,
                       is_of_visitor, has_upload)
    SELECT c.id, 'pending', of_project, c.circuit_type, c.circuit_id, c.input_kind, c.priority, c.max_attempts,
           c.queue_rank, c.created_at, c.created_at, c.deadline_at, c.idempotency_key, c.request_digest,
           octet_length(c.sealed), c.traceparent, by_visitor, false
    FROM chosen c ON CONFLICT DO NOTHING RETURNING id
  ), inputs AS (
    INSERT INTO task_inputs (task_id, sealed, expected_signals)
    SELECT c.id, c.sealed, c.expected_signals FROM chosen c WHERE (c.id IN (SELECT a.id FROM added a)) IS TRUE
  )
  SELECT coalesce(array_agg(a.id), '{}') INTO created FROM added a;
  SELECT bool_or(want_circuit(w.circuit_id, w.circuit_type, w.created_at)) INTO newly_wanted
  FROM (SELECT b.circuit_id, b.circuit_type, min(b.created_at) AS created_at FROM unnest(batch) b
        WHERE (b.id IN (SELECT unnest(created))) IS TRUE GROUP BY 1, 2 ORDER BY b.circuit_id COLLATE "C") w;
  pending := pending + cardinality(created);
  of_own := of_own + cardinality(created);
  RETURN QUERY
  SELECT CASE WHEN b.is_new THEN 'created'
              WHEN e.request_digest = b.request_digest THEN 'earlier'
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

CREATE OR REPLACE FUNCTION submit_tasks(of_project text, batch new_task[], most_pending bigint, most_of_project bigint,
                                        most_new bigint)
RETURNS TABLE (outcome text, earlier tasks, pending bigint, newly_wanted boolean) LANGUAGE sql AS $$
  SELECT s.outcome, s.earlier, s.pending, s.newly_wanted
  FROM submit_batch(of_project, batch, most_pending, most_of_project, most_new, false, NULL) s
$$;

-- Returns the tasks with these idempotency keys. It names the table instead of calling task_with_key(), so that open sessions
-- notice a column that a later migration adds.
CREATE FUNCTION tasks_with_keys(of_project text, keys text[]) RETURNS SETOF tasks LANGUAGE plpgsql STABLE
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off
SET jit = off AS $$
BEGIN
  RETURN QUERY SELECT t.* FROM unnest(keys) k, LATERAL (
    SELECT * FROM tasks o WHERE o.project = of_project AND o.idempotency_key BETWEEN k AND k ORDER BY o.idempotency_key LIMIT 1) t;
END $$;
