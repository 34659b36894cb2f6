-- This adds limits that hold however many gateways run, and steps that happen together or not at all
-- (docs/decisions/0051-batches-deletion-and-usage.md). Programs of release 3 go through the same functions and triggers.
--
-- It uses two more advisory locks, where P is the hash of a project's name. A transaction takes them in this order, and before the others.
--   (7205, P)  the project's batches
--   (7206, P)  its uploads, and its keys of built-in circuits

-- See src/network/task/task.h. has_upload is NULL for the tasks from before this migration.
ALTER TABLE tasks ADD COLUMN losses integer NOT NULL DEFAULT 0, ADD COLUMN is_of_visitor boolean NOT NULL DEFAULT false,
  ADD COLUMN has_upload boolean;
ALTER TABLE circuits ADD COLUMN wire_count bigint NOT NULL DEFAULT 0;
-- Versions that were deleted before this migration have lost their label.
ALTER TABLE deleted_circuits ADD COLUMN setup_kind text NOT NULL DEFAULT 'contributed';
ALTER TABLE api_keys ADD COLUMN sees_all_metrics boolean NOT NULL DEFAULT false;

-- These tables say what the circuits of each project take. A trigger keeps both equal to `circuits`.
CREATE TABLE project_files (
  digest     text NOT NULL,
  project    text NOT NULL,
  uses       bigint NOT NULL,  -- versions that have the file
  size_bytes bigint NOT NULL,
  PRIMARY KEY (digest, project)
);
CREATE TABLE project_totals (
  project    text PRIMARY KEY,
  versions   bigint NOT NULL,
  file_bytes bigint NOT NULL
);

CREATE FUNCTION files_of(c circuits) RETURNS SETOF text LANGUAGE sql IMMUTABLE AS $$
  SELECT DISTINCT digest FROM unnest(ARRAY[c.circuit_digest, c.key_digest, c.program_digest]) digest WHERE digest <> ''
$$;

CREATE FUNCTION count_files() RETURNS trigger LANGUAGE plpgsql SET enable_seqscan = off AS $$
DECLARE
  changed circuits := CASE TG_OP WHEN 'INSERT' THEN NEW ELSE OLD END;
  step bigint := CASE TG_OP WHEN 'INSERT' THEN 1 ELSE -1 END;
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
  RETURN NULL;
END $$;
CREATE TRIGGER count_new_files AFTER INSERT ON circuits FOR EACH ROW
WHEN (NEW.version IS NOT NULL) EXECUTE FUNCTION count_files();
CREATE TRIGGER count_old_files AFTER DELETE ON circuits FOR EACH ROW
WHEN (OLD.version IS NOT NULL) EXECUTE FUNCTION count_files();

INSERT INTO project_files
SELECT digest, c.project, count(*), coalesce(min(a.size_bytes), 0)
FROM circuits c CROSS JOIN files_of(c) digest LEFT JOIN artifacts a USING (digest)
WHERE c.version IS NOT NULL GROUP BY digest, c.project;
INSERT INTO project_totals
SELECT c.project, count(*), (SELECT coalesce(sum(f.size_bytes), 0) FROM project_files f WHERE f.project = c.project)
FROM circuits c WHERE c.version IS NOT NULL GROUP BY c.project;

CREATE FUNCTION is_file_used(name text) RETURNS boolean LANGUAGE sql STABLE AS $$
  SELECT EXISTS (SELECT FROM project_files f WHERE f.digest = name)
      OR EXISTS (SELECT FROM circuits c WHERE c.project = '' AND name IN (c.circuit_digest, c.key_digest))
$$;

-- A registration holds the same lock while it looks for its files. So no circuit ever lacks one.
CREATE FUNCTION keep_used_file() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM pg_advisory_xact_lock(7201, 4);
  IF is_file_used(OLD.digest) THEN
    RETURN NULL;
  END IF;
  RETURN OLD;
END $$;
CREATE TRIGGER keep_used_file BEFORE DELETE ON artifacts FOR EACH ROW EXECUTE FUNCTION keep_used_file();

CREATE INDEX circuits_by_name ON circuits (project, circuit_type COLLATE "C", version);
CREATE INDEX circuits_by_files ON circuits (project, circuit_type, key_digest, program_digest);

-- This differs from 0004_registered_circuits.sql by an entry in the audit log if a name gets another version.
CREATE FUNCTION replace_failed_version(of_project text, name text, now timestamptz) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  failed circuits;
  chosen bigint;
BEGIN
  SELECT c.* INTO failed FROM circuits c WHERE c.id = of_project || ':' || name || '@' || (
    SELECT n.version FROM circuit_names n WHERE n.project = of_project AND n.circuit_type = name);
  IF failed.failure = '' THEN
    RETURN;
  END IF;
  SELECT min(c.version) INTO chosen FROM circuits c
  WHERE c.project = of_project AND c.circuit_type = name AND c.failure = '' AND c.setup_kind <> 'insecure'
    AND (failed.id IS NULL OR c.setup_kind <> 'development' OR failed.setup_kind = 'development');
  IF chosen IS NULL THEN
    RETURN;
  END IF;
  INSERT INTO circuit_names VALUES (of_project, name, chosen)
  ON CONFLICT (project, circuit_type) DO UPDATE SET version = chosen;
  INSERT INTO audit_log (at, author, project, change)
  SELECT now, 'the network', of_project,
         format('changed the current version of %1$s from %1$s@%2$s to %1$s@%3$s', name, failed.version, chosen)
  WHERE failed.id IS NOT NULL;
END $$;
CREATE OR REPLACE FUNCTION replace_failed_version(of_project text, name text) RETURNS void LANGUAGE sql AS $$
  SELECT replace_failed_version(of_project, name, now())
$$;

-- This differs from 0004_registered_circuits.sql by the conditions of blames_circuit() in src/network/store/circuits.h.
CREATE OR REPLACE FUNCTION rate_circuit() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  rated circuits;
BEGIN
  IF NEW.status = 'failed' AND (NEW.input_kind <> 'signals' OR NEW.is_of_visitor OR NEW.losses > 0) THEN
    RETURN NULL;
  END IF;
  SELECT * INTO rated FROM circuits WHERE id = NEW.circuit_id AND NOT proven;
  IF NOT FOUND THEN
    RETURN NULL;
  END IF;
  PERFORM pg_advisory_xact_lock(7201, 4);
  IF NEW.status = 'completed' THEN
    UPDATE circuits SET proven = true, failure = '' WHERE id = NEW.circuit_id;
  ELSIF rated.version IS NOT NULL THEN
    UPDATE circuits SET failure = coalesce(nullif(NEW.failure_message, ''), NEW.failure_code)
    WHERE id = NEW.circuit_id AND NOT proven;
    PERFORM replace_failed_version(rated.project, rated.circuit_type, NEW.finished_at);
  END IF;
  RETURN NULL;
END $$;

-- Registers the next version of a circuit. `files` must be in `artifacts`. A limit or an author may be NULL. The outcomes are:
--   registered  as registered_id, now or earlier
--   missing     one of the files is not stored
--   no_room     the project has these versions and bytes, and more_bytes would be added
CREATE FUNCTION register_version(
  of_project text, name text, new_circuit_digest text, new_key_digest text, new_program_digest text,
  new_verification_key text, new_setup_kind text, new_constraint_count bigint, new_memory_bytes bigint, now timestamptz,
  new_inputs text, author text, new_proof_system text, new_wire_count bigint, files text[], max_versions bigint,
  max_bytes bigint, OUT outcome text, OUT registered_id text, OUT versions bigint, OUT bytes bigint, OUT more_bytes bigint)
LANGUAGE plpgsql SET enable_seqscan = off AS $$
DECLARE
  next_version bigint;
BEGIN
  PERFORM pg_advisory_xact_lock(7201, 4);
  IF (SELECT count(*) FROM artifacts a WHERE a.digest = ANY (files)) < cardinality(files) THEN
    outcome := 'missing';
    RETURN;
  END IF;
  outcome := 'registered';
  SELECT c.id INTO registered_id FROM circuits c
  WHERE c.project = of_project AND c.circuit_type = name AND c.key_digest = new_key_digest
    AND c.program_digest = new_program_digest AND c.circuit_digest = new_circuit_digest;
  IF FOUND THEN
    UPDATE circuits c SET failure = '', wire_count = greatest(c.wire_count, new_wire_count)
    WHERE c.id = registered_id AND (c.failure <> '' OR c.wire_count < new_wire_count);
    RETURN;
  END IF;
  SELECT coalesce(max(t.versions), 0), coalesce(max(t.file_bytes), 0) INTO versions, bytes
  FROM project_totals t WHERE t.project = of_project;
  SELECT coalesce(sum(a.size_bytes), 0) INTO more_bytes FROM artifacts a WHERE a.digest = ANY (files)
    AND NOT EXISTS (SELECT FROM project_files f WHERE f.digest = a.digest AND f.project = of_project OFFSET 0);
  IF versions >= max_versions OR more_bytes > 0 AND bytes + more_bytes > max_bytes THEN
    outcome := 'no_room';
    RETURN;
  END IF;
  next_version := 1 + greatest(
    0, (SELECT max(c.version) FROM circuits c WHERE c.project = of_project AND c.circuit_type = name),
    (SELECT max(d.version) FROM deleted_circuits d WHERE d.project = of_project AND d.circuit_type = name));
  registered_id := of_project || ':' || name || '@' || next_version;
  INSERT INTO circuits (id, project, circuit_type, version, ready, circuit_digest, key_digest, program_digest,
                        verification_key_json, setup_kind, constraint_count, memory_bytes, created_at, inputs_json,
                        proof_system, wire_count)
  VALUES (registered_id, of_project, name, next_version, true, new_circuit_digest, new_key_digest, new_program_digest,
          new_verification_key, new_setup_kind, new_constraint_count, new_memory_bytes, now, new_inputs,
          new_proof_system, new_wire_count);
  INSERT INTO audit_log (at, author, project, change)
  SELECT now, author, of_project, 'registered ' || name || '@' || next_version WHERE author IS NOT NULL;
  PERFORM replace_failed_version(of_project, name, now);
END $$;

-- Unlike that of 0010_accounts.sql, this function waits for the project's batches, keeps the label, and removes the open uploads.
CREATE OR REPLACE FUNCTION delete_circuits(of_project text, name text, versions bigint[], sizes bigint[], now timestamptz,
                                           OUT outcome text, OUT unfinished bigint)
LANGUAGE plpgsql AS $$
DECLARE
  ids text[];
  remaining bigint;
BEGIN
  PERFORM pg_advisory_xact_lock(7205, hashtext(of_project));
  PERFORM pg_advisory_xact_lock(7206, hashtext(of_project));
  PERFORM pg_advisory_xact_lock(7201, 4);
  SELECT array_agg(c.id) FILTER (WHERE c.version = ANY (versions)), count(*) - cardinality(versions) INTO ids, remaining
  FROM circuits c WHERE c.project = of_project AND c.circuit_type = name;
  IF cardinality(ids) IS DISTINCT FROM cardinality(versions) THEN
    outcome := 'missing';
    RETURN;
  END IF;
  PERFORM FROM circuit_names n WHERE n.project = of_project AND n.circuit_type = name AND n.version = ANY (versions);
  IF FOUND AND remaining > 0 THEN
    outcome := 'current';
    RETURN;
  END IF;
  -- The first count spares the single submissions of all projects the lock, unless the deletion is likely to succeed.
  FOR is_locked IN 0..1 LOOP
    PERFORM pg_advisory_xact_lock(7201, 3) WHERE is_locked = 1;
    SELECT (SELECT count(*) FROM tasks t WHERE t.status = 'pending' AND t.circuit_id = ANY (ids))
         + (SELECT count(*) FROM tasks t WHERE t.status IN ('assigned', 'running') AND t.circuit_id = ANY (ids))
    INTO unfinished;
    IF unfinished > 0 THEN
      outcome := 'needed';
      RETURN;
    END IF;
  END LOOP;
  DELETE FROM uploads u WHERE u.project = of_project AND u.circuit_id = ANY (ids)
    AND NOT EXISTS (SELECT FROM tasks t WHERE t.id = u.id OFFSET 0);
  DELETE FROM circuit_names n WHERE n.project = of_project AND n.circuit_type = name AND n.version = ANY (versions);
  WITH gone AS (DELETE FROM circuits c WHERE c.id = ANY (ids) RETURNING c.*)
  INSERT INTO deleted_circuits
  SELECT g.id, g.project, g.circuit_type, g.version, g.key_digest, g.verification_key_json,
         sizes[array_position(versions, g.version)], g.created_at, now, g.setup_kind
  FROM gone g;
  outcome := 'deleted';
END $$;

-- The key of a built-in circuit counts for the project that has asked for it first.
CREATE TABLE built_in_charges (
  circuit_id text PRIMARY KEY,
  project    text NOT NULL,
  size_bytes bigint NOT NULL
);
CREATE INDEX ON built_in_charges (project);

-- Returns NULL if the key exists or is paid for, and else the bytes that the project has already.
CREATE FUNCTION charge_built_in(of_project text, circuit text, more_bytes bigint, max_bytes bigint)
RETURNS bigint LANGUAGE plpgsql AS $$
DECLARE
  bytes bigint;
BEGIN
  PERFORM pg_advisory_xact_lock(7206, hashtext(of_project));
  PERFORM FROM circuits c WHERE c.id = circuit UNION ALL SELECT FROM built_in_charges b WHERE b.circuit_id = circuit;
  IF FOUND THEN
    RETURN NULL;
  END IF;
  SELECT coalesce(sum(b.size_bytes), 0) INTO bytes FROM built_in_charges b WHERE b.project = of_project;
  IF bytes + more_bytes > max_bytes THEN
    RETURN bytes;
  END IF;
  INSERT INTO built_in_charges VALUES (circuit, of_project, more_bytes) ON CONFLICT DO NOTHING;
  RETURN NULL;
END $$;

-- Attempts that a worker has declined are not the project's fault, so they cost nothing.
CREATE OR REPLACE FUNCTION worker_ms_of(of_task uuid) RETURNS SETOF numeric LANGUAGE sql STABLE AS $$
  SELECT coalesce(sum(greatest(0, round(1000 * date_part('epoch', a.ended_at - coalesce(
    a.started_at, CASE a.outcome WHEN 'completed' THEN a.assigned_at END)))::bigint)), 0)
  FROM attempts a WHERE a.task_id = of_task AND a.outcome <> 'declined'
$$;

SELECT grant_like_tasks('project_files'), grant_like_tasks('project_totals'), grant_like_tasks('built_in_charges');
