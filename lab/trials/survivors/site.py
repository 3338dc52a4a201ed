"""A cluster of either manager with the promotable agent Writer. Fenced nodes stay off."""
import os
import subprocess
from pathlib import Path

from harness.cluster import Cluster
from harness.commands import LIMIT, must
from harness.configuration import device, pairs
from harness.namespaces import LAB, Namespaces
from harness.waiting import expect, wait_until

ARBITER = "10.77.0.254"
DEVICE = f"device {{\nmodel: net\nvotes: 1\nnet {{\nhost: {ARBITER}\ntls: off\n}}\n}}"
SETTINGS = Path(LAB, "stack/stack.env")
STORE = "SYSTOLE_ELEMENTS='<coordination/>'\n"
TIMEOUT_SECONDS = 20
DATABASE = f"""<clone id='dbs'>
{pairs('meta_attributes', 'dbs', {'promotable': 'true', 'notify': 'true'})}
<primitive id='db' class='ocf' provider='lab' type='Writer'><operations>
<op id='db-primary' name='monitor' interval='2s' role='Promoted' timeout='{TIMEOUT_SECONDS}s'/>
</operations></primitive></clone>"""


class Site(Cluster[Namespaces]):
    repeat_seconds = 1

    def __init__(self) -> None:
        super().__init__(Namespaces())
        self.is_systole = os.environ["STACK"] == "systole"
        self.arbiter: subprocess.Popen[bytes] | None = None
        self.changes = 0

    def start(self, count: int, quorum: str | None = None, delay: int = 0, **options: str) -> None:
        """Starts the nodes. The last one becomes the primary; a fencing takes `delay` seconds."""
        self.backend.start(count, autostart=0, token=3000, quorum=quorum or "")
        if quorum == DEVICE:
            self.start_arbiter()
        self.boot(*self.names)
        self.wait_until_online()
        values = {name.replace("_", "-"): value for name, value in options.items()}
        values |= {"stonith-action": "off", "dc-deadtime": "10s"}
        scores = "".join(
            f"<node id='{number}' uname='node{number}'>"
            f"{pairs('instance_attributes', f'node{number}', {'master-db': f'{number}0'})}</node>"
            for number in range(1, count + 1))
        power = device("fence_lab", self.names, pcmk_delay_base=f"{delay}s")
        self.cibadmin(
            "--modify", "--allow-create", "-o", "configuration", "-X",
            f"<configuration><crm_config>{pairs('cluster_property_set', 'row', values)}"
            f"</crm_config><nodes>{scores}</nodes><resources>{DATABASE}{power}</resources>"
            "</configuration>")
        self.serves(self.names[-1])

    def add_store(self) -> None:
        """Gives Systole's nodes the store for applications. Has to be called before `start`."""
        if self.is_systole:
            SETTINGS.write_text(SETTINGS.read_text() + STORE)

    def start_arbiter(self) -> None:
        must("ip", "-n", "lab-sw", "addr", "add", f"{ARBITER}/24", "dev", "br0")
        self.arbiter = subprocess.Popen(
            ["ip", "netns", "exec", "lab-sw", "corosync-qnetd", "-f", "-s", "off", "-l", ARBITER,
             "-S", f"lock_file={LAB}/run/qnetd.pid,local_socket_file={LAB}/run/qnetd.sock"])

    def boot(self, *nodes: str) -> None:
        stack = os.environ["LAB_STACK"] if self.is_systole else f"{LAB}/lib/stack-pacemaker.sh"
        for node in nodes:
            if not self.backend.is_on(node):
                self.switch("on", node)
            self.must(node, stack, "boot")
            if self.arbiter:
                self.until("corosync-cmapctl -g totem.version", node)
                self.script(node, "mkdir -p /run/corosync-qdevice; corosync-qdevice")

    def shows(self, node: str, text: str) -> None:
        """Waits for a text in Systole's status."""
        if self.is_systole:
            self.until(f'systole status | grep "{text}"', node)
            self.note(f"the status of {node} has '{text}'")

    def serves(self, node: str, members: int = 0) -> None:
        """The node becomes the primary, and its monitor records the members. Nothing has failed."""
        record = Path(self.backend.path(node, "/run/writer-db.members"))
        wanted = members or len(self.up())
        wait_until(lambda: record.exists() and record.read_text().strip() == str(wanted), LIMIT,
                   f"a primary on {node} that has recorded {wanted} members")
        expect("fail-count-db" in self.must(node, "cibadmin", "-Q"), False, "a failure of db")
        self.note(f"{node} is the primary, and has written")

    def change(self, node: str, taken: bool = True) -> str:
        """Sets a new option, and returns its name."""
        self.changes += 1
        name = f"change-{self.changes}"
        result = self.exec(node, "crm_attribute", "-n", name, "-v", node, timeout=LIMIT)
        expect(result.returncode == 0, taken, f"{name} is taken by {node} ({result.stdout})")
        self.note(f"{node} {'takes' if taken else 'refuses'} {name}")
        return name

    def reunite(self, kept: list[str], lost: str = "") -> None:
        """All nodes return, and have these changes."""
        self.boot(*(node for node in self.names if node not in self.up()))
        self.until(f"cibadmin -Q | grep -c 'join=\"member\"' | grep -x {len(self.names)}", "node1")
        for node in self.names:
            cib = self.must(node, "cibadmin", "-Q")
            expect([name for name in [*kept, lost] if f'name="{name}"' in cib], kept, node)
            if not lost:
                expect("#set-aside" in cib, False, "a configuration is set aside")
        self.note(f"all nodes have {kept}" + (f", but not {lost}" if lost else ""))

    def set_aside(self, node: str, change: str) -> None:
        """Systole names a change that has lost, until it is dismissed."""
        if self.is_systole:
            self.shows("node1", f"changes of {node} are set aside")
            self.script(node, f"systole cib aside | grep {change}; systole cib dismiss")
            self.until(f"! systole status | grep 'changes of {node}'", "node1")

    def down(self) -> None:
        if self.arbiter:
            self.arbiter.terminate()
            self.arbiter.wait(LIMIT)
        self.backend.down()
        if self.is_systole:
            SETTINGS.write_text(SETTINGS.read_text().replace(STORE, ""))
