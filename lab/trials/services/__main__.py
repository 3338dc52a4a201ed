"""The steps of ci/services: list the packages, and print the table of the trials."""
import argparse
import json
import re
import sys
from pathlib import Path

from services.trial import SERVICES


def table(folders: list[Path]) -> str:
    columns = [json.loads((folder / "outages.json").read_text()) for folder in folders]
    rows = [["service", *(folder.name for folder in folders)], ["---"] * (1 + len(folders))]
    rows += [[SERVICES[name].title, *(f"{column[name]:.1f}" for column in columns)]
             for name in columns[0]]
    return "".join(f"| {' | '.join(row)} |\n" for row in rows)


def main() -> int:
    parser = argparse.ArgumentParser(prog="ci/services")
    parser.add_argument("step", choices=("packages", "table"))
    parser.add_argument("--page", type=Path)
    parser.add_argument("names", nargs="*", help="services, or for a table the folders of runs")
    chosen = parser.parse_intermixed_args()
    if chosen.step == "table":
        text = table([Path(name) for name in chosen.names])
        print(f"\noutage in seconds:\n{text}", end="")
        if chosen.page:
            chosen.page.write_text(re.sub(r"(?m)(^\|.*\n)+", text, chosen.page.read_text(), 1))
        return 0
    names = chosen.names or list(SERVICES)
    if unknown := set(names) - set(SERVICES):
        parser.error(f"there is no service {min(unknown)}; there are {', '.join(SERVICES)}")
    print(*sorted({package for name in names for package in SERVICES[name].packages}))
    return 0


if __name__ == "__main__":
    sys.exit(main())
