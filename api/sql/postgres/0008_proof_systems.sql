-- The proof system of a circuit's key (src/statement/proof_systems.h).
ALTER TABLE circuits ADD COLUMN proof_system text NOT NULL DEFAULT 'groth16';

-- As in 0004_registered_circuits.sql, with the proof system.
CREATE FUNCTION register_circuit(
  of_project text, name text, new_circuit_digest text, new_key_digest text, new_program_digest text,
  new_verification_key text, new_setup_kind text, new_constraint_count bigint, new_memory_bytes bigint, now timestamptz,
  new_inputs text, new_proof_system text)
RETURNS text LANGUAGE plpgsql AS $$
DECLARE
  registered text := register_circuit(of_project, name, new_circuit_digest, new_key_digest, new_program_digest,
    new_verification_key, new_setup_kind, new_constraint_count, new_memory_bytes, now, new_inputs);
BEGIN
  UPDATE circuits SET proof_system = new_proof_system WHERE id = registered AND proof_system <> new_proof_system;
  RETURN registered;
END $$;

-- A leader of release 2 would fail each task of another proof system than Groth16, because it cannot read the key. Only
-- such a leader calls take_leadership() and claim_tasks(). They keep these tasks pending until a newer one leads.
ALTER FUNCTION take_leadership RENAME TO begin_term;
CREATE FUNCTION take_leadership(new_term bigint) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  PERFORM begin_term(new_term);
  PERFORM release_task(new_term, t.id, t.attempt, now(), 0, 0, 'released', now())
  FROM tasks t JOIN circuits c ON c.id = t.circuit_id
  WHERE t.status IN ('assigned', 'running') AND c.proof_system <> 'groth16';
END $$;

CREATE OR REPLACE FUNCTION claim_tasks(acting_term bigint, most bigint, now timestamptz)
RETURNS TABLE (task tasks, key_memory_bytes bigint) LANGUAGE plpgsql
SET enable_sort = off SET enable_seqscan = off SET enable_bitmapscan = off SET enable_hashjoin = off
SET enable_mergejoin = off AS $$
BEGIN
  PERFORM fence(acting_term);
  RETURN QUERY
  WITH next AS (
    SELECT t.id FROM tasks t JOIN circuits c ON c.id = t.circuit_id
    WHERE t.status = 'pending' AND t.not_before <= now AND (t.deadline_at IS NULL OR t.deadline_at > now) AND c.ready
      AND c.proof_system = 'groth16'
    ORDER BY t.queue_rank, t.id LIMIT most FOR UPDATE OF t SKIP LOCKED
  ), claimed AS (
    UPDATE tasks t SET status = 'assigned', attempt = t.attempt + 1, worker_id = '', assigned_at = now
    FROM next WHERE t.id = next.id RETURNING t AS task, t.circuit_id
  )
  SELECT d.task, c.memory_bytes
  FROM claimed d JOIN circuits c ON c.id = d.circuit_id;
END $$;
