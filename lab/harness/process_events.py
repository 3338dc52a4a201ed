"""The kernel's reports of each fork, exec and exit. They need root in the machine's namespaces."""
import os
import socket
import struct
import time
from collections.abc import Iterator
from typing import NamedTuple

NETLINK_CONNECTOR, CN_PROC, LISTEN, NLMSG_DONE, SO_RCVBUFFORCE = 11, 1, 1, 3, 33
FORK, EXEC, EXIT = 1, 2, 0x80000000
BUFFER_BYTES = 64 << 20
HEADERS = struct.Struct("=IHHII IIIIHH")  # nlmsghdr and cn_msg
EVENT = struct.Struct("=IIQ IIII")  # kind, processor, nanoseconds, and the first four numbers


class ProcessEvent(NamedTuple):
    kind: int
    time: float
    pid: int
    parent: int  # of a fork


def listen(patience: float) -> Iterator[ProcessEvent | None]:
    """The events of processes, without those of threads; None after `patience` silent seconds."""
    offset = time.time() - time.monotonic()
    with socket.socket(socket.AF_NETLINK, socket.SOCK_DGRAM, NETLINK_CONNECTOR) as kernel:
        kernel.setsockopt(socket.SOL_SOCKET, SO_RCVBUFFORCE, BUFFER_BYTES)
        kernel.bind((os.getpid(), CN_PROC))
        kernel.send(HEADERS.pack(HEADERS.size + 4, NLMSG_DONE, 0, 0, os.getpid(),
                                 CN_PROC, CN_PROC, 0, 0, 4, 0) + struct.pack("=I", LISTEN))
        kernel.settimeout(patience)
        while True:
            try:
                kind, _, nanos, *ids = EVENT.unpack_from(kernel.recv(256), HEADERS.size)
            except TimeoutError:
                yield None
                continue
            thread, process = ids[2:] if kind == FORK else ids[:2]
            if kind in (FORK, EXEC, EXIT) and thread == process:
                yield ProcessEvent(kind, offset + nanos / 1e9, process, ids[1])
