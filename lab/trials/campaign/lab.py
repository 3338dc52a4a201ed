"""The lab's folders and commands, and how to wait for a condition."""
import subprocess
import time
from collections.abc import Callable

LAB = "/tmp/lab"
WITNESS = f"{LAB}/witness"
POWER_LOG = f"{LAB}/run/power.log"
POWER_SOCKET = f"{LAB}/run/power.sock"
EQUIPMENT_LOG = f"{WITNESS}/equipment.log"
EQUIPMENT_SOCKET = f"{WITNESS}/equipment.sock"  # known to fence_equipment, too

# Resources that may run on one node at a time, and a clone that runs on every node.
RESOURCES = ("w1", "w2", "w3", "w4")
CLONE = "wc"


class Failure(Exception):
    """A guarantee that does not hold. The message starts with the guarantee's name."""


def run(*command: str, timeout: float = 60) -> subprocess.CompletedProcess[str]:
    """Runs a command and returns its output. A command that takes too long has status 124."""
    try:
        return subprocess.run(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, text=True, timeout=timeout)
    except subprocess.TimeoutExpired:
        return subprocess.CompletedProcess(command, 124, f"no result within {timeout:.0f} s", "")


def lab(*verb: str, timeout: float = 60) -> subprocess.CompletedProcess[str]:
    return run(f"{LAB}/cluster.sh", *verb, timeout=timeout)


def wait_until(condition: Callable[[], bool], limit: float, what: str,
               guarantee: str = "recovered") -> None:
    """Polls a condition of the nodes, which no event reports, for at most `limit` seconds."""
    end = time.time() + limit
    while not condition():
        if time.time() > end:
            raise Failure(f"{guarantee}: waited {limit:.0f} s in vain for {what}")
        time.sleep(0.1)
