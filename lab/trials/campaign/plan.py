"""Draws the faults of a campaign from its seed: one, two that overlap, or one that lasts."""
import random
from typing import NamedTuple

from campaign import device_faults, executor_faults, faults
from campaign.lasting_faults import KEEP_THE_VOTE, LASTING
from campaign.options import Options
from campaign.registry import FAULTS

# Importing them fills the table of faults.
MODULES = (faults, device_faults, executor_faults)

# These are pairs already. They are drawn only if the options name them.
PAIRS = {"kill_executor_on_full_disk"}

# Two troubles of the equipment at once can leave a node that nothing can fence.
EQUIPMENT = {name for name, fault in FAULTS.items() if fault.__module__ == device_faults.__name__}

# These wait for the cluster to act. It might not be able to while another fault lasts.
NEEDS_A_QUORUM = {"configuration", "monitor_fails", "monitor_hangs"} | EQUIPMENT | PAIRS

# These need a node whose cables are plugged in, or two nodes that run.
NEEDS_A_CABLE = {"cut", "cut_link", "one_direction", "slow_network", "lossy_network"}
NEEDS_TWO = {"power_two"}

# These come and go while a fault lasts. They cost the healthy nodes no vote.
BESIDE_A_SICK_NODE = {"kill_role", "stop_role", "monitor_fails", "monitor_hangs"}

# While a power unit lies, a node that is fenced does not restart. An administrator would have to
# start it.
ALONE = {"unit_lies"} | PAIRS


class Planned(NamedTuple):
    kind: str
    draw: random.Random  # all that the fault chooses comes from it


def is_traced(options: Options) -> bool:
    """A daemon ends if it cannot write its trace, and one fault limits the size of every file."""
    return options.traced and "kill_executor_on_full_disk" not in options.kinds


def kinds_for(options: Options) -> list[str]:
    """The kinds of faults that the options allow, in the order that a seed chooses from."""
    left_out = set()
    if options.mode == "compact":
        left_out |= {"kill_role", "stop_role", "daemon_stays_paused", "daemon_cannot_start"} | PAIRS
    if options.watchdog:
        left_out |= EQUIPMENT | {"device_stays_silent"}
    if options.links < 2:
        left_out |= {"cut_link"}
    if not options.clock:
        left_out |= {"clock_step"}
    if options.nodes < 3:
        # Of two nodes, the one that fences first survives. Only an administrator can repair the
        # loss of both.
        left_out |= {"power_two"}
    kinds = sorted({*FAULTS, *LASTING} - left_out)
    unknown = sorted(set(options.kinds) - set(kinds))
    if unknown:
        raise ValueError(f"there is no fault {', '.join(unknown)} here; the faults are"
                         f" {', '.join(kinds)}")
    return list(options.kinds) or [kind for kind in kinds if kind not in PAIRS]


def may_follow(first: str, second: str) -> bool:
    """Whether the second fault may begin while the first one lasts."""
    return (first not in ALONE and second not in NEEDS_A_QUORUM
            and not (first == "cut_all" and second in NEEDS_A_CABLE)
            and not (first == "power_two" and second in NEEDS_TWO))


def draw_faults(options: Options, kinds: list[str], number: int) -> list[Planned]:
    """One fault, a pair, or a lasting fault and those that come and go meanwhile.

    Each has a generator of its own. What the first one draws can depend on the cluster's state.
    """
    stays = random.Random(f"{options.seed} {number} lasting")
    lasting = [kind for kind in kinds if kind in LASTING]
    kinds = [kind for kind in kinds if kind not in LASTING]
    if lasting and (not kinds or stays.random() < options.lasting):
        return draw_lasting(options, Planned(stays.choice(lasting), stays), kinds)
    draw = random.Random(f"{options.seed} {number}")
    first = Planned(draw.choice(kinds), draw)
    more = random.Random(f"{options.seed} {number} second")
    seconds = [kind for kind in kinds if may_follow(first.kind, kind)]
    # Two nodes have no pairs: a second loss would leave nobody to fence.
    if options.nodes < 3 or not seconds or more.random() >= options.pairs:
        return [first]
    return [first, Planned(more.choice(seconds), more)]


def draw_lasting(options: Options, fault: Planned, kinds: list[str]) -> list[Planned]:
    allowed = BESIDE_A_SICK_NODE | ({"power"} if fault.kind in KEEP_THE_VOTE else set())
    passing = [kind for kind in kinds if kind in allowed and options.nodes > 2]
    return [fault] + [Planned(fault.draw.choice(passing), random.Random(fault.draw.random()))
                      for _ in range(fault.draw.randint(1, 2) if passing else 0)]
