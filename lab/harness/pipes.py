"""A named pipe that stands in for the device of a watchdog."""
import os
import select
import threading
from collections.abc import Callable
from pathlib import Path


def watch_pipe(path: Path, seconds: float, fed: Callable[[], object],
               starved: Callable[[], object], over: threading.Event | None = None) -> None:
    """Counts from each write, unless that is the magic close. Runs until `over` is set."""
    pipe, armed = os.open(path, os.O_RDWR), False
    over = over or threading.Event()
    while not over.is_set():
        if select.select([pipe], [], [], seconds)[0]:
            armed = not os.read(pipe, 4096).endswith(b"V")
            fed()
        elif armed and not over.is_set():
            armed = False
            starved()
    os.close(pipe)
