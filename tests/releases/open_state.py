#!/usr/bin/env python3
"""Starts a node on the state that a release has stored, and checks that nothing is missing.

    open_state.py IMAGE ARCHIVE       needs tests/acceptance in PYTHONPATH
    open_state.py --digest <cib.xml   prints the digest for the expected.json of a new archive
"""
import base64
import hashlib
import http.client
import json
import re
import signal
import subprocess
import sys
import tempfile
import xml.etree.ElementTree as ET
from collections.abc import Iterator
from contextlib import closing
from functools import partial
from pathlib import Path
from typing import Any

import released_api
from harness.processes import Processes
from small_cluster import Difference, free_ports

NODE = "node1"
HANG_SECONDS = 300
# The cluster writes these options itself.
OWN_OPTIONS = {"dc-version", "cluster-infrastructure", "cluster-name", "have-watchdog",
               "last-lrm-refresh"}

# A subject, the value that was found, and the value that was stored.
Comparison = tuple[str, object, object]


def digest(cib: str) -> str:
    """A digest of the configuration that does not depend on indentation or attribute order."""
    configuration = next(ET.fromstring(cib).iter("configuration"))
    for options in configuration.iter("cluster_property_set"):
        options[:] = [pair for pair in options if pair.get("name") not in OWN_OPTIONS]
    text = ET.canonicalize(ET.tostring(configuration, encoding="unicode"), strip_text=True)
    return hashlib.sha256(text.encode()).hexdigest()[:16]


def stored_keys(port: int) -> list[list[object]]:
    """Key, value and revision of each entry of the store. Empty while it does not answer."""
    try:
        with closing(http.client.HTTPConnection("127.0.0.1", port, timeout=HANG_SECONDS)) as store:
            store.request("POST", "/v3/kv/range", b'{"key":"AA==","range_end":"AA=="}')
            entries = json.load(store.getresponse()).get("kvs", [])
    except (OSError, http.client.HTTPException):
        return []
    return [[base64.b64decode(entry["key"]).decode(), base64.b64decode(entry["value"]).decode(),
             int(entry["mod_revision"])] for entry in entries]


def checked(nodes: Processes, command: str) -> str:
    status, text = nodes.run(f"{command} 2>errors", NODE, HANG_SECONDS)
    if status:
        raise Difference(f"{command}: {text} {(nodes.folder / 'errors').read_text()}")
    return text


def comparisons(nodes: Processes, wanted: dict[str, Any], port: int) -> Iterator[Comparison]:
    output = partial(checked, nodes)

    def values(path: str) -> list[str | None]:
        return [pair.get("value") for pair in cib.findall(f"configuration/{path}")]

    text = output("cibadmin -Q")
    cib = ET.fromstring(text)
    version = [int(cib.attrib[name]) for name in ("admin_epoch", "epoch")]
    yield "least version", min(version, wanted["version"][:2]), wanted["version"][:2]
    yield "digest of the configuration", digest(text), wanted["digest"]
    resources = sorted(each.attrib["id"] for each in cib.findall("configuration/resources/*"))
    yield "resources", resources, wanted["resources"]
    node, name, value = wanted["attribute"]
    yield "node attribute", values(f"nodes/node[@uname='{node}']//*[@name='{name}']"), [value]
    name, value = wanted["option"]
    yield "option", values(f"crm_config//nvpair[@name='{name}']"), [value]
    yield "constraint", len(values(f"constraints/*[@id='{wanted['constraint']}']")), 1
    resource, name, value = wanted["secret"]
    yield "secret", output(f"cibsecret get {resource} {name}"), value
    entries = set(map(int, re.findall(r"^ *(\d+)\s", output("systole cib log"), re.M)))
    yield "missing history entries", set(range(1, wanted["history"] + 1)) - entries, set()
    yield "history entry 3", wanted["attribute"][2] in output("systole cib show 3"), True
    if "store" in wanted:
        nodes.wait("the store answers", HANG_SECONDS, lambda: bool(stored_keys(port)))
        yield "keys of the store", stored_keys(port), wanted["store"]
    if (nodes.folder / "openapi.json").exists():
        yield from console(nodes)
    if (nodes.folder / "made/backup.tar.gz").exists():
        yield from made_files(nodes, wanted, port)


def console(nodes: Processes) -> Iterator[Comparison]:
    """The token still works, and the API has the released routes and fields."""
    # Only the date changes, so that the test outlasts the token.
    tokens = nodes.folder / NODE / "state/console-tokens.xml"
    tokens.write_text(re.sub(r'expires="\d+"', 'expires="9000000000000"', tokens.read_text()))
    [port] = free_ports(1)
    get = partial(released_api.get, port, token=(nodes.folder / "made/token").read_text().strip())
    nodes.run(f"systole console --listen 127.0.0.1:{port} >console.log 2>&1 &", NODE)
    nodes.wait("the console listens", HANG_SECONDS, lambda: get("/nodes")[0] != 0)
    yield "answer to the token", get("/nodes")[0], 200
    released = json.loads((nodes.folder / "openapi.json").read_text(encoding="utf-8"))
    yield "loss of the API", list(released_api.breaks(released, get("/openapi.json")[1])), []


def made_files(nodes: Processes, wanted: dict[str, Any], port: int) -> Iterator[Comparison]:
    """Each file that the release has made keeps its meaning."""
    output = partial(checked, nodes)
    made = nodes.folder / "made"

    def events(text: str) -> list[object]:
        return [[one["id"], one["facts"]] for one in json.loads(text)["result"]["events"]]

    def keys() -> list[list[object]]:
        return [entry[:2] for entry in stored_keys(port)]

    released = events((made / "timeline.json").read_text(encoding="utf-8"))
    found = events(output("systole timeline --from 2000-01-01 --to 2200-01-01 --output-as=json"))
    yield "loss of events", list(released_api.breaks(released, found)), []
    output("cp made/commands.xml copy.xml")
    output("CIB_file=copy.xml systole apply made/commands.txt --yes")
    yield ("configuration of the commands", digest(output("cat copy.xml")),
           digest(output("cat made/commands.xml")))
    for command in ("apply made/export.xml", "restore made/backup.tar.gz"):
        output(f"systole constraint delete {wanted['constraint']}")
        output(f"systole {command} --yes")
        yield f"digest after {command}", digest(output("cibadmin -Q")), wanted["digest"]
    for file in ("store.snapshot", "backup.tar.gz"):
        with closing(http.client.HTTPConnection("127.0.0.1", port, timeout=HANG_SECONDS)) as store:
            store.request("POST", "/v3/kv/put", b'{"key":"eA==","value":"eA=="}')
            yield "status of a further key", store.getresponse().status, 200
        output(f"systole store restore made/{file} --yes")
        yield f"keys of {file}", keys(), [entry[:2] for entry in wanted["store"]]


def opens(image: Path, folder: Path) -> bool:
    ports = dict(zip(("member", "coordination"), free_ports(2)))
    file = folder / NODE / "systole.xml"
    file.write_text(re.sub(r'(<(member|coordination)\b[^>]*port=")\d+',
                           lambda found: f"{found[1]}{ports[found[2]]}", file.read_text()))
    wanted = json.loads((folder / "expected.json").read_text(encoding="utf-8"))
    nodes = Processes(image, folder, [NODE])
    try:
        nodes.start(NODE)
        nodes.wait("the node leads", HANG_SECONDS, lambda: nodes.has_ended(NODE)
                   or f"coordinator {NODE}" in nodes.run("systole status", NODE, HANG_SECONDS)[1])
        wrong = [f"{subject} is {found!r}, not {stored!r}" for subject, found, stored
                 in comparisons(nodes, wanted, ports["coordination"]) if found != stored]
        nodes.run("systole node stop", NODE)  # the resources keep files outside the folder
    except Difference as difference:
        wrong = [f"{difference}\n{(folder / NODE / 'console').read_text()[-600:]}"]
    finally:
        nodes.end()
    for line in wrong:
        print(f"FAILS {line}")
    return not wrong


def main() -> int:
    if sys.argv[1:] == ["--digest"]:
        print(digest(sys.stdin.read()))
        return 0
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    image, archive = (Path(name).resolve() for name in sys.argv[1:])
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(130))  # so that the node is ended
    with tempfile.TemporaryDirectory(prefix="open-state-") as folder:
        subprocess.run(["tar", "-xpzf", archive, "-C", folder], check=True)
        release = archive.name.removeprefix("state-").removesuffix(".tar.gz")
        if (made := archive.with_name(f"made-{release}.tar.gz")).exists():
            subprocess.run(["tar", "-xpzf", made, "-C", folder], check=True)
        if (api := archive.with_name(f"openapi-{release}.json")).exists():
            (Path(folder) / "openapi.json").write_bytes(api.read_bytes())
        whole = opens(image, Path(folder))
    print(f"{archive.name}: {'nothing is missing' if whole else 'FAILED'}")
    return int(not whole)


if __name__ == "__main__":
    sys.exit(main())
