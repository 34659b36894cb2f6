"""What befalls the cluster in a round: a node, a fault and a time, by the seed; and its doing and undoing."""

import dataclasses
import time

import cluster
import isolated
import switch_over

FAULTS = ("kill", "freeze", "stop")
# What happens to the proxy between a coordinator and PostgreSQL: connections break, or calls hang.
CUTS = {"cut": "kill", "mute": "freeze"}
# Of ten rounds: three hit the leader, one any coordinator, three a worker, two PostgreSQL, one the gateway.
ROLES = ("leader",) * 3 + ("coordinator",) + ("worker",) * 3 + ("postgres",) * 2 + ("api-gateway",)


@dataclasses.dataclass(frozen=True)
class Fault:
    """`seconds`: between the blow and the cure."""
    role: str
    node: str  # empty: the leader, whoever it is then
    kind: str
    seconds: float

    def __str__(self):
        return f"{self.kind} {self.role}{f' {self.node}' if self.node not in ('', self.role) else ''}"


def choose(random, cuts=False, standby=False):
    """The next fault; with `cuts`, it may be a cut between a coordinator and PostgreSQL. A frozen leader sleeps long enough
    for another to be elected."""
    role = random.choice(ROLES + (("primary",) * 2 if standby else ()))
    coordinates = role in ("leader", "coordinator")
    kinds = FAULTS + (tuple(CUTS) if cuts and coordinates else ())
    if standby and isolated.AVAILABLE and role != "api-gateway":
        kinds += ("fill", "partition") if coordinates else ("fill",)
    kind = random.choice(switch_over.KINDS if role == "primary" else kinds)
    nodes = {"leader": ("",), "coordinator": cluster.COORDINATORS, "worker": cluster.WORKERS}
    if standby:
        nodes["postgres"] = sorted(switch_over.SERVERS)
    node = random.choice(nodes.get(role, (role,)))
    return Fault(role, node, kind, random.uniform(2, 5) if kind in ("freeze", "fill") else random.uniform(0.2, 3))


def strike(kind, node):
    """Does it."""
    if kind == "stop":
        cluster.script("stop", node)
    elif kind == "partition":
        isolated.partition(node, "add")
    elif kind == "fill":
        isolated.set_disk(node, is_full=True)
    elif kind in CUTS:
        strike(CUTS[kind], f"proxy-{node}")
    else:
        cluster.script("kill", node, "KILL" if kind == "kill" else "STOP")


def cure(kind, node):
    """Undoes it."""
    if kind in CUTS:
        cure(CUTS[kind], f"proxy-{node}")
    elif kind == "partition":
        isolated.partition(node, "del")
    elif kind == "fill":
        isolated.set_disk(node, is_full=False)
        cluster.seconds_until(60, f"{node} runs", lambda: not cluster.start(node) and cluster.is_ready())  # it may have ended
    elif kind == "freeze":
        cluster.script("kill", node, "CONT")
    else:
        cluster.start(node)


def carry_out(fault):
    """Does it, waits, undoes it, and waits until the cluster is well. What happened, in words."""
    if fault.role == "primary":
        return switch_over.carry_out(fault.kind, fault.seconds)
    led = cluster.leader()
    node = fault.node or led
    assert node, "nobody leads before the fault"
    words = [str(fault) if fault.node else f"{fault} {node}"]
    term = cluster.number("SELECT term FROM leadership")
    begin = time.monotonic()
    strike(fault.kind, node)
    try:
        if node == led and fault.kind != "fill":
            taken = cluster.seconds_until(10, f"another coordinator than {node} assigns tasks", lambda: cluster.number(
                f"SELECT count(*) FROM attempts WHERE term > {term}"))
            words.append(f"another one assigns after {taken:.2f} s")
        time.sleep(max(0, fault.seconds - (time.monotonic() - begin)))  # the fault's length
    finally:
        away = time.monotonic() - begin
        cure(fault.kind, node)
    words.append(f"away {away:.1f} s")
    words.append(f"well after {cluster.seconds_until(60, 'the cluster is well', cluster.is_ready):.1f} s")
    return ", ".join(words)
