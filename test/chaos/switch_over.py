"""The standby of PostgreSQL takes over from a primary that is killed, frozen or read-only."""

import time

import cluster

KINDS = ("killed", "frozen", "read-only")
SERVERS = {"postgres", "postgres-2"}


def carry_out(kind, seconds):
    """The former primary stays around for `seconds`, and then becomes the standby. What happened, in words."""
    old = cluster.script("primary").strip()
    (new,) = SERVERS - {old}
    if kind == "read-only":
        cluster.script("admin", old, "ALTER SYSTEM SET default_transaction_read_only = on", "SELECT pg_reload_conf()")
    else:
        cluster.script("kill", old, "KILL" if kind == "killed" else "STOP")
    try:
        cluster.script("promote", new)
        promoted = f"to_timestamp({time.time()})"
        flowing = f"SELECT count(*) FROM tasks WHERE status = 'completed' AND finished_at > {promoted} AND created_at > {promoted}"
        taken = cluster.seconds_until(60, "a new task completes", lambda: cluster.number(flowing))
    finally:
        if kind == "frozen":
            cluster.script("kill", old, "CONT")
    time.sleep(seconds)
    cluster.script("follow", old)
    cluster.seconds_until(60, "the cluster is well", cluster.is_ready)
    return f"{new} takes over from a {kind} primary, a new task completes after {taken:.2f} s"
