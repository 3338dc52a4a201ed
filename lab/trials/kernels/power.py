"""Losses of power while each node writes to the CIB and to the store."""
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor

from harness.configuration import device, pairs
from harness.kernels import KernelNode
from harness.promises import check_kept
from harness.waiting import expect
from kernels.site import Site

KINDS = ("cib", "store")
WRITES = 3  # of each kind and node, before a loss and after it


def acknowledged(nodes: Sequence[KernelNode], kind: str) -> set[str]:
    return {found[1] for node in nodes
            for _, found in node.printed(rf"acknowledged {kind} (\S+)\.")}


def await_writes(site: Site, nodes: Sequence[KernelNode]) -> None:
    wanted = {(node, kind): len(acknowledged([node], kind)) + WRITES
              for node in nodes for kind in KINDS}
    site.wait(lambda: all(len(acknowledged([node], kind)) >= count
                          for (node, kind), count in wanted.items()),
              f"writes on {' '.join(node.name for node in nodes)}")


def lose(site: Site, lost: Sequence[KernelNode], number: int) -> bool:
    """Returns whether the loss has dropped a file that was not synced."""
    others = [node for node in site.backend.nodes if node not in lost]
    site.each("systemd-run --quiet --unit writer -p StandardError=journal"
              f" -p StandardOutput=file:/dev/console writer $(uname -n)-{number}")
    await_writes(site, site.backend.nodes)
    for node in lost:
        node.run(f"echo cached >/root/unsynced-{number}")
    with ThreadPoolExecutor() as pool:
        list(pool.map(site.backend.switch, ["off"] * len(lost), [node.name for node in lost]))
    site.note(f"loss {number}: {' '.join(node.name for node in lost)}")
    if others:
        site.wait(lost[0].is_on, f"the fencing of {lost[0].name}")
        await_writes(site, others)
    else:
        site.switch("on", *site.names)
    for node in others:
        node.run("systemctl stop writer")
    site.await_return(*lost)
    return any(not node.run(f"cat /root/unsynced-{number} 2>/dev/null | tr -d '\\0'")
               for node in lost)


def check_writes(site: Site, node: KernelNode) -> None:
    written = [acknowledged(site.backend.nodes, kind) for kind in KINDS]
    site.until("writer >/run/keys", node.name)
    for kind, keys, found in zip(KINDS, written, node.run("cat /run/keys").split("\n")):
        check_kept(keys, set(found.split()), f"the {kind} of {node.name}")


def trial(site: Site, count: int) -> None:
    """The nodes are lost in turn. The second of each four losses takes all of them."""
    nodes = site.backend.nodes
    site.form(elements="<coordination port='2379'/>")
    options = pairs("cluster_property_set", "trial", {"fencing-hold-limit": "0"})
    site.cibadmin("--modify", "--allow-create", "-o", "configuration", "-X",
                  f"<configuration><crm_config>{options}</crm_config><resources>"
                  f"{device('fence_machine', site.names)}</resources></configuration>")
    site.settle()
    dropping = 0
    for number in range(count):
        lost = nodes if number % 4 == 1 else [nodes[number * 3 // 4 % len(nodes)]]
        dropping += lose(site, lost, number)
        with ThreadPoolExecutor() as pool:
            list(pool.map(lambda node: check_writes(site, node), nodes))
        site.note("all nodes have " + " and ".join(
            f"{len(acknowledged(nodes, kind))} writes to the {kind}" for kind in KINDS))
    # The kernel may write that file by itself just before a loss.
    site.note(f"{dropping} of {count} losses have dropped cached data")
    expect(dropping * 2 >= count, True, "effect: cached data are lost")
