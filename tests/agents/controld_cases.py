"""The behaviour of the agent controld. The daemon and the kernel's files are made up."""
from agent_bench import Case, Step
from agent_cases import ERROR, STOPPED

NODES = "sys/kernel/config/dlm/cluster/comms"
PROGRAMS = {
    "dlm_controld": 'echo "$*" >arguments; /bin/sleep 60 >/dev/null 2>&1 & echo $! >pid',
    "pgrep": "[ -e pid ] && exec /usr/bin/pgrep --pidfile pid --runstates D,R,S",
    "dlm_tool": "[ -e answers ]",
    # The daemon gets ready while the agent waits.
    "sleep": f"echo 1 >{NODES}/2/local; : >answers",
    "modprobe": ":",
    "mountpoint": ":",
}
FILES = {f"{NODES}/1/local": "0\n", f"{NODES}/2/local": "0\n",
         **{f"bin/{name}": f"#!/bin/sh\n{text}\n" for name, text in PROGRAMS.items()}}
READY = {f"{NODES}/2/local": "1\n", "answers": "", "arguments": "-s 0\n"}


def case(title: str, *steps: Step) -> Case:
    return Case("controld", title, {"allow_stonith_disabled": "true"}, steps, FILES,
                differs="it needs the real daemon")


def life(awaited: str, already: str) -> Case:
    return case(f"waits for {awaited}", Step("monitor", STOPPED),
                Step("start", before=already, files=READY), Step("monitor"), Step("stop"),
                Step("monitor", STOPPED))


CASES = [
    life("the node's address", ": >answers"),
    life("the daemon's answer", f"echo 1 >{NODES}/2/local"),
    case("with lockspaces and no daemon",
         *(Step(action, ERROR, before="mkdir -p sys/kernel/dlm/a sys/kernel/dlm/b", reason="(a b)")
           for action in ("monitor", "start", "stop"))),
]
