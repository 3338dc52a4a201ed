"""The behaviour of the agents that measure the machine. The kernel's files are made up."""
import os
from dataclasses import replace

from agent_bench import STAND_INS, Case, Step
from agent_cases import (ERROR, INVALID, NO_CLUSTER, NOT_CONFIGURED, NOT_INSTALLED, STOPPED, level,
                         needs_folder)


def load(agent: str, idle: int, waiting: int, colour: str, **parameters: str) -> Case:
    health = {"#health-cpu" if agent == "HealthCPU" else "#health-iowait": colour}
    return Case(agent, f"{idle} % idle and {waiting} % waiting with {parameters}", parameters,
                [Step("start"), Step("monitor", 0, health),
                 Step("stop", 0, health), Step("monitor", STOPPED)],
                {"proc/stat": "cpu  0 0 0 0 0 0 0 0 0 0\n",
                 "later-stat": f"cpu  {100 - idle - waiting} 0 0 {idle} {waiting} 0 0 0 9 0\n"})


def without_cluster(case: Case) -> Case:
    """A value that cannot be set is no failure of the resource."""
    return replace(case, title="without the cluster",
                   steps=[Step("start"), Step("monitor", before=NO_CLUSTER)])


LOAD = [
    load("HealthCPU", 50, 0, "green"), load("HealthCPU", 49, 20, "yellow"),
    load("HealthCPU", 10, 0, "yellow"), load("HealthCPU", 9, 0, "red"),
    load("HealthCPU", 70, 0, "red", yellow_limit="90", red_limit="80"),
    load("HealthIOWait", 50, 10, "green"), load("HealthIOWait", 50, 11, "yellow"),
    load("HealthIOWait", 50, 15, "yellow"), load("HealthIOWait", 50, 16, "red"),
    load("HealthIOWait", 50, 30, "yellow", yellow_limit="20", red_limit="40"),
    Case("HealthCPU", "measures the last second only", {},
         [Step("start"), Step("monitor", 0, {"#health-cpu": "red"})],
         {"proc/stat": "cpu  0 0 0 9000 0 0 0 0\n", "later-stat": "cpu  95 0 0 9005 0 0 0 0\n"},
         differs="it asks top"),
    Case("HealthCPU", "with a wrong limit", {"red_limit": "low"},
         [Step("start", NOT_CONFIGURED, reason="red_limit")], differs="it does not check numbers"),
    Case("HealthCPU", "with a limit that is no percentage", {"yellow_limit": "101"},
         [Step("validate-all", NOT_CONFIGURED, reason="yellow_limit")]),
    *(needs_folder(agent, "state", INVALID) for agent in ("HealthCPU", "HealthIOWait")),
    *(without_cluster(load(agent, 50, 0, "green")) for agent in ("HealthCPU", "HealthIOWait")),
]

SMARTCTL = {"smartctl": str(STAND_INS / "smartctl")}


def drives(names: str, colour: str, differs: str = "", **parameters: str) -> Case:
    paths = " ".join(f"/dev/{name}" for name in names.split())
    return Case("HealthSMART", names, {**SMARTCTL, "drives": paths, **parameters},
                [Step("start"), Step("monitor", 0, {"#health-smart": colour}), Step("stop", 0, {})],
                differs=differs)


SMART = [
    drives("ata-PASSED-5 ata-PASSED-55", "green"), drives("ata-PASSED-4", "yellow"),
    drives("ata-PASSED-60", "yellow"), drives("ata-PASSED-61", "red"),
    drives("ata-PASSED-9", "red", temp_lower_limit="10"),
    drives("ata-PASSED-30 ata-FAILED-30", "red"),
    drives("ata-PASSED-30 raid-PASSED-57", "yellow", devices="sat megaraid,1"),
    drives("ata-PASSED-57 ata-PASSED-70", "red", "it stops at the first drive that is not green"),
    drives("nvme-PASSED-57 scsi-OK-30", "yellow", "it knows only ATA"),
    drives("scsi-OK-70", "red", "it knows only ATA"),
    Case("HealthSMART", "without S.M.A.R.T.", {**SMARTCTL, "drives": "/dev/old"},
         [Step("start", NOT_INSTALLED, reason="not enabled on /dev/old")]),
    Case("HealthSMART", "validates its drives", {**SMARTCTL, "drives": "/dev/old"},
         [Step("validate-all"), Step("validate-all", NOT_INSTALLED, before=level(10))]),
    needs_folder("HealthSMART", "state", INVALID, drives="/dev/ata-PASSED-30", **SMARTCTL),
    without_cluster(drives("ata-PASSED-30", "green")),
    Case("HealthSMART", "in an anonymous clone",
         {**SMARTCTL, "drives": "/dev/ata-PASSED-30", "CRM_meta_globally_unique": "false"},
         [Step("start", files={"run/HealthSMART-r.state": ""})]),
    Case("HealthSMART", "without smartctl", {"smartctl": "{node}/none"},
         [Step("start", NOT_INSTALLED, reason="smartmontools")]),
    Case("HealthSMART", "with a wrong drive", {"drives": "sda"},
         [Step("validate-all", INVALID, reason="'sda'")]),
    Case("HealthSMART", "with too many types", {"devices": "sat sat"},
         [Step("validate-all", INVALID, reason="one type per drive")]),
]

PROCESSOR = "processor\t: 0\nmodel name\t: Some CPU @ 2.00GHz\nbogomips\t: 3990.62\n\n"
MACHINE = {
    "proc/cpuinfo": PROCESSOR * 3,
    "proc/loadavg": "0.10 0.25 0.25 1/100 1000\n",  # 2.1.5 takes the third, and 3.0 the second
    "proc/meminfo": "MemTotal: 4000000 kB\nMemFree: 3000000 kB\nInactive: 102400 kB\n"
                    "Inactive(anon): 1 kB\nSwapFree: 0 kB\n",
    # / has 20 GiB free, and each other file system 12 GiB.
    "bin/df": '#!/bin/sh\nfor last; do :; done\n[ "$last" = / ] && free=20 || free=12\n'
              'case " $* " in *" -k "*) free=$((free * 1048576)) ;; *) free=${free}G ;; esac\n'
              'echo "Filesystem Size Used Avail Use% Mounted"; echo "/dev/a 1 1 $free 1% $last"\n'}
SYSTEM = os.uname()
FACTS = {"arch": SYSTEM.machine, "os": f"{SYSTEM.sysname}-{SYSTEM.release}", "cpu_cores": "3",
         "cpu_info": "Some CPU @ 2.00GHz", "cpu_speed": "3990.62", "cpu_load": "0.25",
         "ram_total": "3950", "ram_free": "100", "free_swap": "0", "root_free": "20",
         "#health_disk": "green"}


def facts(more: dict[str, str], **parameters: str) -> Case:
    return Case("SysInfo", f"with {parameters}", parameters,
                [Step("start", 0, {**FACTS, **more}, files={"run/SysInfo-r:1": "0\n"})], MACHINE)


SYSINFO = [
    Case("SysInfo", "describes the machine", {},
         [Step("monitor", STOPPED, {}), Step("start", 0, FACTS),
          Step("monitor", 0, FACTS, "rm attributes/arch"), Step("stop", 0, FACTS),
          Step("monitor", STOPPED)], MACHINE),
    facts({"var_log_free": "12"}, disks="/var/log", min_disk_free="11"),
    facts({"var_log_free": "12", "#health_disk": "red"}, disks="/var/log", min_disk_free="12G"),
    facts({"root_free": "20480", "#health_disk": "red"}, disk_unit="m", min_disk_free="1T"),
    Case("SysInfo", "prints its values", {}, [Step("start", prints="cpu_cores:\t3")], MACHINE),
    without_cluster(facts({})),
    Case("SysInfo", "with a wrong size", {"min_disk_free": "much"},
         [Step("start", NOT_CONFIGURED, {}, reason="'much'")], differs="it does not check sizes"),
]


def interface(name: str, more: dict[str, str], up: bool = True) -> dict[str, str]:
    files = {"carrier": "1" if up else "0", "operstate": "up" if up else "down", **more}
    return {f"sys/class/net/{name}/{file}": f"{text}\n" for file, text in files.items()}


def bond(name: str, mode: str, ports: str) -> dict[str, str]:
    return interface(name, {"bonding/mode": mode, "bonding/slaves": ports,
                            "bonding/active_slave": ports.split()[0]})


def bridge(name: str, stp: int, **ports: tuple[int, str]) -> dict[str, str]:
    files = {"bridge/stp_state": str(stp), "bridge/root_id": "root"}
    for port, (state, designated) in ports.items():
        files |= {f"brif/{port}/state": str(state), f"brif/{port}/designated_bridge": designated}
    return interface(name, files)


INTERFACES = {
    **interface("a", {"speed": "1000"}), **interface("b", {"speed": "1000"}),
    **interface("fast", {"speed": "10000"}), **interface("off", {"speed": "1000"}, up=False),
    **interface("virtual", {"speed": "-1"}),
    **interface("vlan", {"uevent": "DEVTYPE=vlan", "lower_fast/name": ""}),
    "proc/net/vlan/vlan": "", "proc/net/vlan/config": "vlan           | 5  | fast\n",
    **bond("both", "802.3ad 4", "a b off"), **bond("half", "balance-rr 0", "a off"),
    **bond("spare", "active-backup 1", "a fast"),
    **bridge("plain", 0, both=(3, "root"), fast=(3, "root"), a=(0, "root")),
    **bridge("tree", 1, a=(3, "root"), fast=(3, "own"), b=(4, "root"))}


def speed(value: int, **parameters: str) -> Case:
    return Case("ifspeed", f"with {parameters}", parameters,
                [Step("start", 0, {"ifspeed": str(value)})], INTERFACES)


ROUTES = """ip -batch - <<END
link add name a type veth peer name fast
link set dev a up
link set fast up
address add 192.0.2.1/24 dev a
address add 192.0.2.129/25 dev fast
route add default dev a
END"""
IFSPEED = [
    Case("ifspeed", "follows the link", {"iface": "a", "name": "net", "weight_base": "10"},
         [Step("monitor", STOPPED), Step("start", 0, {"net": "10"}, files={"run/ifspeed-r:1": ""}),
          Step("monitor", 0, {"net": "0"}, "echo 0 >sys/class/net/a/carrier"), Step("stop", 0, {}),
          Step("monitor", STOPPED)], INTERFACES),
    speed(0, iface="off"), speed(0, iface="none"), speed(10000, iface="vlan"),
    speed(1600, iface="both"), speed(800, iface="half"), speed(1000, iface="spare"),
    speed(11600, iface="plain"), speed(1000, iface="tree"),
    speed(10000, iface="tree", bridge_ports="fast b"),
    replace(speed(0, iface="virtual"), differs="it writes -1"),
    replace(speed(1000, ip="192.0.2.7"), network=ROUTES),
    replace(speed(10000, ip="192.0.2.200"), network=ROUTES),
    replace(speed(0, ip="198.51.100.1"), network=ROUTES, differs="it fails"),
    without_cluster(speed(1000, iface="a")),
    Case("ifspeed", "starts only with its attribute", {"iface": "a"},
         [Step("start", ERROR, before=NO_CLUSTER)], INTERFACES, differs="it has another status"),
    *(Case("ifspeed", f"validates ip={address}", {"ip": address}, [Step("validate-all", status)])
      for address, status in (("192.0.2.7", 0), ("2001:db8::1", 0), ("192.0.2.256", NOT_CONFIGURED),
                              ("gateway", NOT_CONFIGURED))),
    Case("ifspeed", "without an interface", {}, [Step("start", NOT_CONFIGURED, reason="iface")]),
]

CASES = [*LOAD, *SMART, *SYSINFO, *IFSPEED]
