-- Two requests with one idempotency key are the same if their texts or their values are. Gateways up to release 4 know only
-- the digest of the text, so it stays in request_digest. Newer ones pass both digests in its place, with a space between them.
ALTER TABLE tasks ADD COLUMN values_digest text NOT NULL DEFAULT '';

CREATE FUNCTION is_same_request(request_digest text, values_digest text, digests text) RETURNS boolean
LANGUAGE sql IMMUTABLE AS $$
  SELECT request_digest = split_part(digests, ' ', 1) OR (values_digest <> '' AND values_digest = split_part(digests, ' ', 2))
$$;

-- These two functions differ from those of 0014_submissions.sql only in how they store and compare the digests.
CREATE OR REPLACE FUNCTION submit_one(
  new_id uuid, new_project text, new_circuit_type text, new_circuit text, new_input_kind text, new_sealed bytea,
  new_expected text, new_priority bigint, new_max_attempts bigint, new_rank bigint, now timestamptz,
  deadline timestamptz, new_key text, new_digest text, most_pending bigint, most_of_project bigint, new_traceparent text,
  by_visitor boolean, with_upload boolean,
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
  is_ready := EXISTS (SELECT FROM circuits c WHERE c.id = new_circuit AND c.ready);
  IF NOT is_ready THEN
    outcome := coalesce((SELECT 'deleted' FROM deleted_circuits d WHERE d.id = new_circuit), outcome);
  END IF;
  outcome := CASE WHEN outcome IS NOT NULL THEN outcome
                  WHEN pending >= most_pending AND 10 * pending_of(new_project) >= most_pending THEN 'full'
                  WHEN most_of_project > 0 AND pending_of(new_project) >= most_of_project THEN 'project_full' END;
  LOOP
    SELECT t.id, is_same_request(t.request_digest, t.values_digest, new_digest) INTO earlier_id, is_same FROM tasks t
    WHERE t.project = new_project AND t.idempotency_key = new_key;
    IF FOUND THEN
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
                       traceparent, is_of_visitor, has_upload)
    VALUES (new_id, 'pending', new_project, new_circuit_type, new_circuit, new_input_kind, new_priority,
            new_max_attempts, new_rank, now, now, deadline, new_key, split_part(new_digest, ' ', 1),
            split_part(new_digest, ' ', 2), octet_length(new_sealed), new_traceparent, by_visitor, with_upload)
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

CREATE OR REPLACE FUNCTION submit_batch(of_project text, batch new_task[], most_pending bigint, most_of_project bigint,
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
                       created_at, not_before, deadline_at, idempotency_key, request_digest, values_digest, input_bytes,
                       traceparent, is_of_visitor, has_upload)
    SELECT c.id, 'pending', of_project, c.circuit_type, c.circuit_id, c.input_kind, c.priority, c.max_attempts,
           c.queue_rank, c.created_at, c.created_at, c.deadline_at, c.idempotency_key, split_part(c.request_digest, ' ', 1),
           split_part(c.request_digest, ' ', 2), octet_length(c.sealed), c.traceparent, by_visitor, false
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
