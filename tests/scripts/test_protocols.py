"""ci/protocols, in a repository of its own."""
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

NAMES = ["a", "b", "c", "d", "e", "fencing", "g"]


class ProtocolsTest(unittest.TestCase):
    def setUp(self) -> None:
        self.top = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.top / "ci").mkdir()
        shutil.copy(Path(__file__).parents[1] / "protocols", self.top / "ci")
        for name in NAMES:
            self.write(f"spec/{name}/manifest.json")
        self.git("init")
        self.commit(times=31)

    def write(self, name: str) -> None:
        (self.top / name).parent.mkdir(parents=True, exist_ok=True)
        (self.top / name).write_text("{}")

    def git(self, *words: str) -> None:
        subprocess.run(["git", "-c", "user.name=test", "-c", "user.email=test@example.org", *words],
                       cwd=self.top, check=True, capture_output=True)

    def commit(self, times: int = 1) -> None:
        self.git("add", ".")
        for _ in range(times):
            self.git("commit", "--allow-empty", "-m", "change")

    def chosen(self, turn: int) -> list[str]:
        command = [str(self.top / "ci/protocols"), str(turn)]
        return subprocess.check_output(command, text=True).strip().split(",")

    def test_each_has_its_turn_and_fencing_every_turn(self) -> None:
        self.assertEqual(
            [["a", "fencing", "g"], ["b", "fencing"], ["c", "fencing"], ["d", "fencing"],
             ["e", "fencing"], ["fencing"]], [self.chosen(turn) for turn in range(6)])

    def test_a_change_counts_before_its_commit_and_for_a_while_after_it(self) -> None:
        self.write("spec/b/B.tla")
        self.assertEqual(["b", "fencing"], self.chosen(5))
        self.commit(times=30)
        self.assertEqual(["b", "fencing"], self.chosen(5))
        self.commit()
        self.assertEqual(["fencing"], self.chosen(5))

    def test_a_change_of_the_library_concerns_all(self) -> None:
        self.write("spec/lib/Steps.tla")
        self.commit()
        self.assertEqual(NAMES, self.chosen(5))

    def test_without_a_history_all_are_checked(self) -> None:
        shutil.rmtree(self.top / ".git")
        self.assertEqual(NAMES, self.chosen(5))
