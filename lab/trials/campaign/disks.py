"""A file system per node for the state of its daemons. It can fill up, refuse writes, or hang."""
import errno
import os
import re
import subprocess
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from harness.commands import output_of, run
from harness.namespaces import LAB
from harness.waiting import Failure

HOME = Path(LAB, "stack", "disks")  # known to stack-systole.sh, too
SIZE = 2 << 30  # bytes; the image is sparse
BLOCK = 4096


def must(*command: str | Path) -> str:
    return output_of(run(*map(str, command)), f"effect: {' '.join(map(str, command))}").strip()


class Disk:
    """The observer mounts the file system too, so its faults outlast a reboot of the node."""

    def __init__(self, node: str) -> None:
        self.node = node
        self.folder = HOME / node
        self.lock = threading.RLock()
        self.frozen = False

    def create(self) -> None:
        image = HOME / f"{self.node}.image"
        self.folder.mkdir(parents=True)
        must("truncate", "-s", str(SIZE), image)
        must("mkfs.ext4", "-q", "-m0", "-E", "lazy_itable_init=1,lazy_journal_init=1", image)
        must("mount", "-o", "loop,noinit_itable", image, self.folder)
        (HOME / f"{self.node}.device").write_text(must("findmnt", "-no", "SOURCE", self.folder))

    def remove(self) -> None:
        """The device goes when the node has unmounted it, too."""
        self.thaw()
        if os.path.ismount(self.folder):
            must("umount", "--lazy", self.folder)

    def write_error(self) -> int:
        """The error number with which a write fails now, or 0."""
        probe = self.folder / "probe"
        try:
            probe.write_bytes(bytes(BLOCK))
            probe.unlink()
        except OSError as error:
            return error.errno or errno.EIO
        return 0

    def fill(self) -> None:
        """Takes all free blocks, also those that were freed since the last call."""
        with open(self.folder / "filling", "ab") as filling:
            size = SIZE
            while size >= BLOCK:
                try:
                    os.posix_fallocate(filling.fileno(), os.fstat(filling.fileno()).st_size, size)
                except OSError as error:
                    if error.errno != errno.ENOSPC:
                        raise
                    size //= 2

    def empty(self) -> None:
        (self.folder / "filling").unlink(missing_ok=True)

    def protect(self, protected: bool) -> None:
        """Makes all files immutable. Unlike a remount, this works while files are open."""
        run("chattr", "-R", "+i" if protected else "-i", str(self.folder))
        if protected:
            # A file may have been renamed meanwhile. ext4 can refuse to set the flag twice.
            listing = run("lsattr", "-R", str(self.folder)).stdout
            for flags, path in re.findall(r"(?m)^([-A-Za-z]+) (/.*)$", listing):
                if "i" not in flags:
                    must("chattr", "+i", path)
        elif self.write_error() == errno.EPERM:
            raise Failure(f"effect: the disk of {self.node} still refuses writes")

    def freeze(self) -> None:
        with self.lock:
            if not self.frozen:
                self.frozen = True
                must("fsfreeze", "--freeze", self.folder)

    def thaw(self) -> None:
        with self.lock:
            if self.frozen:
                self.frozen = False
                must("fsfreeze", "--unfreeze", self.folder)

    def hangs(self) -> bool:
        """Whether a write takes more than a second. The writer ends when the disk is back."""
        writer = subprocess.Popen(["touch", self.folder / "touched"])
        try:
            writer.wait(1)
        except subprocess.TimeoutExpired:
            threading.Thread(target=writer.wait, daemon=True).start()
            return True
        return False

    @contextmanager
    def answering(self) -> Iterator[None]:
        """A process that waits for a frozen disk cannot be killed, so a power switch needs this."""
        with self.lock:
            self.thaw()
            yield
