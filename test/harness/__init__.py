"""What the Python tests share to run the project's programs. test/conftest.py has the fixtures."""

from .api import Api
from .cluster import COORDINATORS, WORKERS, Cluster, ClusterScript, PortTaken
from .commands import ENVIRONMENT, TIMEOUT_S, TOP, attempt, memory_mib, program, repeatedly, run, snarkjs, wait_until
from .service import Service, dev

__all__ = [
    "COORDINATORS", "ENVIRONMENT", "TIMEOUT_S", "TOP", "WORKERS", "Api", "Cluster", "ClusterScript", "PortTaken", "Service",
    "attempt", "dev", "memory_mib", "program", "repeatedly", "run", "snarkjs", "wait_until",
]  # fmt: skip
