-- A leader of release 3 would fail each task over another curve than BN254, because it cannot read the key. The names of
-- such proof systems have a slash (src/statement/proof_systems.h). Only older programs call begin_term() and queue_heads(),
-- which now keep these tasks pending until a newer coordinator leads.
ALTER FUNCTION begin_term RENAME TO start_term;
CREATE FUNCTION begin_term(new_term bigint) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  PERFORM start_term(new_term);
  PERFORM release_task(new_term, t.id, t.attempt, now(), 0, 0, 'released', now())
  FROM tasks t JOIN circuits c ON c.id = t.circuit_id
  WHERE t.status IN ('assigned', 'running') AND c.proof_system LIKE '%/%';
END $$;

CREATE OR REPLACE FUNCTION queue_heads(most bigint, now timestamptz)
RETURNS TABLE (task tasks, has_key boolean, key_digest text, memory_bytes bigint, weight bigint, most_slots bigint)
LANGUAGE sql STABLE AS $$
  SELECT h.task, h.has_key, h.key_digest, h.memory_bytes, h.weight, h.most_slots FROM runnable_heads(most, now, NULL, NULL) h
  WHERE h.proof_system NOT LIKE '%/%'
$$;
