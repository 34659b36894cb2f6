-- Shows whether the database comes from a dump. Restoring one gives the table another oid, and its row another xmin.
CREATE TABLE origin (
  only_row    boolean PRIMARY KEY DEFAULT true CHECK (only_row),
  table_oid   oid NOT NULL,
  written_by  xid NOT NULL,
  restored_at timestamptz
);
INSERT INTO origin (table_oid, written_by) VALUES ('origin'::regclass, pg_current_xact_id()::xid);
SELECT grant_like_tasks('origin');

-- When this function first saw that the database was restored. NULL if it never was.
CREATE FUNCTION note_restore() RETURNS timestamptz LANGUAGE sql AS $$
  UPDATE origin SET table_oid = tableoid, written_by = pg_current_xact_id()::xid, restored_at = now()
  WHERE table_oid <> tableoid OR written_by <> xmin;
  SELECT restored_at FROM origin;
$$;
