"""The life of the RPMs beside Pacemaker's and in their place, with all dependencies checked."""
from dataclasses import dataclass

from harness.debian import Node
from harness.waiting import Failure, expect
from packaged.files import expect_files, rpm_files
from packaged.unit import expect_enabled, expect_unit, printed

SHARED_PATHS = "/usr/lib/systole/libexec/shared-paths"
COMMAND = "/usr/sbin/crm_attribute"
THEIR_CHANGED_FILES = "rpm --verify pacemaker pacemaker-cli pacemaker-schemas | grep -v ' c /etc/'"


@dataclass(frozen=True)
class Manager:
    """The commands of a package manager. `replace` may remove packages that conflict."""

    install: str
    replace: str
    remove: str
    older: str = ""  # the option that lets it install an older version


DNF_COMMAND = "dnf -y --releasever=9 --disablerepo='*' --nogpgcheck"
ZYPPER_COMMAND = "zypper --non-interactive --no-gpg-checks"
DNF = Manager(f"{DNF_COMMAND} install", f"{DNF_COMMAND} install --allowerasing",
              f"{DNF_COMMAND} remove")
ZYPPER = Manager(f"{ZYPPER_COMMAND} install", f"{ZYPPER_COMMAND} install --force-resolution",
                 f"{ZYPPER_COMMAND} remove", "--oldpackage")


def expect_refusal(node: Node, command: str, reason: str) -> None:
    output = printed(node, f"{command} 2>&1 && echo ACCEPTED")
    if "ACCEPTED" in output or reason not in output:
        raise Failure(f"`{command}` was not refused for '{reason}': {output}")


def expect_ours(node: Node) -> None:
    expect(printed(node, f"{SHARED_PATHS} check; readlink {COMMAND}"),
           f"/usr/lib/systole/rootfs{COMMAND}", "the shared paths")


def beside_pacemaker(node: Node, manager: Manager, package: str) -> None:
    expect_refusal(node, f"{manager.install} {package}", "provides")
    node.run(f"{manager.install} system/*.rpm java/*25.0.1*.rpm 2.1.7/*.rpm")
    node.run(f"{manager.install} {package}; ls /usr/lib/systole/archive/tools.*.aot")
    expect(printed(node, THEIR_CHANGED_FILES), "", "Pacemaker's files before a takeover")
    node.run(f"{SHARED_PATHS} claim; systemctl enable systole")  # as a takeover does


def their_update(node: Node, manager: Manager) -> None:
    """It is repaired and reported, and the way back has the new files."""
    if "of Systole's files" not in node.run(f"{manager.install} 2.1.9/*.rpm 2>&1"):
        raise Failure("the update of Pacemaker was not reported")
    expect_ours(node)
    node.run(f"{SHARED_PATHS} release")
    expect(printed(node, THEIR_CHANGED_FILES), "", "Pacemaker's files after the way back")
    # An update that our trigger misses must not bring old files back either.
    node.run(f"{SHARED_PATHS} claim; rpm --upgrade --oldpackage --notriggers 2.1.7/*.rpm;"
             f"{SHARED_PATHS} check | grep -x {COMMAND}; {SHARED_PATHS} release")
    expect(printed(node, THEIR_CHANGED_FILES), "", "Pacemaker's files after a missed update")
    node.run(f"{SHARED_PATHS} claim")


def replacement(node: Node, manager: Manager) -> None:
    """The front ends stay, and so do the start at boot and the variables for agents."""
    node.run("echo SITE=a >>/etc/sysconfig/pacemaker;"
             f"{manager.replace} ./systole-pacemaker.rpm ./pacemaker.rpm;"
             "rpm --query front-ends pacemaker; grep SITE=a /etc/sysconfig/pacemaker")
    expect_ours(node)
    expect_files(node, (path for paths in rpm_files().values() for path in paths))
    expect_unit(node, "pacemaker", "dead")
    expect_enabled(node, "pacemaker")
    expect(printed(node, "ls /usr/sbin/*.pacemaker /usr/sbin/*.kept 2>/dev/null"), "",
           "what is left of Pacemaker's commands")
    expect_refusal(node, "rpm --upgrade --oldpackage --test 2.1.9/*.rpm", "conflicts")
    node.run(f"{manager.install} 2.1.9/pacemaker-schemas*.rpm")
    expect_ours(node)


def way_back(node: Node, manager: Manager) -> None:
    node.run(f"systemctl stop systole; {manager.replace} {manager.older} 2.1.9/*.rpm")
    expect_ours(node)
    expect_unit(node, "systole", "dead")
    expect_enabled(node, "systole")


def removal(node: Node, manager: Manager) -> None:
    node.run(f"{manager.remove} systole; test ! -e /usr/lib/systole")
    expect(printed(node, THEIR_CHANGED_FILES), "", "Pacemaker's files after the removal")
    expect_enabled(node, "")
