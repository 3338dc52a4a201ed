"""How a trial waits for a condition, and how it fails."""
import time
from collections.abc import Callable


class Failure(Exception):
    """The cluster did not do what a trial expects. The message may start with a promise's name."""


def expect(found: object, wanted: object, what: str) -> None:
    if found != wanted:
        raise Failure(f"{what}: found {found}, wanted {wanted}")


def comes_true(condition: Callable[[], object], seconds: float, pause: float = 0.1) -> bool:
    """Polls a condition that no event reports. It is tried at least once."""
    end = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > end:
            return False
        time.sleep(pause)
    return True


def wait_until(condition: Callable[[], object], limit: float, what: str,
               guarantee: str = "recovered", *, pause: float = 0.1) -> None:
    if not comes_true(condition, limit, pause):
        raise Failure(f"{guarantee}: waited {limit:g} s in vain for {what}")
