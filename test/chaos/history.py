"""What the database and the record of the 202s say, as plain data for the checker."""

import dataclasses
import hashlib
import json

import cluster

QUERY = """
SELECT json_build_object(
  'id', t.id, 'key', t.idempotency_key, 'circuit_type', t.circuit_type, 'circuit', t.circuit_id,
  'status', t.status, 'attempt', t.attempt, 'failures', t.failures, 'failure', concat_ws(': ', t.failure_code, t.failure_message), 'key_digest', t.key_digest,
  'proof', t.proof_json::jsonb, 'public_signals', t.public_signals_json::jsonb,
  'has_inputs', EXISTS (SELECT FROM task_inputs i WHERE i.task_id = t.id),
  'attempts', (SELECT coalesce(json_agg(json_build_object('number', a.attempt, 'worker', a.worker_id, 'term', a.term,
                               'ended', a.ended_at IS NOT NULL, 'outcome', a.outcome,
                               'assigned_ms', (extract(epoch FROM a.assigned_at) * 1000)::bigint) ORDER BY a.attempt), '[]')
               FROM attempts a WHERE a.task_id = t.id))
FROM tasks t ORDER BY t.id
"""
KEYS = "SELECT json_build_object('digest', key_digest, 'key', verification_key_json::jsonb) FROM circuits WHERE ready"


@dataclasses.dataclass
class Record:
    """What the gateway said: the 202s in order, and for tasks that were to be cancelled how that ended."""
    acknowledged: list  # of {"task_id": ..., "key": ..., "circuit_type": ..., "inputs": [...]}
    cancels: dict  # by task: "won" for 200, "lost" for 409, or "unknown" if an answer did not come


@dataclasses.dataclass
class History:
    """Tasks by id, and verification keys by digest."""
    tasks: dict
    keys: dict


def stored_key(key):
    """What the database has in place of an idempotency key of the load's project."""
    return "hash " + hashlib.sha256(f"default\n{key}".encode()).hexdigest()


def read_history():
    """From the cluster's database."""
    tasks, keys = (map(json.loads, cluster.script("psql", "-XAtc", query).splitlines()) for query in (QUERY, KEYS))
    return History({task["id"]: task for task in tasks}, {row["digest"]: row["key"] for row in keys})
