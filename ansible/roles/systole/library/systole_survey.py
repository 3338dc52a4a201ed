#!/usr/bin/python
"""An Ansible module that describes a machine for the plan, and changes nothing.

Its arguments are the role's variables without their prefix. Systole reads its own files; this
module only adds the packages and Pacemaker.
"""
from __future__ import annotations

import json
import os
import re
from typing import Any

from ansible.module_utils.basic import AnsibleModule  # type: ignore

ARGUMENTS: dict[str, object] = {
    "node_name": {"type": "str", "default": ""},
    **{name: {"type": "list", "elements": "str", "default": []}
       for name in ("addresses", "package_files", "packages")},
}
# None of these removes a package. An installed one is never named, so it is not upgraded.
APT = ["apt-get", "--yes", "--quiet", "-o", "DPkg::Lock::Timeout=300"]
INSTALLERS = {
    "apt-get": [[*APT, "update"], [*APT, "install", "--no-remove", "--no-upgrade"]],
    "dnf": [["dnf", "--assumeyes", "install"]],
    "zypper": [["zypper", "--non-interactive", "install", "--allow-unsigned-rpm"]],
}
PACKAGE_FILE = re.compile(r"(.+?)(_.*\.deb|\.deb|-[^-]+-[^-]+\.\w+\.rpm|\.rpm)")


def package_of(module: Any, file: str) -> str:
    found = PACKAGE_FILE.fullmatch(os.path.basename(file))
    if not found:
        module.fail_json(msg=f"systole_package_files has '{file}', which is no .deb or .rpm file.")
    return found[1] if found else ""


def absent(module: Any, manager: str, names: list[str]) -> list[str]:
    """Those that no installed package has as its name, or provides."""
    if manager != "apt-get":
        return [name for name in names
                if module.run_command(["rpm", "--query", "--whatprovides", name])[0] != 0]
    listing = module.run_command(
        ["dpkg-query", "--show", "--showformat=${db:Status-Status} ${Package}, ${Provides}\n"],
        check_rc=True, expand_user_and_vars=False)[1]
    present = {entry.split()[0] for line in listing.splitlines() if line.startswith("installed ")
               for entry in line.removeprefix("installed ").split(",") if entry.strip()}
    return [name for name in names if name not in present]


def packages(module: Any) -> dict[str, Any]:
    """The missing packages, and the commands that install them."""
    manager = next((name for name in INSTALLERS if module.get_bin_path(name)), "")
    if not manager:
        module.fail_json(msg=f"This machine has none of {', '.join(INSTALLERS)}.")
    files = {package_of(module, file): file for file in module.params["package_files"]}
    names = list(dict.fromkeys([*files, *module.params["packages"]]))
    if not module.get_bin_path("systole") and not any(name.startswith("systole") for name in names):
        names.append("systole")
    for name in names:
        if not re.fullmatch(r"\w[\w.+-]*", name):
            module.fail_json(msg=f"'{name}' is no name of a package. Give no version or pattern.")
    missing = absent(module, manager, names)
    words = [f"./{os.path.basename(files[name])}" if name in files else name for name in missing]
    *preparations, install = INSTALLERS[manager]
    return {"missing": missing, "missing_files": [files[name] for name in missing if name in files],
            "install": [*preparations, install + words] if missing else []}


def ask(module: Any, *words: str) -> dict[str, Any]:
    status, out, err = module.run_command(["systole", *words, "--output-as=json"])
    if not out:
        module.fail_json(msg=f"'systole {' '.join(words)}' ended with status {status}: {err}")
    return dict(json.loads(out))


def node(module: Any) -> dict[str, Any]:
    answer = ask(module, "cluster", "status")
    if "error" in answer:
        module.fail_json(msg=answer["error"]["problem"])
    local = answer["result"]
    if "setup" not in local:
        module.fail_json(msg="This Systole is older than the role. Run 'systole cluster update'.")
    unit = next(unit for unit in local["units"] if unit["name"] != "corosync.service")
    cluster = ask(module, "status").get("result", {}).get("cluster") if local["setup"] else None
    constraints = ""
    if cluster:
        constraints = module.run_command(["systole", "cib", "query", "--section", "constraints"],
                                         check_rc=True)[1]
    return {"installed": True, "setup": local["setup"], "problem": local["problem"],
            "has_cib": local["hasCib"], "quorate": bool(cluster and cluster["quorate"]),
            "running": bool(cluster) or unit["activeState"] not in ("inactive", "failed"),
            "joining": re.findall(r'id="systole-joining-([^"]+)"', constraints)}


def has_pacemaker(module: Any, has_cib: bool) -> bool:
    """Whether Pacemaker runs here, or was the last to do so."""
    runs = module.run_command(["sh", "-c", "grep -qsx pacemakerd /proc/[0-9]*/comm"])[0] == 0
    return runs or (os.path.exists("/var/lib/pacemaker/cib/cib.xml") and not has_cib)


def main() -> None:
    module = AnsibleModule(ARGUMENTS, supports_check_mode=True)
    if os.geteuid() != 0:
        module.fail_json(msg="The role needs root. Give the play 'become: true'.")
    survey: dict[str, Any] = {"installed": False, "setup": None, "problem": None, "has_cib": False,
                              "quorate": False, "running": False, "joining": []}
    if module.get_bin_path("systole"):
        survey.update(node(module))
    name = module.params["node_name"] or (survey["setup"] or {}).get("node") or os.uname().nodename
    module.exit_json(changed=False, name=name, addresses=module.params["addresses"],
                     pacemaker=has_pacemaker(module, survey["has_cib"]), **survey,
                     **packages(module))


if __name__ == "__main__":
    main()
