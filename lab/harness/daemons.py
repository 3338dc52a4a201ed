"""The processes of a node, as the machine that runs the lab sees them."""
import os
import re
import signal
from pathlib import Path

from harness.namespaces import Namespaces

ROLES = ["cib", "scheduler", "executor", "fencer", "attributes", "controller", "supervisor"]
COROSYNC = "corosync"
ALL_DAEMONS = "daemons"


def pattern(name: str) -> str:
    """Matches the command line of Corosync, of all daemons, or of the process that has a role."""
    if name == COROSYNC:
        return "^corosync "
    if name == ALL_DAEMONS:
        return "Systoled "
    shared = {"executor": "", "supervisor": "|node"}.get(name, "|core")
    return f"Systoled ({name}{shared}) "


def find(nodes: Namespaces, node: str, name: str) -> list[int]:
    """The processes of a node that match `pattern(name)`. A node that is off has none."""
    return matching(nodes, node, pattern(name))


def matching(nodes: Namespaces, node: str, line: str) -> list[int]:
    first = nodes.pid(node)
    space = namespace(first) if first else None
    return [pid for pid in map(int, filter(str.isdigit, os.listdir("/proc")))
            if space and namespace(pid) == space and re.search(line, command(pid))]


def namespace(pid: int) -> str | None:
    try:
        return os.readlink(f"/proc/{pid}/ns/pid")
    except OSError:
        return None  # it has ended, or it belongs to another container


def read(pid: int, file: str) -> str:
    """A file of a process in /proc. It is empty if the process has ended."""
    try:
        return Path(f"/proc/{pid}/{file}").read_text(errors="replace")
    except OSError:
        return ""


def command(pid: int) -> str:
    return read(pid, "cmdline").replace("\0", " ")


def is_paused(pid: int) -> bool:
    return "\nState:\tT" in read(pid, "status")


def has_ended(pid: int) -> bool:
    return not command(pid)


def send(pids: list[int], number: signal.Signals) -> None:
    for pid in pids:
        try:
            os.kill(pid, number)
        except ProcessLookupError:
            continue  # it has ended
