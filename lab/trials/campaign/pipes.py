"""A named pipe that stands in for the device of a watchdog."""
import os
import select
from collections.abc import Callable
from pathlib import Path


def watch_pipe(path: Path, seconds: float, fed: Callable[[], object],
               starved: Callable[[], object]) -> None:
    """Counts from each write, unless that is the magic close. Runs until the process ends."""
    pipe, armed = os.open(path, os.O_RDWR), False
    while True:
        if select.select([pipe], [], [], seconds)[0]:
            armed = not os.read(pipe, 4096).endswith(b"V")
            fed()
        elif armed:
            armed = False
            starved()
