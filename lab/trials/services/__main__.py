"""The steps of ci/services: list the packages, and print the table of the trials."""
import argparse
import sys
from pathlib import Path

from harness.figures import publish, spread, table
from services.trial import SERVICES


def seconds(file: Path) -> dict[str, float]:
    rows = (row.split("\t") for row in file.read_text(encoding="utf-8").splitlines())
    return {name: float(end) - float(begin) for name, begin, end in rows}


def outages(subject: str, folders: list[Path]) -> str:
    """A folder is named after its stack, and has a folder for each repeat."""
    columns = [[seconds(file) for file in folder.glob("*/windows.tsv")] for folder in folders]
    return table([subject, *(folder.name for folder in folders)],
                 [[SERVICES[name].title,
                   *(spread([run[name] for run in runs], 2) for runs in columns)]
                  for name in columns[0][0]])


def main() -> int:
    parser = argparse.ArgumentParser(prog="ci/services")
    parser.add_argument("step", choices=("packages", "table"))
    parser.add_argument("--page", type=Path)
    parser.add_argument("--power", action="store_true")
    parser.add_argument("names", nargs="*", help="services, or for a table the folders of runs")
    chosen = parser.parse_intermixed_args()
    if chosen.step == "table":
        print("\noutage in seconds:")
        subject = "loss of power" if chosen.power else "cut cable"
        publish(outages(subject, [Path(name) for name in chosen.names]), chosen.page)
        return 0
    names = chosen.names or list(SERVICES)
    if unknown := set(names) - set(SERVICES):
        parser.error(f"there is no service {min(unknown)}; there are {', '.join(SERVICES)}")
    print(*sorted({package for name in names for package in SERVICES[name].packages}))
    return 0


if __name__ == "__main__":
    sys.exit(main())
