-- Fills the tables of format 2 with the rows that 1_before.sql has put aside.

INSERT INTO circuits (id, project, version, setup_kind, circuit_type, ready, proven, circuit_digest, key_digest,
                      program_digest, verification_key_json, constraint_count, memory_bytes, failure, created_at)
SELECT CASE version WHEN 0 THEN id ELSE 'default:' || id END,
       CASE version WHEN 0 THEN '' ELSE 'default' END,
       nullif(version, 0),
       CASE setup_kind WHEN 'ceremony' THEN 'contributed' WHEN '' THEN 'insecure' ELSE setup_kind END,
       circuit_type, ready, proven, circuit_digest, key_digest, program_digest, verification_key_json,
       constraint_count, memory_bytes, failure, created_at
FROM format_1_circuits;

-- In format 1, a name refers to the latest of its best versions.
INSERT INTO circuit_names (project, circuit_type, version)
SELECT DISTINCT project, circuit_type, first_value(version) OVER (
  PARTITION BY circuit_type
  ORDER BY CASE WHEN proven AND setup_kind <> 'insecure' THEN 1
                WHEN failure = '' AND setup_kind <> 'insecure' THEN 2
                WHEN proven THEN 3
                WHEN failure = '' THEN 4
                ELSE 5 END,
           version DESC)
FROM circuits WHERE version IS NOT NULL;

-- Unfinished tasks are held (kHeldUntil). Their attempts end, but do not count as failures.
UPDATE format_1_tasks
SET status = 'pending', not_before = '2200-01-01Z', progress = 0, assigned_at = NULL, started_at = NULL
WHERE finished_at IS NULL;
UPDATE format_1_attempts SET ended_at = now(), outcome = 'released'
WHERE ended_at IS NULL;

ALTER TABLE tasks DISABLE TRIGGER USER;  -- which would count the tasks one by one
INSERT INTO tasks (project, circuit_id, input_kind, input_bytes, id, status, circuit_type, priority, max_attempts,
                   queue_rank, attempt, failures, worker_id, progress, memory_floor_bytes, created_at, not_before,
                   deadline_at, assigned_at, started_at, finished_at, idempotency_key, request_digest, proof_json,
                   public_signals_json, circuit_digest, key_digest, failure_code, failure_message)
SELECT 'default', CASE WHEN circuit_id LIKE '%@%' THEN 'default:' || circuit_id ELSE circuit_id END, 'signals', 0,
       id, status, circuit_type, priority, max_attempts, queue_rank, attempt, failures, worker_id, progress,
       memory_floor_bytes, created_at, not_before, deadline_at, assigned_at, started_at, finished_at, idempotency_key,
       request_digest, proof_json, public_signals_json, circuit_digest, key_digest, failure_code, failure_message
FROM format_1_tasks;
ALTER TABLE tasks ENABLE TRIGGER USER;
UPDATE task_counts c SET tasks = counted.tasks
FROM (SELECT status, count(*) AS tasks FROM tasks GROUP BY status) counted
WHERE c.status = counted.status AND c.shard = 0;

INSERT INTO task_inputs (task_id, sealed, expected_signals) SELECT task_id, sealed, 'null' FROM format_1_inputs;
INSERT INTO attempts SELECT * FROM format_1_attempts;
UPDATE leadership SET term = (SELECT term FROM format_1_leadership);
ALTER TABLE artifacts RENAME created_at TO used_at;

DO $$
DECLARE
  given text;
BEGIN
  FOR given IN SELECT command FROM format_1_grants LOOP
    EXECUTE given;
  END LOOP;
END $$;

DROP TABLE format_1_circuits, format_1_tasks, format_1_inputs, format_1_attempts, format_1_leadership, format_1_grants;
ANALYZE circuits, tasks, attempts;

-- Programs of release 1 know four migrations, and must refuse the database from now on.
ALTER TABLE schema_version ADD digest text NOT NULL DEFAULT '', ADD least_known bigint NOT NULL DEFAULT 5;
