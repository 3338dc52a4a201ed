"""The command line of trials that each run on new nodes."""
import argparse
import shutil
import signal
import sys
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Protocol, TypeVar

from harness.namespaces import LAB
from harness.waiting import Failure


class Site(Protocol):
    @property
    def names(self) -> list[str]:
        """The nodes."""

    def down(self) -> None:
        """Switches the nodes off."""


AnySite = TypeVar("AnySite", bound=Site)


def passes(name: str, trial: Callable[[AnySite], None], site: AnySite, logs: Path) -> bool:
    shutil.rmtree(logs, ignore_errors=True)
    try:
        trial(site)
    except Failure as failure:
        for node in site.names:
            shutil.copytree(f"{LAB}/nodes/{node}/var/log", logs / node)
        print(f"FAILS {name}: {failure}; the logs are in {logs}", flush=True)
        return False
    finally:
        site.down()
    print(f"ok    {name}", flush=True)
    return True


def main(trials: Mapping[str, Callable[[AnySite], None]], site: Callable[[], AnySite]) -> int:
    parser = argparse.ArgumentParser(description="Runs the named trials, by default all.")
    parser.add_argument("--list", action="store_true")
    parser.add_argument("--logs", type=Path)
    parser.add_argument("trials", nargs="*", default=list(trials))
    options = parser.parse_args()
    if options.list:
        print(*trials, sep="\n")
        return 0
    if unknown := set(options.trials) - set(trials):
        parser.error(f"there is no trial {min(unknown)}; there are {', '.join(trials)}")
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(130))  # so that the nodes are switched off
    return int(not all([passes(name, trials[name], site(), options.logs / name)
                        for name in options.trials]))
