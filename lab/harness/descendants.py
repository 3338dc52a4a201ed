"""The processes that descend from this one. No other process is ever ended."""
import ctypes
import os
import signal
from collections.abc import Collection
from contextlib import suppress
from pathlib import Path

PR_SET_CHILD_SUBREAPER = 36


def adopt_orphans() -> None:
    """A descendant whose parent ends becomes a child of this process."""
    ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)


def reap_orphans(own_children: Collection[int]) -> None:
    for pid in map(int, Path("/proc/thread-self/children").read_text().split()):
        if pid not in own_children:
            os.waitpid(pid, os.WNOHANG)


def descendants() -> set[int]:
    parents = {}
    for path in Path("/proc").glob("[0-9]*/stat"):
        with suppress(OSError):  # the process has just ended
            fields = path.read_text(errors="replace").rpartition(")")[2].split()
            parents[int(path.parent.name)] = int(fields[1])
    found, latest = set[int](), {os.getpid()}
    while latest := {pid for pid, parent in parents.items() if parent in latest}:
        found |= latest
    return found


def kill_descendants(*words: str) -> int:
    """Ends those that have all the words in their command line, and returns their number."""
    count = 0
    for pid in descendants():
        with suppress(OSError):  # the process has just ended
            line = Path(f"/proc/{pid}/cmdline").read_text(errors="replace").replace("\0", " ")
            if line and all(word in line for word in words):  # a zombie has no command line
                os.kill(pid, signal.SIGKILL)
                count += 1
    return count
