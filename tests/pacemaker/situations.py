"""Brings a random cluster into six situations, with a crm_simulate that is trusted."""
import os
import random
import subprocess
import xml.etree.ElementTree as ET
from pathlib import Path

from random_clusters import RandomCluster, add, settings


def simulate(tools: Path, file: Path, *arguments: str) -> str | None:
    """The output of crm_simulate, or None if it refuses the CIB or does not end."""
    done = subprocess.run(["timeout", "60", tools / "crm_simulate", "-x", file, *arguments],
                          text=True, capture_output=True, errors="replace", check=False,
                          env=os.environ | {"CIB_shadow_dir": str(file.parent)})
    return done.stdout if done.returncode == 0 else None


def lose_node(root: ET.Element, draw: random.Random) -> None:
    state = draw.choice(root.findall("status/node_state[@crmd]"))
    state.attrib |= {"in_ccm": "false", "crmd": "offline", "join": "down"}


def set_aside(root: ET.Element, draw: random.Random) -> None:
    add(draw.choice(root.findall("configuration/nodes/node/instance_attributes")), "nvpair",
        id="aside", name=draw.choice(["standby", "standby", "maintenance"]), value="true")


def change(root: ET.Element, draw: random.Random) -> None:
    """Gives two primitives new parameters or another interval, or disables them."""
    agents = root.findall("configuration/resources//primitive[@provider='pacemaker']")
    for primitive in draw.sample(agents, min(2, len(agents))):
        name, operation = primitive.get("id"), primitive.find("operations/op")
        what = draw.choice(["parameter", "parameter", "parameter", "interval", "role"])
        if what == "interval" and operation is not None:
            operation.set("interval", "33s")
        elif what == "role":
            settings(primitive, "meta_attributes", f"{name}-new", {"target-role": "Stopped"})
        else:
            settings(primitive, "instance_attributes", f"{name}-new", {"fake": "x"})


def failed_monitor(root: ET.Element, draw: random.Random) -> str | None:
    """Another result for a monitor that has run, in the form of `crm_simulate --op-inject`."""
    ran = [f"{history.get('id')}_monitor_{operation.get('interval')}@{state.get('uname')}"
           for state in root.iter("node_state") for history in state.iter("lrm_resource")
           for operation in history
           if operation.get("operation") == "monitor" and operation.get("interval") != "0"]
    return f"{draw.choice(ran)}={draw.choice([1, 7, 7, 5])}" if ran else None


def write_situations(seed: int, tools: Path, folder: Path) -> list[Path]:
    """Writes SEED-SITUATION.xml for each situation that the cluster can reach."""
    files = {name: folder / f"{seed}-{name}.xml"
             for name in ("cold", "settled", "lost", "aside", "changed", "failed")}
    ET.ElementTree(RandomCluster(seed).root).write(files["cold"])
    simulate(tools, files["cold"], "-S", "-O", str(files["settled"]))
    if files["settled"].exists():
        draw = random.Random(seed)
        for name, edit in (("lost", lose_node), ("aside", set_aside), ("changed", change)):
            tree = ET.parse(files["settled"])
            edit(tree.getroot(), draw)
            tree.write(files[name])
        if failure := failed_monitor(ET.parse(files["settled"]).getroot(), draw):
            simulate(tools, files["settled"], "-R", "-i", failure, "-I", str(files["failed"]))
    return [file for file in files.values() if file.exists()]
