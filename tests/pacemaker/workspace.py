"""A scratch folder in which cases of Pacemaker's command suite run one after another."""
import datetime
import os
import re
import shutil
import signal
import subprocess
import xml.etree.ElementTree as ET
from pathlib import Path
from typing import Any

COMMAND_SECONDS = 120
KEPT = ("JAVA_HOME", "SYSTOLE_ARCHIVE", "SYSTOLE_TOOL_OPTIONS")
SHADOW_OPTIONS = {"empty": "--create-empty", "copy": "--create"}

Variables = dict[str, str]
Snapshot = dict[Path, bytes]


class Workspace:
    def __init__(self, folder: Path, tools: Path, inputs: set[Path]) -> None:
        # The path lacks /usr/sbin, so that Pacemaker's command never replaces a missing one.
        self.path = f"{tools}:/usr/bin:/bin"
        self.work, self.data = folder / "work", folder / "data"
        self.work.mkdir()
        self.data.mkdir()
        for file in inputs:
            shutil.copyfile(file, self.data / file.name)
        tomorrow = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(days=1)
        self.words = {"{data}": str(self.data), "{work}": str(self.work),
                      "{tomorrow}": tomorrow.strftime("%Y-%m-%d %H:%M:%S +0000")}

    def fill(self, text: str) -> str:
        for word, value in self.words.items():
            text = text.replace(word, value)
        return text

    def portable(self, text: str) -> str:
        return text.replace(str(self.data), "{data}").replace(str(self.work), "{work}")

    def file(self, name: str) -> Path:
        return Path(self.fill(name))

    def environment(self, variables: Variables) -> Variables:
        made = {name: os.environ[name] for name in KEPT if name in os.environ}
        # This configuration does not exist, so no command reaches a cluster on this machine.
        made.update(PATH=self.path, HOME=str(self.work), TMPDIR=str(self.work), LC_ALL="C",
                    TZ="UTC", TERM="dumb", SYSTOLE_CONFIG=str(self.work / "no-node.xml"))
        return made | {name: self.fill(value) for name, value in variables.items()}

    def run(self, command: str | list[str], variables: Variables,
            text: str = "") -> tuple[int, str]:
        """The exit status, and standard error followed by standard output."""
        words = ["/bin/sh", "-c", command] if isinstance(command, str) else ["env", *command]
        process = subprocess.Popen(
            list(map(self.fill, words)), env=self.environment(variables), cwd=self.work,
            encoding="utf-8", errors="replace", stdin=subprocess.PIPE, stdout=subprocess.PIPE,
            stderr=subprocess.PIPE, start_new_session=True)
        try:
            out, err = process.communicate(text, timeout=COMMAND_SECONDS)
        except subprocess.TimeoutExpired:
            os.killpg(process.pid, signal.SIGKILL)
            process.communicate()
            return 124, f"no end after {COMMAND_SECONDS} s"
        return process.returncode, err.rstrip("\n") + ("\n" if err and out else "") + out

    def cib_file(self, variables: Variables) -> Path:
        if name := variables.get("CIB_shadow"):
            return self.file(f"{variables['CIB_shadow_dir']}/shadow.{name}")
        return self.file(variables.get("CIB_file", ""))

    def cib(self, variables: Variables) -> str:
        if (file := self.cib_file(variables)).is_file():
            return file.read_text(encoding="utf-8")
        return self.run(["cibadmin", "-Q"], variables | {"CIB_user": "root"})[1]

    def put_cib(self, variables: Variables, text: str) -> None:
        """Replaces the CIB by an expected one, if both are complete. The versions stay."""
        file = self.cib_file(variables)
        if not file.is_file() or self.work not in file.parents or re.search(
                r' (start|end)=""', text):
            return
        try:
            old, new = ET.parse(file).getroot(), ET.fromstring(text)
        except ET.ParseError:
            return
        for name in ("validate-with", "crm_feature_set"):
            if value := old.get(name):
                new.set(name, value)
        ET.ElementTree(new).write(file, encoding="utf-8", xml_declaration=False)

    def snapshot(self) -> Snapshot:
        return {file: file.read_bytes() for file in self.work.rglob("*")
                if file.is_file() and file.stat().st_size < 1 << 20}

    def restore(self, snapshot: Snapshot, missing_only: bool = False) -> None:
        for file, content in snapshot.items():
            if file.parent.is_dir() and not (missing_only and file.exists()):
                file.write_bytes(content)

    def reset(self, variables: Variables) -> None:
        """Makes a new CIB look as the suite expects: no resource defaults, and version 0.1.0."""
        if (file := self.cib_file(variables)).is_file():
            tree = ET.parse(file)
            for configuration in tree.findall("configuration"):
                configuration[:] = [part for part in configuration if part.tag != "rsc_defaults"]
            tree.getroot().attrib |= {"admin_epoch": "0", "epoch": "1", "num_updates": "0"}
            tree.write(file, encoding="utf-8", xml_declaration=False)

    def perform(self, action: dict[str, Any], variables: Variables) -> str | None:
        """Does an action before or after a case. Returns the command if it has failed."""
        variables = action.get("environment", variables)
        command = action.get("run")
        if "write" in action:
            self.file(action["to"]).write_text(self.fill(action["write"]), encoding="utf-8")
        elif "copy" in action:
            shutil.copyfile(self.file(action["copy"]), self.file(action["to"]))
        elif "current" in action:
            self.file(action["current"]).write_text(self.cib(variables), encoding="utf-8")
        elif "shadow" in action:
            command = (f"crm_shadow --batch --force {SHADOW_OPTIONS[action['shadow']]}"
                       f" {variables['CIB_shadow']}")
            command += f" --validate-with {action['schema']}" if action["schema"] else ""
        status, output = self.run(command, variables) if command else (0, "")
        if "shadow" in action or "reset" in action:
            self.reset(variables)
        return f"{str(command)[:60]}: {output.strip()[:60]}" if status else None
