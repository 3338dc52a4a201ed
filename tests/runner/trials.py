"""The stages that need the lab or an installed Pacemaker. lab/README.md describes them."""
from pathlib import Path

from runner.stages import Stage

IMAGE = "target/test/image"
LAB = "/tmp/lab"  # a machine has one
DEBIAN = "Debian machines"  # two such trials would leave a short run no processor
INSTALL = "tests/runner/with-packages"
CLUSTER_CASES = f"tests/acceptance/cluster_cases.py --image {IMAGE} --processes node"


def on_image(name: str, command: str, seconds: float, lock: str = "") -> Stage:
    return Stage(name, ["env", f"SYSTOLE_IMAGE={Path(IMAGE).absolute()}", *command.split()],
                 seconds, needs="image", lock=lock)


def everything() -> list[Stage]:
    return [*beside_pacemaker(), *in_namespaces(), *of_the_store(), *on_debian(), *on_debian_13()]


def beside_pacemaker() -> list[Stage]:
    twin_cases = sorted(map(str, Path("tests/acceptance/twin").glob("*.twin")))
    return [
        on_image("agents", f"{INSTALL} pacemaker-resource-agents,iputils-ping,iproute2,procps"
                           f" tests/agents/run {IMAGE}", 15),
        on_image("callers", "tests/pacemaker/compare callers", 20),
        on_image("plans", "tests/pacemaker/compare plans", 600),
        on_image("graphs", "tests/pacemaker/compare graphs", 60),
        on_image("twin", "ci/twin --seed 201 211 --tries 0", 360, DEBIAN),
        on_image("twin-cases", f"ci/twin --cases {' '.join(twin_cases)}", 420, DEBIAN),
        on_image("front-ends", "lab/front-ends/run", 750)]


def in_namespaces() -> list[Stage]:
    return [
        on_image("faults", "ci/faults --seed 1 --count 10", 300, LAB),
        # They need no lab, but their time limits do not hold beside its nodes.
        on_image("cluster-cases",
                 f"{INSTALL} cluster-glue,fence-agents,resource-agents {CLUSTER_CASES}", 3000, LAB),
        on_image("services", "lab/trials/real-services --stacks systole", 360, LAB),
        on_image("remote", "lab/trials/remote-nodes", 240, LAB),
        on_image("remote-upgrade", "lab/trials/remote-upgrade", 240, LAB),
        on_image("lasting", "lab/trials/lasting-faults", 1200, LAB),
        on_image("slow-upgrade", "lab/trials/slow-upgrade", 240, LAB),
        on_image("lost-nodes", "lab/trials/lost-nodes", 900, LAB),
        on_image("evidence", "lab/trials/evidence", 200, LAB),
        on_image("kubernetes", "lab/trials/kubernetes", 600, LAB),
        on_image("hiccups", "lab/trials/hiccups", 600, LAB),
        on_image("crashes", "lab/trials/crashes", 1500, LAB),
        on_image("long-life", "lab/trials/long-life", 4200, LAB)]


def of_the_store() -> list[Stage]:
    nodes = "lab/trials/coordination"
    return [on_image(name, command, seconds, LAB) for name, command, seconds in (
        ("store", f"{nodes} 3 answers commands patroni", 240),
        ("store-clients", f"{nodes} 3 clients", 200),
        ("store-cases", f"tests/acceptance/store_cases.py --image {IMAGE}", 150),
        ("store-fencing", f"{nodes} 2 slow-fencing", 150),
        ("store-sick", f"{nodes} 3 paused-leader hung-disk rejoin", 150),
        ("store-consent", f"{nodes} 2 paused-peer hung-disk replaced-node cold-start", 150),
        ("store-members", "lab/trials/store-members grow halves last-man", 500),
        ("store-upgrade-2", f"{nodes} 2 upgrade", 90),
        ("store-upgrade-3", f"{nodes} 3 upgrade", 120),
        ("store-differential", "tests/acceptance/store-differential", 90))]


def on_debian() -> list[Stage]:
    return [on_image(name, f"lab/trials/{command}", seconds, DEBIAN) for name, command, seconds in (
        ("package", "package", 180),
        ("manual", "newcomer", 270),
        ("week", "week", 520),
        ("takeover", "upgrades --kills yes takeover", 300),
        ("update", "upgrades --kills yes update", 300),
        ("routine", "routine", 1200),
        ("neighbours", "neighbours", 2100),
        ("replacement", "replacement", 600),
        ("platforms", "platforms", 1200),
        ("ansible", "ansible", 900),
        ("recipe-haproxy", "follow-recipes haproxy", 360),
        ("recipe-postgresql", "follow-recipes postgresql", 600),
        ("recipe-patroni", "follow-recipes patroni", 1200),
        ("recipe-galera", "follow-recipes galera", 600),
        ("recipe-virtual-machine", "follow-recipes virtual-machine", 600),
        ("recipe-nfs", "own-kernels --slow nfs", 1800),
        ("recipe-gfs2", "own-kernels --slow gfs2", 1800),
        ("kernel-watchdog", "own-kernels watchdog", 420),
        ("kernel-power", "own-kernels power", 2400),
        ("kernel-hogs", "own-kernels memory-hog memory-hog-with-swap cpu-hog", 600))]


def on_debian_13() -> list[Stage]:
    """The comparisons and trials that need Pacemaker, with its version 3.0."""
    nodes, machine = "SYSTOLE_DEBIAN=13", "lab/nodes/on-debian 13"
    return [
        on_image("replacement-13", f"{nodes} lab/trials/replacement", 600, DEBIAN),
        on_image("twin-13", f"{nodes} ci/twin --seed 6601 6603 --tries 0", 420, DEBIAN),
        on_image("takeover-13", f"{nodes} lab/trials/upgrades --kills yes takeover", 300, DEBIAN),
        on_image("remote-13", f"{machine} lab/trials/remote-nodes", 300),
        on_image("callers-13", f"{machine} tests/pacemaker/compare callers", 40),
        on_image("front-ends-13", f"{machine} lab/front-ends/run --out target/front-ends-13", 750)]
