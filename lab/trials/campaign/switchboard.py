"""Receives the orders of the fence agents and carries them out, unless a device has a trouble.

An agent sends one line, `DEVICE PLUG ACTION`, and receives one line that begins with `ok` or
`failed`.
"""
import os
import socket
import socketserver
import threading
import time
from dataclasses import dataclass

from campaign.equipment import Equipment
from campaign.wiring import DEVICES, Plug
from harness.namespaces import POWER_SOCKET

ORDERS = ("on", "off", "reboot")


@dataclass(frozen=True)
class Trouble:
    """What is wrong with devices. Questions are answered all the same; only orders suffer."""

    kind: str  # slow, silent, failing or lying
    devices: tuple[str, ...] = DEVICES
    orders: tuple[str, ...] = ORDERS
    seconds: float = 0  # how much longer a slow device takes
    once: bool = False  # whether the trouble ends with the first order that it meets


class Switchboard:
    def __init__(self, equipment: Equipment, log: str) -> None:
        self.equipment = equipment
        self.log = log
        self.lock = threading.Lock()
        self.trouble: Trouble | None = None
        self.met = 0  # how many orders have met the last trouble

    def set_trouble(self, trouble: Trouble | None) -> None:
        with self.lock:
            self.trouble = trouble
            self.met = 0

    def take_trouble(self, device: str, order: str) -> Trouble | None:
        """The trouble that this order meets."""
        with self.lock:
            trouble = self.trouble
            if trouble is None or device not in trouble.devices or order not in trouble.orders:
                return None
            self.met += 1
            if trouble.once:
                self.trouble = None
            return trouble

    def answer(self, line: str, caller: socket.socket) -> str:
        """The reply to an agent. It is empty if the device was silent until the agent ended."""
        match line.split():
            case [device, "monitor"] if device in DEVICES:
                return "ok"
            case [device, name, "status"] if self.equipment.wiring.node(Plug(device, name)):
                return "ok off" if Plug(device, name) in self.equipment.off else "ok on"
            case [device, name, order] if order in ORDERS:
                reply = self.carry_out(Plug(device, name), order, caller)
                self.write(f"{time.time():.6f} {device} {name} {order}: {reply or 'no reply'}\n")
                return reply
        return f"failed: {line!r} is no order for this equipment"

    def carry_out(self, plug: Plug, order: str, caller: socket.socket) -> str:
        node = self.equipment.wiring.node(plug)
        if node is None:
            return f"failed: {plug.device} has no plug {plug.name}"
        trouble = self.take_trouble(plug.device, order)
        match trouble.kind if trouble else "":
            case "failing":
                return f"failed: {plug.device} refuses the order"
            case "silent":
                caller.recv(1)  # returns when the agent has been killed
                return ""
            case "lying":
                return "ok"
            case "slow" if trouble:
                time.sleep(trouble.seconds)
        try:
            match order:
                case "on":
                    self.equipment.turn_on([plug], node)
                case "off":
                    self.equipment.turn_off([plug], node)
                case "reboot":
                    self.equipment.reboot(plug, node)
        except OSError as error:
            return f"failed: {error}"
        return "ok"

    def write(self, line: str) -> None:
        with self.lock, open(self.log, "a") as log:
            log.write(line)

    def serve(self, path: str) -> None:
        """Listens on a socket until the process ends."""
        board = self

        class Handler(socketserver.StreamRequestHandler):
            def handle(self) -> None:
                reply = board.answer(self.rfile.readline(200).decode(), self.connection)
                try:
                    self.wfile.write(f"{reply}\n".encode())
                except OSError:
                    pass  # the agent has been killed

        class Server(socketserver.ThreadingUnixStreamServer):
            daemon_threads = True
            request_queue_size = 64

        if os.path.exists(path):
            os.unlink(path)
        threading.Thread(target=Server(path, Handler).serve_forever, daemon=True).start()


def power_switch(verb: str, node: str) -> None:
    """Asks the lab's power switch, which answers when the node is on or off."""
    with socket.socket(socket.AF_UNIX) as switch:
        switch.settimeout(60)
        switch.connect(POWER_SOCKET)
        switch.sendall(f"{verb} {node}\n".encode())
        answer = switch.makefile().readline().strip()
    if not answer.startswith("OK"):
        raise OSError(f"the power switch cannot turn {node} {verb}: {answer}")
