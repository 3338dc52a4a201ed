"""Tests what the launchers of an image give to the JVM, with a program in the place of Java."""
import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

SCRIPTS = Path(__file__).resolve().parent.parent.parent / "impl/dist/src/bin"
JAVA = '#!/bin/sh\necho "locale $LC_ALL"\nprintf "%s\\n" "$@"\n'


class LaunchersTest(unittest.TestCase):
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

    def test_daemons_have_a_locale_with_all_letters(self) -> None:
        """Otherwise a question mark stands in the place of a letter of a password."""
        said = self.launch("systoled", "executor")
        self.assertEqual(said[0], "locale C.UTF-8")
        self.assertIn("-XX:+ErrorFileToStderr", said)
        self.assertEqual(said[-2:], ["io.systole.daemons.Systoled", "executor"])


if __name__ == "__main__":
    unittest.main()
