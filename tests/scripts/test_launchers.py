"""Tests what the launchers of an image give to the JVM, with a program in the place of Java."""
import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

SCRIPTS = Path(__file__).resolve().parent.parent.parent / "impl/dist/src/bin"
JAVA = '#!/bin/sh\necho "locale $LC_ALL"\nprintf "%s\\n" "$@"\n'


class Image(unittest.TestCase):
    """An image that has only its scripts."""

    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.image = Path(folder.name, "image")
        shutil.copytree(SCRIPTS, self.image / "bin")
        self.jdk = Path(folder.name, "jdk")
        (self.jdk / "bin").mkdir(parents=True)
        (self.jdk / "release").write_text('JAVA_VERSION="25.0.1"\n')
        (self.jdk / "bin/java").write_text(JAVA)
        (self.jdk / "bin/java").chmod(0o755)

    def launch(self, script: str, *arguments: str) -> list[str]:
        return subprocess.run(
            ["sh", self.image / "bin" / script, *arguments],
            env={"PATH": os.environ["PATH"], "JAVA_HOME": str(self.jdk), "LANG": "C"},
            capture_output=True,
            text=True,
            check=True,
        ).stdout.splitlines()


class LaunchersTest(Image):
    def test_the_folder_of_an_image_may_have_a_blank(self) -> None:
        self.image = self.image.rename(self.image.with_name("my image"))
        for kind, *command in (("executor", "systoled", "executor"), ("tools", "systole", "why")):
            archive = self.with_archive(kind, "sound")
            self.assertLessEqual({f"-Dsystole.home={self.image}", f"-XX:AOTCache={archive}",
                                  f"-Djffi.boot.library.path={self.image}/lib/late/jni"},
                                 set(self.launch(*command)))

    def test_archives_of_another_build_are_not_used(self) -> None:
        """Some JDKs would run the old classes under the name of the new build."""
        (self.image / "archive").mkdir()
        for kind, *command in (("executor", "systoled", "executor"), ("tools", "systole", "why")):
            archive = self.image / f"archive/{kind}.1-old.aot"
            archive.touch()
            for build, used in (("1-old", [f"-XX:AOTCache={archive}"]), ("1-new", [])):
                (self.image / "build-id").write_text(build)
                said = self.launch(*command)
                self.assertEqual(used, [word for word in said if "AOTCache" in word])

    def with_archive(self, kind: str, content: str) -> Path:
        """The JVM crashes with an archive that says "damaged", and counts its trials."""
        (self.image / "build-id").write_text("1")
        (self.image / "archive").mkdir(exist_ok=True)
        archive = self.image / f"archive/{kind}.1.aot"
        archive.write_text(content)
        os.utime(archive, (1, 1))
        (self.jdk / "bin/java").write_text(
            JAVA + f'case "$*" in *-version) echo >>{self.jdk}/trials ;; esac\n'
            f'case "$*" in *AOTCache*) ! grep -q damaged "{archive}" || kill -SEGV $$ ;; esac\n')
        return archive

    def test_a_start_that_crashes_with_an_archive_is_made_without(self) -> None:
        for kind, *command in (("supervisor", "systoled", "node"), ("tools", "systole", "why")):
            self.with_archive(kind, "damaged")
            self.assertEqual([], [word for word in self.launch(*command) if "AOTCache" in word])

    def test_an_archive_is_tried_once_per_boot_and_change(self) -> None:
        archive = self.with_archive("tools", "sound")
        mark = archive.with_suffix(".tried")

        def launch_and_count(trials: int) -> None:
            said = self.launch("systole", "why")
            self.assertIn(f"-XX:AOTCache={archive}", said)
            self.assertIn("-XX:-AOTAdapterCaching", said)
            self.assertEqual(trials, len((self.jdk / "trials").read_text()))

        launch_and_count(1)
        launch_and_count(1)
        mark.write_text("an earlier boot\n")
        launch_and_count(2)
        os.utime(archive, (2**32, 2**32))
        launch_and_count(3)

    def test_memory_is_the_least_of_the_machine_and_the_cgroups(self) -> None:
        for number, (cgroup, limit, value, mebibytes) in enumerate((
                ("0::/a/b", "a/b/memory.max", "max", 8192),
                ("0::/a/b", "a/memory.max", 2**30, 1024),
                ("0::/", "memory.max", 2**31, 2048),
                ("4:memory:/a\n0::/", "memory/a/memory.limit_in_bytes", 2**30, 1024),
                ("4:memory:/a", "memory/memory.limit_in_bytes", 2**63 - 4096, 8192))):
            root = self.image / str(number)
            for name, text in (("proc/meminfo", "MemTotal: 8388608 kB"),
                               ("proc/self/cgroup", cgroup), (f"sys/fs/cgroup/{limit}", value)):
                (root / name).parent.mkdir(parents=True, exist_ok=True)
                (root / name).write_text(f"{text}\n")
            script = 'launcher=x; . "$0/systole-jvm.sh"; find_memory "$1"; echo $mebibytes'
            found = subprocess.check_output(["sh", "-c", script, SCRIPTS, root])
            self.assertEqual(mebibytes, int(found), limit)

    def test_the_limit_of_open_files_is_that_before_the_first_jvm(self) -> None:
        (self.jdk / "bin/java").write_text('#!/bin/sh\necho "$SYSTOLE_AGENT_OPEN_FILES"\n')
        for before, expected in (("", 500), ("SYSTOLE_AGENT_OPEN_FILES=300", 300)):
            script = f"ulimit -Sn 500; {before} sh {self.image}/bin/systoled executor"
            said = subprocess.check_output(
                ["sh", "-c", script],
                env={"PATH": os.defpath, "SYSTOLE_JAVA": f"{self.jdk}/bin/java"})
            self.assertEqual(expected, int(said))

    def test_the_variables_of_the_unit_are_named_for_agents(self) -> None:
        (self.jdk / "bin/java").write_text('#!/bin/sh\necho $SYSTOLE_AGENT_VARIABLES\n')
        given = ("SITE='a\nB=c' https_proxy=x NOTIFY_SOCKET=@n WATCHDOG_USEC=1 INVOCATION_ID=1"
                 f" JAVA_TOOL_OPTIONS=-ea PATH={os.defpath} SYSTOLE_JAVA={self.jdk}/bin/java")
        for more, expected in (("SYSTEMD_EXEC_PID=$$", "SITE https_proxy"), ("", ""),
                               ("SYSTEMD_EXEC_PID=1", ""),
                               ("SYSTEMD_EXEC_PID=1 SYSTOLE_AGENT_VARIABLES=SITE", "SITE")):
            script = f"exec env -i {given} {more} sh {self.image}/bin/systoled executor"
            said = subprocess.check_output(["sh", "-c", script], text=True)
            self.assertEqual(expected, said.strip())

    def test_no_killed_service_stops_a_unit_with_agents(self) -> None:
        for name in ("systole", "systole-remote"):
            lines = (SCRIPTS.parent / f"units/{name}.service").read_text().splitlines()
            self.assertIn("OOMPolicy=continue", lines)
            self.assertIn("OOMScoreAdjust=-1000", lines)

    def test_daemons_have_a_locale_with_all_letters(self) -> None:
        """Otherwise a question mark stands in the place of a letter of a password."""
        said = self.launch("systoled", "executor")
        self.assertEqual(said[0], "locale C.UTF-8")
        self.assertIn("-XX:+ErrorFileToStderr", said)
        self.assertEqual(said[-2:], ["io.systole.daemons.Systoled", "executor"])


if __name__ == "__main__":
    unittest.main()
