"""The behaviour of the agent controld. The daemon and the kernel's files are made up."""
import os
from itertools import count

from agent_bench import Case, Step
from agent_cases import ERROR, NOT_CONFIGURED, NOT_INSTALLED, STOPPED, UNIQUE, level

NODES = "sys/kernel/config/dlm/cluster/comms"
DAEMON = """echo "$*" >arguments
(trap 'kill $!; exit' TERM; /bin/sleep 60 & wait) >/dev/null 2>&1 &"""
PROGRAMS = {
    "dlm_tool": '[ -e answers ] && { [ ! -e "dlm-$1" ] || cat "dlm-$1"; }',
    "stonith_admin": 'case $1 in --history*) cat history ;; *) echo "$*" >fenced ;; esac',
    "crm_node": "echo n1",
    "crm_attribute": 'case $* in *no-quorum*) echo stop ;; *) cat fencing ;; esac',
    # The daemon gets ready while the agent waits.
    "sleep": f"echo 1 >{NODES}/2/local; : >answers",
    "modprobe": ":",
    "mountpoint": ":",
}
FILES = {f"{NODES}/1/local": "0\n", f"{NODES}/2/local": "0\n", "fencing": "true\n", "history": "",
         **{f"bin/{name}": f"#!/bin/sh\n{text}\n" for name, text in PROGRAMS.items()}}
READY = {f"{NODES}/2/local": "1\n", "answers": "", "arguments": "-s 0\n"}
LOCKSPACES = "mkdir -p sys/kernel/dlm/a sys/kernel/dlm/b"
FENCED = {"fenced": "--reboot=n1 --tag controld\n"}
NOT_FENCED = {"fenced": None}
NUMBERS = count()


def case(title: str, *steps: Step, **parameters: str) -> Case:
    """The cases run at the same time, so each daemon has its own name."""
    daemon = f"dlm{os.getpid()}-{next(NUMBERS)}"
    return Case("controld", title, {"daemon": daemon, **parameters}, steps,
                {**FILES, f"bin/{daemon}": f"#!/bin/sh\n{DAEMON}\n"},
                differs="it needs the real daemon")


def life(awaited: str, already: str) -> Case:
    return case(f"waits for {awaited}", Step("monitor", STOPPED),
                Step("start", before=already, files=READY, prints="no-quorum-policy"),
                Step("monitor"), Step("stop"), Step("monitor", STOPPED, files=NOT_FENCED))


def merge(waits: int) -> str:
    return f"echo stateful_merge_wait={waits} >dlm-status"


CASES = [
    life("the node's address", ": >answers"),
    life("the daemon's answer", f"echo 1 >{NODES}/2/local"),
    case("with lockspaces and no daemon",
         *(Step(action, ERROR, before=f"{LOCKSPACES}; rm -f fenced", reason="(a b)", files=FENCED)
           for action in ("monitor", "start", "stop"))),
    case("after a merge of partitions", Step("start"),
         Step("monitor", before=f"{merge(0)}; echo wait fencing >dlm-ls"),
         Step("monitor", ERROR, before=merge(1), reason="merge", files=NOT_FENCED),
         Step("monitor", ERROR, before=LOCKSPACES, reason="merge", files=FENCED),
         Step("stop", before="rm -r sys/kernel/dlm")),
    case("of an old daemon that waits for a fencing", Step("start"),
         Step("monitor", ERROR, before="echo wait fencing >dlm-ls", reason="no fencing"),
         Step("monitor", before="""echo 'extended-status="pending"' >history"""), Step("stop")),
    case("needs fencing", Step("start", NOT_CONFIGURED, before="echo false >fencing")),
    *(case(f"with {name}", Step("start", before="echo false >fencing"), Step("stop"),
           **{name: "true"}) for name in ("allow_stonith_disabled", "allow_fencing_disabled")),
    case("in a unique clone", Step("validate-all", NOT_CONFIGURED), Step("monitor", NOT_CONFIGURED),
         **UNIQUE),
    case("without the daemon", Step("validate-all"), Step("monitor", STOPPED),
         Step("validate-all", NOT_INSTALLED, before=level(10)), Step("start", NOT_INSTALLED),
         daemon="dlm-absent"),
]
