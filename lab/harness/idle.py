"""Ends with status 1 unless the machine is idle. A benchmark asks before it writes a page."""
import os
import sys
import time
from collections.abc import Callable
from pathlib import Path

SAMPLE_SECONDS = 3
SAMPLES = 10  # the build before a benchmark may leave some work behind
MAX_PROCESSORS = 0.1


def busy_seconds(stat: str) -> float:
    """Of all processors, by /proc/stat. Time that a hypervisor has taken away counts too."""
    user, nice, system, _idle, _iowait, irq, softirq, steal = map(int, stat.split()[1:9])
    return (user + nice + system + irq + softirq + steal) / os.sysconf("SC_CLK_TCK")


def measure() -> float:
    """How many processors are busy."""
    stat = Path("/proc/stat")
    begun, before = time.monotonic(), busy_seconds(stat.read_text())
    time.sleep(SAMPLE_SECONDS)
    return (busy_seconds(stat.read_text()) - before) / (time.monotonic() - begun)


def require(sample: Callable[[], float] = measure) -> None:
    for _ in range(SAMPLES):
        if (busy := sample()) <= MAX_PROCESSORS:
            return
    sys.exit(f"The machine is not idle: other work uses {busy:.2f} processors, and a page allows"
             f" {MAX_PROCESSORS}. End that work, or leave --page out.")


if __name__ == "__main__":
    require()
