"""State that the child of a fork must not share with its parent."""

import os
from collections.abc import Callable


class PerProcess[T]:
    """Holds a value for each process, and makes it at the first use. It goes by the process id, because uWSGI skips Python's fork hooks."""

    def __init__(self, make: Callable[[], T]) -> None:
        self._make = make
        self._values: dict[int, T] = {}

    def get(self) -> T:
        process = os.getpid()
        if process not in self._values:
            self._values.setdefault(process, self._make())  # Of two threads that get here, the first one wins.
        return self._values[process]

    def __reduce__(self) -> tuple[object, ...]:
        return PerProcess, (self._make,)
