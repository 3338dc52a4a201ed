"""Starts and configures the cluster, and tells when it has recovered."""
import os
import shutil
import time

from campaign import fence_devices, watchdogs
from campaign.equipment import EQUIPMENT_SOCKET
from campaign.options import Options
from campaign.switchboard import Switchboard
from campaign.wiring import Wiring
from harness.commands import TOP
from harness.namespaces import LAB, Namespaces
from harness.waiting import Failure, comes_true, wait_until
from harness.witness import CLONE, RESOURCES, begin_record

# The values with which a node's state says that the node is not a member.
ABSENT = ("", "0", "false", "offline", None)


def start(nodes: Namespaces, switchboard: Switchboard, options: Options) -> None:
    """Starts the nodes with an empty CIB and configures fencing and the resources."""
    begin_record()
    os.makedirs(f"{LAB}/stack/fence", exist_ok=True)
    for agent in ("fence_outlet", "fence_storage"):
        shutil.copy(TOP / "lab/agents/fence_equipment", f"{LAB}/stack/fence/{agent}")
    switchboard.serve(EQUIPMENT_SOCKET)
    if options.watchdog:
        watchdogs.install(nodes, switchboard.equipment)
    nodes.start(options.nodes, token=options.token, links=options.links)
    wait_until(lambda: all_online(nodes), 180, "the first start")
    configure(nodes, "crm_config", cluster_options(options), "--modify", "--allow-create")
    wiring = switchboard.equipment.wiring
    configure(nodes, "resources", resources(None if options.watchdog else wiring), "--replace")
    if not options.watchdog:
        configure(nodes, "fencing-topology", fence_devices.topology(wiring), "--replace")
    wait_until(lambda: all_running(nodes), 60, "the first start of resources")


def configure(nodes: Namespaces, section: str, text: str, *verb: str) -> None:
    out = nodes.exec(nodes.names[0], "cibadmin", *verb, "-o", section, "-X", text)
    if out.returncode != 0:
        raise Failure(f"the configuration was refused: {out.stdout}")


def cluster_options(options: Options) -> str:
    values = {"stonith-enabled": "true", "stonith-timeout": "60s", "no-quorum-policy": "stop"}
    if options.watchdog:
        values["fencing-watchdog-timeout"] = f"{2 * watchdogs.TIMEOUT_SECONDS}s"
    pairs = (f"<nvpair id='o-{name}' name='{name}' value='{value}'/>"
             for name, value in values.items())
    return f"<cluster_property_set id='o'>{''.join(pairs)}</cluster_property_set>"


def resources(wiring: Wiring | None) -> str:
    """The devices, resources that need the storage, and a clone that does not need it."""
    return ("<resources>" + (fence_devices.devices(wiring) if wiring else "")
            + "".join(primitive(name, "unfencing" if wiring else "fencing") for name in RESOURCES)
            + f"<clone id='{CLONE}-clone'>{primitive(CLONE, 'fencing')}</clone></resources>")


def primitive(name: str, requires: str) -> str:
    return (f"<primitive id='{name}' class='ocf' provider='lab' type='Witness'>"
            f"<meta_attributes id='{name}-needs'>"
            f"<nvpair id='{name}-requires' name='requires' value='{requires}'/></meta_attributes>"
            "<operations>"
            f"<op id='{name}-m' name='monitor' interval='2s' timeout='10s'/>"
            f"<op id='{name}-s' name='start' interval='0' timeout='15s'/>"
            f"<op id='{name}-t' name='stop' interval='0' timeout='15s'/></operations></primitive>")


def all_online(nodes: Namespaces) -> bool:
    status = nodes.status()
    if status is None:
        return False
    online = {state.get("uname") for state in status.iter("node_state")
              if state.get("in_ccm") not in ABSENT and state.get("crmd") not in ABSENT
              and state.get("join") == "member"}
    # The CIB has a node as online while the DC waits for its controller to come back.
    return online == set(nodes.names) and all(has_joined(nodes, node) for node in nodes.names)


def has_joined(nodes: Namespaces, node: str) -> bool:
    answer = nodes.ask(node, "controller", "<controller-state/>")
    return answer is not None and any(state.get("phase") == "confirmed"
                                      for state in answer.iter("controller-state"))


def run_once(nodes: Namespaces) -> bool:
    return all(len(nodes.places(name)) == 1 for name in RESOURCES)


def all_running(nodes: Namespaces) -> bool:
    """Whether the agents' state files are on the nodes where they have to be."""
    return run_once(nodes) and nodes.places(CLONE) == nodes.names


def release(nodes: Namespaces) -> None:
    """Releases the nodes that are held back, as an administrator does once the services run."""
    status = nodes.status()
    for state in [] if status is None else status.iter("node_state"):
        if state.find(".//nvpair[@name='fencing-hold']") is not None:
            node = str(state.get("uname"))
            nodes.exec(node, "systole", "node", "unstandby", node)


def recovery_time(nodes: Namespaces, options: Options, begin: float,
                  clean_up: bool = False) -> float:
    """The seconds from `begin` until the cluster was complete and stayed so.

    It has to stay complete for longer than Corosync takes to notice a loss. With `clean_up` the
    failures of resources are cleared, as an administrator does after the repair of a disk.
    """
    lasting, end = options.token / 1000 + 1, begin + options.bound
    cleaned, missing = begin, ""

    def is_complete() -> bool:
        nonlocal cleaned, missing
        missing = ("all nodes to be online" if not all_online(nodes)
                   else "all resources to run" if not all_running(nodes) else "")
        if clean_up and missing and time.time() > cleaned + 10:
            any(nodes.exec(node, "crm_resource", "--cleanup").returncode == 0
                for node in nodes.up())
            cleaned = time.time()
        if missing and run_once(nodes):
            release(nodes)
        return not missing

    while comes_true(is_complete, end - time.time()):
        since = time.time()
        if not comes_true(lambda: not is_complete(), lasting):
            return since - begin
        if time.time() > end:
            break
    raise Failure(f"recovered: waited {options.bound:.0f} s in vain for {missing}")
