"""Starts and configures the cluster, and tells when it has recovered."""
import os
import shutil
import subprocess
import time
from pathlib import Path

from campaign import fence_devices
from campaign.lab import CLONE, EQUIPMENT_SOCKET, LAB, RESOURCES, WITNESS, Failure, wait_until
from campaign.nodes import Nodes
from campaign.options import Options
from campaign.switchboard import Switchboard
from campaign.wiring import Wiring

# The values with which a node's state says that the node is not a member.
ABSENT = ("", "0", "false", "offline", None)


def start(nodes: Nodes, switchboard: Switchboard, options: Options) -> None:
    """Starts the nodes with an empty CIB and configures fencing and the resources."""
    shutil.rmtree(WITNESS, ignore_errors=True)
    os.makedirs(WITNESS)
    for name in ("log", "kills"):
        Path(WITNESS, name).touch()
    os.makedirs(f"{LAB}/stack/fence", exist_ok=True)
    for agent in ("fence_outlet", "fence_storage"):
        shutil.copy(Path(__file__).parent.parent / "fence_equipment", f"{LAB}/stack/fence/{agent}")
    switchboard.serve(EQUIPMENT_SOCKET)
    subprocess.run([os.environ["LAB_FOLDER"] + "/cluster.sh", "up", str(options.nodes)],
                   check=True, stdout=subprocess.DEVNULL,
                   env=os.environ | {"LAB_TOKEN": str(options.token),
                                     "LAB_LINKS": str(options.links)})
    wait_until(lambda: all_online(nodes), 180, "the first start")
    configure(nodes, "crm_config", cluster_options(), "--modify", "--allow-create")
    wiring = switchboard.equipment.wiring
    configure(nodes, "resources", resources(wiring), "--replace")
    configure(nodes, "fencing-topology", fence_devices.topology(wiring), "--replace")
    wait_until(lambda: all_running(nodes), 60, "the first start of resources")


def configure(nodes: Nodes, section: str, text: str, *verb: str) -> None:
    out = nodes.exec(nodes.names[0], "cibadmin", *verb, "-o", section, "-X", text)
    if out.returncode != 0:
        raise Failure(f"the configuration was refused: {out.stdout}")


def cluster_options() -> str:
    # Faults hit the same node again and again, and no administrator would release it.
    values = {"stonith-enabled": "true", "stonith-timeout": "60s", "no-quorum-policy": "stop",
              "fencing-hold-limit": "0"}
    pairs = (f"<nvpair id='o-{name}' name='{name}' value='{value}'/>"
             for name, value in values.items())
    return f"<cluster_property_set id='o'>{''.join(pairs)}</cluster_property_set>"


def resources(wiring: Wiring) -> str:
    """The devices, resources that need the storage, and a clone that does not need it."""
    return ("<resources>" + fence_devices.devices(wiring)
            + "".join(primitive(name, "unfencing") for name in RESOURCES)
            + f"<clone id='{CLONE}-clone'>{primitive(CLONE, 'fencing')}</clone></resources>")


def primitive(name: str, requires: str) -> str:
    return (f"<primitive id='{name}' class='ocf' provider='lab' type='Witness'>"
            f"<meta_attributes id='{name}-needs'>"
            f"<nvpair id='{name}-requires' name='requires' value='{requires}'/></meta_attributes>"
            "<operations>"
            f"<op id='{name}-m' name='monitor' interval='2s' timeout='10s'/>"
            f"<op id='{name}-s' name='start' interval='0' timeout='15s'/>"
            f"<op id='{name}-t' name='stop' interval='0' timeout='15s'/></operations></primitive>")


def all_online(nodes: Nodes) -> bool:
    status = nodes.status()
    if status is None:
        return False
    online = {state.get("uname") for state in status.iter("node_state")
              if state.get("in_ccm") not in ABSENT and state.get("crmd") not in ABSENT
              and state.get("join") == "member"}
    # The CIB has a node as online while the DC waits for its controller to come back.
    return online == set(nodes.names) and all(has_joined(nodes, node) for node in nodes.names)


def has_joined(nodes: Nodes, node: str) -> bool:
    answer = nodes.ask(node, "controller", "<controller-state/>")
    return answer is not None and any(state.get("phase") == "confirmed"
                                      for state in answer.iter("controller-state"))


def all_running(nodes: Nodes) -> bool:
    """Whether the agents' state files are on the nodes where they have to be."""
    def places(name: str) -> int:
        return sum(os.path.exists(f"{LAB}/nodes/{node}/state/{name}.state") for node in nodes.names)

    return all(places(name) == 1 for name in RESOURCES) and places(CLONE) == len(nodes.names)


def recovery_time(nodes: Nodes, options: Options, begin: float, clean_up: bool = False) -> float:
    """The seconds from `begin` until the cluster was complete and stayed so.

    It has to stay complete for longer than Corosync takes to notice a loss. With `clean_up` the
    failures of resources are cleared, as an administrator does after the repair of a disk.
    """
    lasting = options.token / 1000 + 1
    since = None
    cleaned = begin
    while since is None or time.time() - since < lasting:
        missing = ("all nodes to be online" if not all_online(nodes)
                   else "all resources to run" if not all_running(nodes) else None)
        since = None if missing else since or time.time()
        if clean_up and missing and time.time() > cleaned + 10:
            any(nodes.exec(node, "crm_resource", "--cleanup").returncode == 0
                for node in nodes.up())
            cleaned = time.time()
        if missing and time.time() > begin + options.bound:
            raise Failure(f"recovered: waited {options.bound:.0f} s in vain for {missing}")
        time.sleep(0.1)
    return since - begin
