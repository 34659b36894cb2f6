-- A registered circuit can have a file with references (docs/decisions/0066-references-of-circuits.md). It is the only file
-- of a version that can change.

ALTER TABLE circuits ADD COLUMN references_digest text NOT NULL DEFAULT '';

-- Older programs do not know the column. The trigger keep_used_file stops them from removing the file.
CREATE OR REPLACE FUNCTION files_of(c circuits) RETURNS SETOF text LANGUAGE sql IMMUTABLE AS $$
  SELECT DISTINCT digest FROM unnest(ARRAY[c.circuit_digest, c.key_digest, c.program_digest, c.references_digest]) digest
  WHERE digest <> ''
$$;

-- Adds a version to the project's inventory if `step` is 1, and takes it out if `step` is -1.
CREATE FUNCTION count_version(changed circuits, step bigint) RETURNS void LANGUAGE plpgsql SET enable_seqscan = off AS $$
DECLARE
  more_bytes bigint := 0;
  name text;
  file project_files;
BEGIN
  FOR name IN SELECT files_of(changed) LOOP
    INSERT INTO project_files AS f
    VALUES (name, changed.project, step, coalesce((SELECT a.size_bytes FROM artifacts a WHERE a.digest = name), 0))
    ON CONFLICT (digest, project) DO UPDATE SET uses = f.uses + step RETURNING * INTO file;
    IF file.uses = greatest(step, 0) THEN  -- the first use has begun, or the last one has ended
      more_bytes := more_bytes + step * file.size_bytes;
    END IF;
    DELETE FROM project_files f WHERE f.digest = name AND f.project = changed.project AND f.uses = 0;
  END LOOP;
  INSERT INTO project_totals AS t VALUES (changed.project, step, more_bytes)
  ON CONFLICT (project) DO UPDATE SET versions = t.versions + step, file_bytes = t.file_bytes + more_bytes;
END $$;

CREATE OR REPLACE FUNCTION count_files() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM count_version(NEW, 1) WHERE TG_OP <> 'DELETE';
  PERFORM count_version(OLD, -1) WHERE TG_OP <> 'INSERT';
  RETURN NULL;
END $$;
CREATE TRIGGER count_changed_files AFTER UPDATE OF references_digest ON circuits FOR EACH ROW
WHEN (NEW.version IS NOT NULL) EXECUTE FUNCTION count_files();

-- See CircuitStore::set_references(). `files` and the outcomes are those of register_version().
CREATE FUNCTION set_references(of_circuit text, new_digest text, files text[], max_bytes bigint, now timestamptz, author text,
                               change text, OUT outcome text, OUT bytes bigint, OUT more_bytes bigint)
LANGUAGE plpgsql SET enable_seqscan = off AS $$
DECLARE
  of_project text;
  old_digest text;
BEGIN
  PERFORM pg_advisory_xact_lock(7201, 4);
  SELECT c.project, c.references_digest INTO of_project, old_digest FROM circuits c
  WHERE c.id = of_circuit AND c.version IS NOT NULL;
  IF NOT FOUND OR (SELECT count(*) FROM artifacts a WHERE a.digest = ANY (files)) < cardinality(files) THEN
    outcome := 'missing';
    RETURN;
  END IF;
  outcome := 'registered';
  IF old_digest = new_digest THEN
    RETURN;
  END IF;
  SELECT t.file_bytes INTO bytes FROM project_totals t WHERE t.project = of_project;
  SELECT coalesce(sum(a.size_bytes), 0) INTO more_bytes FROM artifacts a WHERE a.digest = new_digest
    AND NOT EXISTS (SELECT FROM project_files f WHERE f.digest = a.digest AND f.project = of_project OFFSET 0);
  -- The replaced file makes room if this is its last use.
  SELECT more_bytes - coalesce(sum(f.size_bytes), 0) INTO more_bytes FROM project_files f
  WHERE f.digest = old_digest AND f.project = of_project AND f.uses = 1;
  IF more_bytes > 0 AND bytes + more_bytes > max_bytes THEN
    outcome := 'no_room';
    RETURN;
  END IF;
  UPDATE circuits c SET references_digest = new_digest WHERE c.id = of_circuit;
  INSERT INTO audit_log (at, author, project, change) VALUES (now, author, of_project, change);
END $$;
