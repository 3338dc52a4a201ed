#!/usr/bin/python3
"""Compares the transition graphs of troubled clusters with those of Pacemaker 2.1.5.

Both must have the same actions, and ours must wait wherever Pacemaker's does. A graph has to have
exactly the difference that graph-differences.txt lists for it.
"""
import os
import re
import subprocess
import sys
import tempfile
import xml.etree.ElementTree as ET
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

import compare_plans
import differences
from troubled_clusters import Cluster

LIST = Path(__file__).with_name("graph-differences.txt")


@dataclass(frozen=True)
class Graph:
    """What nodes and fencers do, and each pair of that in which one waits for the other."""
    actions: set[str]
    orders: set[str]


def name(action: ET.Element) -> str:
    """Empty for what is not compared: points in time, and monitors' cancellations."""
    if action.tag == "pseudo_event" or action.get("operation") == "cancel":
        return ""
    told = {key: value for each in action.iter("attributes") for key, value in each.items()}
    what = (f"fence {told['CRM_meta_stonith_action']}" if action.get("operation") == "stonith"
            else re.sub(r":\d+", "", action.get("operation_key", action.attrib["operation"])))
    delay = told.get("CRM_meta_priority_fencing_delay", "0")
    return f"{what} on {action.get('on_node')}" + ("" if delay == "0" else f" after {delay} s")


def read(file: Path) -> Graph:
    names: dict[str, str] = {}
    inputs: dict[str, list[str]] = {}
    for synapse in ET.parse(file).getroot():
        action = synapse.findall("action_set/*")[0]
        names[action.attrib["id"]] = name(action)
        inputs[action.attrib["id"]] = [
            each.attrib["id"] for each in synapse.findall("inputs/trigger/*")]
    orders = set()
    for then in filter(names.get, names):
        seen: set[str] = set()
        unseen = list(inputs[then])
        while unseen:
            first = unseen.pop()
            if first not in seen:
                seen.add(first)
                unseen += inputs.get(first, [])
        orders |= {f"{names[first]} before {names[then]}" for first in seen if names.get(first)}
    return Graph(set(filter(None, names.values())), orders)


def main() -> int:
    options, seeds = compare_plans.parse_options(__doc__, LIST)
    with tempfile.TemporaryDirectory() as scratch, ThreadPoolExecutor(2) as threads:
        folder = options.keep or Path(scratch)
        for part in ("xml", "peer"):
            (folder / part).mkdir(parents=True, exist_ok=True)

        def peer(seed: int) -> Graph:
            cib, graph = folder / f"xml/{seed}-troubled.xml", folder / f"peer/{seed}-troubled.exp"
            ET.ElementTree(Cluster(seed).root).write(cib)
            subprocess.run([options.other / "crm_simulate", "-x", cib, "-R", "-G", graph],
                           check=True, capture_output=True,
                           env={**os.environ, "CIB_shadow_dir": scratch})
            return read(graph)

        peers = {f"{seed}-troubled": graph for seed, graph in zip(seeds, threads.map(peer, seeds))}
        compare_plans.simulate(options.image, folder, list(peers))
        found = {}
        for case, other in peers.items():
            own = read(folder / f"exp/{case}.exp")
            orders = other.orders if own.actions == other.actions else set()
            found[case] = compare_plans.difference(own.actions | (own.orders & orders),
                                                   other.actions | orders)
    return differences.judge(found, LIST, options.write)


if __name__ == "__main__":
    sys.exit(main())
