"""What must hold for pacemaker.service on a node with systole-pacemaker."""
from harness.debian import Node
from harness.waiting import expect

NAMES = ("pacemaker", "systole")
WANTED_AT_BOOT = "ls /etc/systemd/system/multi-user.target.wants | grep -E '^(systole|pacemaker)'"
SUPERVISOR = "systemctl show -P MainPID systole"
PLAY = """cat >play.yml <<'END'
- hosts: localhost
  gather_facts: false
  tasks:
    - service_facts:
    - assert: {that: "ansible_facts.services['pacemaker.service'].state == 'running'"}
    - systemd: {name: pacemaker, enabled: false}
END
ansible-playbook play.yml"""


def printed(node: Node, command: str) -> str:
    """The output of a command whose status is an answer."""
    return " ".join(node.run(f"{{ {command}; }} || true").split())


def expect_unit(node: Node, name: str, state: str) -> None:
    """Both names mean the unit of this name, and lists of units have it in this state."""
    expect(printed(node, "systemctl show -P Id pacemaker systole"),
           f"{name}.service {name}.service", "the unit")
    expect(printed(node, "systemctl show -P SubState systole"), state, "the unit's state")


def expect_enabled(node: Node, name: str) -> None:
    """The unit of this name starts at boot; with an empty name none does."""
    expect(printed(node, WANTED_AT_BOOT), name and f"{name}.service", "what starts at boot")


def try_both_names(node: Node) -> None:
    """The node runs before and afterwards, and is enabled afterwards."""
    for one, other in (NAMES, NAMES[::-1]):
        node.run(f"systemctl disable {one}")
        expect_enabled(node, "")
        expect(printed(node, "systemctl is-enabled pacemaker"), "disabled", "the start at boot")
        node.run(f"systemctl enable {other}")
        expect_enabled(node, "pacemaker")
        node.run(f"systemctl stop {one}")
        expect(printed(node, "pgrep -fa 'Systole[d]'"), "", f"the daemons after a stop of {one}")
        node.run(f"systemctl start {other}")
        expect_unit(node, "pacemaker", "running")


def try_ansible(node: Node) -> None:
    node.run(PLAY)
    expect_enabled(node, "")
    node.run("systemctl enable pacemaker")
