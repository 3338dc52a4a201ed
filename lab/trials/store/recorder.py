"""Records what a node's clients ask of etcd's JSON gateway."""
import json
import re
import select
import socket
import threading
from collections.abc import Iterator
from contextlib import suppress

from store.answers import Request
from store.servers import ETCD, socket_on

PORT = 2579
CALL = re.compile(rb"POST /v3/((?:kv|lease)/\w+) .*?\r\n\r\n(\{.*\})$", re.S)


class Recorder:
    def __init__(self, nodes: list[str]) -> None:
        self.requests: list[Request] = []
        for node in nodes:
            listener = socket_on(node)
            listener.bind(("127.0.0.1", PORT))
            listener.listen()
            threading.Thread(target=self.listen, args=(node, listener), daemon=True).start()

    def listen(self, node: str, listener: socket.socket) -> None:
        while True:
            client, _ = listener.accept()
            threading.Thread(target=self.relay, args=(node, client), daemon=True).start()

    def relay(self, node: str, client: socket.socket) -> None:
        asked = b""
        with suppress(ConnectionError), client, socket_on(node) as server:  # a node may be lost
            server.connect(("127.0.0.1", ETCD))
            while data := (ready := select.select([client, server], [], [])[0][0]).recv(1 << 16):
                (server if ready is client else client).sendall(data)
                if ready is server and (call := CALL.match(asked)):
                    body = json.loads(call[2])
                    # The replay asks for the lease that etcd has chosen, and lets none expire.
                    if call[1] == b"lease/grant":
                        chosen = re.search(rb'"ID":"(\d+)"', data)
                        body = {"ID": int(chosen[1]) if chosen else 1, "TTL": 600}
                    self.requests.append((call[1].decode(), body))
                asked = asked + data if ready is client else b""

    def replay(self, shift: int) -> Iterator[Request]:
        """The requests for a store whose revisions are greater by `shift`."""
        for path, body in self.requests:
            for condition in body.get("compare", []):
                if "mod_revision" in condition:
                    condition["mod_revision"] = int(condition["mod_revision"]) + shift
            yield path, body
