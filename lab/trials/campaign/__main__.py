"""Runs a campaign, or adds up the results of several. ci/faults calls it on a deployed stack."""
import os
import random
import signal
import sys
import time

from campaign import cluster, evidence, guarantees, options, results
from campaign.actions import Actions
from campaign.attributes import Attributes
from campaign.client import Client
from campaign.equipment import EQUIPMENT_LOG, Equipment
from campaign.lasting_faults import LASTING
from campaign.options import Options
from campaign.plan import PAIRS, Planned, draw_faults, is_traced, kinds_for
from campaign.registry import FAULTS
from campaign.results import Results
from campaign.sick_node import await_named, sick_node, time_to_serve
from campaign.switchboard import Switchboard, power_switch
from campaign.wiring import wire
from harness.namespaces import POWER_LOG, Namespaces
from harness.traces import Traces
from harness.waiting import Failure, wait_until
from harness.witness import current_spans

# How much longer a recovery may take beside a sick node: the others wait before they give it up.
SICK_NODE_SECONDS = 120


class Campaign:
    def __init__(self, chosen: Options, kinds: list[str]) -> None:
        self.options = chosen
        self.kinds = kinds
        self.nodes = Namespaces(chosen.nodes)
        self.equipment = Equipment(wire(self.nodes.names), self.switch)
        self.switchboard = Switchboard(self.equipment, EQUIPMENT_LOG)
        self.actions = Actions(self.nodes, self.switchboard, chosen.bound)
        self.client = Client(self.nodes, random.Random(f"{chosen.seed} client"))
        self.results = Results(chosen.seed)
        self.traces = Traces() if is_traced(chosen) else None
        self.number = 0  # of the fault under way; 0 is the start of the cluster

    def switch(self, verb: str, node: str) -> None:
        with self.actions.disks[node].answering():
            power_switch(verb, node)

    def run(self) -> None:
        for disk in self.actions.disks.values():
            disk.create()
        if self.traces:
            self.traces.switch_on()
        else:
            print("this campaign writes and checks no traces", flush=True)
        cluster.start(self.nodes, self.switchboard, self.options)
        self.client.start()
        for self.number in self.options.numbers():
            self.inject()
            if self.traces:
                with self.client.turn:  # its writes would leave a check no processor
                    self.traces.after_fault()
        self.client.end = True
        self.client.join()
        if self.traces:
            self.traces.finish()

    def inject(self) -> None:
        planned = draw_faults(self.options, self.kinds, self.number)
        lasts = planned[0].kind in LASTING
        kinds = " with ".join(fault.kind for fault in planned)
        self.results.kinds.update(fault.kind for fault in planned)
        self.results.pairs += not lasts and (len(planned) > 1 or planned[0].kind in PAIRS)
        print(f"fault {self.number}: {kinds}", flush=True)
        attributes = Attributes(self.nodes, self.number)
        if lasts:
            self.outlast(planned[0], planned[1:])
        else:
            self.overlap(planned)
        begin = time.time()
        wait_until(self.actions.all_rebooted, self.options.bound,
                   "the nodes without power to be switched on")
        repaired = lasts or any(fault.kind.endswith("_disk") for fault in planned)
        seconds = cluster.recovery_time(self.nodes, self.options, begin, repaired)
        self.switchboard.set_trouble(None)
        self.results.add(seconds, self.number, kinds)
        guarantees.check(self.nodes, self.client, self.equipment, self.options)
        attributes.check(self.equipment.all_losses())
        print(f"    recovered in {seconds:.1f} s,"
              f" {len(self.client.acknowledged)} changes acknowledged", flush=True)

    def overlap(self, planned: list[Planned]) -> None:
        """Injects all faults before it ends the first one."""
        self.actions.begun = time.time()
        undos = [FAULTS[fault.kind](self.actions, fault.draw) for fault in planned]
        for undo in reversed(undos):
            self.actions.restore_quorum()
            undo()
        self.actions.restore_quorum()

    def outlast(self, lasting: Planned, passing: list[Planned]) -> None:
        """The healthy nodes have to do their work after the lasting fault, and after each other."""
        self.actions.begun = time.time()
        times = self.results.served.setdefault(lasting.kind, [])
        limit = self.options.bound + SICK_NODE_SECONDS
        with sick_node(self.actions, lasting):
            times.append(time_to_serve(self.actions, limit))
            if lasting.kind.startswith("disk_"):
                await_named(self.actions, limit)
            for fault in passing:
                self.overlap([fault])
                times.append(time_to_serve(self.actions, limit))

    def finish(self) -> None:
        self.results.overtaken = self.actions.overtaken
        self.results.asked = self.client.asked
        self.results.acknowledged = len(self.client.acknowledged)
        if self.options.share:
            self.results.write(self.options.share)
        print(results.report([self.results]))


def main(arguments: list[str]) -> int:
    chosen = options.parse(arguments)
    if chosen.sum:
        print("\nall lanes:\n" + results.report([results.read(path) for path in chosen.sum]))
        return 0
    try:
        campaign = Campaign(chosen, kinds_for(chosen))
    except ValueError as error:
        print(error, file=sys.stderr)
        return 64
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    try:
        campaign.run()
    except Failure as failure:
        folder = f"{chosen.out}/{chosen.seed}-{campaign.number}"
        spans = (current_spans(campaign.equipment.all_losses()) if os.path.exists(POWER_LOG)
                 else [])  # there is no log if the lab did not start
        evidence.leave(folder, campaign.nodes, spans, campaign.actions.marks, str(failure))
        print(f"\nFAILED at fault {campaign.number}: {failure}\n"
              f"logs, states and a timeline: {folder}\n"
              f"run all up to it: {chosen.command()} --count {max(1, campaign.number)}")
        if campaign.number:
            print(f"run this fault alone: {chosen.command()} --only {campaign.number}")
        status = 1
    else:
        print("\nnone failed")
        status = 0
    finally:
        for disk in campaign.actions.disks.values():
            disk.remove()
    campaign.finish()
    return status


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
