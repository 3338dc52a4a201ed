"""The store for applications, on the nodes of lab/trials/coordination."""
from argparse import ArgumentParser, Namespace
from collections.abc import Callable

import pytest

from harness.plugin import use
from store import answers, clients, commands, database, fencing, history, replicas, speed
from store.servers import Servers

TRIALS: dict[str, Callable[..., None]] = {
    "answers": answers.trial, "commands": commands.trial, "patroni": database.on_systole,
    "clients": clients.trial, "jetcd": clients.jetcd, "patroni-etcd": database.on_etcd,
    "speed": speed.trial, "cold-start": replicas.cold_start,
    "replaced-node": replicas.replaced_node, "hung-disk": replicas.hung_disk,
    "paused-leader": replicas.paused_leader, "paused-peer": replicas.paused_peer,
    "rejoin": replicas.rejoin, "upgrade": replicas.upgrade, "slow-fencing": fencing.trial,
    "faults": history.trial}


def add_options(parser: ArgumentParser) -> None:
    parser.add_argument("nodes", type=int, nargs="?", default=3)
    parser.add_argument("--count", type=int, default=10, help="of faults")


@pytest.fixture(scope="module")
def servers(request: pytest.FixtureRequest, options: Namespace) -> Servers:
    made = Servers(options.nodes)
    use(request, made.backend)
    made.set_up()
    return made


def test_store(servers: Servers, name: str, options: Namespace) -> None:
    servers.wait_until_serving()
    TRIALS[name](servers, *([options.count] if name == "faults" else []))
