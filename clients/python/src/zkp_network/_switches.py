"""The two options that restore an unsafe behaviour, and their variables."""

import os


def is_true(option: object) -> bool:
    """A text such as "false" must not switch a protection off."""
    if option not in (True, False, None):
        raise TypeError(f"want True or False for an option, got the type {type(option).__name__}")
    return bool(option)


def _is_on(own: bool | None, variable: str) -> bool:
    return os.environ.get(variable, "").lower() in ("true", "1", "yes", "on") if own is None else is_true(own)


def reduces_inputs(own: bool | None) -> bool:
    return _is_on(own, "ZKP_REDUCE_INPUTS")


def allows_insecure_setup(own: bool | None) -> bool:
    return _is_on(own, "ZKP_ALLOW_INSECURE_SETUP")
