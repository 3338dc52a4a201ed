"""A pipe per node stands in for its watchdog. A node that does not feed it is rebooted."""
import os
import threading
from pathlib import Path

from campaign.equipment import Equipment
from campaign.wiring import BOARD, Plug
from harness.namespaces import LAB, WITNESS, Namespaces
from harness.pipes import watch_pipe

TIMEOUT_SECONDS = 15


def install(nodes: Namespaces, equipment: Equipment) -> None:
    """Has to be called before the nodes boot."""
    with open(f"{LAB}/stack/stack.env", "a") as settings:
        settings.write(f"SYSTOLE_ELEMENTS=\"<supervision watchdog='{WITNESS}/$(hostname).watchdog'"
                       f" watchdog-timeout='{TIMEOUT_SECONDS}s'/>\"\n")
    for node in nodes.names:
        os.mkfifo(f"{WITNESS}/{node}.watchdog")
        threading.Thread(target=watch, args=(nodes, node, equipment), daemon=True).start()


def watch(nodes: Namespaces, node: str, equipment: Equipment) -> None:
    """Runs until the process ends. It also boots a node that has crashed while it was armed."""
    boot = None

    def fed() -> None:
        nonlocal boot
        boot = nodes.pid(node)

    def starved() -> None:
        if nodes.pid(node) in (None, boot):
            print(f"    the watchdog resets {node}", flush=True)
            equipment.reboot(Plug(BOARD, node), node)

    watch_pipe(Path(f"{WITNESS}/{node}.watchdog"), TIMEOUT_SECONDS, fed, starved)
