"""Runs trials on one cluster, in an order that the seed decides."""
import argparse
import sys
import time
from collections import Counter
from random import Random

from campaign import evidence
from harness.waiting import Failure
from misleading.site import Site
from misleading.trials import TRIALS, WEIGHTS


def run(site: Site, name: str, draw: Random) -> None:
    node, begun = draw.choice(site.names), time.monotonic()
    print(f"{name} of {node}: ", end="", flush=True)
    site.begin_trial()
    lost = TRIALS[name](site, node, draw)
    site.set_device("honest")
    for each in lost:
        site.await_return(each)
    site.rest()
    site.judge(lost)
    forced = site.logged().count("Forcing into GATHER state")
    print(f"ok, {forced} forced steps, {time.monotonic() - begun:.1f} s", flush=True)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--logs", required=True)
    parser.add_argument("--count", type=int, default=20)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--nodes", type=int, default=3, choices=range(2, 17))
    parser.add_argument("trials", nargs="*")
    options = parser.parse_args()
    possible = [name for name in TRIALS if options.nodes > 2 or name != "fencer-killed"]
    if unknown := set(options.trials) - set(possible):
        parser.error(f"there is no trial {min(unknown)}; there are {', '.join(possible)}")
    kinds = options.trials or [name for name in possible for _ in range(WEIGHTS.get(name, 1))]
    order = Random(options.seed)
    plan = [name for _ in range(0, options.count, len(kinds))
            for name in order.sample(kinds, len(kinds))][:options.count]
    site = Site(options.nodes)
    try:
        site.start()
        for number, name in enumerate(plan):
            run(site, name, Random(f"{options.seed} {number}"))
    except Failure as failure:
        evidence.leave(options.logs, site.backend, [], [], str(failure))
        print(f"FAILS with --seed {options.seed}: {failure}; the logs are in {options.logs}")
        return 1
    print(f"no mistake in {len(plan)} trials:",
          ", ".join(f"{count} {name}" for name, count in sorted(Counter(plan).items())))
    return 0


if __name__ == "__main__":
    sys.exit(main())
