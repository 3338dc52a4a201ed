"""Clients of Kubernetes' API server. They are on the lab's switch, and use the moving address."""
import http.client
import json
import ssl
import threading
import time
from collections.abc import Iterator

from harness.namespaces import ADDRESS, LAB
from harness.waiting import expect
from store.servers import Json, socket_on, wait

FOLDER = f"{LAB}/stack/kubernetes"
HEADERS = {"Authorization": "Bearer trial", "Content-Type": "application/json"}
LOST = (OSError, http.client.HTTPException, json.JSONDecodeError)
PAUSE_SECONDS = 0.2
GONE = 410


class Api(http.client.HTTPConnection):
    def __init__(self, patience: float = 10) -> None:
        super().__init__(ADDRESS, 6443)
        self.patience = patience

    def connect(self) -> None:
        self.sock = ssl.create_default_context(cafile=f"{FOLDER}/ca.crt").wrap_socket(
            socket_on("sw"), server_hostname=ADDRESS)
        self.sock.settimeout(self.patience)
        self.sock.connect((self.host, self.port))

    def lines(self, method: str, path: str, body: Json | None = None) -> Iterator[Json]:
        """The objects of an answer. They just end if the connection is lost."""
        try:
            self.request(method, f"/api/v1/namespaces/default/{path}",
                         json.dumps(body) if body else None, HEADERS)
            with self.getresponse() as response:
                yield from map(json.loads, response)
        except LOST:
            self.close()

    def call(self, method: str, path: str, body: Json | None = None) -> Json:
        """The object or the list; empty if the call has failed."""
        answers = [one for one in self.lines(method, path, body) if one["kind"] != "Status"]
        return answers[0] if answers else {}


def version(thing: Json) -> int:
    return int(thing["metadata"]["resourceVersion"])


class Objects:
    """Creates objects of one kind, and follows them as an informer does."""

    def __init__(self, kind: str) -> None:
        self.kind, self.path = kind, f"{kind}?labelSelector=trial"
        self.acknowledged: dict[str, int] = {}
        self.seen: dict[str, int] = {}
        self.faults: list[str] = []
        self.relists = 0
        self.longest_pause = 0.0
        self.position = version(self.listing())
        threading.Thread(target=self.write, daemon=True).start()
        threading.Thread(target=self.watch, daemon=True).start()

    def listing(self) -> Json:
        found: Json = {}

        def listed() -> bool:
            found.update(Api(60).call("GET", self.path))
            return bool(found)

        wait(listed, f"a list of {self.kind}")
        return found

    def write(self) -> None:
        api, last, number = Api(), time.monotonic(), 0
        while True:
            number += 1
            name = f"trial-{number}"
            thing: Json = {"metadata": {"name": name, "labels": {"trial": "yes"}}}
            if self.kind == "events":
                thing["involvedObject"] = {"kind": "Pod", "name": name, "namespace": "default"}
            if made := api.call("POST", self.kind, thing):
                self.acknowledged[name] = version(made)
                self.longest_pause = max(self.longest_pause, time.monotonic() - last)
                last = time.monotonic()
            time.sleep(PAUSE_SECONDS)

    def watch(self) -> None:
        while True:
            api = Api()
            for event in api.lines("GET", f"{self.path}&watch=1&resourceVersion={self.position}"):
                if event.get("type") == "ADDED" and version(event["object"]) > self.position:
                    self.position = version(event["object"])
                    self.seen[event["object"]["metadata"]["name"]] = self.position
                elif event.get("object", event).get("code") == GONE:
                    self.relist()
                elif event.get("type", "ERROR") != "ERROR":
                    self.faults.append(f"after {self.position}: {event}")
            api.close()
            time.sleep(PAUSE_SECONDS)

    def relist(self) -> None:
        """Only an object after the watch's position may be new to it."""
        now = self.listing()
        self.seen |= {item["metadata"]["name"]: version(item) for item in now["items"]
                      if version(item) > self.position}
        self.position = version(now)
        self.relists += 1

    def check(self) -> None:
        """Waits for new writes. Then the store and the watch must have all earlier ones."""
        goal = len(self.acknowledged) + 5
        wait(lambda: len(self.acknowledged) >= goal, f"writes of {self.kind}")
        acknowledged = set(self.acknowledged.copy().items())
        stored = {(item["metadata"]["name"], version(item)) for item in self.listing()["items"]}
        expect(acknowledged - stored, set(), f"acknowledged {self.kind} that are lost")
        newest = max(revision for _, revision in stored)
        wait(lambda: self.position >= newest, f"the watch of {self.kind}")
        seen = {one for one in self.seen.copy().items() if one[1] <= newest}
        expect(stored ^ seen, set(), f"{self.kind} that only the store or only the watch has")
        expect(self.faults, [], f"wrong events of {self.kind}")
