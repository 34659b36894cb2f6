"""Finds the timing that a call asks for, and warns if a network cannot keep it."""

import os
import warnings
from typing import Any, Literal, cast, get_args

from ._errors import ZkpWarning, make_error

Timing = Literal["default", "fastest", "uniform"]
"""What the time of a proof may reveal about private inputs. With "uniform", which is the default, the work is the same for all inputs.

With "fastest", a proof skips all work that its witness allows. "default" means uniform work, and demands nothing of a network.
"""

_warned_circuits: dict[str, object] = {}


def chosen_timing(own: Timing | None) -> Timing:
    """Returns the call's own timing, or else that of the variable ZKP_TIMING."""
    name, timing = ("ZKP_TIMING", os.environ.get("ZKP_TIMING") or "default") if own is None else ("timing", own)
    if timing not in get_args(Timing):
        raise make_error("invalid_argument", f'{name} is {timing!r}, expected "uniform" or "fastest"', "wrong_arguments")
    return cast("Timing", timing)


def demanded_timing(own: Timing | None) -> Timing | None:
    """Returns "uniform" if the caller has named it. No other timing is demanded of a network."""
    return "uniform" if chosen_timing(own) == "uniform" else None


def warn_if_time_varies(task: dict[str, Any], stacklevel: int) -> None:
    """Warns once for each version of a circuit. setdefault() is atomic, so threads need no lock."""
    mark = object()
    if task.get("witness_time_varies") and _warned_circuits.setdefault(task["circuit"], mark) is mark:
        warning = task.get("witness_time_warning", "the time of the witness program can reveal its inputs")
        warnings.warn(f"{task['circuit']}: {warning}", ZkpWarning, stacklevel=stacklevel + 1)
