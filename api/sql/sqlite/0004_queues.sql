-- The queues of pending tasks (src/network/task/queue.h).
DROP INDEX tasks_in_queue;
DROP INDEX tasks_out_of_memory;
CREATE INDEX queued_in_order ON tasks (project, circuit_id, memory_floor_bytes, queue_rank, id) WHERE status = 'pending';
CREATE INDEX queued_by_id ON tasks (id) WHERE status = 'pending';

-- The number of pending tasks of each project.
CREATE TABLE queued_counts (
  project TEXT PRIMARY KEY NOT NULL,
  tasks   INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
INSERT INTO queued_counts SELECT project, count(*) FROM tasks WHERE status = 'pending' GROUP BY project;
CREATE TRIGGER queue_new_task AFTER INSERT ON tasks WHEN NEW.status = 'pending' BEGIN
  INSERT INTO queued_counts VALUES (NEW.project, 1) ON CONFLICT DO UPDATE SET tasks = tasks + 1;
END;
CREATE TRIGGER queue_changed_task AFTER UPDATE OF status ON tasks
WHEN (OLD.status = 'pending') <> (NEW.status = 'pending') BEGIN
  INSERT INTO queued_counts VALUES (NEW.project, iif(NEW.status = 'pending', 1, -1))
  ON CONFLICT DO UPDATE SET tasks = tasks + excluded.tasks;
END;
CREATE TRIGGER queue_removed_task AFTER DELETE ON tasks WHEN OLD.status = 'pending' BEGIN
  UPDATE queued_counts SET tasks = tasks - 1 WHERE project = OLD.project;
END;

-- A project without a row has the weight 1, and no limit (0).
CREATE TABLE allowances (
  project    TEXT PRIMARY KEY NOT NULL,
  weight     INTEGER NOT NULL CHECK (weight > 0),
  most_slots INTEGER NOT NULL CHECK (most_slots >= 0)
) STRICT, WITHOUT ROWID;
