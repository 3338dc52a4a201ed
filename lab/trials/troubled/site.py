"""PostgreSQL on a shared disk. Both managers accept its CIB; Pacemaker ignores the new options."""
import os
import tempfile
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

from harness.cluster import Cluster
from harness.commands import must
from harness.configuration import group, pairs
from harness.namespaces import POWER_LOG, Namespaces
from harness.waiting import Failure
from services.replicated import postgresql
from services.service import DATA

MOUNT = f"{DATA}/disk"
INTERVAL = 4
MONITOR_TIMEOUT = 10
STOP_TIMEOUT = 20
IGNORED = 2
PAUSE = 2


def operation(owner: str, name: str, interval: int, timeout: int, meta: dict[str, str]) -> str:
    return (f"<op id='{owner}-{name}' name='{name}' interval='{interval}s' timeout='{timeout}s'>"
            f"{pairs('meta_attributes', f'{owner}-{name}', meta)}</op>")


def primitive(name: str, agent: str, parameters: dict[str, str], operations: str) -> str:
    return (f"<primitive id='{name}' class='ocf' provider='heartbeat' type='{agent}'>"
            f"{pairs('instance_attributes', name, parameters)}"
            f"<operations>{operations}</operations></primitive>")


class Site(Cluster[Namespaces]):
    def __init__(self, cleanup: ExitStack) -> None:
        super().__init__(Namespaces(2))
        image = cleanup.enter_context(tempfile.NamedTemporaryFile(prefix="systole-disk-"))
        image.truncate(512 << 20)
        with tempfile.TemporaryDirectory() as content:
            os.chmod(content, 0o755)
            must("install", "-d", "-o", "postgres", f"{content}/db")
            must("runuser", "-u", "postgres", "--", postgresql("initdb"), "--no-sync",
                 "--auth=trust", f"{content}/db")
            must("mkfs.ext4", "-q", "-d", content, image.name)
        self.device = must("losetup", "--find", "--show", image.name).strip()
        cleanup.callback(must, "losetup", "--detach", self.device)

    def configure(self) -> None:
        """The monitor writes, so it needs the disk. The file system kills none of its users."""
        self.set_up()
        for node in self.names:
            self.prepare(node)
        disk = primitive(
            "disk", "Filesystem",
            {"device": self.device, "directory": MOUNT, "fstype": "ext4", "force_unmount": "false"},
            operation("disk", "stop", 0, STOP_TIMEOUT, {"max-fail-restart": "1"}))
        database = primitive(
            "db", "pgsql",
            {"pgctl": postgresql("pg_ctl"), "psql": postgresql("psql"), "pgdata": f"{MOUNT}/db",
             "logfile": "/var/log/postgresql/server.log",
             "monitor_sql": "create temporary table monitored (number int);"},
            operation("db", "monitor", INTERVAL, MONITOR_TIMEOUT,
                      {"max-fail-ignore": str(IGNORED)}))
        self.add(group("shop", disk, database), "")
        self.settle()

    def prepare(self, node: str) -> None:
        number = os.stat(self.device).st_rdev
        self.script(node, f"""mkdir -p {MOUNT}
            install -d -o postgres /run/postgresql /var/log/postgresql
            [ -b {self.device} ] || mknod {self.device} b {os.major(number)} {os.minor(number)}""")

    def servers(self) -> list[str]:
        return [node for node in self.up() if self.backend.listens(node, 5432)]

    def server(self) -> str:
        """The node of the database."""
        found = self.servers()
        if len(found) != 1:
            raise Failure(f"the database runs on {found}")
        return found[0]

    def postmaster(self, node: str) -> str:
        """The process id, as the node counts it."""
        return self.must(node, "head", "-1", f"{MOUNT}/db/postmaster.pid").strip()

    def fencings(self) -> int:
        """As the power switch has recorded them."""
        return Path(POWER_LOG).read_text().count("\treboot\t")

    @contextmanager
    def hanging_disk(self, node: str) -> Iterator[None]:
        self.must(node, "fsfreeze", "--freeze", MOUNT)
        try:
            yield
        finally:
            self.must(node, "fsfreeze", "--unfreeze", MOUNT)

    def occupy_mount(self, node: str) -> str:
        """Starts a process that keeps the mount busy, and returns its id."""
        return self.script(node, f"cd {MOUNT}; setsid sleep 600 >/dev/null 2>&1 </dev/null &"
                                 " echo $!").strip()

    def rejoin(self, node: str) -> None:
        """After its fencing."""
        self.wait_until_online()
        self.prepare(node)
        self.must(node, "crm_resource", "--clear", "-r", "shop-group")
        self.must(node, "crm_resource", "--cleanup")
        self.settle()
