"""MariaDB Galera. In the end all nodes lose their power, while one of them lacks rows."""
from harness.client import Client
from harness.promises import check_kept
from harness.web_cluster import WEB
from recipes.site import RecipeSite
from services.service import numbers


class Database:
    def __init__(self, site: RecipeSite) -> None:
        self.site = site

    def query(self, host: str, statement: str) -> str | None:
        return self.site.ask(host, 3306, ["mariadb", "--no-defaults", "-h", host, "-ushop",
                                          "-pshop-secret", "shop", "-Ne", statement])

    def write(self, number: int) -> bool:
        return self.query(WEB, f"INSERT INTO orders VALUES ({number})") is not None

    def check_rows(self, client: Client) -> None:
        """Each node must have them. It first applies what it has received."""
        acknowledged = client.acknowledged()
        for node in self.site.names:
            rows = self.site.must(node, "mariadb", "shop", "-Ne",
                                  "SET wsrep_sync_wait = 1; SELECT number FROM orders")
            check_kept(acknowledged, numbers(rows), f"MariaDB on {node}")
        self.site.note(f"all {len(acknowledged)} acknowledged rows are on each node")


def run(site: RecipeSite) -> None:
    database = Database(site)
    site.follow("Install", "Configure MariaDB", "Add it to the cluster")
    # The address has started on any node, and the switchover must be a real one.
    site.run("systole resource move db-address node3 --wait; systole resource clear db-address")
    with site.watched(database.write) as client:
        with site.fencing(), client.outage("galera, switchover"):
            site.follow("Switch over")
        with site.fencing(), client.outage("galera, a node is drained and returns"):
            site.follow("Work on a node")
        site.check_healthy()
        lose_node(site, client)
        database.check_rows(client)
        lose_process(site, client)
        database.check_rows(client)
        lose_power(site, client, behind="")
        database.check_rows(client)
        # With equal copies the agent prefers the last node.
        lose_power(site, client, behind="node3")
        database.check_rows(client)


def lose_node(site: RecipeSite, client: Client) -> None:
    with site.fencing("node2"), client.outage("galera, failover"):
        site.switch("cut", "node2")
        site.follow("Lose a node")
    with site.fencing(), client.outage("galera, the node returns"):
        site.switch("heal", "node2")
        site.follow("Bring the node back")
        site.check_healthy()
    site.lose_as_forecast(client, "db-address")


def lose_process(site: RecipeSite, client: Client) -> None:
    with site.fencing(), client.outage("galera, the server with the address is killed"):
        site.script(site.with_address()[0], "kill -9 $(cat /run/mysqld/mysqld.pid)")
        site.until("crm_mon -1 | grep -A 1 'Failed Resource Actions' | grep db")
        site.keep_failure("node1")
        site.until("crm_mon -1 | grep 'Promoted: . node1 node2 node3'")
        site.run("systole resource cleanup db --wait")
        site.check_healthy()


def lose_power(site: RecipeSite, client: Client, behind: str) -> None:
    """The node `behind` misses the last rows, and is among the first two that return."""
    if behind:
        site.script(behind, "systemctl stop systole")
        client.await_answers(f"rows that {behind} lacks", 50)
    with client.outage(f"galera, all lose their power{behind and f', {behind} lacks rows'}"):
        site.switch("off", *site.names)
        site.switch("on", *reversed(site.names))
        for node in site.nodes:
            node.await_boot()
        site.follow("Lose the power of all nodes")
    site.check_healthy()
