#!/usr/bin/python
"""An Ansible module that waits until the cluster has quorum and a coordinator, and `nodes` have
joined it. It fails after `timeout` seconds."""
from __future__ import annotations

import json
import time
from typing import Any

from ansible.module_utils.basic import AnsibleModule  # type: ignore

ARGUMENTS = {"nodes": {"type": "list", "elements": "str", "required": True},
             "timeout": {"type": "int", "required": True}}


def obstacle(module: Any) -> str:
    _, out, err = module.run_command(["systole", "status", "--output-as=json"])
    answer = json.loads(out) if out else {"error": {"problem": err}}
    if "error" in answer:
        return str(answer["error"]["problem"])
    cluster = answer["result"]["cluster"]
    joined = {name for name, node in cluster["nodes"].items()
              if node["online"] and node["condition"] != "PENDING"}
    absent = [name for name in module.params["nodes"] if name not in joined]
    if absent:
        return f"these nodes have not joined: {', '.join(absent)}"
    if not cluster["quorate"]:
        return "the cluster has no quorum"
    return "" if cluster["dc"] else "the cluster has no coordinator"


def main() -> None:
    module = AnsibleModule(ARGUMENTS, supports_check_mode=True)
    deadline = time.monotonic() + module.params["timeout"]
    while problem := obstacle(module):
        if time.monotonic() > deadline:
            module.fail_json(msg=f"After {module.params['timeout']} s {problem}. Check"
                                 " systole_addresses, UDP port 5405 and /var/log/corosync.")
        time.sleep(1)
    module.exit_json(changed=False)


if __name__ == "__main__":
    main()
