"""What a cluster needs for years of service. Each trial has new nodes."""
from argparse import ArgumentParser, Namespace
from pathlib import Path

import pytest

from harness.cluster import Cluster
from harness.namespaces import Namespaces
from harness.plugin import use
from harness.waiting import expect
from long_life import sizes
from long_life.load import Load, tiny

ROUNDS = 12
KEY = "/etc/corosync/authkey"


def add_options(parser: ArgumentParser) -> None:
    parser.add_argument("--minutes", type=float, default=60, help="of load for the ageing")


@pytest.fixture
def cluster(request: pytest.FixtureRequest) -> Cluster[Namespaces]:
    made = Cluster(use(request, Namespaces()))
    made.backend.start(2, token=10000, crypto="aes256")
    made.set_up()
    return made


def test_ageing(cluster: Cluster[Namespaces], options: Namespace) -> None:
    """Memory, threads, descriptors and disk are flat in the second half."""
    load = Load(cluster)
    load.prepare()
    series = [sizes.measure(cluster, 0)]
    for number in range(1, ROUNDS + 1):
        load.run(options.minutes * 60 / ROUNDS)
        series.append(sizes.measure(cluster, number))
        cluster.note(", ".join(f"{count} {what}" for what, count in load.done.items()))
    sizes.judge(series)
    expect(load.done["late pages"] * 20 < load.done["pages"], True, "few late pages")


def test_corosync_key(cluster: Cluster[Namespaces]) -> None:
    """The steps of docs/operate/secrets.md cost no membership and no operation."""
    def record() -> list[str]:
        return cluster.each("corosync-quorumtool -s | grep 'Ring ID';"
                            "cibadmin -Q --xpath '//lrm_resource[@id=\"db\"]'")

    cluster.create(tiny("db", "1s"))
    cluster.settle()
    before = record()
    cluster.run(f"corosync-keygen -k {KEY}")
    check = "systole cluster check || true"
    cluster.expect(check, "key-differs")
    keys = [Path(cluster.backend.path(node, KEY)) for node in cluster.names]
    keys[1].write_bytes(keys[0].read_bytes())
    expect("key-differs" in cluster.run(check), False, "key-differs after the copy")
    cluster.run("corosync-cfgtool -R; attrd_updater -n changed -U yes")
    cluster.until("attrd_updater -Q -N node1 -n changed | grep yes", "node2")
    expect(record(), before, "the ring and the history of db")
    # A node that starts has only the new key, so its return shows that the other one uses it.
    cluster.switch("kill", "node2")
    cluster.until("stonith_admin --history node2 | grep successful")
    cluster.wait_until_online()
