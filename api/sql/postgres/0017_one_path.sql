-- The rules of each transition stand in one function. The functions for one task, and those that only older releases call,
-- become wrappers with the same arguments and results.

-- Fails those of the tasks that have not ended, and returns their ids. It locks them like the functions of 0012_batches.sql.
-- Unless only_attempt is NULL, it must be the latest attempt. REQUIRES: the caller has called fence().
CREATE FUNCTION fail_all(ids uuid[], only_attempt bigint, code text, why text, now timestamptz) RETURNS SETOF uuid LANGUAGE plpgsql
SET enable_seqscan = off SET enable_bitmapscan = off SET plan_cache_mode = force_generic_plan AS $$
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

-- 0002_transitions.sql explains the lock.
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

-- Only release 2 calls these two. No release calls claim_task.
CREATE OR REPLACE FUNCTION start_task(acting_term bigint, started_id uuid, started_attempt bigint, now timestamptz)
RETURNS boolean LANGUAGE sql AS $$
  SELECT EXISTS (SELECT FROM start_all(acting_term, ARRAY[started_id], ARRAY[started_attempt], now))
$$;
CREATE OR REPLACE FUNCTION complete_task(acting_term bigint, completed_id uuid, completed_attempt bigint, proof text,
                                         signals text, signed_receipt text, now timestamptz)
RETURNS boolean LANGUAGE sql AS $$
  SELECT EXISTS (SELECT FROM complete_all(acting_term, ARRAY[completed_id], ARRAY[completed_attempt], ARRAY[proof],
                                          ARRAY[signals], ARRAY[signed_receipt], now))
$$;
DROP FUNCTION claim_task;

-- Releases 2 and 3 call this. They check the project's limits and write the audit log themselves.
CREATE OR REPLACE FUNCTION register_circuit(
  of_project text, name text, new_circuit_digest text, new_key_digest text, new_program_digest text,
  new_verification_key text, new_setup_kind text, new_constraint_count bigint, new_memory_bytes bigint, now timestamptz,
  new_inputs text)
RETURNS text LANGUAGE sql AS $$
  SELECT registered_id FROM register_version(
    of_project, name, new_circuit_digest, new_key_digest, new_program_digest, new_verification_key, new_setup_kind,
    new_constraint_count, new_memory_bytes, now, new_inputs, NULL, 'groth16', 0, '{}', NULL, NULL)
$$;
