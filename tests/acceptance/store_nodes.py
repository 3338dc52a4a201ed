"""Nodes on 127.0.0.1 that have a store for applications, and a client of its JSON gateway."""
import base64
import http.client
import json
import threading
import time
from pathlib import Path
from typing import Any

from small_cluster import Cluster, Difference, free_ports

START_SECONDS = 300
# The port closes a connection that was idle for long.
PASSING = ("timed out", "Broken pipe", "closed connection")
Json = dict[str, Any]


def encoded(text: str) -> str:
    return base64.b64encode(text.encode()).decode()


def below(prefix: str) -> Json:
    return {"key": encoded(prefix), "range_end": encoded(prefix[:-1] + chr(ord(prefix[-1]) + 1))}


def expect(holds: object, what: object) -> None:
    if not holds:
        raise Difference(str(what)[:2000])


class Gateway:
    """One connection, for one thread."""

    def __init__(self, port: int) -> None:
        self.port = port
        self.link = http.client.HTTPConnection("127.0.0.1", port, timeout=60)
        self.watching: list[http.client.HTTPConnection] = []

    def attempt(self, path: str, **body: Any) -> Json:
        """The answer; one with `error` if there is none."""
        try:
            self.link.request("POST", "/v3/" + path, json.dumps(body).encode())
            answer: Json = json.load(self.link.getresponse())
            return answer
        except (OSError, http.client.HTTPException) as failure:
            self.link.close()
            return {"error": str(failure)}

    def call(self, path: str, **body: Any) -> Json:
        """Repeats a request after a passing failure, as etcd's clients do."""
        for _ in range(20):
            answer = self.attempt(path, **body)
            if not any(text in answer.get("error", "") for text in PASSING):
                break
            time.sleep(1)  # nothing announces that the store is back
        expect("error" not in answer, f"{path}: {answer.get('error')}")
        return answer

    def put(self, key: str, value: str) -> int:
        answer = self.call("kv/put", key=encoded(key), value=encoded(value))
        return int(answer["header"]["revision"])

    def values(self, prefix: str) -> list[str]:
        found = self.call("kv/range", **below(prefix)).get("kvs", [])
        return [base64.b64decode(pair["value"]).decode() for pair in found]

    def fill(self, folder: str, count: int, size: int) -> None:
        step, value = max(1, min(128, 1_000_000 // size)), encoded("x" * size)
        for first in range(0, count, step):
            self.call("kv/txn", success=[
                {"request_put": {"key": encoded(f"{folder}{number:07}"), "value": value}}
                for number in range(first, min(count, first + step))])

    def open_watch(self, **request: Any) -> http.client.HTTPResponse:
        """The stream of the answers after the first, on a connection of its own."""
        link = http.client.HTTPConnection("127.0.0.1", self.port)
        link.request("POST", "/v3/watch", json.dumps({"create_request": request}).encode())
        stream = link.getresponse()
        expect(json.loads(stream.readline())["result"]["created"], "the watch is refused")
        self.watching.append(link)
        return stream

    def watch(self, **request: Any) -> list[Json]:
        """A list that grows with those answers."""
        stream = self.open_watch(**request)
        answers: list[Json] = []

        def read() -> None:
            try:
                for line in filter(bytes.strip, stream):
                    answers.append(json.loads(line))
            except (OSError, http.client.HTTPException) as failure:
                answers.append({"error": str(failure)})

        threading.Thread(target=read, daemon=True).start()
        return answers


class StoreNodes(Cluster):
    """A cluster whose <coordination> has these attributes."""

    def __init__(self, image: Path, folder: Path, nodes: list[str], attributes: str) -> None:
        self.ports = dict(zip(nodes, free_ports(len(nodes))))
        super().__init__(image, folder, {"nodes": nodes, "processes": "node"})
        for node, port in self.ports.items():
            file = folder / node / "systole.xml"
            file.write_text(file.read_text().replace(
                "</systole>", f'<coordination port="{port}" {attributes}/></systole>'))

    def client(self, node: str) -> Gateway:
        return Gateway(self.ports[node])

    def start_all(self) -> None:
        for node in self.nodes:
            self.start(node)
        for node in self.nodes:
            self.await_store(node)
        self.wait("the nodes join", START_SECONDS, lambda: self.joined(self.nodes))

    def await_store(self, node: str) -> None:
        client = self.client(node)
        self.wait(f"the store of {node} serves", START_SECONDS,
                  lambda: "error" not in client.attempt("kv/range", key=encoded("any")))

    def must(self, command: str, *texts: str, node: str = "n1", status: int = 0) -> str:
        """Runs a command that must end with the status and print the texts."""
        found, output = self.run(command, node, 900)
        expect(found == status and all(text in output for text in texts),
               f"'{command}' ends with {found}, and should with {status} and {texts}:\n{output}")
        return output

    def store_pid(self, node: str) -> int:
        wanted = f"\0coordination\0--config\0{self.folder / node}/".encode()
        for entry in Path("/proc").glob("[0-9]*/cmdline"):
            try:
                if wanted in entry.read_bytes():
                    return int(entry.parent.name)
            except OSError:
                continue  # the process has ended
        raise Difference(f"{node} has no store process")
