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

    def test_daemons_have_a_locale_with_all_letters(self) -> None:
        """Otherwise a question mark stands in the place of a letter of a password."""
        result = subprocess.run(
            ["sh", self.image / "bin/systoled", "executor"],
            env={"PATH": os.environ["PATH"], "JAVA_HOME": str(self.jdk), "LANG": "C"},
            capture_output=True,
            text=True,
            check=True,
        )
        said = result.stdout.splitlines()
        self.assertEqual(said[0], "locale C.UTF-8")
        self.assertIn("-XX:+ErrorFileToStderr", said)
        self.assertEqual(said[-2:], ["io.systole.daemons.Systoled", "executor"])


if __name__ == "__main__":
    unittest.main()
