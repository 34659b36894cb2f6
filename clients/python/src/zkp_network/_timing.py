"""Finds the timing that a call asks for."""

from __future__ import annotations

import os
from typing import Literal, cast, get_args

from ._errors import make_error

Timing = Literal["default", "fastest", "uniform"]
"""What the time of a proof may reveal about private inputs. With "uniform", the work is the same for all inputs."""


def chosen_timing(own: Timing | None) -> Timing:
    """Returns the call's own timing, or else that of the variable ZKP_TIMING."""
    name, timing = ("ZKP_TIMING", os.environ.get("ZKP_TIMING") or "default") if own is None else ("timing", own)
    if timing not in get_args(Timing):
        raise make_error("invalid_argument", f'{name} is {timing!r}, expected "default", "fastest" or "uniform"', "wrong_arguments")
    return cast("Timing", timing)
