"""Installs the package on a clean Debian 12 without Java, and runs the demo and each command.

The node has only what the package depends on. package-commands.txt has the commands.
"""
import re
import shlex
import shutil
from argparse import ArgumentParser, Namespace
from pathlib import Path

import pytest

from harness.cluster import Cluster
from harness.commands import TOP, call, say
from harness.debian import Machines, Node
from harness.plugin import use
from harness.software import debian_archive, make_packages
from harness.waiting import Failure
from machines.console_unit import try_console

COMMANDS = TOP / "lab/trials/package-commands.txt"
JAVA_ERROR = re.compile(r"NoClassDefFoundError|ClassNotFoundException|Exception in thread")
ONLINE = "systole status | grep -E '^ +shop1 +online'"
# An internal error, the time limit, a missing program, or a signal.
NO_ANSWER = {70, *range(124, 160)}

Command = tuple[str, str]  # the expected status, and the shell line


def read_commands() -> list[Command]:
    lines = (line for line in COMMANDS.read_text().splitlines() if line and line[0] != "#")
    return [(status, command) for status, command in (line.split(None, 1) for line in lines)]


def uncalled(node: Node, commands: list[Command]) -> list[str]:
    """The commands that have a manual page in the package, but no line in the list."""
    pages = re.findall(r"/man[18]/(.+)\.[18]\.gz", node.run("dpkg -L systole"))
    text = "\n".join(command for _, command in commands).replace("-", " ")
    return [page for page in pages if not re.search(rf"\b{page.replace('-', ' ')}\b", text)]


def call_each(node: Node, commands: list[Command]) -> list[str]:
    """Runs the commands, and returns what went wrong."""
    wrong = []
    for expected, command in commands:
        output = node.run(f"timeout 600 bash -o pipefail -c {shlex.quote(command)}"
                          " || echo status $?", seconds=660)
        status = re.search(r"status (\d+)\n\Z", output)
        found = int(status[1]) if status else 0
        right = found not in NO_ANSWER if expected == "?" else found == int(expected)
        if not right or JAVA_ERROR.search(output):
            wrong.append(f"`{command}` ended with {found}, expected {expected}:\n{output[-1500:]}")
    return wrong


def kill_supervisor(cluster: Cluster[Machines], node: Node) -> None:
    """systemd has to start another supervisor, which finds the daemons running."""
    if node.run("systemctl show -P Type systole").strip() != "notify":
        raise Failure("systole.service is not of Type=notify")
    list_daemons = "pgrep -f 'Systole[d] (core|executor)' | sort"
    daemons = node.run(list_daemons)
    before = node.run("systemctl show -P MainPID systole").strip()
    node.run(f"kill -9 {before}")
    cluster.until("systemctl is-active systole"
                  f" && [ $(systemctl show -P MainPID systole) != {before} ]")
    cluster.until(ONLINE)
    if not daemons or node.run(list_daemons) != daemons:
        raise Failure("the daemons were started anew with the supervisor")


def add_options(parser: ArgumentParser) -> None:
    parser.add_argument("package", type=Path, nargs="?", help="by default this build's")


def test_package(request: pytest.FixtureRequest, disk: Path, options: Namespace) -> None:
    machines = use(request, Machines([("shop1", "192.0.2.11", "192.0.2.21")], disk))
    copy = (Path(shutil.copy(options.package, disk / "systole.deb")) if options.package
            else make_packages(disk)[0])
    debian = debian_archive(call("dpkg-deb", "-f", str(copy), "Depends").strip(), disk)
    machines.install(debian, [copy, TOP / "traces/suite/election/good.ndjson"])
    cluster, node = Cluster(machines), machines.nodes[0]
    node.run("dpkg --install systole.deb")
    if java := node.run("find / -xdev -name java -type f ! -path '/usr/lib/systole/*'"):
        raise Failure(f"the node has another Java: {java}")
    commands = read_commands()
    wrong = [f"{COMMANDS.name} lacks {name}" for name in uncalled(node, commands)]
    wrong += call_each(node, commands)
    if wrong:
        raise Failure("\n".join(wrong))
    say(f"{len(commands)} commands work")
    node.run("systole cluster start")
    cluster.until(ONLINE)
    node.run("rm /etc/systole/console.crt /etc/systole/console.key")
    try_console(node)
    kill_supervisor(cluster, node)
    node.run("systole cluster stop")
    if left := node.run("pgrep -fa 'Systole[d]' || true"):
        raise Failure(f"processes are left: {left}")
    if error := JAVA_ERROR.search(node.run("cat /var/log/systole/*.log")):
        raise Failure(f"a daemon has logged {error[0]}")
