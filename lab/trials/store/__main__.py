"""Runs the trials that the arguments name."""
import argparse
import sys
import time
from collections.abc import Callable

from harness.waiting import Failure
from store import answers, clients, commands, database, fencing, history, replicas, speed
from store.servers import Servers


def main() -> int:
    trials: dict[str, Callable[[Servers], None]] = {
        "answers": answers.trial, "commands": commands.trial, "patroni": database.on_systole,
        "clients": clients.trial, "jetcd": clients.jetcd,
        "patroni-etcd": database.on_etcd, "speed": speed.trial,
        "cold-start": replicas.cold_start, "replaced-node": replicas.replaced_node,
        "hung-disk": replicas.hung_disk, "paused-leader": replicas.paused_leader,
        "paused-peer": replicas.paused_peer, "rejoin": replicas.rejoin,
        "upgrade": replicas.upgrade, "slow-fencing": fencing.trial,
        "faults": lambda servers: history.trial(servers, options.count)}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("nodes", type=int)
    parser.add_argument("trials", nargs="+", choices=trials)
    parser.add_argument("--count", type=int, default=10)
    options: argparse.Namespace = parser.parse_args()
    servers = Servers(options.nodes)
    servers.set_up()
    failed = False
    for trial in options.trials:
        begun = time.time()
        servers.wait_until_serving()
        try:
            trials[trial](servers)
            print(f"{trial}: passed in {time.time() - begun:.0f} s", flush=True)
        except Failure as failure:
            failed = True
            print(f"{trial}: FAILED: {failure}", flush=True)
    return int(failed)


if __name__ == "__main__":
    sys.exit(main())
