"""Services whose data is on a disk that all nodes can mount."""
import os
import tempfile
from contextlib import ExitStack
from pathlib import Path

from harness.commands import must
from harness.configuration import address, group, primitive
from harness.namespaces import ADDRESS
from services.service import DATA, Service, numbers, request

MOUNT = f"{DATA}/disk"

MARIADB = f"""[mysqld]
bind-address = 0.0.0.0
skip-name-resolve
max-connect-errors = 1000000
innodb-log-file-size = 16M
init-file = {DATA}/mariadb.sql
"""

SCHEMA = """CREATE DATABASE IF NOT EXISTS trial;
CREATE TABLE IF NOT EXISTS trial.writes (number INT);
GRANT ALL ON trial.* TO client IDENTIFIED BY 'client';
"""


class Filesystem(Service):
    title = "`Filesystem` on a loop device"
    packages: tuple[str, ...] = ("e2fsprogs", "kmod", "psmisc")
    device = ""

    def create(self, cleanup: ExitStack) -> None:
        image = cleanup.enter_context(tempfile.NamedTemporaryFile(prefix="systole-disk-"))
        image.truncate(512 << 20)
        with tempfile.TemporaryDirectory() as content:
            os.chmod(content, 0o755)
            self.fill(content)
            must("mkfs.ext4", "-q", "-d", content, image.name)
        self.device = must("losetup", "--find", "--show", image.name).strip()
        cleanup.callback(must, "losetup", "--detach", self.device)

    def fill(self, folder: str) -> None:
        """Makes the first content of the disk."""
        Path(folder, "writes").touch()

    def boot(self, node: str) -> None:
        number = os.stat(self.device).st_rdev
        self.cluster.script(node, f"mkdir -p {MOUNT}; [ -b {self.device} ] ||"
                                  f" mknod {self.device} b {os.major(number)} {os.minor(number)}")

    def resources(self) -> str:
        return primitive("disk", "Filesystem",
                         {"device": self.device, "directory": MOUNT, "fstype": "ext4"})

    def serves(self, node: str) -> bool:
        return f" {MOUNT} " in self.cluster.backend.kernel_table(node, "mounts")

    def write(self, number: int) -> bool:
        append = f"echo {number} | dd of={MOUNT}/writes oflag=append conv=nocreat,notrunc,fsync"
        # A client reaches no node whose cable is cut.
        script = f"grep -q 1 /sys/class/net/eth0/carrier && {append}"
        return any(self.cluster.exec(node, "sh", "-c", script).returncode == 0
                   for node in self.servers())

    def lost(self, acknowledged: set[int]) -> set[int]:
        stored = self.cluster.must(self.servers()[0], "cat", f"{MOUNT}/writes")
        return acknowledged - numbers(stored)


class MariaDb(Filesystem):
    title = "MariaDB (`mysql`) on `Filesystem`"
    packages = (*Filesystem.packages, "mariadb-server")
    client = ("mariadb", "--no-defaults", "-h", ADDRESS, "-uclient", "-pclient", "-N", "-e")

    def fill(self, folder: str) -> None:
        must("mariadb-install-db", "--no-defaults", "--user=mysql", f"--datadir={folder}/data",
             "--skip-name-resolve", "--innodb-log-file-size=16M")

    def boot(self, node: str) -> None:
        super().boot(node)
        self.cluster.must(node, "install", "-d", "-o", "mysql", "/var/log/mysql", "/run/mysqld")
        Path(self.cluster.backend.path(node, f"{DATA}/mariadb.cnf")).write_text(MARIADB)
        Path(self.cluster.backend.path(node, f"{DATA}/mariadb.sql")).write_text(SCHEMA)

    def resources(self) -> str:
        parameters = {"config": f"{DATA}/mariadb.cnf", "datadir": f"{MOUNT}/data"}
        return group("mariadb", super().resources(), address("mariadb", ADDRESS),
                     primitive("mariadb", "mysql", parameters))

    def write(self, number: int) -> bool:
        insert = f"INSERT INTO trial.writes VALUES ({number})"
        return request(3306, *self.client, insert) is not None

    def lost(self, acknowledged: set[int]) -> set[int]:
        return acknowledged - numbers(must(*self.client, "SELECT number FROM trial.writes"))
