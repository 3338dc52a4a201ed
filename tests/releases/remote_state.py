#!/usr/bin/env python3
"""The stored state of a cluster with a remote node, a promotable clone and a past fencing.

    remote_state.py open IMAGE ARCHIVE    checks that the image runs that cluster, and lacks nothing
    remote_state.py make IMAGE ARCHIVE    runs the cluster on the image of a release, and packs it

Both need tests/acceptance in PYTHONPATH.
"""
import json
import signal
import sys
import tarfile
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import released_api
from cluster_cases import load
from open_state import HANG_SECONDS, Comparison, digest
from small_cluster import Cluster, Difference

NODE, REMOTE = "n1", "r1"
SECTIONS = {
    "resources": [
        "<primitive id='power' class='stonith' type='fence_power'>"
        "<params pcmk_host_list='n1 r1'/></primitive>",
        "<primitive id='r1' class='ocf' provider='pacemaker' type='remote'>"
        "<params server='127.0.0.1' port='@PORT@'/><operations>"
        "<op name='monitor' interval='30s'/></operations></primitive>",
        "<clone id='db-clone'><meta promotable='true' notify='true'/>"
        "<primitive id='db' class='ocf' provider='test' type='slow'><operations>"
        "<op name='monitor' interval='10s' role='Promoted'/>"
        "<op name='monitor' interval='11s' role='Unpromoted'/></operations></primitive></clone>"],
    "op_defaults": ["<meta timeout='300s'/>"]}


def output(cluster: Cluster, command: str) -> str:
    status, text = cluster.run(f"{command} 2>errors", NODE, HANG_SECONDS)
    if status:
        raise Difference(f"{command}: {text} {(cluster.folder / 'errors').read_text()}")
    return text


def start(cluster: Cluster) -> None:
    cluster.start(NODE)
    cluster.wait("the node joins", HANG_SECONDS, lambda: cluster.joined([NODE]))


def calls(cluster: Cluster, beginning: str) -> int:
    return sum(line.startswith(beginning) for _, line in cluster.log())


def await_promotions(cluster: Cluster, node: str, count: int) -> None:
    cluster.wait(f"promotion {count} on {node}", HANG_SECONDS,
                 lambda: calls(cluster, f"done db promote on={node} rc=0") >= count)
    output(cluster, f"crm_resource --wait -t {HANG_SECONDS}")


def stored(cluster: Cluster) -> dict[str, Any]:
    """The facts that a later version has to find again."""
    timeline = output(cluster, "systole timeline --from 2000-01-01 --to 2200-01-01"
                               " --output-as=json")
    return {"digest": digest(output(cluster, "cibadmin -Q")),
            "events": [[one["id"], one["facts"]]
                       for one in json.loads(timeline)["result"]["events"]]}


def make(cluster: Cluster, archive: Path) -> None:
    """The primary runs on the remote node, which is fenced once. The nodes stop in standby."""
    cluster.start(REMOTE)
    start(cluster)
    load(cluster, SECTIONS, NODE)
    cluster.wait("the remote node is online", HANG_SECONDS,
                 lambda: calls(cluster, f"done db start on={REMOTE} rc=0") > 0)
    output(cluster, "crm_attribute -n cluster-recheck-interval -v 10min")
    output(cluster, f"crm_attribute -N {REMOTE} -n master-db -v 100 -l forever")
    output(cluster, f"crm_attribute -N {NODE} -n master-db -v 50 -l forever")
    await_promotions(cluster, REMOTE, 1)
    cluster.cut_power(REMOTE)
    cluster.wait("the fencing", HANG_SECONDS, lambda: calls(cluster, f"power {REMOTE} on") > 0)
    cluster.start(REMOTE)
    await_promotions(cluster, REMOTE, 2)
    output(cluster, f"systole node standby {NODE}")
    output(cluster, f"crm_resource --wait -t {HANG_SECONDS}")
    expected = stored(cluster)
    output(cluster, "systole node stop")
    cluster.processes[REMOTE].terminate()
    cluster.wait("both nodes end", HANG_SECONDS,
                 lambda: cluster.has_ended(NODE) and cluster.has_ended(REMOTE))
    (cluster.folder / "expected.json").write_text(json.dumps(expected), encoding="utf-8")
    with tarfile.open(archive, "w:gz") as packed:
        for path in (cluster.folder / "expected.json", *sorted(cluster.folder.glob("*/state"))):
            packed.add(path, path.relative_to(cluster.folder))


def comparisons(cluster: Cluster, archive: Path) -> Iterator[Comparison]:
    output(cluster, f"tar --no-same-owner -xpzf '{archive}'")
    wanted = json.loads((cluster.folder / "expected.json").read_text(encoding="utf-8"))
    start(cluster)
    found = stored(cluster)
    yield "digest of the configuration", found["digest"], wanted["digest"]
    yield "loss of events", list(released_api.breaks(wanted["events"], found["events"])), []
    incidents = output(cluster, "systole incidents --from 2000-01-01 --to 2200-01-01")
    yield "incident of the remote node", REMOTE in incidents, True
    # The standby keeps the node from the stored port, which may be in use now. So the state of the
    # remote node is unknown, and startup-fencing reboots it.
    cluster.wait("the fencing at the start", HANG_SECONDS,
                 lambda: calls(cluster, "ended power reboot 0") > 0)
    cluster.start(REMOTE)
    output(cluster, f"crm_resource -r {REMOTE} --set-parameter port -v {cluster.spare_port}")
    output(cluster, f"systole node unstandby {NODE}")
    await_promotions(cluster, REMOTE, 1)
    yield "starts of the replica", calls(cluster, f"done db start on={NODE} rc=0"), 1
    yield "second copies", calls(cluster, "TWICE"), 0
    yield "fencings", calls(cluster, f"power {REMOTE} off"), 1


def main() -> int:
    if len(sys.argv) != 4 or sys.argv[1] not in ("open", "make"):
        sys.exit(__doc__)
    image, archive = (Path(name).resolve() for name in sys.argv[2:])
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(130))  # so that the nodes are ended
    wrong: list[str] = []
    with tempfile.TemporaryDirectory(prefix="remote-state-") as scratch:
        folder = Path(scratch) / "released"  # the name of the cluster
        folder.mkdir()
        cluster = Cluster(image, folder, {"nodes": [NODE], "remote": REMOTE})
        try:
            if sys.argv[1] == "make":
                make(cluster, archive)
                return 0
            wrong = [f"{subject} is {found!r}, not {wanted!r}"
                     for subject, found, wanted in comparisons(cluster, archive) if found != wanted]
        except Difference as difference:
            wrong = [f"{difference}\n" + "\n".join(line for _, line in cluster.log()[-20:])]
        finally:
            cluster.end()
    for line in wrong:
        print(f"FAILS {line}")
    print(f"{archive.name}: {'FAILED' if wrong else 'nothing is missing'}")
    return int(bool(wrong))


if __name__ == "__main__":
    sys.exit(main())
