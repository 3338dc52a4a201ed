"""The rows of the table in docs/operate/lost-nodes.md, with the results of both managers."""
import pytest

from harness.plugin import use
from survivors.site import DEVICE, TIMEOUT_SECONDS, Site

SLOW = TIMEOUT_SECONDS + 15
CANCEL_WAIT = "corosync-cmapctl -s quorum.cancel_wait_for_all u8 1"
STORE_SERVES = "Store: serves"
HAS_DC = "cibadmin -Q | grep 'join=\"member\"'"


@pytest.fixture
def site(request: pytest.FixtureRequest) -> Site:
    made = Site()
    use(request, made.backend)
    request.addfinalizer(made.down)
    return made


def lose(site: Site, *nodes: str) -> str:
    """The last survivor becomes the primary, and takes a change."""
    site.switch("off", *nodes)
    site.serves(site.up()[-1])
    return site.change(site.up()[0])


def power_cycle(site: Site) -> None:
    survivors = site.up()
    if not site.is_systole:
        # Pacemaker acknowledges a change before it has written it.
        site.until(f"grep change-{site.changes} /var/lib/pacemaker/cib/cib.xml", survivors[0])
    site.switch("off", *survivors)
    site.boot(*survivors)


def reboot(site: Site, quorum: str = "true") -> str:
    survivors = site.up()
    power_cycle(site)
    site.until(quorum, survivors[0])
    site.serves(survivors[-1])
    return site.change(survivors[0])


def unblock(site: Site, node: str, quorum: str) -> None:
    """With Pacemaker, the command `quorum` gives quorum after the confirmations."""
    site.until(HAS_DC, node)
    site.shows(node, "systole cluster unblock")
    site.change(node, taken=not site.is_systole)
    confirmations = "".join(f"stonith_admin --confirm {absent}; "
                            for absent in site.names if absent not in site.up())
    site.script(node, "systole cluster unblock -y" if site.is_systole else confirmations + quorum)
    site.serves(node)


def test_two_node(site: Site) -> None:
    site.start(2)
    site.reunite([lose(site, "node2")])


def test_slow_fencing(site: Site) -> None:
    site.start(2, delay=SLOW)
    site.switch("off", "node1")
    site.shows("node2", "on node2: monitor of db")
    site.serves("node2")
    site.reunite([site.change("node2")])


def test_changes_before_fencing(site: Site) -> None:
    site.start(2, delay=SLOW, changes_before_fencing="true")
    change = lose(site, "node1")
    site.script("node2", "crm_mon -1 | grep UNCLEAN")
    site.until("crm_mon -1 | grep OFFLINE", "node2")
    site.reunite([change])


def test_no_fencing(site: Site) -> None:
    site.start(2, stonith_enabled="false")
    site.reunite([lose(site, "node2")])


def test_split_without_fencing(site: Site) -> None:
    site.start(2, stonith_enabled="false")
    site.switch("cut", "node2")
    for node in site.names:
        site.serves(node, members=1)
    lost, kept = site.change("node2"), [site.change("node1") for _ in range(3)]
    site.switch("heal", "node2")
    site.reunite(kept, lost)
    site.set_aside("node2", lost)


def test_power_cut(site: Site) -> None:
    site.add_store()
    site.start(2)
    site.shows("node1", STORE_SERVES)
    site.switch("off", *site.names)
    site.boot("node1")
    unblock(site, "node1", CANCEL_WAIT)
    site.shows("node1", STORE_SERVES)
    site.reunite([site.change("node1")])


def test_quorum_device(site: Site) -> None:
    site.start(2, DEVICE)
    site.reunite([lose(site, "node2"), reboot(site)])


def test_fenced_half_returns(site: Site) -> None:
    site.start(2, DEVICE)
    lost = lose(site, "node2")
    site.switch("off", "node1")
    site.boot("node2")
    site.shows("node2", "on node2: promote of db")
    unblock(site, "node2", "true")
    site.reunite([site.change("node2") for _ in range(3)], lost)
    site.set_aside("node1", lost)


def test_tie_breaker(site: Site) -> None:
    site.start(4, "auto_tie_breaker: 1")
    # Corosync breaks a tie only for nodes that had quorum before it.
    quorum = "corosync-quorumtool | grep 'Nodes: *2' && corosync-quorumtool -e 2"
    site.reunite([lose(site, "node3", "node4"), reboot(site, quorum)])


def test_last_man_standing(site: Site) -> None:
    site.start(4, "last_man_standing: 1\nlast_man_standing_window: 2000\nwait_for_all: 1")
    first = lose(site, "node4")
    site.until("corosync-quorumtool | grep 'Expected votes: *3'", "node1")
    site.reunite([first, lose(site, "node3")])


def lose_majority(site: Site) -> None:
    site.start(3, "wait_for_all: 1")
    site.switch("off", "node2", "node3")
    site.until("[ ! -e /run/writer-db ]", "node1")


def test_lowered_votes(site: Site) -> None:
    lose_majority(site)
    site.script("node1", "corosync-quorumtool -e 1")
    site.serves("node1")
    site.reunite([site.change("node1")])


def test_lost_site(site: Site) -> None:
    site.add_store()
    lose_majority(site)
    unblock(site, "node1", "corosync-quorumtool -e 1")
    site.shows("node1", STORE_SERVES)
    first = site.change("node1")
    power_cycle(site)
    unblock(site, "node1", f"{CANCEL_WAIT}; corosync-quorumtool -e 1")
    site.reunite([first, site.change("node1")])
    site.shows("node3", STORE_SERVES)


def test_quorum_ignored(site: Site) -> None:
    site.start(3, no_quorum_policy="ignore")
    site.reunite([lose(site, "node2", "node3"), reboot(site)])
