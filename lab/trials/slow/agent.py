"""Configures and holds the agent lab/agents/Slow, and reads its log."""
import fcntl
from collections.abc import Iterable, Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import NamedTuple

from harness.cluster import Cluster
from harness.configuration import pairs
from harness.namespaces import LAB, Namespaces
from harness.waiting import wait_until

FOLDER = Path(LAB, "slow")
BEGINS = "begins"
LIMIT_SECONDS = 120
OPTIONS = {"fencing-hold-limit": "0",  # a node that is fenced again and again stays in use
           "load-threshold": "5000%",  # the load is that of all nodes together
           "node-action-limit": "8"}


class Event(NamedTuple):
    time: float
    node: str
    resource: str
    action: str
    result: str  # BEGINS, or the status at the end


def prepare() -> None:
    FOLDER.mkdir(exist_ok=True)
    (FOLDER / "calls").write_text("")


def events(since: float) -> list[Event]:
    rows = map(str.split, (FOLDER / "calls").read_text().split("\n")[:-1])
    return [Event(float(row[0]), *row[1:]) for row in rows if float(row[0]) >= since]


def times(call: str, result: str, since: float) -> list[float]:
    """`call` is RESOURCE.ACTION."""
    return [each.time for each in events(since)
            if (f"{each.resource}.{each.action}", each.result) == (call, result)]


def await_event(call: str, result: str, since: float) -> float:
    wait_until(lambda: bool(times(call, result, since)), LIMIT_SECONDS, f"{call} {result}", "agent")
    return times(call, result, since)[0]


@contextmanager
def holding(calls: Iterable[str], seconds: int) -> Iterator[None]:
    """Each of the calls takes so long, but ends with the block at the latest."""
    with ExitStack() as files:
        for call in calls:
            file = files.enter_context((FOLDER / call).open("w"))
            fcntl.flock(file, fcntl.LOCK_EX)
            print(seconds, file=file, flush=True)
        yield


def service(name: str, runs: bool = True, monitor: str = "", migrates: bool = False) -> str:
    meta = {"allow-migrate": str(migrates).lower()} | ({} if runs else {"target-role": "Stopped"})
    operation = f"<op id='{name}-monitor' name='monitor' interval='{monitor}'/>" if monitor else ""
    return (f"<primitive id='{name}' class='ocf' provider='lab' type='Slow'>"
            f"{pairs('meta_attributes', name, meta)}<operations>{operation}</operations>"
            "</primitive>")


def preferences(**places: str) -> str:
    return "".join(f"<rsc_location id='{name}-place' rsc='{name}' node='{node}' score='100'/>"
                   for name, node in places.items())


def configure(cluster: Cluster[Namespaces], node: str, resources: str, constraints: str) -> None:
    """Replaces the configuration in one change. It has the fence device `power`."""
    nodes = "".join(f"<node id='{number}' uname='{name}'/>"
                    for number, name in enumerate(cluster.names, 1))
    hosts = pairs("instance_attributes", "power", {"pcmk_host_list": " ".join(cluster.names)})
    cluster.must(
        node, "cibadmin", "--replace", "-o", "configuration", "-X",
        f"<configuration><crm_config>{pairs('cluster_property_set', 'options', OPTIONS)}"
        f"</crm_config><nodes>{nodes}</nodes><resources>"
        f"<primitive id='power' class='stonith' type='fence_lab'>{hosts}</primitive>{resources}"
        f"</resources><constraints>{constraints}</constraints><op_defaults>"
        f"{pairs('meta_attributes', 'operations', {'timeout': '600s'})}</op_defaults>"
        "</configuration>")
