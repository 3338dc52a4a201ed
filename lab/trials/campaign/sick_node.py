"""Keeps one fault in place, and checks that the other nodes do their work meanwhile."""
import re
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager

from campaign import cluster
from campaign.actions import Actions
from campaign.lasting_faults import LASTING, Sickness
from campaign.plan import Planned
from harness.waiting import wait_until
from harness.witness import RESOURCES

GUARANTEE = "served"
RENEWAL_SECONDS = 0.2


@contextmanager
def sick_node(on: Actions, planned: Planned) -> Iterator[None]:
    """Injects a lasting fault. At the end an administrator repairs the node."""
    node = on.victim(planned.draw)
    on.sick = node
    with renewed(LASTING[planned.kind](on, node, planned.draw)):
        yield
    on.mark(f"{node} is repaired")
    on.sick = None
    if not on.nodes.has_manager(node):
        on.reboot(node)


@contextmanager
def renewed(sickness: Sickness) -> Iterator[None]:
    over = threading.Event()
    errors: list[Exception] = []

    def keep() -> None:
        try:
            while not over.wait(RENEWAL_SECONDS):
                sickness.keep()
        except Exception as error:
            errors.append(error)

    keeper = threading.Thread(target=keep, daemon=True)
    keeper.start()
    try:
        yield
    finally:
        over.set()
        keeper.join(60)
    if errors:
        raise errors[0]
    sickness.cure()


def await_named(on: Actions, limit: float) -> None:
    """Waits until the status of a healthy node names the sick disk. A change has to precede."""
    def named() -> bool:
        status = on.nodes.exec(on.healthy()[0], "systole", "status").stdout
        return re.search(rf"{on.sick}\b.*sick: its disk", status) is not None

    wait_until(named, limit, f"the status to name the disk of {on.sick}", GUARANTEE)


def time_to_serve(on: Actions, limit: float) -> float:
    """Crashes all resources. The seconds until they run again and the CIB has taken a change."""
    begin = time.time()
    on.mark("all resources crash")
    for name in RESOURCES:
        for node in on.nodes.places(name):
            on.crash_resource(node, name)

    def served() -> bool:
        return (cluster.run_once(on.nodes)
                and all(cluster.has_joined(on.nodes, node) for node in on.healthy()))

    wait_until(served, limit, f"all resources to run beside the sick {on.sick}", GUARANTEE)
    on.change("<modify section='crm_config' create='true'><cluster_property_set id='served'>"
              f"<nvpair id='served-at' name='served-at' value='{begin}'/>"
              "</cluster_property_set></modify>")
    return time.time() - begin
