"""Walks the groups of Pacemaker's command suite, and records each case with all that it needs.

Groups and tests are objects of the suite's own classes, so they have no types here.
"""
import re
import shlex
from collections.abc import Callable, Iterator
from typing import Any

SHADOW = "cts-cli"
DAEMON = re.compile(r"^pacemaker-(based|controld|fenced|schedulerd)\b")
LOG_SETTINGS = {"PCMK_trace_functions"}
# Cases of these commands change nothing, so they do not depend on each other.
READERS = {"crm_mon", "crm_rule", "crm_verify", "crm_diff", "crmadmin", "iso8601", "crm_error",
           "crm_simulate"}
CHANGED = "{work}/changed.xml"

Json = dict[str, Any]


def leaves(group: Any) -> Iterator[Any]:
    for item in group.tests:
        yield from leaves(item) if hasattr(item, "tests") else [item]


def is_shadow(group: Any) -> bool:
    return type(group).__name__ == "ShadowTestGroup"


def is_sequence(group: Any) -> bool:
    if is_shadow(group):
        return bool(group._create) or (group._env or {}).get("CIB_shadow", SHADOW) is not None
    return group._cib_gen is not None and any(
        test.cmd.split()[0] not in READERS for test in leaves(group))


class Recorder:
    def __init__(self, suite: str, inputs: str) -> None:
        self.suite, self.inputs = suite, inputs
        self.environment: dict[str, str] = {}
        self.before: list[Json] = []  # the actions before the next case
        self.sequence: str | None = None
        self.copies = 0
        self.cases: list[Json] = []

    def visit(self, item: Any) -> None:
        if hasattr(item, "tests"):
            self.group(item)
        else:
            self.case(item)

    def portable(self, text: str) -> str:
        return text.replace(self.inputs, "{data}")

    def put(self, changes: Json | None) -> Callable[[], None]:
        """Sets variables, and returns how to undo that. As in the suite, new variables stay."""
        old = dict(self.environment)
        for name, value in (changes or {}).items():
            if value is None:
                self.environment.pop(name, None)
            elif name not in LOG_SETTINGS:
                self.environment[name] = self.portable(str(value))
        return lambda: self.environment.update(old)

    def actions(self, commands: Any) -> list[Json]:
        """A command is a shell line, or the suite's function that resets a new shadow CIB."""
        if commands is None:
            return []
        return [{"reset": True} if callable(command)
                else {"run": self.portable(command), "environment": dict(self.environment)}
                for command in (commands if isinstance(commands, list) else [commands])]

    def copy_cib(self, source: str) -> None:
        """Gives the group a CIB file of its own."""
        self.copies += 1
        target, source = f"{{work}}/cib-{self.copies}.xml", self.portable(source)
        verb = "copy" if source.startswith("{data}") else "write"
        self.before.append({verb: source, "to": target})
        self.put({"CIB_file": target})

    def group(self, group: Any) -> None:
        opens = self.sequence is None and is_sequence(group)
        if opens:
            self.sequence = next(leaves(group)).desc
        outer = dict(self.environment)
        shadow = {"CIB_shadow_dir": "{work}", "CIB_shadow": SHADOW} if is_shadow(group) else {}
        self.put(shadow)
        if shadow and group._create:
            self.before.append({"shadow": "empty" if group._create_empty else "copy",
                                "schema": group._validate_with,
                                "environment": dict(self.environment)})
        undo = self.put(group._env)
        if group._cib_gen is not None:
            self.copy_cib(group._cib_gen.args[0])
        self.before += self.actions(group._setup)
        around = list(self.before)
        for member in group.tests:
            if self.sequence is None:  # each case runs alone, after the group's preparation
                self.before = list(around)
            self.visit(member)
        if group._teardown is not None:
            self.cases[-1]["after"] += self.actions(group._teardown)
        if group._cib_gen is not None:
            self.environment.pop("CIB_file", None)
        if self.sequence is None:
            self.before = []
        undo()
        self.put(dict.fromkeys(shadow))
        self.put({name: outer.get(name) for name in shadow})
        if opens:
            self.sequence = None

    def standard_input(self, given: Any) -> Json | None:
        if given is None:
            return None
        if isinstance(given, str):
            return {"text": given}
        if hasattr(given, "run"):
            return {"shell": given._cmd}
        return {"file": self.portable(str(given))}

    def case(self, test: Any) -> None:
        undo = self.put(test._env)
        case: Json = {"suite": self.suite, "number": len(self.cases) + 1, "name": test.desc,
                      "sequence": self.sequence}
        command = self.portable(test.cmd)
        if re.search(r"[|<>&;`]|\$\(", re.sub(r"'[^']*'", "", command)):
            case["shell"] = command
        else:
            case["argv"] = shlex.split(command)
        case["environment"] = dict(self.environment)
        if type(test).__name__ == "AclTest":
            # Root changes a copy of the CIB, which the command then reads.
            root = {name: value for name, value in self.environment.items() if name != "CIB_shadow"}
            root.update(CIB_user="root", CIB_file=CHANGED)
            case["before"] = [*self.before, {"current": CHANGED},
                              *(each | {"environment": root} for each in self.actions(test._setup))]
            case["stdin"] = {"file": CHANGED}
        else:
            case["before"] = self.before + self.actions(test._setup)
            case["stdin"] = self.standard_input(test._stdin)
        self.before = []
        case["after"] = self.actions(test._teardown)
        case["status"] = int(test.expected_rc)
        if agent := re.search(r"--validate --class ocf --provider (\S+) --agent (\S+)", command):
            case["needs"] = f"/usr/lib/ocf/resource.d/{agent[1]}/{agent[2]}"
        if daemon := DAEMON.match(command):
            case["not_applicable"] = f"asks the daemon {daemon[0]} for its metadata"
        for action in case["before"] + case["after"]:
            if action.get("environment") == case["environment"]:
                del action["environment"]
        undo()
        self.cases.append(case)
