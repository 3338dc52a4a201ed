"""The etcd interface as etcd's own clients use it."""
import os
import subprocess
from collections.abc import Sequence
from pathlib import Path

from harness.commands import LIMIT, must, run
from harness.namespaces import LAB, lab
from harness.waiting import Failure, expect
from store.servers import SYSTOLE, Servers, wait

FOLDER = f"{LAB}/stack"
PATIENT = ("--dial-timeout=30s", "--command-timeout=30s")


def in_network(node: str, *command: str) -> list[str]:
    return ["nsenter", f"--net=/run/netns/lab-{node}", *command]


def etcdctl(node: str, *words: str) -> list[str]:
    return in_network(node, os.environ.get("ETCDCTL", "etcdctl"), *PATIENT, *words)


def jobs(servers: Servers) -> None:
    """The commands of monitoring and backup jobs."""
    for line in ("endpoint health", "endpoint status", "member list", "alarm list", "defrag",
                 f"snapshot save {FOLDER}/snapshot"):
        must(*etcdctl("node1", *line.split()))
    must(*etcdctl("node1", "put", "/hashed", "x"))
    wait(lambda: len({must(*etcdctl(node, "endpoint", "hashkv")) for node in servers.names}) == 1,
         "the same hash on all nodes")


def burst(_: Servers) -> None:
    """So many calls end at once on one connection that their answers fill its buffer."""
    request = Path(FOLDER, "grant")
    request.write_bytes(b"\0\0\0\0\2\x08\2")  # a lease of 2 s
    report = must(*in_network(
        "node1", "h2load", "--requests=6000", "--max-concurrent-streams=1000", f"--data={request}",
        "--header=content-type: application/grpc",
        f"http://127.0.0.1:{SYSTOLE}/etcdserverpb.Lease/LeaseGrant"))
    expect("6000 succeeded" in report, True, f"all answers in {report}")


def no_quorum(servers: Servers) -> None:
    """A node that is cut off and not fenced ends its watches, and still has its keys."""
    servers.must("node1", "crm_attribute", "-n", "stonith-enabled", "-v", "false")
    must(*etcdctl("node3", "put", "/kept", "before"))
    with subprocess.Popen(etcdctl("node3", "watch", "/watched"), text=True,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as watch:
        try:
            wait(lambda: "watcher_total 1" in must(*in_network(
                "node3", "curl", "--silent", "--noproxy", "*", f"127.0.0.1:{SYSTOLE}/metrics")),
                "the watch")
            lab("cut", "node3")
            wait(lambda: watch.poll() is not None, "the end of the watch")
        finally:
            watch.kill()
        expect("no leader" in watch.communicate()[0], True, "the reason for the end")
    expect(must(*etcdctl("node3", "get", "/kept", "--consistency=s")), "/kept\nbefore\n",
           "a serializable read")
    lab("heal", "node3")
    servers.wait_until_serving()
    servers.must("node1", "crm_attribute", "-n", "stonith-enabled", "-D")


def restart(servers: Servers, nodes: Sequence[str], element: str) -> None:
    with open(f"{FOLDER}/stack.env", "a") as settings:
        settings.write(f'SYSTOLE_ELEMENTS="{element}"\n')
    for node in nodes:
        lab("stop", node, timeout=LIMIT)
        lab("start", node)
        wait(lambda: servers.backend.listens(node, SYSTOLE) and servers.serves("node1"),
             "the store")
        servers.wait_until_online()


def logins(servers: Servers) -> None:
    """The client names two nodes, and alternates between them."""
    def works(certificate: str, line: str) -> bool:
        return run(*etcdctl("node1", "--endpoints=https://10.77.0.2:2379,https://10.77.0.3:2379",
                            f"--cacert={FOLDER}/node.crt", f"--cert={FOLDER}/{certificate}.crt",
                            f"--key={FOLDER}/{certificate}.key", *line.split())).returncode == 0

    new = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes"
    servers.script("node2", f"""cd {FOLDER}; umask 077
        {new} -keyout node.key -out node.crt -subj /CN=app \
          -addext subjectAltName=IP:10.77.0.2,IP:10.77.0.3
        {new} -keyout job.key -out job.crt -subj /O=lab/CN=job -CA node.crt -CAkey node.key
        echo a-long-secret | systole remote account app >accounts""")
    restart(servers, ["node2", "node3"],
            f"<coordination port='2379' address='0.0.0.0' certificate='{FOLDER}/node.crt'"
            f" key='{FOLDER}/node.key' ca='{FOLDER}/node.crt' accounts='{FOLDER}/accounts'>"
            "<user name='app' prefix='/app/'/>"
            "<user name='job' prefix='/job/' login='certificate'/></coordination>")
    user = "--user=app:a-long-secret"
    wait(lambda: works("node", f"{user} endpoint status") and works("node", f"{user} put /app/x 1"),
         "a write with TLS")
    for _ in range(3):
        expect(works("node", f"{user} lock /app/job -- true"), True, "a lock on two endpoints")
    expect(works("job", "lock /job/own -- true"), True, "a login by certificate")
    expect(works("job", "get /app/x"), False, "another user's key")
    for line in ("get /app/x", "--user=app:wrong get /app/x", f"{user} put /other 1",
                 f"{user} get /app/ --from-key", f"{user} watch /other", f"{user} defrag"):
        expect(works("node", line), False, line)
    restart(servers, ["node2", "node3"], "<coordination port='2379'/>")


def trial(servers: Servers) -> None:
    expect(len(servers.names), 3, "nodes of this trial")
    for part in (jobs, burst, logins, no_quorum):
        part(servers)


def jetcd(_: Servers) -> None:
    if "JETCD_CLASS_PATH" not in os.environ:
        raise Failure("set JETCD_CLASS_PATH to the jars of io.etcd:jetcd-core and its dependencies")
    must(*in_network("node1", f"{os.environ['JAVA_HOME']}/bin/java", "-cp",
                     os.environ["JETCD_CLASS_PATH"], str(Path(__file__).with_name("Jetcd.java")),
                     f"http://127.0.0.1:{SYSTOLE}"))
