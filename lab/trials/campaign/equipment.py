"""The state of the lab's equipment: which plugs are off, and what that took from which node."""
import threading
import time
from collections.abc import Callable, Iterable

from campaign.wiring import Plug, Wiring
from harness.namespaces import WITNESS
from harness.promises import Loss

EQUIPMENT_LOG = f"{WITNESS}/equipment.log"
EQUIPMENT_SOCKET = f"{WITNESS}/equipment.sock"  # known to fence_equipment, too

# Asks the lab's power switch for a verb (on, off) and a node. It raises OSError if that fails.
PowerSwitch = Callable[[str, str], None]


class Equipment:
    """Turns plugs on and off. A node runs while one of its supplies has all its plugs on.

    The methods may be called by several threads.
    """

    def __init__(self, wiring: Wiring, power_switch: PowerSwitch) -> None:
        self.wiring = wiring
        self.power_switch = power_switch
        self.off: set[Plug] = set()
        self.losses: list[Loss] = []
        self.lock = threading.RLock()

    def has_power(self, node: str) -> bool:
        with self.lock:
            return any(not supply & self.off for supply in self.wiring.supplies[node])

    def has_storage(self, node: str) -> bool:
        with self.lock:
            return self.wiring.ports[node] not in self.off

    def turn_off(self, plugs: Iterable[Plug], node: str) -> None:
        with self.lock:
            self.off.update(plugs)
            if not self.has_power(node):
                # A node can also have crashed. So the switch is asked even if the plug was off.
                self.power_switch("off", node)
                self.begin(node, "power")
            if not self.has_storage(node):
                self.begin(node, "storage")

    def turn_on(self, plugs: Iterable[Plug], node: str) -> None:
        """A node boots when it gets power again. One that has crashed needs `off` before that."""
        with self.lock:
            before = set(self.off)
            had_power = self.has_power(node)
            self.off.difference_update(plugs)
            if self.has_power(node) and not had_power:
                try:
                    self.power_switch("on", node)
                except OSError:
                    self.off = before  # so that the next order tries it again
                    raise
                self.finish(node, "power")
            if self.has_storage(node):
                self.finish(node, "storage")

    def reboot(self, plug: Plug, node: str) -> None:
        with self.lock:
            self.turn_off([plug], node)
            self.turn_on([plug], node)

    def mend(self, node: str) -> None:
        """Turns a node on by hand.

        Plugs are touched only if the node has no power at all. Otherwise a fencing that is under
        way could count a plug as off that is on again.
        """
        with self.lock:
            if not self.has_power(node):
                self.turn_on(self.wiring.plugs(node), node)
            self.power_switch("on", node)  # the node may have crashed

    def begin(self, node: str, what: str) -> None:
        if self.open_loss(node, what) is None:
            self.losses.append(Loss(node, what, time.time()))

    def finish(self, node: str, what: str) -> None:
        loss = self.open_loss(node, what)
        if loss is not None:
            loss.end = time.time()

    def open_loss(self, node: str, what: str) -> Loss | None:
        return next((loss for loss in reversed(self.losses)
                     if (loss.node, loss.what, loss.end) == (node, what, None)), None)

    def all_losses(self) -> list[Loss]:
        with self.lock:
            return list(self.losses)
