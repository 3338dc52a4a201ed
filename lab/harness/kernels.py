"""The back end for nodes with their own kernels: Debian 12 on User-mode Linux, without KVM.

A node has a watchdog (softdog), a spare disk /dev/sdb, and the shared disk /dev/sdc. A loss of
power drops its page cache. After a reset by the watchdog it stays off until it is switched on.
"""
import os
import re
import shlex
import shutil
import signal
import socketserver
import subprocess
import threading
import time
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path

from harness.commands import TOP, call, in_namespace, run, run_session, say
from harness.debian import NODE_TOOL, unpack
from harness.machines import BOOT_SECONDS, HOST, Machine, Rack, network_of, table
from harness.promises import Event
from harness.software import archive_after, debian_archive, make_packages
from harness.waiting import wait_until

NEEDED = ("corosync, libvotequorum8, resource-agents, pacemaker-resource-agents,"
          " user-mode-linux, udev, kmod, psmisc")
UNWANTED = "pacemaker, pacemaker-cli-utils, bsd-mailx, mailutils, python3-googleapi"
SWITCH_PORT = 623  # known to fence_machine, too
# A node has one slow processor, so it starts only what the trials need.
QUIET = "find /etc/systemd/system/*.target.wants -type l ! -name ssh.service -delete"
PREPARE = r"""
cd /root
dpkg --install systole.deb
install -D -t /usr/lib/ocf/resource.d/lab Ledger Hog
install -t /usr/sbin fence_machine writer ask.py
# The ledger has to outlast a loss of power.
ln -s /dev/console /var/log/ledger
mkdir -p /usr/lib/modules
mv /usr/lib/uml/modules/* /usr/lib/modules
printf '%s\n' '#!/bin/sh' 'ip address add "$address" dev vec0 && ip link set vec0 up' \
  'modprobe softdog nowayout=0 soft_panic=1' 'exec /sbin/init' >/usr/sbin/machine-init
chmod +x /usr/sbin/machine-init
echo 'UsePAM no' >/etc/ssh/sshd_config.d/quick.conf
# The manual has the usual names of the spare disk and the shared disk.
printf 'L /dev/sd%s - - - - ubd%s\n' b b c c >/etc/tmpfiles.d/disks.conf
systemctl --quiet --root=/ mask timers.target getty.target ldconfig.service \
  systemd-udev-trigger.service systemd-logind.service systemd-binfmt.service
rm -rf /etc/hostname /etc/corosync/corosync.conf /var/lib/apt/lists /usr/share/doc ./*.deb
: >/etc/resolv.conf
"""
SSH = ("ControlMaster=auto ControlPersist=600 BatchMode=yes StrictHostKeyChecking=no LogLevel=error"
       " UserKnownHostsFile=/dev/null IdentitiesOnly=yes KexAlgorithms=curve25519-sha256"
       " ConnectTimeout=30 ServerAliveInterval=5 ServerAliveCountMax=12")


def install_system(folder: Path, installations: Sequence[str] = ()) -> Path:
    """Fills a folder with the kernel, a disk with this build's package, and root's key.

    The commands install more packages, whose units stay as Debian has enabled them.
    """
    tree = folder / "tree"
    unpack(archive_after(debian_archive(NEEDED, folder, UNWANTED),
                         "\n".join([QUIET, *installations]), folder), tree)
    make_packages(tree / "root")
    for file in (*(TOP / "lab/agents/kernels").iterdir(), TOP / "lab/agents/Ledger",
                 TOP / "docs/clients/ask.py"):
        shutil.copy(file, tree / "root")
    call(NODE_TOOL, "prepare", str(tree), "sh", "-euc", PREPARE, seconds=900)
    hosts = "".join(f"{address} {name}\n" for name, address, _ in table(9))
    (tree / "etc/hosts").write_text(f"127.0.0.1 localhost\n{hosts}")
    shutil.move(tree / "usr/bin/linux.uml", folder / "kernel")
    call("gcc", "-Wall", "-Wextra", "-Werror", "-O2", "-shared", "-fPIC", "-Wl,-z,now",
         "-o", str(folder / "whole-xstate.so"), str(TOP / "lab/nodes/whole-xstate.c"))
    shutil.copy(tree / "root/.ssh/id_ed25519", folder / "key")
    call("mke2fs", "-q", "-t", "ext4", "-d", str(tree), str(folder / "disk"), "2G")
    shutil.rmtree(tree)
    return folder


class KernelNode(Machine):
    boot_seconds = 400

    def __init__(self, name: str, address: str, system: Path, work: Path) -> None:
        super().__init__(name, address, network_of(work))
        self.system, self.stem = system, work / name
        self.console: list[tuple[float, str]] = []  # each line, with this machine's time
        self.ends: list[float] = []  # of the kernel, for any reason
        self.reader: threading.Thread | None = None

    def install(self) -> None:
        call("cp", "--sparse=always", str(self.system / "disk"), f"{self.stem}.disk")
        call("truncate", "-s", "512M", f"{self.stem}.spare")
        call("ip", "-n", self.network, "tuntap", "add", self.name, "mode", "tap")
        call("ip", "-n", self.network, "link", "set", self.name, "master", "br0", "up")

    def begin(self) -> None:
        number, work = int(self.address[-1]), self.stem.parent
        processors = sorted(os.sched_getaffinity(0))
        # The kernel's processes run three times as fast on one processor. They have a namespace, so
        # that one signal ends them all. Its first process is a shell, which a panic cannot end.
        self.process = process = subprocess.Popen(
            ["ip", "netns", "exec", self.network, "env", "TMPDIR=/dev/shm", "prlimit", "--core=0",
             "taskset", "-c", str(processors[number % len(processors)]),
             "unshare", "--pid", "--fork", "--kill-child", "sh", "-c", '"$@"; exit', "-",
             "env", f"LD_PRELOAD={self.system}/whole-xstate.so",
             self.system / "kernel", "mem=1024M", f"uml_dir={work}", "con=null", "ssl=null",
             "con0=null,fd:1", f"ubd0={self.stem}.disk", f"ubd1={self.stem}.spare",
             f"ubd2c={work}/shared", "root=/dev/ubda", "rootfstype=ext4", "rw",
             f"vec0:transport=tap,gro=1,ifname={self.name},mac=02:00:00:00:00:0{number}",
             f"address={self.address}/24", "init=/usr/sbin/machine-init",
             # These two drivers would reach the watchdog and the files of this machine.
             "initcall_blacklist=harddog_miscdev_init,init_hostfs",
             "loglevel=5", "systemd.show_status=no", f"systemd.hostname={self.name}"],
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
            start_new_session=True)
        known = len(self.console)
        self.reader = threading.Thread(target=self.read_console, args=[process], daemon=True)
        self.reader.start()
        wait_until(lambda: len(self.console) > known, self.boot_seconds, f"{self.name} to come on")

    def read_console(self, process: "subprocess.Popen[bytes]") -> None:
        assert process.stdout
        with process.stdout:
            for line in process.stdout:
                self.console.append((time.time(), line.decode(errors="replace").rstrip()))
        self.ends.append(time.time())
        run(*self.ssh("-O", "exit"))  # fails if there is no connection

    def is_running(self) -> bool:
        """A node is off once its end is recorded, and its connection is closed."""
        return self.reader is not None and self.reader.is_alive()

    def end(self) -> None:
        assert self.process and self.reader
        task = Path(f"/proc/{self.process.pid}/task/{self.process.pid}")
        with suppress(FileNotFoundError, ProcessLookupError):  # the kernel has just ended
            for first in (task / "children").read_text().split():
                os.kill(int(first), signal.SIGKILL)
        wait_until(lambda: not self.is_running(), BOOT_SECONDS, f"the end of {self.name}",
                   "effect", pause=0.01)

    def ssh(self, *options: str) -> list[str]:
        return ["ip", "netns", "exec", self.network, "ssh", "-F", "none", "-S", f"{self.stem}.ssh",
                "-i", str(self.system / "key"), *(f"-o{option}" for option in SSH.split()),
                *options, f"root@{self.address}"]

    def entering(self, *command: str) -> list[str]:
        return [*self.ssh(), shlex.join(command)]

    def printed(self, pattern: str) -> list[tuple[float, re.Match[str]]]:
        """The lines of the console that match, of all boots."""
        return [(at, found) for at, line in list(self.console)
                if (found := re.search(pattern, line))]

    def keep_logs(self, folder: Path) -> None:
        folder.mkdir(parents=True)
        (folder / "console.log").write_text(
            "".join(f"{at:.3f} {line}\n" for at, line in list(self.console)))
        if self.is_on():
            pack = self.entering("sh", "-c", "cd /var/log; journalctl --no-pager >journal.log;"
                                             " tar -c --exclude=./journal --exclude=./ledger .")
            say(run_session("sh", "-c", f'{shlex.join(pack)} | tar -xC "$0"', str(folder),
                            timeout=90).stdout)


class SwitchRequest(socketserver.StreamRequestHandler):
    """One line of fence_machine: a verb and a node."""

    def handle(self) -> None:
        assert isinstance(self.server, NetworkSwitch)
        verb, name = self.rfile.readline().decode().split()
        if verb != "status":
            self.server.rack.switch(verb, name)
        if verb != "status" or self.server.rack.is_on(name):
            self.wfile.write(b"ok\n")


class NetworkSwitch(socketserver.ThreadingTCPServer):
    daemon_threads = True

    def __init__(self, rack: "Kernels") -> None:
        self.rack = rack
        super().__init__((HOST, SWITCH_PORT), SwitchRequest)


class Kernels(Rack[KernelNode]):
    fence_agent = "fence_machine"
    command_seconds = wait_seconds = 600

    def __init__(self, count: int, system: Path, work: Path, client: bool = False) -> None:
        """`system` is the folder of `install_system`. The client is a machine, but no node."""
        super().__init__([KernelNode(name, address, system, work)
                          for name, address, _ in table(count)], work)
        if client:
            self.nodes.append(KernelNode("client", table(count + 1)[-1][1], system, work))
        self.power_switch: NetworkSwitch | None = None

    def start(self) -> None:
        self.connect_host()
        self.power_switch = in_namespace(self.network, lambda: NetworkSwitch(self))
        threading.Thread(target=self.power_switch.serve_forever, daemon=True).start()
        call("truncate", "-s", "512M", str(self.work / "shared"))
        for node in self.nodes:
            node.install()
            node.power("on")
        for node in self.nodes:
            node.await_boot()

    def events(self) -> list[Event]:
        """The ledgers and the ends of all kernels, by this machine's clock."""
        return sorted([
            *(Event(at, node.name, found[2], found[1]) for node in self.nodes
              for at, found in node.printed(r"\d+\.\d{9} (\S+) (start|stop)")),
            *(Event(at, node.name, "power", "") for node in self.nodes for at in node.ends)])

    def down(self) -> None:
        if self.power_switch:
            self.power_switch.shutdown()
            self.power_switch.server_close()
        super().down()
