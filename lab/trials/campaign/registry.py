"""The faults by name. The modules that define them fill this table."""
import random
from collections.abc import Callable

from campaign.actions import Actions, Undo

# Injects a fault and returns what ends it.
Fault = Callable[[Actions, random.Random], Undo]
FAULTS: dict[str, Fault] = {}


def fault(function: Fault) -> Fault:
    FAULTS[function.__name__] = function
    return function
