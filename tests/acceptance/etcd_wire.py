"""A client of etcd's gRPC interface. It encodes the messages itself, without Systole's etcd.proto.

A message is a dictionary by the numbers of its fields.
"""
import itertools
import queue
import threading
from collections import defaultdict
from collections.abc import Iterator
from contextlib import suppress
from typing import Any

import grpc  # type: ignore[import]

Message = dict[int, Any]
SECONDS = 60
# A shape has the fields that are messages, and None for those that differ between servers.
HEAD: Message = {1: {1: None, 2: None, 4: None}}
PAIRS: Message = {**HEAD, 2: {}}
DELETED: Message = {**HEAD, 3: {}}
TXN: Message = dict(HEAD)
TXN[3] = {1: PAIRS, 2: PAIRS, 3: DELETED, 4: TXN}
WATCH: Message = {**HEAD, 11: {2: {}, 3: {}}}
SHAPES: dict[str, Message] = {"KV/Range": PAIRS, "KV/Put": PAIRS, "KV/DeleteRange": DELETED,
                              "KV/Txn": TXN, "Lease/LeaseTimeToLive": {**HEAD, 3: None}}
WATCH_ID, CREATED, CANCELED, COMPACTED, REASON, EVENTS = 2, 3, 4, 5, 6, 11


def varint(number: int) -> bytes:
    number &= 2**64 - 1
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + varint(number >> 7)


def encode(message: Message) -> bytes:
    data = b""
    for field, values in message.items():
        for value in values if isinstance(values, list) else [values]:
            if isinstance(value, int):
                data += varint(field * 8) + varint(value)
            else:
                content = encode(value) if isinstance(value, dict) else value
                data += varint(field * 8 + 2) + varint(len(content)) + content
    return data


def read_varint(data: Iterator[int]) -> int:
    """0 at the end of the data."""
    number = 0
    for place, byte in enumerate(data):
        number |= (byte & 127) << 7 * place
        if byte < 128:
            break
    return number - (number >> 63 << 64)


def decode(content: bytes, shape: Message) -> Message:
    """Each field has a list of values."""
    message: Message = {}
    data = iter(content)
    while tag := read_varint(data):
        field, number = tag >> 3, read_varint(data)
        value: Any = bytes(itertools.islice(data, number)) if tag & 7 == 2 else number
        if shape.get(field, {}) is not None:
            message.setdefault(field, []).append(
                decode(value, shape[field]) if field in shape else value)
    return message


def revision_of(answer: Message) -> int:
    return int(answer[1][0][3][0])


class Server:
    """Requests go to the ports in turn."""

    def __init__(self, *ports: int) -> None:
        self.links = itertools.cycle([
            grpc.insecure_channel(f"127.0.0.1:{port}", [("grpc.enable_http_proxy", 0)])
            for port in ports])

    def call(self, method: str, body: Message) -> Message | str:
        """The answer, or the text of the error."""
        try:
            data = next(self.links).unary_unary("/etcdserverpb." + method)(
                encode(body), SECONDS, wait_for_ready=True)
        except grpc.RpcError as error:
            return f"{error.code().name} {error.details()}"
        answer = decode(data, SHAPES.get(method, HEAD))
        if method.startswith("Lease"):  # etcd lists leases and their keys in no order
            return {field: sorted(values) for field, values in answer.items()}
        return answer

    def revision(self) -> int:
        answer = self.call("KV/Range", {1: b"-"})
        assert not isinstance(answer, str), answer
        return revision_of(answer)


class Watches:
    """One stream of watches. `seen` has the events of each, and a number if it was compacted."""

    def __init__(self, server: Server) -> None:
        self.requests: queue.Queue[bytes] = queue.Queue()
        self.created: queue.Queue[Message] = queue.Queue()
        self.progress: queue.Queue[int] = queue.Queue()
        self.seen: dict[int, list[Message | int]] = defaultdict(list)
        self.link = next(server.links)
        self.stream = self.link.stream_stream("/etcdserverpb.Watch/Watch")(
            iter(self.requests.get, b""))
        threading.Thread(target=self.read, daemon=True).start()

    def read(self) -> None:
        with suppress(grpc.RpcError):  # close() ends the stream; reaches() shows any other end
            for answer in (decode(data, WATCH) for data in self.stream):
                number = answer.get(WATCH_ID, [0])[0]
                if CREATED in answer:
                    self.created.put(answer)
                elif number == -1:
                    self.progress.put(revision_of(answer))
                else:
                    self.seen[number] += answer.get(EVENTS, []) + answer.get(COMPACTED, [])
                    if COMPACTED in answer:  # etcd counts it as lagging until it is cancelled
                        self.requests.put(encode({2: {1: number}}))

    def create(self, body: Message) -> int | str:
        """The number of the watch, or the reason for its refusal."""
        # A watch begins at the revision of its own replica, which a read brings up to date.
        self.link.unary_unary("/etcdserverpb.KV/Range")(encode({1: b"-"}), SECONDS)
        self.requests.put(encode({1: body}))
        answer = self.created.get(timeout=SECONDS)
        return str(answer.get(REASON)) if CANCELED in answer else int(answer.get(WATCH_ID, [0])[0])

    def reaches(self, revision: int) -> bool:
        """Asks again and again, because etcd ignores a progress request while a watch lags."""
        for _ in range(SECONDS * 10):
            self.requests.put(encode({3: {}}))
            with suppress(queue.Empty):
                if self.progress.get(timeout=0.1) >= revision:
                    return True
        return False

    def close(self) -> None:
        self.requests.put(b"")
        self.stream.cancel()
