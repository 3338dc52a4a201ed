#!/usr/bin/python3
"""The power switch of the lab's nodes.

A request is one line on run/power.sock: `on`, `off`, `reboot` or `status` with a node, `list`, or
`quit`. run/power.log gets a row per request: time, request, node, milliseconds, answer.
"""
import os
import select
import signal
import socket
import subprocess
import threading
import time
from contextlib import suppress
from pathlib import Path

LAB = Path("/tmp/lab")
SOCKET = LAB / "run/power.sock"
SWITCH_SECONDS = 20
SWITCHING = threading.Lock()


def nodes() -> list[str]:
    return sorted(os.listdir(LAB / "nodes"))


def first_process(node: str) -> int | None:
    """The pid of the node's init, or None if the node is off."""
    try:
        pid = int((LAB / "nodes" / node / "pid").read_text())
        status = Path(f"/proc/{pid}/status").read_text()
    except (OSError, ValueError):
        return None
    is_init = (status.startswith(("Name:\ttini\n", "Name:\tsystemd\n"))
               and f"\nNSpid:\t{pid}\t1\n" in status)
    return pid if is_init and "State:\tZ" not in status else None


def switch_off(node: str) -> str:
    """The kernel ends all processes of the node together with the first one."""
    if pid := first_process(node):
        with suppress(ProcessLookupError):  # the node has just gone off by itself
            handle = os.pidfd_open(pid)
            try:
                signal.pidfd_send_signal(handle, signal.SIGKILL)
                select.select([handle], [], [], SWITCH_SECONDS)
            finally:
                os.close(handle)
    return "ERR still on" if first_process(node) else "OK off"


def switch_on(node: str) -> str:
    if not first_process(node):
        subprocess.Popen([LAB / "cluster.sh", "_boot", node], start_new_session=True, cwd="/",
                         stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL,
                         stderr=subprocess.DEVNULL)
    end = time.monotonic() + SWITCH_SECONDS
    while not first_process(node):
        if time.monotonic() > end:
            return "ERR boot failed"
        time.sleep(0.01)
    return "OK on"


def answer_to(request: str, node: str) -> str:
    if request == "list":
        return " ".join(nodes())
    if node not in nodes():
        return "ERR no such node"
    if request == "status":
        return "OK on" if first_process(node) else "OK off"
    if request not in ("on", "off", "reboot"):
        return "ERR bad request"
    with SWITCHING:
        answer = "OK" if request == "on" else switch_off(node)
        return switch_on(node) if answer.startswith("OK") and request != "off" else answer


def serve(client: socket.socket) -> None:
    with client:
        request, node, *_ = [*client.recv(200).decode().split(), "", ""]
        begun = time.time()
        if request == "quit":
            client.sendall(b"OK\n")
            SOCKET.unlink()
            os._exit(0)
        answer = answer_to(request, node)
        took = (time.time() - begun) * 1e3
        with open(LAB / "run/power.log", "a") as log:
            log.write(f"{begun:.6f}\t{request}\t{node}\t{took:.1f}\t{answer}\n")
        with suppress(OSError):  # the client may have run on the node that is off now
            client.sendall(f"{answer}\n".encode())


def main() -> None:
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)  # the kernel then reaps the nodes
    (LAB / "run/power.log").touch()
    with socket.socket(socket.AF_UNIX) as server:
        server.bind(f"{SOCKET}.new")
        server.listen(64)
        os.rename(f"{SOCKET}.new", SOCKET)
        while True:
            threading.Thread(target=serve, args=(server.accept()[0],), daemon=True).start()


if __name__ == "__main__":
    main()
