-- The workers that a task has failed on (src/cluster/task/task.h). A space follows each id.
ALTER TABLE tasks ADD failed_on text NOT NULL DEFAULT '';

-- The value of origin.restored_at when the webhook was made or last resumed. After a later restore, the webhook waits.
ALTER TABLE webhooks ADD known_restore timestamptz;
UPDATE webhooks SET known_restore = (SELECT restored_at FROM origin);
