"""PostgreSQL with Patroni. No command follows a fault: each former primary returns by itself."""
import json
from collections.abc import Iterator
from contextlib import contextmanager

from harness.client import Client
from harness.waiting import expect
from recipes.postgresql import Database
from recipes.site import RecipeSite

SWITCH_SECONDS = 3
CONTROL = "patronictl -c /etc/patroni/config.yml"
HOME = "/var/lib/postgresql/15"
SERVER = f"$(head -n 1 {HOME}/db/postmaster.pid)"


class Pair:
    """The two servers under a client that writes."""

    def __init__(self, site: RecipeSite, database: Database, client: Client) -> None:
        self.site, self.database, self.client = site, database, client

    def primary(self) -> str:
        """Waits until the replica is synchronous, by the primary's own account and by Patroni's."""
        roles: dict[str, str] = {}

        def complete() -> bool:
            listed = self.site.backend.exec("node1", "sh", "-c", f"{CONTROL} list -f json").stdout
            roles.clear()
            roles.update((member["Role"], member["Member"])
                         for member in (json.loads(listed) if listed[:1] == "[" else [])
                         if member["State"] in ("running", "streaming"))
            return ({"Leader", "Sync Standby"} <= roles.keys()
                    and self.database.primaries() == [roles["Leader"]] == self.site.with_address()
                    and self.is_synchronous(roles["Leader"]))

        self.site.wait(complete, "a primary and its synchronous replica")
        return roles["Leader"]

    def is_synchronous(self, primary: str) -> bool:
        return self.site.backend.exec(
            primary, "runuser", "-l", "postgres", "-c",
            "psql -XAtc 'SELECT sync_state FROM pg_stat_replication'").stdout == "sync\n"

    def put_primary_on(self, node: str) -> None:
        if self.primary() != node:
            self.site.follow("Switch over")
        expect(self.primary(), node, "the primary")

    @contextmanager
    def event(self, what: str, primary: str, *fenced: str) -> Iterator[None]:
        """Afterwards the pair is whole, with that primary, all rows and no failure."""
        with self.site.fencing(*fenced), self.client.outage(f"patroni, {what}"):
            yield
            self.site.await_members()
            expect(self.primary(), primary, f"the primary after: {what}")
        self.site.check_healthy()
        self.database.check_rows(self.client)


def run(site: RecipeSite) -> None:
    database = Database(site)
    for node in site.nodes:
        node.switch_seconds = SWITCH_SECONDS
    site.option("fencing-hold-limit", "0")  # the trial has one node fenced three times
    site.follow("Install", "Start the store", "Configure Patroni", "Add it to the cluster")
    with site.watched(database.write) as client:
        pair = Pair(site, database, client)
        lose_nodes(site, pair)
        lose_processes(site, pair)
        work_on_nodes(site, pair)
        fill_disk(site, pair)
        lose_both(site, pair)
    expect(site.run("systole cluster check | grep lease-time || true"), "", "too short leases")


def lose_nodes(site: RecipeSite, pair: Pair) -> None:
    pair.put_primary_on("node1")
    with pair.event("switchover", "node2"):
        site.follow("Switch over")
    with pair.event("the primary's cable is cut", "node1", "node2"):
        site.backend.separate("node1", "node2")
        site.await_fencing("node2")
        site.follow("Lose a node")
    with pair.event("the replica's cable is cut", "node1", "node2"):
        site.backend.separate("node1", "node2")
        site.await_fencing("node2")
    with pair.event("the primary crashes on the node with the delay", "node2", "node1"):
        site.backend.node("node1").crash()
        site.wait(lambda: site.with_address() == ["node2"], "the move of the address")
        site.backend.node("node1").await_boot()
    with pair.event("the primary loses its power", "node1", "node2"):
        site.switch("off", "node2")
        site.wait(lambda: site.with_address() == ["node1"], "the move of the address")
        site.backend.node("node2").await_boot()


def lose_processes(site: RecipeSite, pair: Pair) -> None:
    with pair.event("Patroni is killed", "node1"):
        old = site.run(f"echo {SERVER}").strip()
        site.run("kill -9 $(systemctl show --value -p MainPID patroni)")
        site.until(f"[ {SERVER} != {old} ] && pg_isready")
        site.run("systole resource cleanup db --wait")
    with pair.event("the server is killed", "node2"):
        site.run(f"kill -9 {SERVER}")
        site.wait(lambda: pair.database.primaries() == ["node2"], "the promotion of the replica")
    pair.put_primary_on("node1")


def work_on_nodes(site: RecipeSite, pair: Pair) -> None:
    with pair.event("update", "node2"):
        site.follow("Update the software")
    with pair.event("changed setting", "node2"):
        site.follow("Change a setting")
    for node in site.nodes:
        expect(pair.database.query(node.address, "SHOW max_connections"), "200\n", "the setting")
    with pair.event("reboot", "node1"):
        site.backend.node("node2").power_cycle("systemctl reboot")


def fill_disk(site: RecipeSite, pair: Pair) -> None:
    """Node2 gets a small disk of its own for a while, since the nodes share that of the machine."""
    def without_server(script: str) -> None:
        site.run("systole node standby node2 --wait")
        site.script("node2", script)
        site.run("systole node unstandby node2 --wait")

    without_server(f"mv {HOME} {HOME}.old; mkdir {HOME}; mount -t tmpfs -o size=1g small {HOME}\n"
                   f"cp -a {HOME}.old/. {HOME}; rm -r {HOME}.old")
    pair.put_primary_on("node2")
    with pair.event("the primary's disk is full", "node1"):
        site.script("node2", f"cat /dev/zero 2>&1 >{HOME}/filler | grep 'No space left'")
        site.until("runuser -l postgres -c \"psql -c 'SELECT pg_switch_wal()'\";"
                   " journalctl -u patroni | grep 'No space left'", "node2")
        site.wait(lambda: pair.database.primaries() == ["node1"], "the promotion of the replica")
        site.script("node2", f"rm {HOME}/filler")
    without_server(f"cp -a {HOME} {HOME}.old; umount {HOME}; rmdir {HOME}; mv {HOME}.old {HOME}")


def lose_both(site: RecipeSite, pair: Pair) -> None:
    """First both nodes return, then only the replica."""
    first, second = site.nodes
    pair.put_primary_on("node2")
    with pair.client.outage("patroni, both nodes lose their power"):
        site.power_cycle_all()
        pair.put_primary_on("node2")
    pair.database.check_rows(pair.client)
    with pair.client.outage("patroni, only the replica returns"):
        second.power("off")
        first.power("off")
        first.power("on")
        first.await_boot()
        site.until("systole status | grep 'cluster unblock'")
        site.run("systole cluster unblock --yes")
    with pair.event("the former primary returns", "node1"):
        second.power("on")
        second.await_boot()
