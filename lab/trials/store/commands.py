"""Systole's own commands on the store."""
from concurrent.futures import ThreadPoolExecutor

from harness.namespaces import LAB
from harness.waiting import expect
from store.servers import Servers, wait

FOLDER = f"{LAB}/stack"


def everywhere(servers: Servers, line: str) -> list[int]:
    with ThreadPoolExecutor() as threads:
        return list(threads.map(lambda node: servers.exec(node, "sh", "-c", line).returncode,
                                servers.names))


def lock(servers: Servers) -> None:
    inside = (f"mkdir {FOLDER}/door && echo $SYSTOLE_FENCING_TOKEN >>{FOLDER}/tokens"
              f" && sleep 1 && rmdir {FOLDER}/door && exit 42")
    expect(set(everywhere(servers, f"systole lock door -- sh -c '{inside}'")), {42}, "statuses")
    with open(f"{FOLDER}/tokens") as file:
        tokens = list(map(int, file))
    expect(tokens, sorted(set(tokens)), "tokens")


def elect(servers: Servers) -> None:
    """A leader holds a lock of the kernel. A second one at the same time would fail on it."""
    def terms(node: str) -> int:
        return servers.output(node, "elect").count("leads")

    command = (f"systole elect chair --ttl 6 -- flock --nonblock {FOLDER}/chair"
               " sh -c 'echo leads; sleep infinity'")
    servers.spawn("node1", "elect", command)
    wait(lambda: terms("node1") == 1, "the first leader")
    servers.spawn("node2", "elect", command)
    expect(servers.script("node2", "systole elect chair"), "node1\n", "the leader")
    expect(servers.exec("node2", "systole", "lock", "chair", "--timeout", "1", "true").returncode,
           124, "status of a wait in vain")
    servers.signal("node1", "elect", "STOP")
    wait(lambda: terms("node2") == 1, "the successor of a paused leader")
    servers.signal("node1", "elect", "CONT")
    servers.signal("node2", "elect", "KILL")
    wait(lambda: terms("node1") == 2, "the successor of a killed leader")
    servers.signal("node1", "elect", "TERM")
    servers.script("node2", f"systole lock chair --timeout 4 -- flock -n {FOLDER}/chair true")


def commit(servers: Servers) -> None:
    among = ",".join(servers.names)
    for options, status in (("one", 0), ("one --prepare false", 0), ("two --pre-commit true", 0),
                            ("three --pre-commit '[ $(hostname) = node1 ]'", 1)):
        expect(set(everywhere(servers, f"systole commit {options} --among {among}")), {status},
               f"commit {options}")
    expect(set(everywhere(servers, f"systole commit four --timeout 1 --among {among},absent")),
           {1}, "commit without a participant")


def ready(servers: Servers) -> None:
    servers.spawn("node2", "watch", "systole watch /systole/ready/")
    servers.script("node1", "systole ready --name db -- sh -c 'systole ready --name db &'")
    wait(lambda: "put\t/systole/ready/node1/db" in servers.output("node2", "watch"), "the report")
    expect(servers.exec("node1", "systole", "ready", "--name=db", "--timeout=1", "true")
           .returncode, 124, "status with only an earlier report")
    wait(lambda: "delete\t" in servers.output("node2", "watch"), "its withdrawal")


def shell(servers: Servers) -> None:
    def status(line: str) -> int:
        return servers.exec("node1", "sh", "-c", line).returncode

    def queue() -> int:
        return len(servers.script("node1", "systole watch queue/ --once").splitlines())

    servers.spawn("node1", "holder", "systole lock queue -- sleep infinity")
    wait(lambda: queue() == 1, "the holder")
    expect(status("systole lock queue --timeout 0 -- true"), 124, "a try of a taken lock")
    servers.spawn("node2", "waiter", "systole lock queue --ttl 600 -- true")
    wait(lambda: queue() == 2, "the waiter")
    servers.signal("node2", "waiter", "TERM")
    wait(lambda: queue() == 1, "a terminated waiter to leave")
    servers.signal("node1", "holder", "TERM")
    wait(lambda: queue() == 0, "a terminated holder to leave")
    expect(status("systole lock queue --timeout 0 -- true"), 0, "a try of a free lock")
    asking = "systole lock queue -- sh -c 'stty -echo </dev/tty; exit 42'"
    expect(status(f'script -qec "{asking}" /dev/null'), 42, "a command that sets its terminal")
    expect(status("systole commit one --among node1,other"), 64, "other participants")
    expect(status("systole ready --name slow --timeout 1 -- sleep 600"), 1, "a start that hangs")


def trial(servers: Servers) -> None:
    for part in (lock, elect, commit, ready, shell):
        part(servers)
