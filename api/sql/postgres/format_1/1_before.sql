-- Converts a database of format 1 (src/network/store/format_1.h), in one transaction. This file puts its rows aside and
-- removes its tables. Then the migrations make the new tables, and 2_after.sql fills them. The files of circuits, which
-- are most of the bytes, stay where they are.

-- The new tables get the place and the owner of the old ones, whoever converts them.
SELECT set_config('search_path', relnamespace::regnamespace::text, true),
       set_config('role', pg_get_userbyid(relowner), true)
FROM pg_class WHERE oid = 'tasks'::regclass;

LOCK circuits, tasks, task_inputs, attempts, task_counts, leadership;
CREATE UNLOGGED TABLE format_1_circuits AS TABLE circuits;
CREATE UNLOGGED TABLE format_1_tasks AS TABLE tasks;
CREATE UNLOGGED TABLE format_1_inputs AS TABLE task_inputs;
CREATE UNLOGGED TABLE format_1_attempts AS TABLE attempts;
CREATE UNLOGGED TABLE format_1_leadership AS TABLE leadership;
CREATE UNLOGGED TABLE format_1_grants AS
SELECT format('GRANT %s ON %I TO %s %s', privilege_type, relname,
              CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END,
              CASE WHEN is_grantable THEN 'WITH GRANT OPTION' END) AS command
FROM pg_class, aclexplode(relacl)
WHERE oid = ANY ('{circuits, tasks, task_inputs, attempts, task_counts, leadership}'::regclass[]);

-- Columns, views and foreign keys that the operator has added stop the conversion, so that they are not lost.
DO $$
DECLARE
  dependents text;
BEGIN
  SELECT string_agg(format('column %I depends on table %s', attname, name), '; ') INTO dependents
  FROM (VALUES ('circuits', 14), ('tasks', 27), ('task_inputs', 2), ('attempts', 8)) AS released (name, columns)
  JOIN pg_attribute ON attrelid = name::regclass AND attnum > columns AND NOT attisdropped;
  IF dependents IS NOT NULL THEN
    RAISE dependent_objects_still_exist USING DETAIL = dependents;
  END IF;
  DROP FUNCTION assign_task, cancel_task, claim_tasks, complete_task, count_pending, end_attempts, enter_queue,
    evict_leaders, fail_circuit, fail_overdue, fail_task, fence, note_progress, publish_circuit, register_circuit,
    release_task, remove_finished, start_task, submit_task, take_leadership, want_circuit;
  DROP TABLE circuits, tasks, task_inputs, attempts, task_counts, leadership;
  DROP FUNCTION count_shard, count_tasks, erase_inputs, judge_circuit;
EXCEPTION WHEN dependent_objects_still_exist THEN
  GET STACKED DIAGNOSTICS dependents = PG_EXCEPTION_DETAIL;
  RAISE 'format 1 cannot be converted, because %. Save and drop this now, and restore it afterwards',
    replace(dependents, E'\n', '; ');
END $$;
