"""Runs agents on a node that is a folder, with stand-ins for the cluster's commands."""
import os
import shlex
import subprocess
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path

STAND_INS = Path(__file__).resolve().parent / "stand-ins"
SYSTEM_PATH = "/usr/sbin:/usr/bin:/sbin:/bin"
# Files of these names below the node hide those of the kernel.
KERNEL_FILES = ("proc/stat", "proc/meminfo", "proc/cpuinfo", "proc/loadavg", "sys/class/net",
                "sys/kernel")


@dataclass(frozen=True)
class Step:
    """An action and its outcome. `{node}` in any text stands for the node's folder."""

    action: str
    status: int = 0
    attributes: Mapping[str, str] | None = None  # all that the node has afterwards
    before: str = ""  # a shell command, in the node's folder and the action's namespaces
    reason: str = ""  # a part of our agent's exit reason
    files: Mapping[str, str | None] = field(default_factory=dict)  # None: it does not exist
    prints: str = ""  # a part of the output


@dataclass(frozen=True)
class Case:
    agent: str
    title: str
    parameters: Mapping[str, str]
    steps: Sequence[Step]
    files: Mapping[str, str] = field(default_factory=dict)  # of the node, at the beginning
    network: str = ""  # commands that make the network; without them it has no interface that is up
    differs: str = ""  # why Pacemaker's agent does not pass


@dataclass(frozen=True)
class Outcome:
    status: int
    attributes: Mapping[str, str]
    delays: Mapping[str, str]
    state: Mapping[str, str]
    output: str = field(compare=False)


class Node:
    """Each action has a network of its own, so no packet can leave."""

    def __init__(self, folder: Path, case: Case) -> None:
        self.folder, self.case = folder, case
        for name in ("attributes", "delays", "run", "bin"):
            (folder / name).mkdir()
        for name, text in case.files.items():
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            (folder / name).write_text(text)
            (folder / name).chmod(0o755)

    def run(self, agents: Path, step: Step) -> Outcome:
        hidden = [f"mount --bind {name} /{name}" for name in KERNEL_FILES
                  if (self.folder / name).exists()]
        if (self.folder / "proc/net").exists():  # it can only be hidden with all of /proc
            hidden.append("mount --bind proc /proc")
        script = "\n".join(["set -e", self.case.network, step.before, *hidden,
                            f"exec {shlex.quote(str(agents / self.case.agent))} {step.action}"])
        done = subprocess.run([*ISOLATED, "sh", "-c", script], cwd=self.folder, text=True,
                              env=self.environment(), stdin=subprocess.DEVNULL, timeout=120,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
        # Pacemaker's agents differ in writing the unit.
        delays = {name: text.removesuffix("s") for name, text in self.read("delays").items()}
        return Outcome(done.returncode, self.read("attributes"), delays, self.read("run"),
                       done.stdout)

    def environment(self) -> dict[str, str]:
        parameters = {f"OCF_RESKEY_{name}": value.replace("{node}", str(self.folder))
                      for name, value in self.case.parameters.items()}
        return {"PATH": f"{self.folder}/bin:{STAND_INS}:{SYSTEM_PATH}", "NODE": str(self.folder),
                "OCF_ROOT": "/usr/lib/ocf", "OCF_RESOURCE_INSTANCE": "r:1",
                "HA_SBIN_DIR": str(STAND_INS), "HA_LOGFACILITY": "none",
                "HA_VARRUN": f"{self.folder}/run", "HA_RSCTMP": f"{self.folder}/run", **parameters}

    def read(self, folder: str) -> dict[str, str]:
        return {file.name: file.read_text() for file in (self.folder / folder).iterdir()
                if file.is_file()}


ISOLATED = ["unshare", "--net", "--mount", *([] if os.getuid() == 0 else ["--map-root-user"])]


def can_isolate() -> bool:
    return subprocess.run([*ISOLATED, "true"], capture_output=True, check=False).returncode == 0
