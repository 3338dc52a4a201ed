"""Runs commands on the lab's nodes, and looks at the state that they leave."""
import re
import subprocess
import tempfile
import xml.etree.ElementTree as ET
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

LAB = Path("/tmp/lab")
NODES = ("node1", "node2", "node3")
COMMAND_SECONDS = 120


class Answer(NamedTuple):
    status: int
    document: str  # standard output
    output: str  # standard output, then standard error


def on_node(command: str) -> Answer:
    """Runs `COMMAND` on node1, and `@NODE COMMAND` on that node."""
    node = "node1"
    if command.startswith("@"):
        node, _, command = command[1:].partition(" ")
    with tempfile.TemporaryFile("w+", errors="replace") as errors:
        done = subprocess.run(
            [LAB / "cluster.sh", "exec", node, "timeout", "-k", "2", str(COMMAND_SECONDS),
             "bash", "-c", f"cd /root; {command}"], text=True, errors="replace",
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=errors, check=False)
        errors.seek(0)
        return Answer(done.returncode, done.stdout, done.stdout + errors.read())


def squeeze(text: str) -> str:
    """The text without colours, and with single spaces."""
    return " ".join(re.sub(r"\x1b\[[0-9;]*m", "", text).split())


def states(resource: str) -> dict[str, str]:
    """The content of a resource's state file, for each node on which it runs."""
    found = {}
    for node in NODES:
        with suppress(OSError):  # the node is off, or the resource has just stopped
            run = Path("/proc", (LAB / "nodes" / node / "pid").read_text().strip(), "root/run")
            for folder in (run, run / "resource-agents"):
                for file in folder.glob(f"*-{resource}.state"):
                    found[node] = file.read_text().strip()
    return found


def wrong_place(expected: str) -> str | None:
    """Checks an expectation of the form `runs:`; see README.md."""
    resource, _, wanted = expected.partition("=")
    place, _, role = wanted.partition(":")
    nodes = sorted(node for node, state in states(resource).items() if role in ("", state))
    if place == "*":
        right = len(nodes) == 1
    elif place.startswith("!"):
        right = len(nodes) == 1 and place[1:] not in nodes
    else:
        right = ",".join(nodes) == place
    return None if right else f"{resource} runs on {nodes}, expected {wanted or 'no node'}"


def missing_element(path: str, document: str) -> str | None:
    above = ET.Element("document")
    try:
        above.append(ET.fromstring(document[max(document.find("<"), 0):]))
    except ET.ParseError as error:
        return f"no XML: {error}"
    return None if above.find(f".//{path}") is not None else f"nothing at {path}"


def wrong_effect(kind: str, expected: str) -> str | None:
    """How the cluster differs now from an expectation `runs`, `then`, `cib` or `nocib`."""
    if kind == "runs":
        return wrong_place(expected)
    if kind == "then":
        status, _, output = on_node(expected)
        return f"{expected!r} ends with {status}: {squeeze(output)[-160:]}" if status else None
    missing = missing_element(expected, on_node("cibadmin --query").document)
    if kind == "cib":
        return missing and f"CIB: {missing}"
    if missing == f"nothing at {expected}":
        return None
    return f"CIB: {missing or f'still has {expected}'}"
