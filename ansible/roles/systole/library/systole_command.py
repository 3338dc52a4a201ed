#!/usr/bin/python
"""An Ansible module that runs a command which changes the machine or the cluster.

command      its words. The word INPUT stands for a file with the bytes of `input`
input        in Base64. It is never logged, and the file is in memory and only for root
unless       a command whose status 0 means that nothing has to change
dry_run      whether check mode can ask the command with --dry-run
directory, environment   of the command
warns        whether its standard error has warnings for the user
warnings     are shown to the user in any case

The command's output is the difference that --diff shows.
"""
from __future__ import annotations

import base64
import shlex
import tempfile
from typing import Any

from ansible.module_utils.basic import AnsibleModule  # type: ignore

ARGUMENTS = {
    "command": {"type": "list", "elements": "str"},
    "input": {"type": "str", "no_log": True},
    "unless": {"type": "list", "elements": "str"},
    "dry_run": {"type": "bool", "default": False},
    "directory": {"type": "path", "default": "/"},
    "environment": {"type": "dict", "default": {}},
    "warns": {"type": "bool", "default": False},
    "warnings": {"type": "list", "elements": "str", "default": []},
}


def run(module: Any, words: list[str]) -> tuple[int, str, str]:
    with tempfile.NamedTemporaryFile(prefix="systole-input-", dir="/run") as file:
        file.write(base64.b64decode(module.params["input"] or ""))
        file.flush()
        status, out, err = module.run_command(
            [file.name if word == "INPUT" else word for word in words],
            cwd=module.params["directory"], environ_update=module.params["environment"],
            expand_user_and_vars=False)
    return status, out.replace(file.name, "the input"), err.replace(file.name, "the input")


def main() -> None:
    module = AnsibleModule(ARGUMENTS, supports_check_mode=True)
    for warning in module.params["warnings"]:
        module.warn(warning)
    command, unless = module.params["command"], module.params["unless"]
    if not command or (unless and run(module, unless)[0] == 0):
        module.exit_json(changed=False)
    if module.check_mode and not module.params["dry_run"]:
        out = f"would run, but cannot be asked yet: {shlex.join(command)}\n"
        module.exit_json(changed=True, stdout=out, diff={"prepared": out})
    status, out, err = run(module, command + ["--dry-run"] * module.check_mode)
    if status != 0:
        module.fail_json(msg=f"'{shlex.join(command)}' ended with status {status}: {err.strip()}",
                         rc=status, stdout=out, stderr=err)
    if module.params["warns"]:
        for line in filter(str.strip, err.splitlines()):
            module.warn(line.removeprefix("warning: "))
    module.exit_json(changed=True, stdout=out, diff={"prepared": out})


if __name__ == "__main__":
    main()
