"""PostgreSQL. Its nodes lose each other while the client reaches both, and fencing is slow."""
from dataclasses import replace

from harness.client import Client
from harness.promises import check_kept
from harness.waiting import Failure, expect
from harness.web_cluster import WEB
from machines.pages import run_blocks
from recipes.site import RecipeSite
from services.service import numbers

# The primary drops its replica after 10 s, and would then acknowledge rows that only it has.
SWITCH_SECONDS = 18
SYNCHRONOUS = "cibadmin -Q -o nodes | grep 'STREAMING|SYNC' && cibadmin -Q | grep HS:sync"


class Database:
    def __init__(self, site: RecipeSite) -> None:
        self.site = site

    def query(self, host: str, statement: str) -> str | None:
        return self.site.ask(host, 5432, ["/usr/lib/postgresql/15/bin/psql", "-XAtqc", statement,
                                          f"host={host} user=shop password=shop-secret"])

    def write(self, number: int) -> bool:
        return self.query(WEB, f"INSERT INTO orders VALUES ({number})") is not None

    def primaries(self) -> list[str]:
        return [node.name for node in self.site.nodes
                if self.query(node.address, "SELECT pg_is_in_recovery()") == "f\n"]

    def check_rows(self, client: Client) -> None:
        acknowledged = client.acknowledged()
        if (rows := self.query(WEB, "SELECT number FROM orders")) is None:
            raise Failure("the primary does not answer")
        check_kept(acknowledged, numbers(rows), "PostgreSQL")
        self.site.note(f"all {len(acknowledged)} acknowledged rows are there")


def run(site: RecipeSite) -> None:
    database = Database(site)
    for node in site.nodes:
        node.switch_seconds = SWITCH_SECONDS
    site.follow("Install", "Make the primary and the replica", "Add it to the cluster")
    with site.watched(database.write, database.primaries) as client:
        with site.fencing(), client.outage("postgresql, switchover"):
            site.follow("Switch over")
        site.check_healthy()
        database.check_rows(client)
        lose_primary(site, client)
        database.check_rows(client)
        lose_replica(site, client)
        database.check_rows(client)
        crash_node(site, client)
        database.check_rows(client)
        lose_process(site, client)
        database.check_rows(client)
        lose_last_primary(site, client)
        database.check_rows(client)


def split(site: RecipeSite) -> None:
    """Node2 loses the race of the fence devices. It boots with a new cable, and finds node1."""
    site.backend.separate("node1", "node2")
    site.await_fencing("node2")


def lose_primary(site: RecipeSite, client: Client) -> None:
    with site.fencing("node2"), client.outage("postgresql, failover"):
        split(site)
        site.follow("Lose a node")
    # The fencing was slow enough: the old primary had given its replica up.
    site.script("node2", "grep 'walsender.*replication timeout' /var/log/postgresql/*.log")
    site.until("crm_mon -1 | grep 'My data may be inconsistent'")
    site.keep_failure("node1")
    with site.fencing(), client.outage("postgresql, the node returns"):
        site.follow("Bring the node back")
        site.check_healthy()


def lose_replica(site: RecipeSite, client: Client) -> None:
    """The primary must not restart, and the replica returns without help."""
    started = "head -n 3 /var/lib/postgresql/15/main/postmaster.pid"
    before = site.run(started)
    with site.fencing("node2"), client.outage("postgresql, the replica is lost"):
        split(site)
    site.await_members()
    site.until(SYNCHRONOUS)
    site.check_healthy()
    expect(site.run(started), before, "the primary's process")


def crash_node(site: RecipeSite, client: Client) -> None:
    """The primary is now on the node whose fencing is delayed.

    The node keeps its power, so the switch takes as long as in the earlier failovers.
    """
    with site.fencing("node1"), site.forecast(client, "db-address"):
        site.backend.node("node1").crash()
        site.until("crm_mon -1 | grep -w 'Promoted.*node2'", "node2")
    site.backend.node("node1").await_boot()
    with site.fencing():
        run_blocks([replace(block, place="node1") for block in site.page.blocks
                    if block.section.endswith("Bring the node back")], site.nodes)
        site.check_healthy()


def lose_process(site: RecipeSite, client: Client) -> None:
    """The replica takes over at once."""
    with site.fencing(), client.outage("postgresql, the primary's process is killed"):
        site.script("node2", "kill -9 $(head -n 1 /var/lib/postgresql/15/main/postmaster.pid)")
        site.until("crm_mon -1 | grep -w 'Promoted.*node1'")


def lose_last_primary(site: RecipeSite, client: Client) -> None:
    """The server of node2 is still down from its crash."""
    with client.outage("postgresql, both nodes lose their power"):
        site.power_cycle_all()
        site.follow("Start the last primary")
