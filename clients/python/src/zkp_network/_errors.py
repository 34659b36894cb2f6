"""The errors and warnings of the package."""


class ZkpError(Exception):
    """A failure in this process or on a network. Its message contains no value of an input or a witness.

    Decide by the class, or by `code`, `reason` and `subject`, which docs/guides/errors.md lists. An error from a network has
    the HTTP `status` of a refused request, or the `task_id` of a failed task. Whatever is unknown is None.
    """

    code: str = "internal"
    reason: str | None = None
    subject: str | None = None
    status: int | None = None
    task_id: str | None = None


class WrongInputError(ZkpError):
    """An input is missing, unknown or no integer, or has the wrong number of values."""


class UnsatisfiedError(ZkpError):
    """The inputs or the witness do not satisfy the circuit."""


class UnsafeKeyError(ZkpError):
    """Anyone can forge proofs with the key, or its proofs reveal private values. An export also refuses a development key."""


class CancelledError(ZkpError):
    """The call or its task was cancelled."""


class TimedOutError(ZkpError, TimeoutError):
    """The call has reached its `timeout`."""


class UnreachableError(ZkpError):
    """The network has not answered, also after retries."""


class LostCursorError(ZkpError):
    """The tasks after a cursor were deleted, or the database went back to a backup. `next_cursor` skips no task that still exists."""

    next_cursor: str


class ZkpWarning(UserWarning):
    """A key is unsafe or revoked, its cache is ignored, an input may not be what was meant, a program is not uniform, or a stream waits."""


_CLASSES: dict[str, type[ZkpError]] = {
    "wrong_input": WrongInputError,
    "unsatisfied": UnsatisfiedError,
    "unsafe_key": UnsafeKeyError,
    "cancelled": CancelledError,
    "timeout": TimedOutError,
    "unreachable": UnreachableError,
    "cursor_expired": LostCursorError,
    "database_restored": LostCursorError,
}


def make_error(code: str, message: str, reason: str | None = None, subject: str | None = None) -> ZkpError:
    error = _CLASSES.get(reason or code, ZkpError)(message)
    error.code, error.reason, error.subject = code, reason or None, subject or None
    return error


def refuse_key(flaws: str) -> ZkpError:
    message = f"{flaws}. For tests, accept the key with allow_insecure_setup=True or ZKP_ALLOW_INSECURE_SETUP=true"
    return make_error("unsafe_key", message, "unsafe_key", "verification_key")
