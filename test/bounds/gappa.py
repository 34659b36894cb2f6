"""Lets Gappa prove halves.gappa."""

import re
import subprocess
from functools import cache
from pathlib import Path
from string import Template

from integers import NotProved

UNIT = 1 << 52
# The least and the greatest error of rounding an integer to a multiple of UNIT: toward zero, and to the nearest.
ERRORS = {"zr": (1 - UNIT, 0), "ne": (-UNIT // 2, UNIT // 2)}
# Gappa must keep each small improvement of a bound, because 2^52 - 1 is not 2^52.
COMMAND = ["gappa", "-Eprecision=200", "-Echange-threshold=0", "-Eno-auto-dichotomy"]
STATEMENT = re.compile(r"\{.*?\}", re.DOTALL)


@cache
def prove(rounding: str, addend: int, minuend: int, max_limb: int = UNIT - 1) -> None:
    min_error, max_error = ERRORS[rounding]
    script = Template((Path(__file__).parent / "halves.gappa").read_text()).substitute(
        rounding=rounding,
        addend=addend,
        minuend=minuend,
        max_limb=max_limb,
        min_error=min_error,
        closed_min_error=-UNIT if min_error == 1 - UNIT else min_error,
        max_error=max_error,
    )
    definitions, *_, hints = STATEMENT.split(script)
    for statement in STATEMENT.findall(script):
        run = subprocess.run(COMMAND, input=definitions + statement + hints, capture_output=True, text=True)
        if "some properties were not satisfied" in run.stderr:
            raise NotProved(run.stderr)
        assert (run.returncode, run.stderr) == (0, ""), run.stderr  # a wrong hint is only a warning
