"""The stage of ci/test that repeats each line of tests/seeds.txt. Its argument is a folder."""
import re
import subprocess
import sys
from pathlib import Path

FILE = Path("tests/seeds.txt")


def lines(text: str) -> list[str]:
    return [line.strip() for line in text.splitlines() if line.strip()[:1] not in ("", "#")]


def command(line: str, folder: Path) -> list[str]:
    """Runs the tests of a line, which has the arguments of ci/test-one."""
    tests, *options = line.split()
    names = {name.partition("#")[0] for name in tests.split(",")}
    modules = {str(root.parents[1])
               for pattern in ("*/src/test", "impl/*/src/test", "impl/*/*/src/test")
               for root in Path().glob(pattern)
               if any(any(root.rglob(f"{name}.java")) for name in names)}
    if not modules:
        sys.exit(f"FAILED: no module has the tests of the line '{line}'")
    pattern = f"^({'|'.join(map(re.escape, sorted(modules)))})$"
    return ["tests/runner/java", str(folder), pattern, tests, *options]


def main(folder: str) -> int:
    found = lines(FILE.read_text(encoding="utf-8-sig"))
    failed = [line for number, line in enumerate(found, 1)
              if subprocess.run(command(line, Path(folder, str(number))), check=False).returncode]
    for line in failed:
        print(f"FAILED: ci/test-one {line}")
    print(f"{len(found) - len(failed)} of {len(found)} lines of {FILE} passed")
    return int(bool(failed))


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
