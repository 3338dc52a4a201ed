"""Tests the decisions of the Ansible role, without Ansible. lab/trials/ansible runs the role."""
import sys
import unittest
from importlib import import_module
from pathlib import Path
from typing import Any

sys.path.append(str(Path(__file__).resolve().parents[2] / "ansible/roles/systole/filter_plugins"))
systole_plan = import_module("systole_plan").systole_plan

Survey = dict[str, Any]
UNREACHABLE = {"unreachable": True}


def address(name: str) -> str:
    return f"192.0.2.{ord(name) - 96}"


def bare(name: str, **more: Any) -> Survey:
    return {"name": name, "addresses": [address(name)], "installed": True, "setup": None,
            "problem": None, "has_cib": False, "quorate": False, "running": False, "joining": [],
            "pacemaker": False, "missing": [], **more}


def set_up(name: str, members: str, cluster: str = "shop", engine: str = "COROSYNC",
           **more: Any) -> Survey:
    nodes = [{"name": member, "addresses": [address(member)]} for member in members]
    return bare(name, **{"setup": {"cluster": cluster, "node": name, "engine": engine,
                                   "members": nodes}, **more})


def stopped(name: str, members: str) -> Survey:
    return set_up(name, members, has_cib=True)


def live(name: str, members: str, **more: Any) -> Survey:
    state: Survey = {"has_cib": True, "running": True, "quorate": True, **more}
    return set_up(name, members, **state)


def plan(*surveys: Survey, **wishes: Any) -> Survey:
    """A host has the name of its node in capitals."""
    hosts = {one.get("name", "x").upper(): one for one in surveys}
    return dict(systole_plan(hosts, {"cluster": "shop", "hosts": list(hosts), "all_named": True,
                                     "start_stopped": True, "forks": "5", **wishes}))


def work(made: Survey) -> Survey:
    made["add"] = [step["place"] for step in made["add"]]
    return {key: made[key] for key in ("refusal", "set_up", "start", "add", "leader") if made[key]}


class PlanTest(unittest.TestCase):
    def test_work(self) -> None:
        table = {
            "a new cluster": (
                plan(bare("a"), bare("b")),
                {"set_up": ["A", "B"], "start": ["A", "B"], "leader": "A"}),
            "an interrupted setup keeps its key": (
                plan(bare("a"), set_up("b", "ab")),
                {"set_up": ["B", "A"], "start": ["A", "B"], "leader": "A"}),
            "an interrupted start": (
                plan(set_up("a", "ab"), live("b", "ab", quorate=False)),
                {"start": ["A"], "leader": "B"}),
            "a second run": (plan(live("a", "ab"), live("b", "ab")), {"leader": "A"}),
            "the first host is new": (
                plan(bare("c"), live("a", "ab"), live("b", "ab")),
                {"add": ["c=192.0.2.3"], "leader": "A"}),
            "a machine that was installed anew keeps its address": (
                plan(bare("a", addresses=["other"]), live("b", "ab")),
                {"add": ["a=192.0.2.1"], "leader": "B"}),
            "a removed node has only its systole.xml": (
                plan(live("a", "a"), bare("b", problem="no corosync.conf")),
                {"add": ["b=192.0.2.2"], "leader": "A"}),
            "an interrupted addition comes first": (
                plan(live("a", "ac", joining=["c"]), bare("b"), live("c", "ac", joining=["c"])),
                {"add": ["c=192.0.2.3", "b=192.0.2.2"], "leader": "A"}),
            "a node with quorum leads": (
                plan(live("a", "abc", quorate=False), live("b", "abc")), {"leader": "B"}),
            "an unreachable host": (plan(UNREACHABLE, live("a", "ax")), {"leader": "A"}),
            "a stopped node": (
                plan(stopped("a", "ab"), live("b", "ab")), {"start": ["A"], "leader": "B"}),
            "a node that stays stopped": (
                plan(stopped("a", "ab"), live("b", "ab"), start_stopped=False), {"leader": "B"}),
            "a stopped cluster is not set up again": (
                plan(bare("c"), stopped("a", "ab"), stopped("b", "ab")),
                {"start": ["A", "B"], "add": ["c=192.0.2.3"], "leader": "A"}),
        }
        for title, (made, expected) in table.items():
            with self.subTest(title):
                self.assertEqual(expected, work(made))

    def test_refusals(self) -> None:
        table = {
            "X did not take part": plan(bare("a"), UNREACHABLE),
            "B did not take part": plan(bare("a"), hosts=["A", "B"]),
            "--limit may hide": plan(bare("a"), all_named=False),
            "not in systole_hosts": plan(bare("a"), bare("b"), hosts=["A"]),
            "systole_cluster_name is empty": plan(bare("a"), cluster=""),
            "belongs to the cluster 'lab'": plan(live("a", "a"), live("b", "b", cluster="lab")),
            "is no member of the one on A": plan(live("a", "a"), live("b", "b")),
            "systole takeover": plan(bare("a", pacemaker=True)),
            "only nodes on Corosync": plan(live("a", "a", engine="REMOTE")),
            "cannot be used: line 3": plan(bare("a", problem="line 3", has_cib=True)),
            "cannot be renamed": plan({**live("a", "a"), "name": "b"}),
            "CIB of an earlier cluster": plan(bare("a", has_cib=True)),
            "both have the address": plan(live("a", "a"), bare("b", addresses=["192.0.2.1"])),
            "one per link": plan(bare("a"), bare("b", addresses=["one", "two"])),
            "systole_addresses of a is empty": plan(bare("a", addresses=[])),
            "would fence b, c": plan(stopped("a", "abc"), bare("b")),
            "--forks 2": plan(stopped("a", "ab"), stopped("b", "ab"), forks="1"),
            "systole_start_stopped is false": plan(stopped("a", "a"), start_stopped=False),
            "2 hosts have the name 'a'": systole_plan({"A": bare("a"), "B": bare("a")},
                                                      {"cluster": "shop", "hosts": ["A", "B"]}),
        }
        for cause, made in table.items():
            with self.subTest(cause):
                self.assertIn(cause, made["refusal"])
                self.assertEqual(["refusal"], list(work(made)))

    def test_a_member_outside_the_play_is_named(self) -> None:
        self.assertIn("systole node remove b", " ".join(plan(live("a", "ab"))["warnings"]))

    def test_another_address_is_named(self) -> None:
        made = plan(live("a", "a", addresses=["198.51.100.1"]))
        self.assertIn("keeps its addresses 192.0.2.1", " ".join(made["warnings"]))

    def test_links_and_names(self) -> None:
        made = plan(bare("a", addresses=["192.0.2.1", "a2"]), bare("b", addresses=["b1", "b2"]))
        self.assertEqual("a=192.0.2.1+a2,b=b1+b2", made["nodes"])
        self.assertEqual([{"name": "a", "address": "192.0.2.1"}], made["names"])
