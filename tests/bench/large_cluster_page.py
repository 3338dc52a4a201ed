"""Makes the table of `ci/bench cluster --large` from the samples of large_cluster.py."""
import argparse
import json
import statistics
from collections import defaultdict
from pathlib import Path

from harness.figures import publish, spread, table

# The key of a sample, the head of its column, and its digits.
TIMES = (("load", "load, s", 1), ("lost", "lost node, s", 2))
OTHERS = (("cost", "CPU time of the load per resource, ms", 0), ("move", "move, s", 2),
          ("memory", "memory, MB", 0))


def rows(lines: list[str]) -> list[list[str]]:
    runs: dict[tuple[str, int], dict[str, list[float]]] = defaultdict(lambda: defaultdict(list))
    for sample in map(json.loads, lines):
        run = runs[sample.pop("stack"), sample.pop("resources")]
        for key, value in sample.items():
            run[key].append(value)
    return [[stack, f"{count:,}", *(spread(run[key], digits) for key, _, digits in TIMES),
             *(f"{statistics.median(run[key]):.{digits}f}" if run[key] else ""
               for key, _, digits in OTHERS)]
            for (stack, count), run in runs.items()]


def main() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument("samples", type=Path)
    parser.add_argument("--page", type=Path)
    options = parser.parse_args()
    head = ["stack", "resources", *(title for _, title, _ in (*TIMES, *OTHERS))]
    publish(table(head, rows(options.samples.read_text().splitlines())), options.page)


if __name__ == "__main__":
    main()
