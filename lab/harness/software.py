"""What the machines are installed from: a clean Debian, and the packages of this build."""
import fcntl
import hashlib
import os
import shutil
import tempfile
from collections.abc import Callable
from pathlib import Path

from harness.commands import COMMAND_SECONDS, call, say
from harness.debian import NODE_TOOL, unpack

CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "systole"
DEBIAN = os.environ.get("SYSTOLE_DEBIAN") or "12"  # the release; debian-node reads it too
INSTALLATION_SECONDS = 5 * COMMAND_SECONDS
# Runs in a tree before it is copied: root logs in from node to node, and ipmitool is the test's.
PREPARATION = """
apt-get update -qq
apt-get satisfy -y -qq "$@"
mkdir -p -m 700 /root/.ssh
ssh-keygen -q -t ed25519 -N '' -f /root/.ssh/id_ed25519
cp /root/.ssh/id_ed25519.pub /root/.ssh/authorized_keys
echo "* $(cat /etc/ssh/ssh_host_ed25519_key.pub)" >/root/.ssh/known_hosts
dpkg-divert --local --rename --add /usr/bin/ipmitool
apt-get clean
"""


def cached(name: str, make: Callable[[Path], object]) -> Path:
    """A file that is made once. A trial that needs it meanwhile waits for it."""
    file = CACHE / name
    file.parent.mkdir(parents=True, exist_ok=True)
    with open(f"{file}.lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not file.exists():
            say(f"making {file}, which is kept for the next time")
            make(Path(f"{file}.new"))
            os.replace(f"{file}.new", file)
    return file


def pack(tree: Path, archive: Path) -> None:
    call("tar", "-cf", str(archive), "-C", str(tree), ".")
    shutil.rmtree(tree)


def debian_archive(needed: str, work: Path, without: str = "") -> Path:
    """A clean Debian with the packages that are needed."""
    wishes = [needed, f"Conflicts: {without}"] if without else [needed]
    tree = work / "debian"

    def bootstrap(archive: Path) -> None:
        call(NODE_TOOL, "tree", str(tree), "openssh-server", seconds=INSTALLATION_SECONDS)
        pack(tree, archive)

    def install(archive: Path) -> None:
        unpack(cached(f"debian/bare-{DEBIAN}.tar", bootstrap), tree)
        call(NODE_TOOL, "prepare", str(tree), "sh", "-euc", PREPARATION, "prepare", *wishes,
             seconds=INSTALLATION_SECONDS)
        pack(tree, archive)

    key = hashlib.sha256((needed + without + PREPARATION).encode()).hexdigest()[:12]
    return cached(f"debian/{DEBIAN}-{key}.tar", install)


def archive_after(base: Path, script: str, work: Path) -> Path:
    """The Debian of another archive, after a script that may install packages."""
    def install(archive: Path) -> None:
        tree = work / "debian"
        unpack(base, tree)
        call(NODE_TOOL, "prepare", str(tree), "sh", "-euc",
             f"apt-get update -qq\n{script}\napt-get clean", seconds=INSTALLATION_SECONDS)
        pack(tree, archive)

    key = hashlib.sha256((base.name + script).encode()).hexdigest()[:12]
    return cached(f"debian/{key}.tar", install)


def make_packages(folder: Path, rpm: bool = False, name: bool = False) -> list[Path]:
    """Puts systole.deb, systole-pacemaker.deb and on request systole.rpm into a folder.

    With `name` it adds pacemaker.deb, and the two RPMs that stand in for Pacemaker's.
    SYSTOLE_PACKAGES names a folder in which ci/package or ci/release has made them already.
    """
    names = {f"systole_*_{call('dpkg', '--print-architecture').strip()}.deb": "systole.deb",
             "systole-pacemaker_*.deb": "systole-pacemaker.deb"}
    if rpm:
        names[f"systole-[0-9]*.{os.uname().machine}.rpm"] = "systole.rpm"
    if name:
        names["pacemaker_*.deb"] = "pacemaker.deb"
    if name and rpm:
        names |= {f"{one}-[0-9]*.rpm": f"{one}.rpm" for one in ("systole-pacemaker", "pacemaker")}
    with tempfile.TemporaryDirectory() as scratch:
        source = os.environ.get("SYSTOLE_PACKAGES") or scratch
        if source == scratch:
            call("ci/package", "--out", scratch, "deb", *(["rpm"] if rpm else []),
                 seconds=INSTALLATION_SECONDS)
        return [Path(shutil.copy(max(Path(source).glob(pattern)), folder / file))
                for pattern, file in names.items()]
