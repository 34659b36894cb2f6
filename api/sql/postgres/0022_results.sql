-- Labels, the streams of finished tasks, and webhooks (docs/decisions/0070-results-and-webhooks.md).

-- A task's labels are lines of the form KEY=VALUE, or NULL. A migration has no time to build an index on `tasks`, so the
-- table task_labels is their index. remove_finished() deletes its rows.
ALTER TABLE tasks ADD COLUMN labels text;
CREATE TABLE task_labels (
  project text COLLATE "C" NOT NULL,
  label   text COLLATE "C" NOT NULL,
  task_id uuid NOT NULL,
  PRIMARY KEY (project, label, task_id)
);

-- The rows that a task has in task_labels. src/network/store/search.h explains 'upload'.
CREATE FUNCTION indexed_labels(labels text, has_upload boolean) RETURNS text[] LANGUAGE sql IMMUTABLE AS $$
  SELECT string_to_array(labels, E'\n') || CASE WHEN has_upload THEN ARRAY['upload'] END
$$;

-- These two functions differ from those of 0021_revoked_keys.sql only by the labels.
CREATE FUNCTION submit_one(
  new_id uuid, new_project text, new_circuit_type text, new_circuit text, new_input_kind text, new_sealed bytea,
  new_expected text, new_priority bigint, new_max_attempts bigint, new_rank bigint, now timestamptz,
  deadline timestamptz, new_key text, new_digest text, most_pending bigint, most_of_project bigint, new_traceparent text,
  by_visitor boolean, with_upload boolean, new_labels text,
  OUT outcome text, OUT earlier_id uuid, OUT pending bigint, OUT newly_wanted boolean)
LANGUAGE plpgsql AS $$
DECLARE
  is_same boolean;
  is_ready boolean;
BEGIN
  pending := enter_queue(most_pending);
  IF with_upload THEN
    PERFORM FROM uploads u WHERE u.id = new_id FOR KEY SHARE;
    outcome := CASE WHEN NOT FOUND THEN 'upload_lost' END;
  END IF;
  is_ready := EXISTS (SELECT FROM circuits c WHERE c.id = new_circuit AND c.ready AND NOT EXISTS (
    SELECT FROM revocations_of(c.project, c.key_digest, c.verification_key_json)));
  IF NOT is_ready AND is_withdrawn(new_circuit) THEN
    outcome := 'deleted';
  END IF;
  outcome := CASE WHEN outcome IS NOT NULL THEN outcome
                  WHEN pending >= most_pending AND 10 * pending_of(new_project) >= most_pending THEN 'full'
                  WHEN most_of_project > 0 AND pending_of(new_project) >= most_of_project THEN 'project_full' END;
  LOOP
    IF new_key IS NOT NULL THEN  -- For NULL, the query would be planned anew each time.
      SELECT t.id, is_same_request(t.request_digest, t.values_digest, new_digest) INTO earlier_id, is_same FROM tasks t
      WHERE t.project = new_project AND t.idempotency_key = new_key;
    END IF;
    IF earlier_id IS NOT NULL THEN
      outcome := CASE WHEN is_same THEN 'earlier' ELSE 'key_taken' END;
      RETURN;
    END IF;
    PERFORM FROM tasks t WHERE t.id = new_id;
    IF FOUND THEN
      outcome := 'id_taken';
    END IF;
    IF outcome IS NOT NULL THEN
      RETURN;
    END IF;
    INSERT INTO tasks (id, status, project, circuit_type, circuit_id, input_kind, priority, max_attempts, queue_rank,
                       created_at, not_before, deadline_at, idempotency_key, request_digest, values_digest, input_bytes,
                       traceparent, is_of_visitor, has_upload, labels)
    VALUES (new_id, 'pending', new_project, new_circuit_type, new_circuit, new_input_kind, new_priority,
            new_max_attempts, new_rank, now, now, deadline, new_key, split_part(new_digest, ' ', 1),
            split_part(new_digest, ' ', 2), octet_length(new_sealed), new_traceparent, by_visitor, with_upload, new_labels)
    ON CONFLICT DO NOTHING;
    EXIT WHEN FOUND;  -- otherwise, another transaction has just used the key or the id
  END LOOP;
  INSERT INTO task_inputs (task_id, sealed, expected_signals) VALUES (new_id, new_sealed, new_expected);
  IF new_labels IS NOT NULL OR with_upload THEN
    INSERT INTO task_labels SELECT new_project, unnest(indexed_labels(new_labels, with_upload)), new_id;
  END IF;
  newly_wanted := false;
  IF NOT is_ready THEN
    newly_wanted := want_circuit(new_circuit, new_circuit_type, now);
  END IF;
  outcome := 'created';
END $$;

CREATE FUNCTION submit_batch(of_project text, batch new_task[], most_pending bigint, most_of_project bigint,
                             most_new bigint, by_visitor boolean, max_bytes bigint, new_labels text[])
RETURNS TABLE (outcome text, earlier tasks, pending bigint, newly_wanted boolean, held_bytes bigint) LANGUAGE plpgsql
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off
SET jit = off AS $$
DECLARE
  more_bytes bigint := (SELECT sum(octet_length(b.sealed)) FROM unnest(batch) b WHERE octet_length(b.sealed) > 65536);
  of_own bigint;
  deleted text[];
  room bigint;
  created uuid[];
BEGIN
  PERFORM pg_advisory_xact_lock(7205, hashtext(of_project));
  pending := total_count('pending');
  of_own := pending_of(of_project);
  deleted := ARRAY(SELECT d.id FROM (SELECT DISTINCT b.circuit_id FROM unnest(batch) b OFFSET 0) d (id) WHERE is_withdrawn(d.id));
  room := greatest(0, least(greatest(most_pending - pending, ceil(most_pending / 10.0)::bigint - of_own),
                            nullif(most_of_project, 0) - of_own, most_new));
  IF more_bytes > 0 THEN
    held_bytes := held_input_bytes(of_project);
    room := CASE WHEN held_bytes + more_bytes > max_bytes THEN 0 ELSE room END;
  END IF;
  WITH chosen AS MATERIALIZED (
    SELECT * FROM unnest(batch) WITH ORDINALITY b
    WHERE b.circuit_id <> ALL (deleted) AND NOT EXISTS (SELECT FROM task_with_key(of_project, b.idempotency_key))
    ORDER BY b.ordinality LIMIT room
  ), added AS (
    INSERT INTO tasks (id, status, project, circuit_type, circuit_id, input_kind, priority, max_attempts, queue_rank,
                       created_at, not_before, deadline_at, idempotency_key, request_digest, values_digest, input_bytes,
                       traceparent, is_of_visitor, has_upload, labels)
    SELECT c.id, 'pending', of_project, c.circuit_type, c.circuit_id, c.input_kind, c.priority, c.max_attempts,
           c.queue_rank, c.created_at, c.created_at, c.deadline_at, c.idempotency_key, split_part(c.request_digest, ' ', 1),
           split_part(c.request_digest, ' ', 2), octet_length(c.sealed), c.traceparent, by_visitor, false, new_labels[c.ordinality]
    FROM chosen c ON CONFLICT DO NOTHING RETURNING id
  ), inputs AS (
    INSERT INTO task_inputs (task_id, sealed, expected_signals)
    SELECT c.id, c.sealed, c.expected_signals FROM chosen c WHERE (c.id IN (SELECT a.id FROM added a)) IS TRUE
  )
  SELECT coalesce(array_agg(a.id), '{}') INTO created FROM added a;
  IF new_labels IS NOT NULL THEN
    INSERT INTO task_labels
    SELECT of_project, unnest(indexed_labels(new_labels[b.ordinality], false)), b.id FROM unnest(batch) WITH ORDINALITY b
    WHERE (b.id IN (SELECT unnest(created))) IS TRUE;
  END IF;
  SELECT bool_or(want_circuit(w.circuit_id, w.circuit_type, w.created_at)) INTO newly_wanted
  FROM (SELECT b.circuit_id, b.circuit_type, min(b.created_at) AS created_at FROM unnest(batch) b
        WHERE (b.id IN (SELECT unnest(created))) IS TRUE GROUP BY 1, 2 ORDER BY b.circuit_id COLLATE "C") w;
  pending := pending + cardinality(created);
  of_own := of_own + cardinality(created);
  RETURN QUERY
  SELECT CASE WHEN b.is_new THEN 'created'
              WHEN is_same_request(e.request_digest, e.values_digest, b.request_digest) THEN 'earlier'
              WHEN e.id IS NOT NULL THEN 'key_taken'
              WHEN b.circuit_id = ANY (deleted) THEN 'deleted'
              WHEN EXISTS (SELECT FROM tasks t WHERE t.id = b.id OFFSET 0) THEN 'id_taken'
              WHEN pending >= most_pending AND 10 * of_own >= most_pending THEN 'full'
              WHEN most_of_project BETWEEN 1 AND of_own THEN 'project_full'
              WHEN held_bytes + more_bytes > max_bytes THEN 'no_bytes'
              ELSE 'too_many' END,
         e, pending, newly_wanted, held_bytes
  FROM (SELECT *, u.id IN (SELECT unnest(created)) AS is_new FROM unnest(batch) WITH ORDINALITY u OFFSET 0) b
  LEFT JOIN LATERAL task_with_key(of_project, CASE WHEN NOT b.is_new THEN b.idempotency_key END) e ON true
  ORDER BY b.ordinality;
END $$;

-- Gateways of release 4 submit without labels.
CREATE OR REPLACE FUNCTION submit_one(
  new_id uuid, new_project text, new_circuit_type text, new_circuit text, new_input_kind text, new_sealed bytea,
  new_expected text, new_priority bigint, new_max_attempts bigint, new_rank bigint, now timestamptz,
  deadline timestamptz, new_key text, new_digest text, most_pending bigint, most_of_project bigint, new_traceparent text,
  by_visitor boolean, with_upload boolean,
  OUT outcome text, OUT earlier_id uuid, OUT pending bigint, OUT newly_wanted boolean)
LANGUAGE plpgsql AS $$
BEGIN
  SELECT * INTO outcome, earlier_id, pending, newly_wanted FROM submit_one(
    new_id, new_project, new_circuit_type, new_circuit, new_input_kind, new_sealed, new_expected, new_priority,
    new_max_attempts, new_rank, now, deadline, new_key, new_digest, most_pending, most_of_project, new_traceparent,
    by_visitor, with_upload, NULL);
END $$;

CREATE OR REPLACE FUNCTION submit_batch(of_project text, batch new_task[], most_pending bigint, most_of_project bigint,
                                        most_new bigint, by_visitor boolean, max_bytes bigint)
RETURNS TABLE (outcome text, earlier tasks, pending bigint, newly_wanted boolean, held_bytes bigint) LANGUAGE sql AS $$
  SELECT * FROM submit_batch(of_project, batch, most_pending, most_of_project, most_new, by_visitor, max_bytes, NULL)
$$;

-- The settings and OFFSET 0 leave the planner only the primary key, whatever its statistics say.
CREATE FUNCTION tasks_with_ids(of_project text, ids uuid[]) RETURNS SETOF tasks LANGUAGE plpgsql STABLE
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET enable_bitmapscan = off AS $$
BEGIN
  RETURN QUERY SELECT * FROM (SELECT * FROM tasks t WHERE t.id = ANY (ids) OFFSET 0) found WHERE found.project = of_project;
END $$;

-- TaskStore::search(). It returns up to max_found matches, newest first, and then the task at which it gave up, if any.
-- With `column = value`, the planner could read all tasks in the order of their ids, hoping to find enough. With a range
-- and ORDER BY column, id instead, only that column's index fits.
CREATE FUNCTION search_tasks(of_project text, by_index text, first_id uuid, end_id uuid, max_found bigint, max_skipped bigint,
                             with_status text, with_type text, with_labels text[], with_worker text,
                             created_from timestamptz, created_until timestamptz)
RETURNS TABLE (task tasks, is_match boolean) LANGUAGE plpgsql STABLE
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off
SET enable_incremental_sort = off SET jit = off AS $$
DECLARE
  candidates refcursor;
  candidate tasks;
  rarest text := with_labels[1];
BEGIN
  IF created_from IS NOT NULL THEN
    first_id := coalesce((
      SELECT l.task_id FROM (SELECT u.task_id FROM task_labels u
                             WHERE u.project = of_project AND u.label = 'upload' AND u.task_id < first_id
                             ORDER BY u.task_id DESC LIMIT max_skipped) l
      WHERE (SELECT t.created_at FROM tasks t WHERE t.id = l.task_id) >= created_from ORDER BY l.task_id LIMIT 1), first_id);
  END IF;
  IF cardinality(with_labels) > 1 THEN
    rarest := (SELECT wanted FROM unnest(with_labels) wanted ORDER BY (
      SELECT count(*) FROM (SELECT FROM task_labels l WHERE l.project = of_project AND l.label = wanted
                            AND l.task_id < end_id LIMIT max_skipped) few) LIMIT 1);
  END IF;
  CASE by_index
  WHEN 'labels' THEN
    OPEN candidates NO SCROLL FOR
    SELECT t.* FROM task_labels l, LATERAL (SELECT * FROM tasks o WHERE o.id = l.task_id OFFSET 0) t
    WHERE l.project = of_project AND l.label = rarest AND l.task_id < end_id ORDER BY l.task_id DESC;
  WHEN 'status' THEN
    OPEN candidates NO SCROLL FOR SELECT * FROM tasks t
    WHERE t.project = of_project AND (t.status, t.id) < (with_status, end_id) AND t.status >= with_status
    ORDER BY t.status DESC, t.id DESC;
  WHEN 'circuit_type' THEN
    OPEN candidates NO SCROLL FOR SELECT * FROM tasks t
    WHERE t.project = of_project AND (t.circuit_type, t.id) < (with_type, end_id) AND t.circuit_type >= with_type
    ORDER BY t.circuit_type DESC, t.id DESC;
  ELSE
    OPEN candidates NO SCROLL FOR SELECT * FROM tasks t
    WHERE (t.project, t.id) < (of_project, end_id) AND t.project >= of_project ORDER BY t.project DESC, t.id DESC;
  END CASE;
  WHILE max_found > 0 AND max_skipped > 0 LOOP
    FETCH candidates INTO candidate;
    EXIT WHEN NOT FOUND OR candidate.id < first_id;
    -- A condition without a value is NULL.
    is_match := (candidate.status = with_status AND candidate.circuit_type = with_type AND candidate.worker_id = with_worker
                 AND candidate.created_at >= created_from AND candidate.created_at < created_until
                 AND string_to_array(coalesce(candidate.labels, ''), E'\n') @> with_labels) IS NOT FALSE;
    max_found := max_found - is_match::integer;
    max_skipped := max_skipped - (NOT is_match)::integer;
    IF is_match OR max_skipped = 0 THEN
      task := candidate;
      RETURN NEXT;
    END IF;
  END LOOP;
  CLOSE candidates;
END $$;

-- A project's stream of finished tasks. One row has up to 100 tasks with consecutive positions, so a task costs little.
-- Only the holder of the advisory lock (7201, 10) writes these two tables, so positions are committed in their order.
CREATE TABLE stream_chunks (
  project       text COLLATE "C" NOT NULL,
  last_position bigint NOT NULL,
  tag           bigint NOT NULL DEFAULT uuid_hash_extended(gen_random_uuid(), 0) | 1,
  finished_at   timestamptz NOT NULL,  -- The latest end of these tasks. It only says when to try to delete the row.
  task_ids      uuid[] NOT NULL,
  PRIMARY KEY (project, last_position)
);
CREATE INDEX chunks_by_end ON stream_chunks (finished_at);
-- The greatest position that was deleted. It is the head of a stream whose last tasks are gone.
CREATE TABLE stream_removals (project text COLLATE "C" PRIMARY KEY, last_position bigint NOT NULL);

CREATE FUNCTION stream_head(of_project text) RETURNS bigint LANGUAGE plpgsql STABLE
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET enable_bitmapscan = off AS $$
BEGIN
  RETURN greatest(0, (SELECT c.last_position FROM stream_chunks c WHERE c.project = of_project ORDER BY 1 DESC LIMIT 1),
                  (SELECT r.last_position FROM stream_removals r WHERE r.project = of_project));
END $$;

-- ResultStore::read(). The first row has only the head.
CREATE FUNCTION read_stream(of_project text, first_position bigint, max_entries bigint)
RETURNS TABLE (task_id uuid, entry_position bigint, entry_tag bigint) LANGUAGE plpgsql STABLE
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off
SET jit = off AS $$
DECLARE
  chunk stream_chunks;
  added bigint;
BEGIN
  entry_position := stream_head(of_project);
  first_position := least(first_position, entry_position);
  RETURN NEXT;
  FOR chunk IN SELECT * FROM stream_chunks c WHERE c.project = of_project AND c.last_position >= first_position
               ORDER BY c.last_position LOOP
    RETURN QUERY
    SELECT e.id, e.place, chunk.tag
    FROM (SELECT u.id, chunk.last_position - cardinality(chunk.task_ids) + u.number AS place
          FROM unnest(chunk.task_ids) WITH ORDINALITY u (id, number)) e
    WHERE e.place >= first_position AND EXISTS (SELECT FROM tasks t WHERE t.id = e.id OFFSET 0) LIMIT max_entries;
    GET DIAGNOSTICS added = ROW_COUNT;
    max_entries := max_entries - added;
    EXIT WHEN max_entries = 0;
  END LOOP;
END $$;

-- As in 0010_accounts.sql, but the counted tasks also get their positions. Callers may commit this without waiting for the
-- disk, so whoever shows a position must first make a commit of their own that does wait.
CREATE OR REPLACE FUNCTION count_usage(most bigint) RETURNS boolean LANGUAGE plpgsql
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET enable_bitmapscan = off AS $$
DECLARE
  history uncounted_history;
  step_end timestamptz;
  ids uuid[];
BEGIN
  PERFORM pg_advisory_xact_lock(7201, 10);
  SELECT * INTO history FROM uncounted_history;
  IF FOUND THEN
    step_end := least(history.until, (SELECT t.finished_at FROM tasks t WHERE t.finished_at > history.after
                                      ORDER BY t.finished_at OFFSET most LIMIT 1));
    PERFORM add_usage(ARRAY(
      SELECT t.id FROM tasks t WHERE t.finished_at > history.after AND t.finished_at <= step_end
        AND NOT EXISTS (SELECT FROM uncounted_tasks u WHERE u.finished_at = t.finished_at AND u.id = t.id OFFSET 0)));
    IF step_end < history.until THEN
      UPDATE uncounted_history SET after = step_end;
      RETURN false;
    END IF;
    DELETE FROM uncounted_history;
  END IF;
  WITH counted AS (
    DELETE FROM uncounted_tasks
    WHERE ctid = ANY (ARRAY(SELECT ctid FROM uncounted_tasks ORDER BY finished_at LIMIT most)) RETURNING id)
  SELECT array_agg(id) INTO ids FROM counted;
  IF ids IS NOT NULL THEN
    PERFORM add_usage(ids);
    INSERT INTO stream_chunks (project, last_position, finished_at, task_ids)
    SELECT e.project, stream_head(e.project) + max(e.number), max(e.finished_at), array_agg(e.id ORDER BY e.number)
    FROM (SELECT t.project, t.id, t.finished_at, row_number() OVER (PARTITION BY t.project ORDER BY t.finished_at, t.id) AS number
          FROM tasks t WHERE t.id = ANY (ids)) e
    GROUP BY e.project, (e.number - 1) / 100;
  END IF;
  RETURN coalesce(cardinality(ids), 0) < most;
END $$;

-- As in 0010_accounts.sql, but it also deletes the tasks' labels, and the chunks whose tasks are all gone.
CREATE OR REPLACE FUNCTION remove_finished(acting_term bigint, ended_before timestamptz, most bigint)
RETURNS bigint LANGUAGE plpgsql
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off AS $$
DECLARE
  counted_until timestamptz;
  removed bigint;
  removed_until timestamptz;
BEGIN
  PERFORM fence(acting_term);
  PERFORM count_usage(most);
  counted_until := coalesce((SELECT h.after FROM uncounted_history h), 'infinity');
  WITH gone AS (
    DELETE FROM tasks WHERE id = ANY (ARRAY(
      SELECT t.id FROM tasks t WHERE t.finished_at < ended_before AND t.finished_at <= counted_until
        AND NOT EXISTS (SELECT FROM uncounted_tasks u WHERE u.finished_at = t.finished_at AND u.id = t.id OFFSET 0)
      ORDER BY t.finished_at LIMIT most FOR UPDATE SKIP LOCKED))
    RETURNING id, project, finished_at, labels, has_upload
  ), unlabelled AS (
    DELETE FROM task_labels WHERE ctid = ANY (ARRAY(
      SELECT (SELECT l.ctid FROM task_labels l WHERE l.project = g.project AND l.label = own AND l.task_id = g.id)
      FROM gone g, unnest(indexed_labels(g.labels, g.has_upload)) own))
  )
  SELECT count(*), max(g.finished_at) INTO removed, removed_until FROM gone g;
  WITH emptied AS (
    DELETE FROM stream_chunks WHERE ctid = ANY (ARRAY(
      SELECT c.ctid FROM stream_chunks c WHERE c.finished_at <= removed_until
        AND NOT EXISTS (SELECT FROM tasks t WHERE t.id = ANY (c.task_ids) OFFSET 0)))
    RETURNING project, last_position)
  INSERT INTO stream_removals AS r SELECT project, max(last_position) FROM emptied GROUP BY project
  ON CONFLICT (project) DO UPDATE SET last_position = greatest(r.last_position, excluded.last_position);
  RETURN removed;
END $$;

-- src/network/store/webhooks.h explains the columns.
CREATE TABLE webhooks (
  id                text COLLATE "C" PRIMARY KEY,
  project           text NOT NULL,
  url               text NOT NULL,
  statuses          text NOT NULL,
  circuit_type      text NOT NULL,
  labels            text NOT NULL,
  created_at        timestamptz NOT NULL,
  seed              text NOT NULL,
  key_check         text NOT NULL,
  seed_made_at      timestamptz NOT NULL,
  previous_seed     text NOT NULL DEFAULT '',
  holder            text NOT NULL DEFAULT '',
  revision          bigint NOT NULL DEFAULT 0,
  stream_position   bigint NOT NULL,
  retries           bigint NOT NULL DEFAULT 0,
  delivered         bigint NOT NULL DEFAULT 0,
  expired           bigint NOT NULL DEFAULT 0,
  failures_in_a_row bigint NOT NULL DEFAULT 0,
  is_failing        boolean NOT NULL DEFAULT false,
  is_disabled       boolean NOT NULL DEFAULT false,
  paused_until      timestamptz NOT NULL DEFAULT 'epoch',
  last_delivered_at timestamptz,
  last_error_at     timestamptz,
  last_error        text NOT NULL DEFAULT ''
) WITH (fillfactor = 50);

CREATE TABLE webhook_retries (
  webhook_id text COLLATE "C" NOT NULL REFERENCES webhooks (id) ON DELETE CASCADE,
  task_id    uuid NOT NULL,
  failures   bigint NOT NULL,
  due_at     timestamptz NOT NULL,
  PRIMARY KEY (webhook_id, task_id)
);
CREATE INDEX retries_by_time ON webhook_retries (webhook_id, due_at);

-- Returns whether the project may have another webhook. The advisory lock (7222, project) keeps the answer true.
CREATE FUNCTION has_room_for_webhook(of_project text, max_webhooks bigint) RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
  PERFORM pg_advisory_xact_lock(7222, hashtext(of_project));
  RETURN (SELECT count(*) FROM webhooks w WHERE w.project = of_project) < max_webhooks;
END $$;

SELECT grant_like_tasks('task_labels'), grant_like_tasks('stream_chunks'), grant_like_tasks('stream_removals'),
       grant_like_tasks('webhooks'), grant_like_tasks('webhook_retries');
