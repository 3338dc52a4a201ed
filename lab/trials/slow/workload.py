"""The slow operations of the rolling upgrade, and the calls that agents have to receive."""
from collections import Counter
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from harness.configuration import pairs
from slow.agent import BEGINS, Event, preferences, service

HELD = ("mail.start", "queue.start", "cache.stop", "db.promote", "vm.migrate_to")
# Each call of the first kind ends before one of the second kind begins.
ORDERS = (("mail.start", "relay.start"), ("queue.start", "relay.start"),
          ("cache.stop", "disk.stop"), ("db.pre-promote", "db.promote"),
          ("db.promote", "db.post-promote"), ("db.promote", "address.start"),
          ("db.post-promote", "address.start"), ("vm.migrate_to", "vm.migrate_from"),
          ("vm.migrate_from", "vm.stop"))


class Workload(NamedTuple):
    worker: str  # runs a start, a stop, a promotion and a migration
    partner: str  # runs a start and what depends on the worker, and receives the machine
    bystander: str

    def resources(self, changed: bool) -> str:
        meta = pairs("meta_attributes", "dbs", {
            "promotable": "true", "notify": "true",
            "target-role": "Started" if changed else "Unpromoted"})
        return "".join([
            service("mail", changed), service("queue", changed), service("disk", not changed),
            *map(service, ("relay", "cache", "address")), service("vm", migrates=True),
            service("web", monitor="5s"), f"<clone id='dbs'>{meta}{service('db')}</clone>"])

    def constraints(self, changed: bool) -> str:
        worker, partner, bystander = self
        return "".join([
            preferences(mail=worker, cache=worker, web=worker, vm=partner if changed else worker,
                        queue=partner, relay=partner, disk=partner, address=partner, power=partner),
            f"<rsc_location id='primary' rsc='dbs' role='Promoted' node='{worker}' score='100'/>",
            f"<rsc_location id='no-replica' rsc='dbs' node='{bystander}' score='-INFINITY'/>",
            *(f"<rsc_order id='{first}-first' first='{first}' first-action='{action}'"
              f" then='{then}' then-action='start'/>" for first, action, then in (
                  ("mail", "start", "relay"), ("queue", "start", "relay"),
                  ("disk", "start", "cache"), ("dbs", "promote", "address")))])

    def calls(self) -> set[tuple[str, str]]:
        """The calls that the change causes, each with its node."""
        both = ("db.pre-promote", "db.post-promote")
        return {*((call, self.worker) for call in (
                    *both, "mail.start", "cache.stop", "db.promote", "vm.migrate_to", "vm.stop")),
                *((call, self.partner) for call in (
                    *both, "queue.start", "relay.start", "disk.stop", "address.start",
                    "vm.migrate_from"))}

    def mistakes(self, events: Sequence[Event]) -> Iterator[str]:
        calls = [(f"{each.resource}.{each.action}", each) for each in events
                 if each.action not in ("monitor", "probe")]
        begun = Counter((call, each.node) for call, each in calls if each.result == BEGINS)
        ended = Counter((call, each.node) for call, each in calls if each.result == "0")
        for key in sorted({*self.calls(), *begun}):
            if begun[key] != (wanted := int(key in self.calls())):
                yield f"{' on '.join(key)} began {begun[key]} times, not {wanted}"
            elif not ended[key]:
                yield f"{' on '.join(key)} did not succeed"
        for first, then in ORDERS:
            ends = [each.time for call, each in calls if call == first]
            if any(call == then and each.time < max(ends, default=0) for call, each in calls):
                yield f"{then} began before the end of {first}"
