"""Random requests of etcd's interface, without those that the manual lists as different."""
import random
from collections.abc import Callable, Iterator

from etcd_wire import Message

# So few that etcd's sort is stable.
KEYS = [b"a", b"a\0", b"a/", b"a/1", b"a/2", b"/r/p/1", b"/r/p/2", b"/r/q", b"/s/x", b"\xff",
        b"\xff\xff"]
LEASES = [1, 2, 3, -4]
KEY, END, LIMIT, REVISION, ORDER, TARGET = 1, 2, 3, 4, 5, 6  # fields of a range
RANGE, PUT, DELETE, NESTED = 1, 2, 3, 4  # kinds of operations
SUCCESS, FAILURE = 2, 3
ALL: Message = {KEY: b"\0", END: b"\0"}


def within(operation: Message, kind: int) -> Iterator[Message]:
    """The operations of a kind, also those of nested transactions."""
    if kind in operation:
        yield operation[kind]
    elif NESTED in operation:
        for inner in operation[NESTED][SUCCESS] + operation[NESTED][FAILURE]:
            yield from within(inner, kind)


def deletes_a_put(earlier: Message, later: Message) -> bool:
    return NESTED in earlier and NESTED in later and any(
        put[KEY] == deleted[KEY] or deleted[KEY] <= put[KEY] < deleted.get(END, b"")
        for put in within(earlier, PUT) for deleted in within(later, DELETE))


class Requests(random.Random):
    revision = 1  # the present one

    def draw(self) -> tuple[str, Message]:
        kinds: list[tuple[float, str, Callable[[], Message]]] = [
            (28, "KV/Range", self.query), (24, "KV/Put", self.put),
            (4, "KV/DeleteRange", self.delete), (26, "KV/Txn", self.transaction),
            (0.7, "KV/Compact", lambda: {1: self.past(), 2: 1}), (5, "watch", self.watch),
            (5, "Lease/LeaseGrant", lambda: {1: self.choice([900, 5000, 10**10]), 2: self.lease()}),
            (2, "Lease/LeaseTimeToLive", lambda: {1: self.lease(), 2: self.randrange(2)}),
            (1, "Lease/LeaseRevoke", lambda: {1: self.lease()}), (1, "Lease/LeaseLeases", dict),
            (1, "Lease/LeaseKeepAlive", lambda: {1: self.lease()})]
        _, method, make = self.choices(kinds, [kind[0] for kind in kinds])[0]
        return method, make()

    def some(self, chance: float, fields: Message) -> Message:
        return {field: value for field, value in fields.items() if self.random() < chance}

    def key(self) -> bytes:
        return self.choice(KEYS) if self.random() > 0.005 else b""

    def keys(self) -> Message:
        return self.choice([{KEY: self.key()}, {KEY: self.key(), END: self.choice([*KEYS, b"\0"])},
                            ALL, {KEY: b"/r/", END: b"/r0"}])

    def past(self) -> int:
        if self.random() < 0.2:
            return self.choice([-1, 0, 1, self.revision + 1, self.revision + 2])
        return max(1, self.revision - self.randrange(25))

    def lease(self) -> int:
        return self.choice(LEASES)

    def value(self) -> bytes:
        return self.choice([b"", b"1", b"2", b"\xfe"])

    def query(self) -> Message:
        body = self.keys() | self.some(0.25, {
            LIMIT: self.randint(-1, 4), REVISION: self.past(), ORDER: self.randrange(3),
            TARGET: self.randrange(5), 8: 1})
        if body.get(TARGET) and not body.get(ORDER):
            body.pop(LIMIT, None)
        return body | self.some(0.08, {9: 1, **{bound: self.past() for bound in range(10, 14)}})

    def put(self) -> Message:
        return {KEY: self.key(), 2: self.value(), **self.some(0.25, {3: self.lease(), 4: 1}),
                **self.some(0.03, {5: 1, 6: 1})}

    def delete(self) -> Message:
        return (self.keys() if self.random() < 0.25 else {KEY: self.key()}) | self.some(0.5, {3: 1})

    def comparison(self) -> Message:
        target, keys = self.randrange(5), self.keys()
        operands = [self.randrange(3), self.past(), self.past(), self.value(), self.lease()]
        return {1: self.randrange(4), 2: target, 3: keys[KEY], 4 + target: operands[target],
                64: keys.get(END, [])}

    def transaction(self, depth: int = 0) -> Message:
        return {1: [self.comparison() for _ in range(self.randrange(3))],
                SUCCESS: self.branch(self.randrange(4), depth),
                FAILURE: self.branch(self.randrange(3), depth)}

    def branch(self, length: int, depth: int) -> list[Message]:
        makers: dict[int, Callable[[], Message]] = {
            RANGE: self.query, PUT: self.put, DELETE: self.delete,
            NESTED: lambda: self.transaction(depth + 1)}
        operations: list[Message] = []
        while len(operations) < length:
            kind = self.choice([RANGE, RANGE, PUT, PUT, DELETE] + [NESTED] * (depth < 2))
            body = makers[kind]()
            if not ((kind == RANGE and body.get(REVISION, 0) < 0)
                    or (kind == DELETE and body.get(END) == b"\0")
                    or any(deletes_a_put(earlier, {kind: body}) for earlier in operations)):
                operations.append({kind: body})
        return operations

    def watch(self) -> Message:
        return self.keys() | self.some(0.5, {3: max(0, self.past()), 6: 1}) | self.some(0.2, {
            5: self.choice([[0], [1], [0, 1]]), 7: self.randrange(1000, 1 << 60), 8: 1})
