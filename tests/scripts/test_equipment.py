"""Tests of the campaign's equipment and of its fence agent. The power switch is a list."""
import subprocess
import sys
import tempfile
import unittest
import xml.etree.ElementTree as ET
from pathlib import Path

from campaign import fence_devices
from campaign.equipment import EQUIPMENT_SOCKET, Equipment
from campaign.switchboard import Switchboard, Trouble
from campaign.wiring import BOARD, STORAGE, UNITS, Plug, wire
from harness.promises import Fencing, Loss, check_fenced, successes
from harness.waiting import Failure, wait_until

AGENT = Path(__file__).parents[2] / "lab/agents/fence_equipment"
NODES = ["node1", "node2", "node3"]


class EquipmentTest(unittest.TestCase):
    def setUp(self) -> None:
        self.switched: list[str] = []
        self.refusing = False
        self.equipment = Equipment(wire(NODES), self.switch)

    def switch(self, verb: str, node: str) -> None:
        if self.refusing:
            raise OSError("no current")
        self.switched.append(f"{verb} {node}")

    def test_a_node_loses_its_power_when_all_its_outlets_are_off(self) -> None:
        self.equipment.turn_off([Plug("unit-a", "1")], "node1")
        self.assertEqual([], self.switched)
        self.equipment.turn_off([Plug("unit-b", "1")], "node1")
        self.equipment.turn_on([Plug("unit-a", "1")], "node1")
        self.assertEqual(["off node1", "on node1"], self.switched)

    def test_a_unit_reboots_a_node_that_has_one_supply(self) -> None:
        self.equipment.reboot(Plug("unit-a", "3"), "node3")
        self.equipment.reboot(Plug("unit-a", "1"), "node1")
        self.assertEqual(["off node3", "on node3"], self.switched)
        self.assertEqual([("node3", "power")],
                         [(loss.node, loss.what) for loss in self.equipment.all_losses()])

    def test_a_board_cannot_turn_on_a_node_whose_outlets_are_off(self) -> None:
        self.equipment.turn_off([Plug(unit, "1") for unit in UNITS], "node1")
        self.equipment.reboot(Plug(BOARD, "node1"), "node1")
        self.assertFalse(self.equipment.has_power("node1"))
        self.equipment.mend("node1")
        self.assertTrue(self.equipment.has_power("node1"))

    def test_an_order_that_the_switch_refuses_can_be_repeated(self) -> None:
        plug = Plug("unit-a", "3")
        self.equipment.turn_off([plug], "node3")
        self.refusing = True
        with self.assertRaises(OSError):
            self.equipment.turn_on([plug], "node3")
        self.refusing = False
        self.equipment.turn_on([plug], "node3")
        self.assertEqual(["off node3", "on node3"], self.switched)

    def test_mending_leaves_the_outlets_of_a_node_that_has_power(self) -> None:
        self.equipment.turn_off([Plug("unit-a", "1")], "node1")
        self.equipment.mend("node1")
        self.assertEqual({Plug("unit-a", "1")}, self.equipment.off)

    def test_the_storage_switch_leaves_the_power(self) -> None:
        port = self.equipment.wiring.ports["node2"]
        self.equipment.turn_off([port], "node2")
        self.assertFalse(self.equipment.has_storage("node2"))
        self.assertTrue(self.equipment.has_power("node2"))
        self.equipment.turn_on([port], "node2")
        self.assertNotIn("off node2", self.switched)
        loss, = self.equipment.all_losses()
        self.assertEqual("storage", loss.what)
        self.assertIsNotNone(loss.end)


class AgentTest(unittest.TestCase):
    """Runs the real agent against the real socket, in a folder of the test's own."""

    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = folder.name
        self.equipment = Equipment(wire(NODES), lambda verb, node: None)
        self.board = Switchboard(self.equipment, f"{self.folder}/log")
        self.board.serve(f"{self.folder}/socket")
        text = AGENT.read_text().replace("#!/usr/bin/python3", f"#!{sys.executable}", 1)
        self.assertIn(f'"{EQUIPMENT_SOCKET}"', text)
        for name in ("fence_outlet", "fence_storage"):
            agent = Path(self.folder, name)
            agent.write_text(text.replace(EQUIPMENT_SOCKET, f"{self.folder}/socket"))
            agent.chmod(0o755)

    def call(self, options: str, name: str = "fence_outlet") -> int:
        return subprocess.run([f"{self.folder}/{name}"], input=options.replace(" ", "\n"),
                              text=True, capture_output=True, timeout=300).returncode

    def test_orders_and_questions(self) -> None:
        node1 = "device=unit-a plug=1 nodename=node1 action="
        self.assertEqual([0, 0, 2, 0, 0], [self.call(node1 + action) for action in
                                           ("status", "off", "status", "on", "monitor")])
        self.assertEqual([1, 1, 1], [self.call(f"device=unit-a plug=9 action={action}")
                                     for action in ("off", "status", "dance")])
        self.assertEqual(3, len(Path(self.folder, "log").read_text().splitlines()))

    def test_a_failing_device_refuses_once(self) -> None:
        self.board.set_trouble(Trouble("failing", once=True))
        self.assertEqual([1, 0], [self.call("device=board plug=node1 action=off")
                                  for _ in range(2)])

    def test_a_liar_reports_success_and_does_nothing(self) -> None:
        self.board.set_trouble(Trouble("lying", (STORAGE,), ("off",)))
        self.assertEqual(0, self.call("device=storage plug=port1 action=off", "fence_storage"))
        self.assertTrue(self.equipment.has_storage("node1"))

    def test_a_silent_device_answers_nobody_until_the_agent_is_killed(self) -> None:
        self.board.set_trouble(Trouble("silent", ("unit-a",)))
        agent = self.enterContext(
            subprocess.Popen([f"{self.folder}/fence_outlet"], stdin=subprocess.PIPE))
        self.addCleanup(agent.kill)
        assert agent.stdin
        with agent.stdin as options:
            options.write(b"device=unit-a\nplug=1\naction=off")
        wait_until(lambda: self.board.met, 300, "the order", pause=0.01)
        self.assertEqual(0, self.call("device=unit-a plug=1 action=monitor"))
        self.assertIsNone(agent.poll())
        agent.kill()
        log = Path(self.folder, "log")
        wait_until(lambda: log.exists() and "off: no reply" in log.read_text(), 300,
                   "the end of the order", pause=0.01)
        self.assertEqual(set(), self.equipment.off)

    def test_only_the_storage_is_turned_on_automatically(self) -> None:
        for name, automatic in (("fence_outlet", "0"), ("fence_storage", "1")):
            out = subprocess.run([f"{self.folder}/{name}"], input="action=metadata\n", text=True,
                                 capture_output=True, check=True).stdout
            actions = {action.get("name"): action for action in ET.fromstring(out).iter("action")}
            self.assertEqual(automatic, actions["on"].get("automatic"))
            self.assertEqual(name == "fence_outlet", "reboot" in actions)


class FencingsTest(unittest.TestCase):
    def test_successes_are_read_from_the_history(self) -> None:
        history = ET.fromstring(
            "<fence-operations>"
            "<fenced id='1@node1' target='node2' action='reboot' status='ok' started='5'"
            " finished='7'/>"
            "<fenced id='2@node1' target='node2' action='on' status='ok' started='8' finished='9'/>"
            "<fenced id='3@node1' target='node2' action='off' status='failed' started='8'/>"
            "</fence-operations>")
        self.assertEqual([Fencing("1@node1", "node2", 5, 7)], successes(history))

    def test_a_node_that_kept_its_power_and_storage_was_not_fenced(self) -> None:
        fencing = Fencing("1@node1", "node2", 5, 7)
        cases: list[list[Loss]] = [
            [], [Loss("node1", "power", 5, 6)], [Loss("node2", "power", 1, 4)]]
        for losses in cases:
            with self.assertRaisesRegex(Failure, "fenced: 1@node1 counts node2 as fenced"):
                check_fenced([fencing], losses)

    def test_either_loss_during_the_fencing_is_enough(self) -> None:
        fencing = Fencing("1@node1", "node2", 5, 7)
        check_fenced([fencing], [Loss("node2", "power", 7.9, 8.1)])
        check_fenced([fencing], [Loss("node2", "storage", 1)])


class ConfigurationTest(unittest.TestCase):
    def test_levels_name_devices_that_have_a_plug_for_the_node(self) -> None:
        wiring = wire(NODES)
        topology = ET.fromstring(fence_devices.topology(wiring))
        self.assertEqual(8, len(topology))
        for level in topology:
            for device in str(level.get("devices")).split(","):
                self.assertIsNotNone(wiring.plug(device, str(level.get("target"))))

    def test_a_host_map_names_the_plugs(self) -> None:
        unit = ET.fromstring(fence_devices.device("unit-b", wire(NODES)))
        maps = [pair.get("value") for pair in unit.iter("nvpair")
                if pair.get("name") == "pcmk_host_map"]
        self.assertEqual(["node1:1;node2:2"], maps)

    def test_devices_of_two_nodes_have_delays(self) -> None:
        for count, delays in ((2, 2), (3, 0)):
            devices = ET.fromstring(f"<r>{fence_devices.devices(wire(NODES[:count]))}</r>")
            self.assertEqual(delays, len(devices.findall(".//nvpair[@name='pcmk_delay_max']")))


if __name__ == "__main__":
    unittest.main()
