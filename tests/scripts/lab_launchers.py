"""Tests of the launchers that need root, or a network of their own."""
import os
import subprocess

from test_launchers import Image


class PrivilegedLaunchersTest(Image):
    def test_archives_are_made_with_a_loopback_or_refused_at_once(self) -> None:
        isolated = ["unshare", "--user", "--map-root-user", "--net"]
        if subprocess.call([*isolated, "ip", "link"], stdout=subprocess.DEVNULL,
                           stderr=subprocess.DEVNULL):
            self.skipTest("this user can make no network")
        (self.jdk / "bin/java").write_text(
            f"#!/bin/sh\ngrep -qF 127.0.0.1 /proc/net/fib_trie && touch {self.jdk}/seen; exit 1")

        def errors() -> str:
            return subprocess.run(
                [*isolated, "sh", self.image / "bin/systole-archive"], timeout=60, text=True,
                env={"PATH": f"{self.jdk}/bin:{os.environ['PATH']}", "JAVA_HOME": str(self.jdk)},
                capture_output=True).stderr

        self.assertNotIn("needs the loopback", errors())
        self.assertTrue((self.jdk / "seen").exists())
        (self.jdk / "bin/ip").symlink_to("/bin/false")
        self.assertIn("needs the loopback", errors())

    def test_only_the_supervisor_and_the_engine_keep_a_high_priority(self) -> None:
        (self.jdk / "bin/java").write_text("#!/bin/sh\nnice\n")

        def niceness(wanted: int, *command: str) -> int:
            return int(subprocess.check_output(
                ["nice", "-n", str(wanted - os.nice(0)), *command], stderr=subprocess.DEVNULL,
                env={"PATH": os.defpath, "JAVA_HOME": str(self.jdk)}))

        if niceness(-15, "nice") != -15:
            self.skipTest("this user cannot raise a priority")
        for role, before, after in (("node", -15, -15), ("messaging", -15, -15), ("core", -15, -5),
                                    ("executor", -15, -5), ("core", -5, -5), ("core", 3, 3)):
            self.assertEqual(after, niceness(before, "sh", f"{self.image}/bin/systoled", role))
