"""Nodes that run the last release until they are upgraded."""
import os
from pathlib import Path

from harness.cluster import Cluster
from harness.commands import LIMIT, Result
from harness.namespaces import LAB, Namespaces, lab


class Mixed(Cluster[Namespaces]):
    def mark(self, node: str) -> Path:
        """With this file a node starts the new image."""
        return Path(LAB, "nodes", node, "var/lib/pacemaker/upgraded")

    def age(self, node: str | None) -> str:
        return "new" if node and self.mark(node).exists() else "old"

    def exec(self, node: str, *command: str, timeout: float = 60) -> Result:
        """A node has the commands of its own image."""
        image = "systole" if self.age(node) == "new" else "release"
        return super().exec(node, "env", f"JAVA_HOME={os.environ['JAVA_HOME']}",
                            "SYSTOLE_CONFIG=/var/lib/pacemaker/systole.xml",
                            f"PATH={LAB}/stack/{image}/bin:/usr/bin:/bin", *command,
                            timeout=timeout)

    def stop(self, node: str, seconds: float = LIMIT) -> bool:
        return lab("stop", node, timeout=seconds).returncode == 0
