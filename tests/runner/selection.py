"""Chooses the trials of `ci/test lab`: one in turn, and those that changes concern."""
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from runner.stages import Stage

BUDGET_SECONDS = 900
# Two stages run at once, and slow each other down. These limits are for times on an idle machine.
MAX_TOTAL_SECONDS = 1800
MAX_SECONDS_PER_LOCK = 960


def fits(stages: Sequence[Stage]) -> bool:
    """Whether the last stage can be added to those before it."""
    same_lock = (stage.seconds for stage in stages if stage.lock == stages[-1].lock)
    return (sum(stage.seconds for stage in stages) <= MAX_TOTAL_SECONDS
            and sum(same_lock) <= MAX_SECONDS_PER_LOCK)


def concerned(concerns: Mapping[str, Sequence[str]], changed: Collection[str]) -> set[str]:
    return {name for name, folders in concerns.items()
            if any(path.startswith(tuple(folders)) for path in changed)}


def choose(fixed: Sequence[Stage], trials: Sequence[Stage], wanted: Collection[str],
           turn: int) -> tuple[list[Stage], dict[str, str]]:
    """The stages in the order in which they begin, and why each other trial is left out."""
    turn %= len(trials)
    in_turn, *others = [*trials[turn:], *trials[:turn]]
    chosen, left_out = [*fixed, in_turn], {}
    for trial in others:
        if trial.name not in wanted:
            left_out[trial.name] = "no change concerns it, and it is not its turn"
        elif fits([*chosen, trial]):
            chosen.append(replace(trial, optional=True))
        else:
            left_out[trial.name] = ("a change concerns it, but it does not fit into the time;"
                                    f" run ci/test lab {trial.name}")
    return sorted(chosen, key=lambda stage: -stage.seconds), left_out
