"""Measures the processes and folders of nodes, and decides whether they grow."""
import os
import re
from collections.abc import Sequence
from pathlib import Path

from harness import daemons
from harness.cluster import Cluster
from harness.commands import must
from harness.namespaces import LAB, Namespaces
from harness.waiting import expect

Sizes = dict[tuple[str, str], int]  # by subject and quantity

PROCESS = re.compile(r"Systoled (\w+) |^(corosync) | (console)\b")
HISTOGRAMS = Path(LAB, "stack", "heaps")
STATE = "/var/lib/pacemaker/systole"
# The second half may exceed the first by so much. Pools and caches come and go.
MARGINS = {"anonymous KiB": 8192, "live heap KiB": 1024, "threads": 8, "descriptors": 16,
           "CIB KiB": 16, "state KiB": 512}
# Logs, journals and kept plans are full only after days. These are their limits.
LIMITS = {"largest log KiB": 11 << 10, "largest journal KiB": 5 << 10, "plans KiB": 128 << 10}


def of_process(pid: int, histogram: Path) -> dict[str, int]:
    sizes = {"pid": pid}
    if not daemons.command(pid).startswith("corosync"):
        classes = must(f"{os.environ['JAVA_HOME']}/bin/jcmd", "-J-XX:TieredStopAtLevel=1",
                       "-J-XX:+UseSerialGC", str(pid), "GC.class_histogram")
        histogram.write_text(classes)
        sizes["live heap KiB"] = int(classes.split()[-1]) >> 10
    status = dict(line.split(":", 1) for line in daemons.read(pid, "status").splitlines())
    return sizes | {"anonymous KiB": int(status["RssAnon"].split()[0]),
                    "threads": int(status["Threads"]),
                    "descriptors": len(os.listdir(f"/proc/{pid}/fd"))}


def of_disk(cluster: Cluster[Namespaces], node: str) -> dict[str, int]:
    largest = "-type f -printf '%k\\n' | sort -n | tail -1"
    questions = {"CIB KiB": "echo $(($(cibadmin -Q | wc -c) / 1024))",
                 "state KiB": f"du -skc --exclude=journal --exclude=plans {STATE} /run/systole"
                              " | tail -1",
                 "plans KiB": f"find {STATE} -path '*/plans/*' -printf '%k\\n'"
                              " | awk '{ sum += $1 } END { print sum + 0 }'",
                 "largest journal KiB": f"find {STATE}/journal {largest}",
                 "largest log KiB": f"find /var/log/pacemaker/systole {largest}"}
    return {name: int(cluster.script(node, text).split()[0]) for name, text in questions.items()}


def measure(cluster: Cluster[Namespaces], round_number: int) -> Sizes:
    """Also keeps the classes of each heap, which show the cause of a growth."""
    HISTOGRAMS.mkdir(exist_ok=True)
    subjects = {f"{node} disk": of_disk(cluster, node) for node in cluster.names}
    for node in cluster.names:
        for pid in daemons.matching(cluster.backend, node, PROCESS.pattern):
            if found := PROCESS.search(daemons.command(pid)):
                name = found[found.lastindex or 0]
                subjects[f"{node} {name}"] = of_process(
                    pid, HISTOGRAMS / f"{node}-{name}-{round_number}")
    return {(subject, quantity): value for subject, values in sorted(subjects.items())
            for quantity, value in values.items()}


def growing(series: Sequence[Sizes]) -> list[tuple[str, str]]:
    """A leak also raises the least value of the last quarter. A process must not be replaced."""
    def grows(values: list[int], quantity: str) -> bool:
        if quantity == "pid":
            return len(set(values)) > 1
        if quantity in LIMITS:
            return max(values) > LIMITS[quantity]
        half = len(values) // 2
        return min(values[half * 3 // 2:]) > max(values[:half + 1]) + MARGINS[quantity]

    return [key for key in series[0] if grows([sizes[key] for sizes in series], key[1])]


def judge(series: Sequence[Sizes]) -> None:
    for key in series[0]:
        print(f"{key[0]:17} {key[1]:19}", *(f"{sizes[key]:6}" for sizes in series))
    expect(growing(series), [], "sizes that grow in the second half")
