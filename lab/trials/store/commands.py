"""Systole's own commands on the store, and the etcd interface with TLS and users."""
from concurrent.futures import ThreadPoolExecutor

from campaign.lab import LAB, lab
from services.cluster import expect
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


def users(servers: Servers) -> None:
    def restart(element: str) -> None:
        with open(f"{FOLDER}/stack.env", "a") as settings:
            settings.write(f'SYSTOLE_ELEMENTS="{element}"\n')
        lab("stop", "node2")
        wait(lambda: servers.serves("node1"), "the store without a stopped node")
        lab("start", "node2")

    def works(line: str) -> bool:
        return servers.exec("node1", "etcdctl", "--endpoints=https://node2:2379",
                            f"--cacert={FOLDER}/crt", f"--cert={FOLDER}/crt",
                            f"--key={FOLDER}/key", *line.split()).returncode == 0

    servers.script("node2", f"""cd {FOLDER}; umask 077
        openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key \
          -out crt -subj /CN=node2 -addext subjectAltName=DNS:node2
        echo a-long-secret | systole remote account app >accounts""")
    restart(f"<coordination port='2379' address='node2' certificate='{FOLDER}/crt'"
            f" key='{FOLDER}/key' ca='{FOLDER}/crt' accounts='{FOLDER}/accounts'>"
            "<user name='app' prefix='/app/'/></coordination>")
    user = "--user=app:a-long-secret"
    wait(lambda: works(f"{user} put /app/x 1"), "a write with TLS")
    for line in ("get /app/x", "--user=app:wrong get /app/x", f"{user} put /other 1",
                 f"{user} get /app/ --from-key", f"{user} watch /other", f"{user} compaction 2"):
        expect(works(line), False, line)
    restart("<coordination port='2379'/>")


def trial(servers: Servers) -> None:
    for part in (lock, elect, commit, ready, users):
        part(servers)
