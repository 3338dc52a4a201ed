"""The traces of a campaign's daemons, and their check against the specifications.

Nothing rotates a trace, and the check holds it in memory. So a long campaign is checked in parts.
A trace is valid only from its first line, so each part has the processes that have started since
the part before. The check accepts a run that lacks processes or their last lines.
"""
import os
import shutil
from pathlib import Path

from harness.commands import run
from harness.namespaces import LAB, WITNESS
from harness.waiting import Failure

PART_BYTES = 96 << 20  # traces of this size are checked after the present fault
MAX_BYTES = 2 * PART_BYTES  # of a larger part, the longest traces lose their ends
COMMAND_SECONDS = 1800


class Traces:
    def __init__(self, stack: Path = Path(LAB, "stack"), evidence: Path = Path(WITNESS)) -> None:
        self.stack = stack
        self.folder = stack / "trace"  # not on a node's disk, which faults break
        self.retired = stack / "trace-checked"
        self.copies = stack / "trace-part"
        self.merged = evidence / "trace.ndjson"  # it stays after a failure
        self.parts = 0

    def switch_on(self) -> None:
        """For the nodes that start afterwards."""
        with open(self.stack / "stack.env", "a") as settings:
            settings.write(f"SYSTOLE_TRACE={self.folder}\n")

    def after_fault(self) -> None:
        # A process goes on writing to its checked file. The hole before its position takes no room.
        for file in self.retired.glob("*"):
            os.truncate(file, 0)
        if sum(file.stat().st_size for file in self.files()) >= PART_BYTES:
            self.check()

    def finish(self) -> None:
        self.check()
        if not self.parts:
            raise Failure(f"traces: no controller has written a step to {self.folder}")

    def files(self) -> list[Path]:
        return sorted(self.folder.glob("*.ndjson"))

    def check(self) -> None:
        """Checks the new traces as one run, and against the specifications."""
        files = self.files()
        shutil.rmtree(self.copies, ignore_errors=True)
        self.copies.mkdir()
        self.retired.mkdir(exist_ok=True)
        sizes = [file.stat().st_size for file in files]
        longest = longest_within(sizes, MAX_BYTES)
        controllers = 0
        for file in files:
            lines = copy_lines(file, self.copies / file.name, longest)
            controllers += lines > 1 and file.name.lower().startswith("controller-")
            file.rename(self.retired / file.name)
        if sum(sizes) > MAX_BYTES:
            print(f"    traces: only the first {longest >> 20} MiB of each are checked", flush=True)
        if controllers:
            self.command("record", "-o", str(self.merged), str(self.copies))
            self.command("validate", "--spec", str(self.merged))
            self.merged.unlink()
            self.parts += 1
        else:
            print("    traces: no controller has started since the last check", flush=True)
        shutil.rmtree(self.copies)

    def command(self, *words: str) -> None:
        # The nodes still run, and must not miss their token.
        out = run("nice", "-n", "19", str(self.stack / "systole/bin/systole"), "trace", *words,
                  timeout=COMMAND_SECONDS)
        print(f"    {out.stdout.strip()}", flush=True)
        if out.returncode != 0:
            raise Failure(f"traces: {out.stdout.strip()}")


def longest_within(sizes: list[int], room: int) -> int:
    """The length to which files have to be cut so that all fit into the room."""
    for place, size in enumerate(sorted(sizes)):
        share = room // (len(sizes) - place)
        if size > share:
            return share
        room -= size
    return max(sizes, default=0)


def copy_lines(source: Path, target: Path, most: int) -> int:
    """Copies the whole lines among the first bytes, and returns their number."""
    with open(source, "rb") as file:
        text = file.read(most)
    target.write_bytes(text[:text.rfind(b"\n") + 1])
    return text.count(b"\n")
