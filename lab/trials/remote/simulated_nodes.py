"""Remote nodes without agents. Each connection to one port of the loopback interface is a node."""
import asyncio
import ssl
import struct
import xml.etree.ElementTree as ET
from pathlib import Path

HEADER = struct.Struct("<IIQQIIII")
MARK = 0xBADADBBD
NOT_RUNNING = 7


class SimulatedNodes:
    def __init__(self) -> None:
        self.running: dict[str, set[asyncio.StreamWriter]] = {}
        self.connections: dict[str, asyncio.StreamWriter] = {}
        self.monitored: set[str] = set()
        self.twice: set[str] = set()
        self.connected = 0

    async def listen(self, certificate: Path, key: Path) -> int:
        """Returns the port."""
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(certificate, key)
        server = await asyncio.start_server(self.serve, "127.0.0.1", 0, ssl=tls, backlog=4096)
        return int(server.sockets[0].getsockname()[1])

    async def serve(self, reader: asyncio.StreamReader, node: asyncio.StreamWriter) -> None:
        self.connected += 1
        try:
            while True:
                size = HEADER.unpack(await reader.readexactly(HEADER.size))[-1]
                request = ET.fromstring((await reader.readexactly(size))[:-1])
                send(node, f'<lrmd_reply lrmd_rc="0" lrmd_remote_msg_type="reply"'
                           f' lrmd_remote_msg_id="{request.get("lrmd_remote_msg_id")}"/>')
                operation = request.find("lrmd_calldata/lrmd_rsc[@lrmd_rsc_action]")
                if operation is not None:
                    send(node, f'<lrmd_notify lrmd_op="lrmd_rsc_exec" lrmd_exec_op_status="0"'
                               f' lrmd_exec_rc="{self.run(node, operation)}" lrmd_rsc_userdata_str='
                               f'"{operation.get("lrmd_rsc_userdata_str")}"/>')
        except (asyncio.IncompleteReadError, OSError):
            node.close()  # one of the two ends has closed the connection

    def switch_off(self, node: asyncio.StreamWriter) -> None:
        """The node loses its resources. The next connection finds it empty."""
        for places in self.running.values():
            places.discard(node)
        node.transport.abort()

    def run(self, node: asyncio.StreamWriter, operation: ET.Element) -> int:
        """What an agent would return."""
        resource, action = operation.attrib["lrmd_rsc_id"], operation.attrib["lrmd_rsc_action"]
        places = self.running.setdefault(resource, set())
        if action == "start":
            places.add(node)
            self.connections[resource] = node
            if len(places) > 1:
                self.twice.add(resource)
        elif action == "stop":
            places.discard(node)
        elif node in places:
            self.monitored.add(resource)
        else:
            return NOT_RUNNING
        return 0


def send(node: asyncio.StreamWriter, message: str) -> None:
    text = message.encode() + b"\0"
    header = HEADER.pack(MARK, 1, 0, 0, HEADER.size + len(text), HEADER.size, 0, len(text))
    node.write(header + text)
