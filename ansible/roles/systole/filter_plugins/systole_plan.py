"""The filter `systole_plan`: decides what the role does, from the surveys of the hosts.

It is a pure function, so each host arrives at the same plan.
"""
from __future__ import annotations

import ipaddress
from collections import Counter
from collections.abc import Callable, Mapping
from dataclasses import asdict, dataclass, field
from typing import Any

Survey = Mapping[str, Any]  # the result of the module systole_survey


class Refusal(Exception):
    """The role must not go on. The message names the cause and the remedy."""


@dataclass
class Plan:
    """Lists of hosts have the names of the inventory, and `await_nodes` those of the cluster."""

    refusal: str = ""
    warnings: list[str] = field(default_factory=list)
    install: bool = False  # whether any host lacks a package
    names: list[dict[str, str]] = field(default_factory=list)  # for /etc/hosts
    set_up: list[str] = field(default_factory=list)  # the first one has the key
    nodes: str = ""  # for `cluster setup --nodes`
    start: list[str] = field(default_factory=list)
    await_nodes: list[str] = field(default_factory=list)
    add: list[dict[str, Any]] = field(default_factory=list)
    leader: str = ""  # it adds the nodes and applies the configuration


def systole_plan(surveys: Mapping[str, Survey], wishes: Mapping[str, Any]) -> dict[str, Any]:
    """`wishes` has cluster, hosts, all_named, start_stopped and forks; see tasks/plan.yml."""
    hosts = {host: survey for host, survey in surveys.items() if "name" in survey}
    try:
        check_hosts(hosts, wishes)
        has_run = any(one["setup"] and (one["running"] or one["has_cib"]) for one in hosts.values())
        plan = present_cluster(hosts, wishes) if has_run else new_cluster(hosts, wishes)
    except Refusal as refusal:
        return asdict(Plan(refusal=str(refusal)))
    plan.install = any(one["missing"] for one in hosts.values())
    return asdict(plan)


def check_hosts(hosts: Mapping[str, Survey], wishes: Mapping[str, Any]) -> None:
    if not str(wishes["cluster"]).strip():
        raise Refusal("systole_cluster_name is empty.")
    for host, one in hosts.items():
        setup = one["setup"]
        if host not in wishes["hosts"]:
            raise Refusal(f"{host} is in the play, but not in systole_hosts.")
        if one["pacemaker"]:
            raise Refusal(f"{host} runs Pacemaker, or has its configuration. Move that cluster with"
                          " 'systole takeover' first, or remove it.")
        if not setup and (one["running"] or (one["problem"] and one["has_cib"])):
            raise Refusal(f"The files of {host} cannot be used:"
                          f" {one['problem'] or 'Systole runs without them.'}")
        if setup and setup["engine"] != "COROSYNC":
            raise Refusal(f"{host} is a remote node, or has the embedded engine. The role manages"
                          " only nodes on Corosync.")
        if setup and setup["cluster"] != wishes["cluster"]:
            raise Refusal(f"{host} belongs to the cluster '{setup['cluster']}', but"
                          f" systole_cluster_name is '{wishes['cluster']}'.")
        if setup and setup["node"] != one["name"]:
            raise Refusal(f"{host} is the node '{setup['node']}', but its systole_node_name is"
                          f" '{one['name']}'. A node cannot be renamed.")
    for name, count in Counter(one["name"] for one in hosts.values()).items():
        if count > 1:
            raise Refusal(f"{count} hosts have the name '{name}'. Set systole_node_name for each.")


def new_cluster(hosts: Mapping[str, Survey], wishes: Mapping[str, Any]) -> Plan:
    """A host that was not asked may run the cluster already, so all must have answered."""
    unasked = [host for host in wishes["hosts"] if host not in hosts]
    if unasked or not wishes["all_named"]:
        cause = (f"{', '.join(unasked)} did not take part: it is unreachable, has failed, or is"
                 " left out by --limit or serial" if unasked else
                 "--limit may hide hosts. Run without it, or name all in systole_hosts")
        raise Refusal(f"No host that answered has run the cluster. A new one needs all hosts, but"
                      f" {cause}.")
    for host, one in hosts.items():
        if one["has_cib"]:
            raise Refusal(f"{host} has the CIB of an earlier cluster, which the new one would use."
                          " Move /var/lib/systole/cib away, or run 'systole restore'.")
    ordered = [host for host in wishes["hosts"] if host in hosts]
    nodes = {hosts[host]["name"]: hosts[host]["addresses"] for host in ordered}
    check_addresses(nodes)
    return Plan(names=names_of(nodes), nodes=",".join(place(*node) for node in nodes.items()),
                # After an interruption, a host that is set up has the key already.
                set_up=sorted(ordered, key=lambda host: not hosts[host]["setup"]),
                start=ordered, await_nodes=list(nodes), leader=ordered[0])


def present_cluster(hosts: Mapping[str, Survey], wishes: Mapping[str, Any]) -> Plan:
    leader = max((host for host, one in hosts.items() if one["setup"]),
                 key=lambda host: [hosts[host][key] for key in ("quorate", "running", "has_cib")])
    members, joining = members_of(hosts[leader]), hosts[leader]["joining"]
    plan = Plan(leader=leader, warnings=warnings(hosts, members))
    new = {}
    for host, one in hosts.items():
        name = one["name"]
        if one["setup"] and name in members and name not in joining:
            if not one["running"] and wishes["start_stopped"]:
                plan.start.append(host)
        elif one["running"] and name not in joining:
            raise Refusal(f"{host} runs a cluster '{wishes['cluster']}', but is no member of the"
                          f" one on {leader}.")
        else:  # a member's machine may have been installed anew
            new[name] = members.get(name, one["addresses"])
            plan.add.append({"place": place(name, new[name]), "node": name,
                             "can_be_asked": one["installed"] and hosts[leader]["running"]})
    plan.add.sort(key=lambda step: step["node"] not in joining)  # the others have to wait for it
    if not hosts[leader]["running"]:
        check_cold_start(hosts, members, plan, wishes)
    if new:
        check_addresses({**members, **new})
    plan.names = names_of({**members, **new})
    plan.await_nodes = [hosts[host]["name"] for host in plan.start]
    return plan


def check_cold_start(hosts: Mapping[str, Survey], members: Mapping[str, list[str]], plan: Plan,
                     wishes: Mapping[str, Any]) -> None:
    """The first nodes that have quorum fence those that do not come in time."""
    by_hand = "Start the cluster with 'systole cluster start' on each node."
    if not wishes["start_stopped"]:
        raise Refusal(f"The cluster is stopped, and systole_start_stopped is false. {by_hand}")
    started = {hosts[host]["name"] for host in plan.start}
    if absent := [name for name in members if name not in started]:
        raise Refusal(f"No host that answered runs the cluster. Its start would fence"
                      f" {', '.join(absent)}, which the role cannot start with the others."
                      f" {by_hand}")
    if len(started) > int(wishes["forks"]):
        raise Refusal(f"The cluster is stopped, and its nodes must start together. Run with --forks"
                      f" {len(started)}.")


def warnings(hosts: Mapping[str, Survey], members: Mapping[str, list[str]]) -> list[str]:
    wanted = {one["name"]: one["addresses"] for one in hosts.values()}
    found = []
    for name, addresses in members.items():
        if name not in wanted:
            found.append(f"The member {name} is not in the play, or did not answer. The role"
                         f" removes no node; 'systole node remove {name}' does.")
        elif list(wanted[name]) != addresses:
            found.append(f"{name} keeps its addresses {', '.join(addresses)}, although its"
                         f" systole_addresses are {', '.join(wanted[name])}.")
    return found


def check_addresses(nodes: Mapping[str, list[str]]) -> None:
    owners: dict[str, str] = {}
    for name, addresses in nodes.items():
        if not addresses:
            raise Refusal(f"systole_addresses of {name} is empty.")
        if len(addresses) != len(next(iter(nodes.values()))):
            raise Refusal(f"{name} has {len(addresses)} systole_addresses, unlike"
                          f" {next(iter(nodes))}. Each node needs one per link.")
        for address in addresses:
            if owners.setdefault(address, name) != name:
                raise Refusal(f"{owners[address]} and {name} both have the address {address}."
                              " Correct systole_addresses.")


def members_of(survey: Survey) -> dict[str, list[str]]:
    return {member["name"]: list(member["addresses"]) for member in survey["setup"]["members"]}


def place(name: str, addresses: list[str]) -> str:
    return f"{name}={'+'.join(addresses)}"


def names_of(nodes: Mapping[str, list[str]]) -> list[dict[str, str]]:
    return [{"name": name, "address": addresses[0]} for name, addresses in nodes.items()
            if addresses and is_number(addresses[0])]


def is_number(address: str) -> bool:
    try:
        ipaddress.ip_address(str(address))
    except ValueError:
        return False
    return True


class FilterModule:
    """Ansible looks for this name."""

    def filters(self) -> dict[str, Callable[..., object]]:
        return {"systole_plan": systole_plan}
