-- A bucket and a database know that they belong together (docs/decisions/0049-object-storage.md).

CREATE TABLE database_identity (
  only_row   boolean PRIMARY KEY DEFAULT true CHECK (only_row),
  id         uuid NOT NULL DEFAULT gen_random_uuid(),
  -- After a running cluster has kept its bucket, this holds the marker that was tried. It is not tried again by itself.
  lost_claim text
);
INSERT INTO database_identity DEFAULT VALUES;

-- Returns the name for the bucket's marker. A copy from a dump or a template shares the part before the slash with its original.
CREATE FUNCTION bucket_owner() RETURNS text LANGUAGE sql AS $$
  SELECT id || '/' || md5(concat_ws(' ', (SELECT oid FROM pg_database WHERE datname = current_database()),
                                    extract(epoch FROM note_restore())))
  FROM database_identity
$$;

-- Each coordinator records its bucket and prefix here, or '' if it has none. Other programs compare theirs with it.
CREATE TABLE coordinator_buckets (
  coordinator text PRIMARY KEY,
  place       text NOT NULL,
  seen_at     timestamptz NOT NULL DEFAULT now()
);

SELECT grant_like_tasks('database_identity'), grant_like_tasks('coordinator_buckets');
