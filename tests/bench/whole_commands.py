"""Measures whole calls of `crm_simulate -x FILE -R`, of an image and of the installed Pacemaker."""
import argparse
import os
import subprocess
import tempfile
import time
from pathlib import Path
from typing import NamedTuple

from generate_cib import Ladder
from harness.figures import publish, spread, table

SIZES = ((3, 20), (16, 400), (32, 1000))
PACEMAKER = Path("/usr/sbin/crm_simulate")


class Call(NamedTuple):
    cpu_seconds: float
    seconds: float
    output: bytes


def call(program: Path, cib: Path) -> Call:
    with tempfile.TemporaryFile() as output:
        begun = time.monotonic()
        process = subprocess.Popen([program, "-x", cib, "-R"], stdout=output)
        _, status, usage = os.wait4(process.pid, 0)
        seconds = time.monotonic() - begun
        process.returncode = os.waitstatus_to_exitcode(status)
        if process.returncode != 0:
            raise SystemExit(f"{program} ended with {process.returncode}")
        output.seek(0)
        return Call(usage.ru_utime + usage.ru_stime, seconds, output.read())


def row(programs: tuple[Path, Path], size: tuple[int, int], repeats: int) -> list[str]:
    """The programs take turns, so both meet the same state of the machine."""
    with tempfile.NamedTemporaryFile("w") as cib:
        cib.writelines(f"{line}\n" for line in Ladder(*size).lines("running"))
        cib.flush()
        rounds = [[call(program, Path(cib.name)) for program in programs] for _ in range(repeats)]
    if len({one.output for calls in rounds for one in calls}) != 1:
        raise SystemExit(f"the outputs differ for {size[0]} nodes and {size[1]} resources")
    columns = list(zip(*rounds))
    return [f"{size[0]} nodes, {size[1]:,} resources",
            *(spread([one.cpu_seconds for one in calls], 2) for calls in columns),
            *(spread([one.seconds for one in calls], 2) for calls in columns)]


def main() -> None:
    parser = argparse.ArgumentParser(prog="ci/bench commands", description=__doc__)
    parser.add_argument("--image", type=Path, required=True)
    parser.add_argument("--repeats", type=int, default=3)
    parser.add_argument("--page", type=Path)
    options = parser.parse_args()
    if not PACEMAKER.exists():
        parser.error(f"there is no {PACEMAKER}; install Debian's pacemaker-cli-utils")
    programs = PACEMAKER, options.image / "bin/crm_simulate"
    publish(table(["cluster", "pacemaker, CPU", "systole, CPU", "pacemaker", "systole"],
                  [row(programs, size, options.repeats) for size in SIZES]), options.page)


if __name__ == "__main__":
    main()
