"""Runs the trials that the arguments name, each on new nodes."""
import argparse
import shutil
import signal
import sys
from pathlib import Path

from campaign.lab import LAB, Failure
from lasting.site import Site
from lasting.trials import TRIALS


def passes(name: str, logs: Path) -> bool:
    shutil.rmtree(logs, ignore_errors=True)
    site = Site()
    try:
        TRIALS[name](site)
    except Failure as failure:
        for node in site.names:
            shutil.copytree(f"{LAB}/nodes/{node}/var/log", logs / node)
        print(f"FAILS {name}: {failure}; the logs are in {logs}", flush=True)
        return False
    finally:
        site.down()
    print(f"ok    {name}", flush=True)
    return True


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--list", action="store_true")
    parser.add_argument("--logs", type=Path)
    parser.add_argument("trials", nargs="*", default=list(TRIALS))
    options = parser.parse_args()
    if options.list:
        print(*TRIALS, sep="\n")
        return 0
    if unknown := set(options.trials) - set(TRIALS):
        parser.error(f"there is no trial {min(unknown)}; there are {', '.join(TRIALS)}")
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(130))  # so that the nodes are switched off
    return int(not all([passes(name, options.logs / name) for name in options.trials]))


if __name__ == "__main__":
    sys.exit(main())
