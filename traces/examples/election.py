"""The election of the DC, as an example for other implementations.

    systole trace conform election python3 traces/examples/election.py

It reads one event per line and writes one step per line. traces/suite/README.md has the format,
spec/election/ElectionNode.tla the rules.
"""
import json
import sys
from dataclasses import asdict, dataclass
from typing import Any

Value = dict[str, Any]


class Refused(Exception):
    """The event is not allowed in this state."""


def rank(epoch: Value) -> tuple[int, str]:
    return epoch["number"], epoch["coordinator"]


def effect(kind: str, **fields: object) -> Value:
    return {"type": kind, **fields}


@dataclass
class Election:
    """One node's state. A method changes it and returns the effects."""

    phase: str
    seen: Value
    hurried: bool
    round: Value | None
    members: list[str]
    votes: dict[str, Value]
    winner: str | None

    def vote(self) -> list[Value]:
        cast = effect("CastVote", vote={"round": self.round, "seen": self.seen})
        return [cast, effect("StartVotesTimer")]

    def begin(self, new_round: Value) -> None:
        self.phase, self.round, self.votes, self.winner = "VOTING", new_round, {}, None

    def view_changed(self, view: Value, expected: list[str]) -> list[Value]:
        if self.round and self.round["view"] == view["id"]:
            raise Refused("SAME_VIEW")
        held = self.phase == "HOLDING"
        self.members = view["members"]
        self.begin({"view": view["id"], "number": 1})
        if self.hurried or set(expected) <= set(self.members):
            return ([effect("CancelDeadtime")] if held else []) + self.vote()
        self.phase = "HOLDING"
        return [] if held else [effect("CancelVotesTimer"), effect("StartDeadtime")]

    def vote_delivered(self, sender: str, vote: Value, node: str) -> list[Value]:
        if not self.round or vote["round"]["view"] != self.round["view"]:
            raise Refused("OTHER_VIEW")
        if vote["round"]["number"] < self.round["number"]:
            raise Refused("OLD_ROUND")
        if sender not in self.members:
            raise Refused("NOT_A_MEMBER")
        newer, held = vote["round"] != self.round, self.phase == "HOLDING"
        if not newer and sender in self.votes:
            raise Refused("ALREADY_VOTED")
        effects = [effect("CancelDeadtime")] if held else []
        if newer or held:
            self.begin(vote["round"])
            effects += [effect("StartVotesTimer")] if sender == node else self.vote()
        self.votes[sender] = vote["seen"]
        return effects + (self.decide() if set(self.votes) == set(self.members) else [])

    def decide(self) -> list[Value]:
        """The last DC stays if it is a member. Otherwise the least name wins."""
        greatest = max(self.votes.values(), key=rank)
        stays = greatest["number"] > 0 and greatest["coordinator"] in self.members
        self.winner = greatest["coordinator"] if stays else min(self.members)
        self.phase, self.hurried = "DECIDED", True
        self.seen = max(self.seen, greatest, key=rank)
        declared = effect("DeclareWinner", dc=self.winner, greatest=greatest)
        return [effect("CancelVotesTimer"), declared]

    def take(self, event: Value) -> list[Value]:
        args = event["args"]
        match event["action"], self.phase:
            case "ViewChanged", _:
                return self.view_changed(args["view"], event["expected"])
            case "VoteDelivered", _:
                return self.vote_delivered(args["sender"], args["vote"], event["node"])
            case "EpochSeen", _ if rank(args["epoch"]) > rank(self.seen):
                self.seen = args["epoch"]
                return []
            case "DeadtimePassed", "HOLDING":
                self.phase, self.hurried = "VOTING", True
                return self.vote()
            case "VotesOverdue", "VOTING":
                return self.vote()
            case "ElectionCalled", "DECIDED" if self.round:
                following = {**self.round, "number": self.round["number"] + 1}
                return [effect("CastVote", vote={"round": following, "seen": self.seen})]
        raise Refused({"EpochSeen": "NOT_NEWER", "DeadtimePassed": "NOT_HOLDING",
                       "VotesOverdue": "NOT_VOTING",
                       "ElectionCalled": "NOT_DECIDED"}[event["action"]])


def step(event: Value) -> Value:
    election = Election(**event["state"])
    try:
        effects = election.take(event)
    except Refused as refusal:
        return {"state": event["state"], "effects": [], "refused": str(refusal)}
    return {"state": asdict(election), "effects": effects}


if __name__ == "__main__":
    for line in sys.stdin:
        print(json.dumps(step(json.loads(line))), flush=True)
