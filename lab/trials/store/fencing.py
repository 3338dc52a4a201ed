"""Two nodes lose the idle one, and its fencing is slow. Holders that keep the rule go on."""
import json
import shlex

from harness.namespaces import lab
from harness.waiting import expect
from store.database import Database
from store.servers import SYSTOLE, Json, Servers, wait

DELAY_SECONDS = 20


def short_leases(servers: Servers, node: str) -> list[Json]:
    done = servers.exec(node, "systole", "cluster", "check", "--local", "--output-as=json")
    return [finding for scope in json.loads(done.stdout)["result"]["scopes"]
            for finding in scope["findings"] if finding["id"] == "lease-time"]


def keep_rule(servers: Servers, database: Database, node: str) -> None:
    """Patroni's default times are too short. The remedy of the check corrects them."""
    remedies = [found["remedy"] for found in short_leases(servers, node)
                if found["remedy"].startswith("patronictl")]
    expect(len(remedies), 1, "findings about Patroni")
    print(f"  {remedies[0]}")
    database.control(*shlex.split(remedies[0])[1:], "--force")
    wait(lambda: not short_leases(servers, node), "leases that keep the rule")


def trial(servers: Servers) -> None:
    expect(len(servers.names), 2, "nodes")
    servers.must("node1", "crm_resource", "-r", "power", "-p", "pcmk_delay_base",
                 "-v", str(DELAY_SECONDS))
    servers.settle()
    database = Database(servers, SYSTOLE)
    database.start()
    primary, idle = database.pair()
    keep_rule(servers, database, primary)
    servers.spawn(primary, "holder", "systole lock kept -- sh -c 'echo holds; sleep infinity'")
    servers.spawn(primary, "short", "systole lock lost --ttl 15 -- sh -c 'echo holds; sleep 999'")
    wait(lambda: all("holds" in servers.output(primary, name) for name in ("holder", "short")),
         "the locks")
    expect([found["found"].split("/")[0] for found in short_leases(servers, primary)],
           ["the lease of lost"], "findings about locks")
    state = "SELECT pg_is_in_recovery(), pg_postmaster_start_time()"
    before = database.sql(primary, state)
    expect((before or "")[:1], "f", "the recovery of the primary")

    lab("kill", idle)
    wait(lambda: "the lease is lost" in servers.output(primary, "short"), "the short lease's end")
    wait(lambda: servers.serves(primary), "the store after the fencing")
    logged = len(servers.output(primary, "patroni"))
    wait(lambda: "the leader with the lock" in servers.output(primary, "patroni")[logged:],
         "a renewal by Patroni")
    expect("demot" in servers.output(primary, "patroni").lower(), False, "a demotion")
    expect(database.sql(primary, state), before, "the primary")
    expect(servers.output(primary, "holder"), "holds\n", "the output of the holder")

    servers.signal(primary, "holder", "TERM")
    database.stop(primary)
    servers.must(primary, "crm_resource", "-r", "power", "-d", "pcmk_delay_base")
