-- The workers that a task has failed on (src/cluster/task/task.h). A space follows each id.
ALTER TABLE tasks ADD failed_on text NOT NULL DEFAULT '';
