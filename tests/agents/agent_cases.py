"""The behaviour of the agents that keep a state or ask the network."""
import os

from agent_bench import Case, Step

ERROR, INVALID, UNIMPLEMENTED, FORBIDDEN, NOT_INSTALLED, NOT_CONFIGURED = 1, 2, 3, 4, 5, 6
STOPPED, PROMOTED = 7, 8
UNIQUE = {"CRM_meta_globally_unique": "true"}
NO_CLUSTER = "touch no-cluster"

# 192.0.2.1, 192.0.2.2 and 2001:db8::1 answer. 192.0.2.9 is silent, and 198.51.100.1 has no route.
NETWORK = """ip -batch - <<END
link set lo up
address add 192.0.2.1/32 dev lo
address add 192.0.2.2/32 dev lo
link add near type veth peer name far
link set near up
link set far up
route add 192.0.2.9/32 dev near
END"""
QUICK = {"attempts": "1", "timeout": "1", "use_fping": "0"}
RECORDER = '#!/bin/sh\necho "$*" >"$NODE/asked"\n'
FPING = RECORDER + "echo a is alive; echo b is unreachable; echo c is alive; exit 1\n"


def level(number: int) -> str:
    return f"export OCF_CHECK_LEVEL={number}"


def needs_folder(agent: str, parameter: str, status: int, **more: str) -> Case:
    """Only the level 10 of a validation looks at the machine."""
    return Case(agent, f"validates the folder of {parameter}",
                {parameter: "{node}/no/file", **more},
                [Step("validate-all"), Step("validate-all", status, before=level(10), reason="/no"),
                 Step("validate-all", before=f"mkdir no; {level(10)}")])


def asks(title: str, parameters: dict[str, str], arguments: str) -> Case:
    return Case("ping", title, {"host_list": "a", "use_fping": "0", **parameters},
                [Step("start", files={"asked": f"{arguments}\n"})], {"bin/ping": RECORDER})


PING = [
    Case("ping", "counts the hosts that answer",
         {**QUICK, "host_list": "192.0.2.1 198.51.100.1 192.0.2.2", "multiplier": "100"},
         [Step("monitor", STOPPED, {}), Step("validate-all"),
          Step("start", 0, {"pingd": "200"}, files={"run/ping-pingd": "", "delays/pingd": "5s"}),
          Step("monitor", 0, {"pingd": "100"}, "ip address del 192.0.2.2/32 dev lo"),
          Step("reload-agent"), Step("monitor", 0, {"pingd": "200"}), Step("stop", 0, {}),
          Step("monitor", STOPPED, {}), Step("stop"), Step("promote", UNIMPLEMENTED)],
         network=NETWORK),
    Case("ping", "does not count a silent host", {**QUICK, "host_list": "192.0.2.9 192.0.2.1"},
         [Step("start", 0, {"pingd": "1"})], network=NETWORK),
    Case("ping", "takes IPv6", {**QUICK, "host_list": "2001:db8::1 2001:db8::2"},
         [Step("start", 0, {"pingd": "1"}, "ip address add 2001:db8::1/128 dev lo nodad")],
         network=NETWORK),
    Case("ping", "fails below failure_score",
         {**QUICK, "host_list": "192.0.2.1 192.0.2.2", "failure_score": "2", "name": "net",
          "dampen": "1s"},
         [Step("start", 0, {"net": "2"}, files={"run/ping-net": "", "delays/net": "1s"}),
          Step("monitor", ERROR, {"net": "1"}, "ip address del 192.0.2.2/32 dev lo",
               "1 of 2 hosts answer")], network=NETWORK),
    Case("ping", "stops without the cluster", {**QUICK, "host_list": "192.0.2.1", **UNIQUE},
         [Step("start", files={"run/ping-r:1": ""}),
          Step("monitor", ERROR, before=NO_CLUSTER, reason="cannot set"),
          Step("stop", files={"run/ping-r:1": None})], network=NETWORK),
    Case("ping", "without hosts", {"pidfile": "{node}/run/mine"},
         [Step("validate-all", NOT_CONFIGURED, reason="host_list"),
          Step("start", 0, {"pingd": "0"}, files={"run/mine": ""})]),
    Case("ping", "prefers fping", {"host_list": "a b c", "timeout": "3", "options": "-I near"},
         [Step("start", 0, {"pingd": "2"}, files={"asked": "-r 3 -t 1000 -B 1.0 -I near a b c\n"})],
         {"bin/fping": FPING}),
    asks("shares the operation's time", {"CRM_meta_timeout": "60000"}, "-n -q -W 18 -c 3 a"),
    asks("waits 300 s in place of an endless time", {"CRM_meta_timeout": "6000000"},
         "-n -q -W 300 -c 3 a"),
    *(asks(f"reads timeout={text}", {"timeout": text}, f"-n -q -W {seconds} -c 3 a")
      for text, seconds in (("2000ms", 2), ("2500msec", 2), ("500ms", 5), ("2m", 120),
                            ("10min", 600), ("1h", 300), ("1hr", 300), ("2000", 300), ("7sec", 7))),
    Case("ping", "logs answers on request", {**QUICK, "host_list": "a", "debug": "verbose"},
         [Step("start", prints="an answer")], {"bin/ping": "#!/bin/sh\necho an answer\n"}),
    needs_folder("ping", "pidfile", INVALID, host_list="a"),
    asks("waits in a short operation", {"CRM_meta_timeout": "1000"}, "-n -q -W 5 -c 3 a"),
    asks("passes options", {"timeout": "4s", "options": "-I near"}, "-n -q -W 4 -c 3 -I near a"),
    *(Case("ping", f"refuses {name}={value}", {"host_list": "a", name: value},
           [Step("start", NOT_CONFIGURED, {}, reason=name), Step("monitor", STOPPED), Step("stop")],
           differs="it does not check numbers")
      for name, value in (("multiplier", "x"), ("attempts", "0"), ("failure_score", "1.5"))),
    Case("ping", "cannot write its state", {"host_list": "a", "pidfile": "{node}/no/file"},
         [Step("start", ERROR, {}, reason="cannot write")], differs="it reports success"),
]

ATTRIBUTE = [
    Case("attribute", "follows the resource", {},
         [Step("monitor", STOPPED), Step("stop", 0, {}), Step("validate-all"),
          Step("start", 0, {"opa-r:1": "1"}, files={"run/opa-r.state": ""}), Step("monitor"),
          Step("migrate_to", 0, {"opa-r:1": "0"}), Step("monitor", STOPPED),
          Step("migrate_from", 0, {"opa-r:1": "1"}), Step("stop", 0, {"opa-r:1": "0"})]),
    Case("attribute", "notices another value",
         {"name": "site", "active_value": "a b", "inactive_value": "none", **UNIQUE},
         [Step("start", 0, {"site": "a b"}, files={"run/opa-r:1.state": ""}), Step("monitor"),
          Step("monitor", ERROR, before="printf c >attributes/site", reason="is 'c'"),
          Step("reload", 0, {"site": "a b"}), Step("monitor", ERROR, before="rm attributes/site"),
          Step("stop", 0, {"site": "none"})]),
    Case("attribute", "corrects the value of a stopped resource", {"name": "a"},
         [Step("monitor", ERROR, reason="is stopped"), Step("stop", 0, {"a": "0"})],
         {"attributes/a": "1"}),
    Case("attribute", "without the cluster", {},
         [Step("start", ERROR, before=NO_CLUSTER, reason="cannot set"), Step("monitor", STOPPED)]),
    Case("attribute", "takes an empty value", {"name": "a", "inactive_value": ""},
         [Step("start", 0, {"a": "1"}), Step("stop", 0, {"a": ""}), Step("monitor", STOPPED)]),
    needs_folder("attribute", "state", FORBIDDEN),
    Case("attribute", "needs two values", {"active_value": "0"},
         [Step("validate-all", NOT_CONFIGURED, reason="both '0'")]),
]

BUSY = "run/Dummy-r.state.serialized"
DUMMY = [
    Case("Dummy", "starts, moves and stops", {},
         [Step("monitor", STOPPED), Step("start", files={"run/Dummy-r.state": ""}), Step("start"),
          Step("monitor"), Step("reload"), Step("reload-agent"), Step("migrate_to"),
          Step("monitor", STOPPED), Step("migrate_from"), Step("monitor"), Step("stop"),
          Step("monitor", STOPPED), Step("promote", UNIMPLEMENTED), Step("usage")]),
    Case("Dummy", "fails on request", {"fail_start_on": os.uname().nodename, **UNIQUE},
         [Step("start", ERROR, files={"run/Dummy-r:1.state": ""}), Step("monitor"), Step("reload"),
          Step("reload-agent", ERROR), Step("migrate_from", ERROR), Step("stop")]),
    Case("Dummy", "fails elsewhere", {"fail_start_on": "another-host"}, [Step("start")]),
    Case("Dummy", "cannot write its state", {"state": "{node}/no/file"},
         [Step("start", ERROR, reason="cannot write")]),
    Case("Dummy", "is slow", {"op_sleep": "7"},
         [Step("monitor", STOPPED, files={"slept": "7\n"})]),
    Case("Dummy", "notices two operations at once", {"op_sleep": "1"},
         [Step("monitor", ERROR, before=f"echo $PPID >{BUSY}"),
          Step("start", before=f"rm {BUSY}", files={BUSY: None}),
          Step("stop", before=f": >{BUSY}", files={BUSY: None})]),
    Case("Dummy", "forgets an operation that was killed", {"op_sleep": "1"},
         [Step("monitor", STOPPED, before=f"sh -c 'echo $$' >{BUSY}")], differs="it fails"),
    Case("Dummy", "has deeper monitors", {},
         [Step("monitor", STOPPED, before=level(30)), Step("start"),
          Step("monitor", before=level(10), files={"slept": "30\n"}),
          Step("monitor", ERROR, before=level(30), reason="level 30"),
          Step("monitor", before=level(40)),
          Step("monitor", 6, before=f"echo 6 >run/Dummy-r.state; {level(40)}", reason="status 6")]),
    Case("Dummy", "starts by a reload of the agent", {}, [Step("reload-agent"), Step("monitor")]),
    Case("Dummy", "with a wrong time", {"op_sleep": "long"},
         [Step("validate-all", NOT_CONFIGURED, reason="op_sleep")]),
    needs_folder("Dummy", "state", INVALID),
    needs_folder("Dummy", "envfile", INVALID),
    Case("Dummy", "traces itself", {},
         [Step("start", before="export OCF_TRACE_RA=1 OCF_TRACE_FILE=/dev/stderr", prints="+ ")]),
    Case("Dummy", "traces itself into a file", {"trace_ra": "1", "trace_dir": "{node}/traces"},
         [Step("start", before="export OCF_RESOURCE_TYPE=Dummy"),
          Step("stop", before="grep -q '^+ ' traces/Dummy/r:1.start.* || exit 99")]),
    Case("Dummy", "records its environment", {"envfile": "{node}/env", "fake": "x"},
         [Step("start"), Step("stop", before="grep -qx OCF_RESKEY_fake=x env || exit 99")]),
]

ROLE = "run/Stateful-r.state"
STATEFUL = [
    Case("Stateful", "has roles", {},
         [Step("monitor", STOPPED), Step("promote", STOPPED), Step("demote", STOPPED, {}),
          Step("start", 0, {"score": "5"}, files={ROLE: "Unpromoted\n"}), Step("monitor"),
          Step("promote", 0, {"score": "10"}, files={ROLE: "Promoted\n"}),
          Step("monitor", PROMOTED, {"score": "10"}, "rm attributes/score"),
          Step("start", PROMOTED), Step("stop", PROMOTED, {}), Step("demote", 0, {"score": "5"}),
          Step("stop", 0, {}, files={ROLE: None})]),
    Case("Stateful", "leaves the score to the administrator", {"CRM_meta_interval": "10000"},
         [Step("monitor", 0, {"score": "77"})], {ROLE: "Unpromoted\n", "attributes/score": "77"}),
    Case("Stateful", "with a damaged state", {}, [Step("monitor", ERROR), Step("stop")],
         {ROLE: "other\n"}),
    Case("Stateful", "fails on request", {}, [Step("monitor", 9, reason="status 9")],
         {ROLE: "Promoted\n", f"{ROLE}.rc": "9\n"}),
    Case("Stateful", "notifies slowly", {"notify_delay": "3"},
         [Step("notify", files={"slept": "3\n"})]),
]

MONITOR = {"pidfile": "{node}/pid", "htmlfile": "{node}/page"}
CLUSTER_MON = [
    Case("ClusterMon", "runs crm_mon", {**MONITOR, "extra_options": "-E '/a b' -r"},
         [Step("monitor", STOPPED),
          Step("start", files={"page": "[every 15][-E][/a b][-r][--output-as=html]"}),
          Step("monitor"), Step("stop", before="cp pid old"), Step("monitor", STOPPED),
          Step("monitor", STOPPED, before="cp old pid")]),
    Case("ClusterMon", "takes seconds, and notices the end", {**MONITOR, "update": "5"},
         [Step("validate-all"), Step("start", files={"page": "[every 5][--output-as=html]"}),
          Step("monitor", STOPPED, before="kill -9 $(cat pid)\n"
               "while grep -qs . /proc/$(cat pid)/cmdline; do :; done"), Step("stop")]),
    Case("ClusterMon", "leaves another process alone", MONITOR,
         [Step("monitor", STOPPED, before="echo $$ >pid"), Step("stop", before="echo $$ >pid")],
         differs="its stop kills the process of an old file"),
    Case("ClusterMon", "with a wrong option", {**MONITOR, "extra_options": "--wrong"},
         [Step("start", ERROR, reason="status 64")]),
    Case("ClusterMon", "with a wrong interval", {"update": "x"},
         [Step("validate-all", INVALID, reason="update")]),
    Case("ClusterMon", "validates its user", {"user": "no-such-user"},
         [Step("validate-all"), Step("validate-all", INVALID, before=level(10), reason="no user")]),
    Case("ClusterMon", "with an unknown user", {**MONITOR, "user": "no-such-user"},
         [Step("start", NOT_INSTALLED, reason="no user")], differs="it ends with 1"),
]

CASES = [*PING, *ATTRIBUTE, *DUMMY, *STATEFUL, *CLUSTER_MON,
         Case("remote", "only has metadata", {}, [Step("start", ERROR), Step("meta-data")])]
