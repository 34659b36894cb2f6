-- A project can revoke a key, and a key's label can get worse (docs/decisions/0011-circuits-on-trial.md).
CREATE TABLE revoked_keys (
  project text NOT NULL,
  key_digest text NOT NULL,
  verification_key_json text NOT NULL,
  revoked_at timestamptz NOT NULL,
  PRIMARY KEY (project, key_digest)
);

-- Why a version has a bad label. The row stays when the version is deleted.
CREATE TABLE version_flaws (id text PRIMARY KEY, flaw text NOT NULL);

-- One key can stand in different files, so verification keys are compared too. They are too long for an index.
CREATE INDEX circuits_by_verifier ON circuits (right(verification_key_json, 100), project);
CREATE INDEX deleted_by_verifier ON deleted_circuits (right(verification_key_json, 100), project);

CREATE FUNCTION revocations_of(of_project text, digest text, verifier text) RETURNS SETOF text LANGUAGE sql STABLE AS $$
  SELECT r.key_digest FROM revoked_keys r
  WHERE r.project = of_project AND (r.key_digest = digest OR r.verification_key_json = verifier) OFFSET 0
$$;

CREATE FUNCTION versions_with_key(of_project text, digest text, verifier text)
RETURNS TABLE (id text, circuit_type text, version bigint, setup_kind text) LANGUAGE sql STABLE AS $$
  SELECT c.id, c.circuit_type, c.version, c.setup_kind FROM circuits c
  WHERE c.ready AND c.project = of_project
    AND (c.key_digest = digest OR right(c.verification_key_json, 100) = right(verifier, 100) AND c.verification_key_json = verifier)
  UNION ALL
  SELECT d.id, d.circuit_type, d.version, d.setup_kind FROM deleted_circuits d
  WHERE d.project = of_project
    AND (d.key_digest = digest OR right(d.verification_key_json, 100) = right(verifier, 100) AND d.verification_key_json = verifier)
$$;

CREATE FUNCTION is_withdrawn(circuit text) RETURNS boolean LANGUAGE plpgsql STABLE SET enable_seqscan = off AS $$
BEGIN
  RETURN EXISTS (SELECT FROM deleted_circuits d WHERE d.id = circuit)
      OR EXISTS (SELECT FROM circuits c WHERE c.id = circuit AND EXISTS (
           SELECT FROM revocations_of(c.project, c.key_digest, c.verification_key_json)));
END $$;

-- Each submission holds one of the two locks, so it either ends before the revocation or sees it.
CREATE FUNCTION set_revoked(of_project text, digest text, verifier text, is_revoked boolean, now timestamptz, author text,
                            change text)
RETURNS void LANGUAGE plpgsql AS $$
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

-- Lists some of the unfinished tasks that need a key, first those that have a worker.
CREATE FUNCTION unfinished_with_key(of_project text, digest text, verifier text, most bigint) RETURNS SETOF uuid
LANGUAGE plpgsql STABLE SET enable_seqscan = off AS $$
DECLARE
  ids text[] := ARRAY(SELECT v.id FROM versions_with_key(of_project, digest, verifier) v);
BEGIN
  RETURN QUERY SELECT t.id FROM tasks t WHERE t.status IN ('assigned', 'running') AND t.circuit_id = ANY (ids)
  UNION ALL SELECT t.id FROM tasks t WHERE t.status = 'pending' AND t.circuit_id = ANY (ids) LIMIT most;
END $$;

-- Cancels those of the tasks that nobody else is changing. It waits only for the first one, so it cannot cause a deadlock.
CREATE FUNCTION cancel_some(ids uuid[], now timestamptz) RETURNS SETOF uuid LANGUAGE plpgsql SET enable_seqscan = off AS $$
DECLARE
  one uuid;
BEGIN
  PERFORM FROM tasks t WHERE t.id = ids[1] FOR UPDATE;
  FOREACH one IN ARRAY ARRAY(SELECT t.id FROM tasks t WHERE t.id = ANY (ids) FOR UPDATE SKIP LOCKED) LOOP
    RETURN QUERY SELECT one FROM cancel_task(one, now) c WHERE c.applied;
  END LOOP;
END $$;

CREATE FUNCTION lower_label(of_project text, digest text, verifier text, label text, cause text, now timestamptz, author text,
                            change text)
RETURNS void LANGUAGE plpgsql AS $$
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

-- A name never moves to a revoked version.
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

-- These two functions differ from those of 0020_values_digest.sql only in that they refuse a revoked key. Their outcome is then
-- 'deleted', which gateways of release 4 understand too.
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
  is_ready := EXISTS (SELECT FROM circuits c WHERE c.id = new_circuit AND c.ready AND NOT EXISTS (
    SELECT FROM revocations_of(c.project, c.key_digest, c.verification_key_json)));
  IF NOT is_ready AND is_withdrawn(new_circuit) THEN
    outcome := 'deleted';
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
