#!/usr/bin/env python3
"""Alters a recorded trace and renews its digests, to see whether `trace validate` refuses it.

    forge_trace.py KIND... <run.ndjson >forged.ndjson

vote        a vote that decides an election names a greater epoch of another node
agent       the fence agent has failed, and the fencer still announces a success
result      node2 receives and stores a failure, although a success was sent
controller  the DC receives a failure of the fencing, and still goes on
change      node2 receives another value of batch-limit than the one that was sent (17)
"""
import hashlib
import json
import sys
from typing import Any

KINDS = {"vote", "agent", "result", "controller", "change"}


def text(value: object) -> str:
    return json.dumps(value, separators=(",", ":"), ensure_ascii=False)


def digest(value: object) -> str:
    return hashlib.sha256(text(value).encode()).hexdigest()[:16]


class Forger:
    def __init__(self, kinds: set[str]) -> None:
        self.kinds = kinds
        self.last_state = ""  # the digest after the last step of node2's fencer

    def altered(self, line: str) -> dict[str, Any]:
        step: dict[str, Any] = json.loads(line)
        match step.get("machine"), step.get("action"), step.get("node"):
            case "Election", "VoteDelivered", _ if "vote" in self.kinds and "DeclareWinner" in line:
                step["args"]["vote"]["seen"] = {"number": 9, "coordinator": "node2"}
                self.kinds.remove("vote")
            case "Fencing", "AgentFinished", _ if "agent" in self.kinds:
                step["args"]["outcome"] = "FAILED"
            case "Controller", "FenceEnded", _ if "controller" in self.kinds:
                step["args"]["succeeded"] = False
            case "Cib", "Delivered", "node2" if "change" in self.kinds:
                step = json.loads(line.replace(r'value=\"17\"', r'value=\"99\"'))
            case "Fencing", _, "node2" if "result" in self.kinds:
                step = json.loads(line.replace('"SUCCEEDED"', '"FAILED"'))
                step["pre"] = self.last_state or step["pre"]
                step["post"] = self.last_state = digest(step["state"])
        return step


def main() -> None:
    if not sys.argv[1:] or not set(sys.argv[1:]) <= KINDS:
        sys.exit(__doc__)
    forger = Forger(set(sys.argv[1:]))
    print(sys.stdin.readline(), end="")
    for line in sys.stdin:
        step = forger.altered(line)
        if step != json.loads(line):
            step["digest"] = digest({name: value for name, value in step.items()
                                     if name not in ("i", "digest")})
            line = text(step) + "\n"
            print("altered step", step["i"], step["machine"], step["action"], file=sys.stderr)
        print(line, end="")


if __name__ == "__main__":
    main()
