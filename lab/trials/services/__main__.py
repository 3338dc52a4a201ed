"""The steps of ci/services: list the packages, run the trials on one stack, print the table."""
import argparse
import json
import re
import sys
from pathlib import Path

from harness.cluster import Cluster
from harness.namespaces import Namespaces
from harness.waiting import Failure
from services.replicated import Paf, PostgreSql, Redis
from services.service import Service
from services.shared_disk import Filesystem, MariaDb
from services.stateless import Nginx, Unit
from services.trial import Trial

SERVICES: dict[str, type[Service]] = {
    "postgresql": PostgreSql, "nginx": Nginx, "filesystem": Filesystem, "unit": Unit,
    "mariadb": MariaDb, "redis": Redis, "paf": Paf}


def run(names: list[str], out: Path) -> int:
    cluster = Cluster(Namespaces(3))
    outages = {}
    try:
        cluster.set_up()
        for name in names:
            print(f"  {name}: ", end="", flush=True)
            result = Trial(SERVICES[name](cluster)).run()
            print(f"outage {result.outage:.1f} s, {result.acknowledged} requests acknowledged,"
                  " none lost, never twice", flush=True)
            outages[name] = result.outage
    except Failure as failure:
        cluster.backend.keep_logs(out)
        print(f"FAILED: {failure}\nlogs and CIBs: {out}")
        return 1
    (out / "outages.json").write_text(json.dumps(outages))
    return 0


def table(folders: list[Path]) -> str:
    columns = [json.loads((folder / "outages.json").read_text()) for folder in folders]
    rows = [["service", *(folder.name for folder in folders)], ["---"] * (1 + len(folders))]
    rows += [[SERVICES[name].title, *(f"{column[name]:.1f}" for column in columns)]
             for name in columns[0]]
    return "".join(f"| {' | '.join(row)} |\n" for row in rows)


def main() -> int:
    parser = argparse.ArgumentParser(prog="ci/services")
    parser.add_argument("step", choices=("packages", "run", "table"))
    parser.add_argument("--out", type=Path)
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
    if chosen.step == "packages":
        print(*sorted({package for name in names for package in SERVICES[name].packages}))
        return 0
    return run(names, chosen.out)


if __name__ == "__main__":
    sys.exit(main())
