"""One node of a twin's cluster: its machine, and what its agents have recorded."""
import shlex
import time

from harness.debian import Node
from twin.record import POWER, Call

COMMAND_SECONDS = 200


class Member:
    def __init__(self, name: str, machine: Node) -> None:
        self.name, self.machine = name, machine
        self.joined_at: int | None = None  # the number of power cuts when its manager was started
        self.known_cuts = 0
        self.read_bytes = {"calls": 0, "monitors": 0, "held": 0}
        self.hold("")
        for log in self.read_bytes:
            self.write(f"var/log/twin/{log}", "")
            (machine.tree / "var/log/twin" / log).chmod(0o666)  # alert agents are not root
        if (machine.tree / "etc/systole/systole.xml").exists():
            self.write("etc/systole/systole.xml",
                       f"<systole cluster='twin' node='{name}' group='haclient'><engine"
                       " type='corosync'/><agents ocf='/usr/lib/ocf' fence='/usr/sbin'/></systole>")

    def write(self, path: str, text: str) -> None:
        (self.machine.tree / path).write_text(text, encoding="utf-8")

    def hold(self, call: str) -> None:
        """Holds the calls RESOURCE.ACTION, and releases all others. The node may be off."""
        self.write("var/log/twin/hold", f"{call}\n")

    def should_be_online(self) -> bool:
        return self.joined_at == self.machine.power_cuts

    def attempt(self, command: str) -> tuple[int, str]:
        """The exit status and the output of a command."""
        output, _, status = self.machine.run(
            f"set +e; timeout -k 5 {COMMAND_SECONDS} bash -c {shlex.quote(command)}; echo \" $?\""
        ).rpartition(" ")
        return int(status), output

    def new_lines(self, log: str) -> list[str]:
        with (self.machine.tree / "var/log/twin" / log).open("rb") as file:
            file.seek(self.read_bytes[log])
            lines = [line for line in file if line.endswith(b"\n")]
        self.read_bytes[log] += sum(map(len, lines))
        return [line.decode().strip() for line in lines]

    def new_calls(self) -> list[Call]:
        cuts = self.machine.cut_times[self.known_cuts:]
        self.known_cuts += len(cuts)
        return [*(Call.parse(self.name, line) for line in self.new_lines("calls")),
                *map(self.power_loss, cuts)]

    def reboot(self) -> Call:
        self.machine.power_cycle("systemctl reboot")
        return self.power_loss(time.time())

    def power_loss(self, moment: float) -> Call:
        return Call(moment, self.name, POWER, "off", "0", "-", {})
