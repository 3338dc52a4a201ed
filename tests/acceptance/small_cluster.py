"""A cluster of processes on 127.0.0.1, with all its files in one scratch folder."""
import json
import secrets
import shutil
import time
from contextlib import suppress
from pathlib import Path
from typing import Any

from harness.processes import Processes, free_ports
from harness.waiting import Failure

AGENTS = Path(__file__).resolve().parent / "agents"
# An agent behaves according to the name under which it is called.
OTHER_NAMES = {"fence/fence_stdin": "fence/fence_power", "fence/fence_switch": "fence/fence_power",
               "ocf/resource.d/test/plain": "ocf/resource.d/test/spy"}
SILENCE_SECONDS = 2.0  # without a call of an agent; then the cluster is at rest

Log = list[tuple[float, str]]
Difference = Failure  # between a case and the cluster

__all__ = ["Cluster", "Difference", "Log", "free_ports"]


class Cluster(Processes):
    """The nodes of one case, their power supplies, and the log that all agents write."""

    def __init__(self, image: Path, folder: Path, case: dict[str, Any]) -> None:
        if case.get("own-image"):
            image = Path(shutil.copytree(image, folder / "image", symlinks=True))
        self.nodes: list[str] = case.get("nodes", ["n1"])
        super().__init__(image, folder, self.nodes, case.get("processes", "compact"))
        self.all_nodes: list[str] = self.nodes + case.get("absent", [])
        self.remotes: list[str] = [case["remote"]] if "remote" in case else []
        self.spare_port, *ports = free_ports(1 + len(self.nodes))
        for name in ("off", "dark", "tell", "agents"):
            (folder / name).mkdir()
        (folder / "log").touch()
        shutil.copy(AGENTS / "alert", folder / "agents")
        wiring = {node: [f"power {node}"] for node in self.all_nodes + self.remotes}
        (folder / "wiring").write_text(json.dumps(wiring | case.get("wiring", {})))
        (folder / "key").write_text(secrets.token_hex(32))
        (folder / "key").chmod(0o600)
        members = "".join(
            f'<member node="{node}" id="{number}" address="127.0.0.1" port="{port}"/>'
            for number, (node, port) in enumerate(zip(self.nodes, ports), 1))
        votes = len(self.nodes)
        for node in self.nodes:
            self.configure(node, f'<engine type="jgroups" expected-votes="{votes}"'
                                 f' two-node="{str(votes == 2).lower()}" key-file="{folder}/key">'
                                 f'{members}</engine>')
        for node in self.remotes:
            self.configure(
                node, f'<engine type="remote" address="127.0.0.1" port="{self.spare_port}"/>')

    def mode_of(self, node: str) -> str:
        return "remote" if node in self.remotes else self.mode

    def configure(self, node: str, engine: str) -> None:
        home = self.folder / node
        key = f'<remote-nodes key-file="{self.folder}/key"/>' if self.remotes else ""
        shutil.copytree(AGENTS, home / "agents", copy_function=shutil.copy)
        for name, original in OTHER_NAMES.items():
            shutil.copy(AGENTS / original, home / "agents" / name)
        (home / "active").mkdir()
        (home / "systole.xml").write_text(
            f'<systole cluster="{self.folder.name}" node="{node}" state="state" run="run"'
            f' log="log">{engine}<agents ocf="{home}/agents/ocf" fence="{home}/agents/fence"/>'
            f'{key}</systole>', "utf-8")
        (home / "environment").write_text(
            "".join(f"{name}={value}\n" for name, value in self.environment(node).items()), "utf-8")

    def cut_power(self, node: str) -> None:
        """A node without power has no processes, and runs no resources."""
        super().cut_power(node)
        for state in (self.folder / node / "active").glob("*"):
            state.unlink(missing_ok=True)

    def supervise(self) -> None:
        for dark in (self.folder / "dark").iterdir():
            self.cut_power(dark.name)
            dark.unlink()
        super().supervise()

    def tell(self, resource: str, lines: list[str]) -> None:
        """An agent that waits never sees half a file."""
        fresh = self.folder / "tell/.new"
        fresh.write_text("\n".join(lines), encoding="utf-8")
        fresh.replace(self.folder / "tell" / resource)

    def note(self, text: str) -> None:
        with open(self.folder / "log", "a", encoding="utf-8") as log:
            log.write(f"{time.time():.3f} == {text}\n")

    def log(self) -> Log:
        lines = (self.folder / "log").read_text(encoding="utf-8", errors="replace").splitlines()
        parts = (line.partition(" ") for line in lines)
        return [(float(moment), text) for moment, _, text in parts if text]

    def is_silent(self, seconds: float = SILENCE_SECONDS) -> bool:
        calls = [moment for moment, text in self.log() if " monitor " not in text]
        return time.time() - max(calls, default=0.0) > seconds

    def rest(self, node: str, limit: float) -> None:
        """Waits until the cluster has nothing to do, and no agent was called for a while."""
        end = time.monotonic() + limit
        with suppress(Difference):  # some cases never come to rest; the log decides
            self.run(f"crm_resource --wait -t {int(limit)}", node, limit + 10)
            self.wait("silence", max(0.0, end - time.monotonic()), self.is_silent)
