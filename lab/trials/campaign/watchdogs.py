"""A pipe per node stands in for its watchdog. A node that does not feed it is rebooted."""
import os
import select
import threading

from campaign.equipment import Equipment
from campaign.lab import LAB, WITNESS
from campaign.nodes import Nodes
from campaign.wiring import BOARD, Plug

TIMEOUT_SECONDS = 15


def install(nodes: Nodes, equipment: Equipment) -> None:
    """Has to be called before the nodes boot."""
    with open(f"{LAB}/stack/stack.env", "a") as settings:
        settings.write(f"SYSTOLE_ELEMENTS=\"<supervision watchdog='{WITNESS}/$(hostname).watchdog'"
                       f" watchdog-timeout='{TIMEOUT_SECONDS}s'/>\"\n")
    for node in nodes.names:
        os.mkfifo(f"{WITNESS}/{node}.watchdog")
        threading.Thread(target=watch, args=(nodes, node, equipment), daemon=True).start()


def watch(nodes: Nodes, node: str, equipment: Equipment) -> None:
    """Runs until the process ends. It also boots a node that has crashed while it was armed."""
    pipe = os.open(f"{WITNESS}/{node}.watchdog", os.O_RDWR)
    armed, boot = False, None
    while True:
        if select.select([pipe], [], [], TIMEOUT_SECONDS)[0]:
            armed, boot = not os.read(pipe, 4096).endswith(b"V"), nodes.pid(node)
        elif armed:
            armed = False
            if nodes.pid(node) in (None, boot):
                print(f"    the watchdog resets {node}", flush=True)
                equipment.reboot(Plug(BOARD, node), node)
