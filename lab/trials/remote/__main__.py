"""Runs the trials that the arguments name."""
import argparse
import random
import sys
import time
from collections.abc import Callable

from harness.waiting import Failure
from remote import faults, features, guest, scale
from remote.site import GUEST, REMOTE, Site


def run(site: Site, trial: str, options: argparse.Namespace) -> None:
    draw = random.Random(options.seed)
    plans: dict[str, list[tuple[Callable[[Site, str], None], str]]] = {
        "moves": [(faults.connection_moves, "node4"), (faults.connection_moves, "node6"),
                  (faults.executor_dies, "node5"), (faults.stops_in_order, "node4"),
                  (faults.stops_in_order, "node6")],
        "losses": [(faults.power_fails, "node6"), (faults.cable_fails, "node4"),
                   (faults.host_fails, "node5"), (faults.fails_while_empty, "node5")],
        "guest": [(fault, GUEST) for fault in guest.ALL],
        "faults": [(fault, GUEST if fault in guest.ALL else draw.choice(REMOTE))
                   for fault in draw.choices([*faults.ALL, *guest.ALL], k=options.count)],
    }
    if trial in ("guest", "faults") and GUEST not in site.homes:
        guest.add(site)
    if trial not in plans:
        {"tools": features.tools, "bundle": features.bundle}[trial](site)
    for fault, node in plans.get(trial, []):
        begun = time.time()
        fault(site, node)
        print(f"  {fault.__name__} ({node}): {time.time() - begun:.1f} s", flush=True)
    print(f"{trial}: passed", flush=True)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("trials", nargs="*",
                        default=["tools", "moves", "losses", "guest", "bundle"])
    parser.add_argument("--count", type=int, default=20)
    parser.add_argument("--seed", type=int, default=1)
    options = parser.parse_args()
    site = Site()
    try:
        site.set_up()
        if options.trials == ["scale"]:
            scale.measure(site, options.count)
            return 0
        site.configure()
        for trial in options.trials:
            run(site, trial, options)
        memory = site.script("node6", "grep ^Pss: /proc/$(cat /run/remote.pid)/smaps_rollup")
        print(f"systoled remote: {int(memory.split()[1]) // 1024} MB")
    except Failure as failure:
        print(f"FAILED: {failure}\n{site.exec(site.up()[0], 'crm_mon', '-1rfA').stdout}")
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
