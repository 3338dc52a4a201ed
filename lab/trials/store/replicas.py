"""Replicas that are sick, return, or have lost their journal."""
import threading
import time

from harness.namespaces import lab
from harness.promises import check_kept
from harness.waiting import expect
from store.servers import DATA, Client, Servers, text, wait

STATE = f"{DATA}/systole"
LOG = "/var/log/pacemaker/systole/coordination.log"
# The store needs 2 s. The rest allows for a machine whose processors carry all nodes.
PAUSE_SECONDS = 5
FORMAT = 3  # of the journal


class Writer:
    """Writes new keys on one node while it is open, and remembers the acknowledged ones."""

    def __init__(self, node: str) -> None:
        self.client = Client(node)
        self.prefix = f"/written/{time.time_ns()}/"
        self.acknowledged: set[str] = set()
        self.longest_pause = 0.0
        self.failed = 0
        self.running = True
        self.thread = threading.Thread(target=self.write, daemon=True)

    def __enter__(self) -> "Writer":
        self.thread.start()
        self.proceed()
        return self

    def __exit__(self, *_: object) -> None:
        self.running = False
        self.thread.join()

    def write(self) -> None:
        last = time.monotonic()
        while self.running:
            key = text(f"{self.prefix}{time.time_ns()}")
            if "error" in self.client.call("kv/put", {"key": key}):
                self.failed += 1
            else:
                self.acknowledged.add(key)
                self.longest_pause = max(self.longest_pause, time.monotonic() - last)
                last = time.monotonic()
            time.sleep(0.05)

    def proceed(self) -> None:
        goal = len(self.acknowledged) + 10
        wait(lambda: len(self.acknowledged) >= goal, f"writes on {self.client.node}")

    def check(self, servers: Servers, what: str, pause: float = PAUSE_SECONDS) -> None:
        print(f"  {what}: longest pause {self.longest_pause:.1f} s, {self.failed} writes failed")
        keys = {"key": text(self.prefix), "range_end": text(self.prefix + "~")}
        for node in servers.names:
            found = {pair["key"] for pair in Client(node).call("kv/range", keys).get("kvs", [])}
            check_kept(self.acknowledged, found, node)
        expect(self.longest_pause < pause, True, f"a pause below {pause} s")


def put(node: str, key: str, value: str) -> int:
    answer = Client(node).call("kv/put", {"key": text(key), "value": text(value)})
    expect(answer.get("error"), None, f"a write on {node}")
    return int(answer["header"]["revision"])


def get(node: str, key: str, serializable: bool = False) -> list[str]:
    answer = Client(node).call("kv/range", {"key": text(key), "serializable": serializable})
    return [pair["value"] for pair in answer.get("kvs", [])]


def store_pid(servers: Servers, node: str) -> str:
    return servers.must(node, "pgrep", "-f", "Systoled coordination").strip()


def hang_disk(servers: Servers, node: str) -> None:
    """Holds each fdatasync of the journal until repair_disk."""
    tasks = f"/proc/{store_pid(servers, node)}/task"
    thread = servers.script(node, f"grep -l store-journal {tasks}/*/comm").split("/")[4]
    servers.spawn(node, "strace", "strace -qq -o /dev/null -e trace=fdatasync"
                                  f" -e inject=fdatasync:delay_enter=600s -p {thread}")


def repair_disk(servers: Servers, node: str) -> None:
    servers.signal(node, "strace", "KILL")


def wait_for_log(servers: Servers, node: str, words: str) -> None:
    wait(lambda: words in servers.exec(node, "tail", "-n", "3", LOG).stdout,
         f"'{words}' in the log of {node}")


def accept(servers: Servers, node: str) -> None:
    wait_for_log(servers, node, "systole store accept")
    expect(servers.serves(node), False, "service without consent")
    wait(lambda: servers.exec(node, "systole", "store", "accept").returncode == 0, "the consent")


def cold_start(servers: Servers) -> None:
    """All nodes lose their power, and only the first returns."""
    first, *others = servers.names
    before = put(first, "/precious", "data")
    servers.must(first, "crm_attribute", "-n", "stonith-action", "-v", "off")
    for node in servers.names:
        lab("off", node)
    lab("on", first)
    quorum = ("corosync-cmapctl -s quorum.cancel_wait_for_all u8 1" if len(others) == 1
              else "corosync-quorumtool -e 1")
    wait(lambda: servers.exec(first, "sh", "-c", quorum).returncode == 0, "quorum")
    wait(lambda: get(first, "/precious", serializable=True) == [text("data")], "the local copy")
    accept(servers, first)
    expect(get(first, "/precious"), [text("data")], "the key after the consent")
    expect(put(first, "/precious", "more") > before + 10**9, True, "a jump of the revision")
    for node in others:
        lab("on", node)
    servers.wait_until_serving()
    expect(get(others[0], "/precious"), [text("more")], "the key on a node that has returned")
    servers.must(first, "crm_attribute", "-n", "stonith-action", "-D")


def replaced_node(servers: Servers) -> None:
    """The last node is away while the others go on. Then these lose their journals."""
    *others, last = servers.names
    put(last, "/leader", "old")
    lab("stop", last)
    wait(lambda: servers.serves(others[0]), "the store without the last node")
    before = put(others[0], "/leader", "new")
    for node in others:
        lab("stop", node)
        servers.must(node, "rm", "-r", f"{STATE}/coordination")
    for node in reversed(servers.names):
        lab("start", node)
    accept(servers, last)
    servers.wait_until_serving()
    expect(get(others[0], "/leader"), [text("old")], "the accepted copy")
    token = servers.must(last, "systole", "lock", "job", "--", "printenv", "SYSTOLE_FENCING_TOKEN")
    expect(int(token) > before + 10**9, True, f"a token far above {before}: {token}")


def hung_disk(servers: Servers) -> None:
    """The disk of the leader hangs, and then that of another node."""
    for sick, healthy in (servers.names[:2], servers.names[1::-1]):
        with Writer(healthy) as writer:
            hang_disk(servers, sick)
            wait_for_log(servers, sick, "check the disk")
            writer.proceed()
            repair_disk(servers, sick)
            servers.wait_until_serving()
            writer.proceed()
        writer.check(servers, f"the disk of {sick} hangs")


def paused_leader(servers: Servers) -> None:
    """Needs three nodes. A holder on another node keeps its lock."""
    leader, second, third = servers.names[:3]
    servers.spawn(third, "holder", "systole lock job -- sh -c 'echo held; sleep 20; echo kept'")
    wait(lambda: "held" in servers.output(third, "holder"), "the lock")
    pid = store_pid(servers, leader)
    with Writer(second) as writer:
        servers.must(leader, "kill", "-STOP", pid)
        wait(lambda: "kept" in servers.output(third, "holder"), "the end of the holder")
        servers.must(leader, "kill", "-CONT", pid)
        servers.wait_until_serving()
        writer.proceed()
    writer.check(servers, "the leader is paused")


def paused_peer(servers: Servers) -> None:
    """Either process of two is stopped. Its supervisor ends it, and the other goes on."""
    for paused, other in (servers.names, servers.names[::-1]):
        pid = store_pid(servers, paused)
        with Writer(other) as writer:
            servers.must(paused, "kill", "-STOP", pid)
            writer.proceed()
            servers.wait_until_serving()
            writer.proceed()
        expect(store_pid(servers, paused) != pid, True, "a new process")
        writer.check(servers, f"the process on {paused} is paused")


def rejoin(servers: Servers) -> None:
    """A node returns after a few writes, and after more than the others keep in memory."""
    first, last = servers.names[0], servers.names[-1]
    for count in (3, 60):
        lab("stop", last)
        wait(lambda: servers.serves(first), "the store without the last node")
        for number in range(count):
            put(first, f"/big/{number}", "x" * 10**6)
        with Writer(first) as writer:
            lab("start", last)
            servers.wait_until_serving()
            writer.proceed()
        writer.check(servers, f"a node returns and lacks {count} MB")
        expect(writer.failed, 0, "failed writes")
    Client(first).call("kv/deleterange", {"key": text("/big/"), "range_end": text("/big0")})


def journal_format(servers: Servers, node: str) -> int:
    return int(servers.script(node, f"head -n 1 {STATE}/coordination/journal").split()[-1])


def runs_release(servers: Servers, node: str) -> bool:
    return "/stack/release/" in servers.must(node, "pgrep", "--list-full", "java")


def upgrade(servers: Servers) -> None:
    """The nodes run a release, and change to this build one by one under writes."""
    # Replicas that write format 1 share no term with later ones.
    serving = any if journal_format(servers, servers.names[0]) == 1 else all
    before = put(servers.names[0], "/released", "kept")
    lease = Client(servers.names[0]).call("lease/grant", {"TTL": 900})["ID"]
    with Writer(servers.names[0]) as first, Writer(servers.names[-1]) as last:
        for node in servers.names:
            expect(runs_release(servers, node), True, f"the release on {node}")
            lab("stop", node)
            servers.must(node, "touch", f"{DATA}/upgraded")
            lab("start", node)
            servers.wait_until_online()
            wait(lambda: serving(map(servers.serves, servers.names)), f"the store after {node}")
            expect(runs_release(servers, node), False, f"the release on {node} after its restart")
            expect(journal_format(servers, node), FORMAT, f"the journal on {node}")
        servers.wait_until_serving()
        wait(lambda: servers.members(servers.names[0]) == servers.names, "the members")
        first.proceed()
        last.proceed()
    for writer in (first, last):
        writer.check(servers, f"the upgrade, on {writer.client.node}", 300)
        expect(get(writer.client.node, "/released"), [text("kept")], "a key of the release")
    left = Client(servers.names[-1]).call("lease/timetolive", {"ID": lease})
    expect(left.get("grantedTTL"), "900", "a lease of the release")
    expect(put(servers.names[0], "/released", "new") < before + 10**6, True, "no jump")
